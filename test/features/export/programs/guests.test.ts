import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { deployedDesign } from '../../../../src/catalogue/aws-plan/deployed/design.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { gapsOf } from '../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { playedPart } from '../../../../src/features/export/programs/guests.js';
import { exportArchitecture } from '../../../../src/features/export/index.js';
import { design, value } from '../../../catalogue/kinds/design.js';

const text = (redis = 'cache redis', miss = 'on miss') => `users u { rate: 20/s }
  region home "us-east-1" { load_balancer entry  app_server metal { replicas: 3  instance: "m7g.large" } ${redis}  sql_database db }
  app_server api { runs_in: metal  replicas: 4 } worker runner { runs_in: metal }
  cache nearby { runs_in: api  keys: 100  ttl: 1m } message_queue jobs { runs_in: redis }
  flow view { u -> entry -> api -> nearby: read ${miss} -> db: read }
  flow submit { u -> entry -> api -> jobs: publish ~> runner }`;

test.each([
  ['terraform', { standIns: true }],
  ['cdk', {}],
  ['kubernetes', { standIns: true }],
  ['compose', {}],
] as const)('%s builds neither nodes nor a cache in a process, and says so', async (target, choices) => {
  const { files, notes } = exportArchitecture(await design(text()), target, null, choices);
  expect(files.filter((file) => !file.path.endsWith('.md') && /nearby|\bmetal\b/i.test(file.text)).map(({ path }) => path)).toEqual([]);
  expect(files.some((file) => file.text.includes('JOBS_QUEUE'))).toBe(true);
  for (const start of [
    'nearby: It is part of the code',
    'metal: It only runs pods',
    'api: `runs_in: metal` is not',
    'jobs: Its jobs are keys',
  ])
    expect(notes).toContainEqual(expect.stringContaining(start));
});

test.each([
  ['cache redis', 'on miss'],
  ['key_value_store redis { engine: redis }', ''],
  ['message_queue redis { engine: redis }', ''],
])('AWS has one cluster for `%s` and its queue, and carries every flow', async (redis, miss) => {
  const architecture = await design(text(redis, miss));
  const planned = plan(architecture);
  expect(planned.regions.flatMap(({ caches }) => caches)).toHaveLength(1);
  expect(gapsOf(architecture, planned)).toEqual([]);
  const deployed = solveArchitecture(deployedDesign(architecture, planned).architecture);
  expect(['metal', 'nearby', 'jobs', 'api'].map((id) => value(deployed, `components.${id}.cost`) > 20)).toEqual([
    false,
    false,
    false,
    true,
  ]);
});

test('stand-ins load the database as the cache would', async () => {
  const architecture = await design(text());
  const [designed, played] = [architecture, playedPart(architecture)].map((each) =>
    value(solveArchitecture(each), 'components.db.throughput'),
  );
  expect(played).toBeCloseTo(designed, 2);
  expect(played).toBeLessThan(5);
});
