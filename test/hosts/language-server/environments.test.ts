import { beforeAll, expect, test, vi } from 'vitest';
import { CHOOSE_ENVIRONMENT, ENVIRONMENTS } from '../../../src/protocol/environments.js';
import * as protocol from '../../../src/protocol/designs.js';
import { serverInProcess, useFakeTimers } from './in-process.js';

const DESIGN = `users u { rate: load }
app_server a { time: 10ms  replicas: 4 }
cache c { ttl: 1m }
u -> a -> c
expect utilisation(a) < 40%
expect hit_ratio(c) > 1%
environment staging {
  a { replicas: 1 }
  without c
  load = 50/s
}
let load = 40/s
`;
const uri = 'file:///environments/main.arch';
let server: Awaited<ReturnType<typeof serverInProcess>>;

useFakeTimers();
beforeAll(async () => {
  server = await serverInProcess({ initializationOptions: { environment: 'staging', reportsVisibility: true } });
});

async function choose(environment: string | null): Promise<void> {
  await server.connection.sendRequest(CHOOSE_ENVIRONMENT, { environment });
  await server.settle(uri);
}

test('hints, problems, the diagram, runs and exports follow the chosen environment', async () => {
  const { connection } = server;
  const shown = async (): Promise<unknown[]> => {
    const run = { uri, scenario: null, seed: 1, replications: 1, duration: 1, run: 'one' };
    const simulated = await connection.sendRequest<protocol.SimulateResult>(protocol.SIMULATE, run);
    const exported = await connection.sendRequest<protocol.ExportResult>(protocol.EXPORT, { uri, target: 'compose', previous: null });
    const { graph } = await connection.sendRequest<protocol.DiagramResult>(protocol.DIAGRAM, { uri, view: null });
    return [
      graph?.nodes.map(({ id }) => id).join(' '),
      simulated.ok && Object.keys(simulated.results.components).join(' '),
      exported.ok && exported.environment,
    ];
  };
  await server.write(uri, DESIGN);
  expect(await connection.sendRequest(ENVIRONMENTS, { uri })).toEqual({
    environments: [{ name: 'staging', title: null }],
    shown: 'staging',
  });
  expect(await server.hints(uri)).toMatchObject({
    1: expect.stringMatching(/^staging: cpu 50%/) as string,
    2: 'not in staging',
    5: 'not in staging',
    7: expect.stringMatching(/^cpu 50%/) as string,
    11: 'staging: 50/s',
  });
  expect(Object.keys(server.failures(uri))).toEqual(['4']);
  expect(await shown()).toEqual(['u a', 'u a', 'staging']);

  await choose(null);
  expect(server.failures(uri)).toEqual({});
  expect(await shown()).toEqual(['u a c', 'u a c', undefined]);

  await choose('unknown');
  expect(await connection.sendRequest(ENVIRONMENTS, { uri })).toMatchObject({ shown: null });
});

test('the other environments are checked in a pause of typing', async () => {
  const hasError = (): boolean => server.codes(uri).includes('wrong-dimension');
  const pause = async (): Promise<void> => {
    await vi.advanceTimersByTimeAsync(300);
    await server.settle(uri);
  };
  const wrong = DESIGN.replace('replicas: 1', 'replicas: 1ms');
  await server.write(uri, DESIGN);
  await choose(null);
  await server.write(uri, wrong);
  expect(hasError()).toBe(false);
  await pause();
  expect(hasError()).toBe(true);
  await server.write(uri, `\n${wrong}`);
  expect(hasError()).toBe(true);
  await server.write(uri, DESIGN);
  await pause();
  expect(hasError()).toBe(false);
});
