import { expect, test } from 'vitest';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { runningLocally } from '../../../../../src/features/export/programs/stand-in/running.js';
import { design } from '../../design.js';
import { loadScript } from '../../targets/k6/k6-runtime.js';

const RENTALS = `users riders { rate: 100/s }
dns site { targets: [edge] }
cdn edge { ttl: 1h }
load_balancer entry
app_server web { replicas: 6  time: 25ms }
object_storage assets
flow asset { share: 30%  route: "GET /assets/:file"  riders -> site -> edge -> assets: read }
flow look { route: "GET /api/stations/:id"  riders -> site -> edge -> entry -> web }
`;
const rentals = await design(RENTALS);

test('a flow from a CDN to a bucket is not served, and the load passes no edge', () => {
  const { unmade, unserved, bypassed } = runningLocally(rentals);
  expect(unmade.map(({ call }) => [call.from, call.to])).toEqual([['edge', 'assets']]);
  expect([...unserved]).toEqual(['asset']);
  expect([...bypassed]).toEqual(['site', 'edge']);
});

test.each([
  [1, {}, ['asset', 'look']],
  [1, { STAND_INS: 'true' }, ['look']],
  [3, {}, ['look']],
  [3, { FLOWS: 'asset' }, ['asset']],
])('k6, shrunk by %d and with %j, sends %j and demands an answer', async (shrink, env, flows) => {
  const [{ text }] = exportArchitecture(rentals, 'k6', null, { shrink }).files;
  const { run, sent, options } = loadScript(text, { BASE_URL: 'http://127.0.0.1:1', STEPS: '100', WARMUP: '0', DURATION: '3', ...env });
  await run('step_100');
  expect(new Set(sent.map(({ tags }) => tags.flow))).toEqual(new Set(flows));
  const demanded = Object.keys(options.thresholds).filter((name) => options.thresholds[name].includes('rate<1'));
  expect(demanded).toEqual(flows.map((name) => `http_req_failed{flow:${name}}`));
});

test.each([
  ['', false],
  ['flow upload { riders -> entry -> web -> assets: write }', true],
])('local processes need MinIO only for a call of a program: `%s`', async (more, isNeeded) => {
  const { files } = exportArchitecture(await design(RENTALS + more), 'compose');
  expect(files.find(({ path }) => path === 'local/processes.json')?.text.includes('"minio"')).toBe(isNeeded);
});
