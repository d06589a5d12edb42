import { expect, test } from 'vitest';
import { flowRequestOf } from '../../../../src/features/export/programs/flow-request.js';
import { planned } from '../../rehearsal/setup/planned.js';

test.each([
  ['', 'write', 'POST'],
  ['route: "/orders"', 'write', 'POST'],
  ['route: "GET /orders"', 'write', 'GET'],
  ['route: "PUT /orders"', 'write', 'PUT'],
  ['', 'read', 'GET'],
])('a flow with `%s` and a %s is a %s, for the load and for a stand-in', async (route, operation, method) => {
  const { architecture, data } = await planned(`app_server front
app_server api
sql_database db
flow f { ${route}  people -> front -> api -> db: ${operation} }`);
  expect(flowRequestOf(architecture.flows[0], architecture).method).toBe(method);
  const [entry] = data('services', 'front').entries;
  expect(entry.method ?? entry.sentMethod ?? 'GET').toBe(method);
});
