import { expect, test } from 'vitest';
import { builtText } from '../../built/index.js';
import { deployedDesign } from '../../../../../src/catalogue/aws-plan/deployed/design.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { lifecycleOf } from '../../../../../src/catalogue/aws-resources/task-lifecycle.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { design } from '../../design.js';
import { notesOf, only } from '../../planned.js';

const served = (api: string): string => `users u { rate: 50/s }
  load_balancer entry { tls: terminate  health_check: { interval: 10s, failures: 3, successes: 2 } }
  app_server api { ${api} }  flow f { u -> entry -> api }`;
const SLOW = served('replicas: 8  startup: 6m  liveness: { interval: 30s, failures: 10 }  rollout: { batch: 1 }');

async function onEcs(text: string) {
  const architecture = await design(text);
  const planned = plan(architecture);
  return {
    ...lifecycleOf(only(planned), only(planned).services[0]!),
    notes: notesOf(planned, 'api'),
    isBroken: planned.notes.some(({ warning }) => warning === 'broken'),
    judged: deployedDesign(architecture, planned).architecture.components.find(({ id }) => id === 'api')!.properties,
  };
}

test.each([
  ['terraform', ['grace_period_seconds = 440', 'retries = 10 startPeriod = 300', 'percent = 113', 'api_health_command = ""']],
  ['cdk', ['grace: Duration.seconds(440)', 'retries: 10, startPeriod: 300', 'Percent: config.small ? 200 : 113', '"api": null']],
] as const)('%s has the start, the probe and the batch, and guesses no command', async (target, parts) => {
  const { files } = exportArchitecture(await design(SLOW), target);
  const text = builtText({ files }).replace(/\s+/g, ' ');
  expect(parts.filter((part) => !text.includes(part))).toEqual([]);
  expect(text.includes('wget')).toBe(false);
  if (target === 'cdk') return;
  expect(builtText({ files }, { small: true })).toMatch(/maximum_percent += 200/);
  expect(Number(/update = "(\d+)m"/.exec(text)?.[1])).toBeGreaterThan(8 * 6);
});

test('unwritten values keep their settings', async () => {
  expect(await onEcs(served('replicas: 8'))).toMatchObject({ grace: 60, health: null, maximumPercent: null, deployment: null });
});

test('the judgement has the start, and the faster check of the load balancer', async () => {
  const { judged, notes } = await onEcs(SLOW);
  expect(judged).toMatchObject({ startup: 360, liveness: { interval: 10, failures: 3 }, rollout: { batch: 1 } });
  expect(notes).toContain('`entry` for 30 s, although `liveness` allows 300 s');
});

test.each([
  ['interval: 10s, failures: 30', { interval: 30, failures: 10, timeout: 2 }],
  ['interval: 1s', { interval: 5, failures: 3, timeout: 2 }],
  ['timeout: 90s', { interval: 60, failures: 3, timeout: 60 }],
  ['interval: 1h', { interval: 300, failures: 3, timeout: 2 }],
])('a probe with %s gets values that ECS has', async (fields, liveness) => {
  const { judged, notes } = await onEcs(`worker api { liveness: { ${fields} } }`);
  expect(judged).toMatchObject({ liveness });
  expect(notes).toContain(`gets \`{ interval: ${liveness.interval}s`);
});

test('a start beyond the start period gets a grace period without a load balancer', async () => {
  expect(await onEcs('worker api { startup: 2m  liveness: {} }')).toMatchObject({ grace: null, health: { startPeriod: 180 } });
  expect(await onEcs('worker api { startup: 9m  liveness: {} }')).toMatchObject({ grace: 600, health: { startPeriod: 300 } });
});

test.each([
  ['replicas: 1', null, 1],
  ['replicas: 3', 134, 1],
  ['replicas: 300', 101, 3],
  ['replicas: 8  scaling: { min: 2, max: 20 }', 150, 4],
])('a batch of one has room for a new task with %s', async (size, maximumPercent, batch) => {
  expect(await onEcs(served(`${size}  rollout: { batch: 1 }`))).toMatchObject({ maximumPercent, judged: { rollout: { batch } } });
});

test('a rollout is judged without its pause and its rollback', async () => {
  const { judged, notes } = await onEcs(served('replicas: 4  rollout: { batch: 2, pause: 1m, rollback_after: 1m }'));
  expect(judged.rollout).toEqual({ batch: 2 });
  expect(notes).toMatch(/`pause` .* not exported.*`rollback_after` .* not exported/);
});

test('batches without a health check overlap', async () => {
  const { judged, notes } = await onEcs('worker api { replicas: 8  startup: 2m  rollout: { batch: 1 } }');
  expect(judged.rollout).toEqual({ batch: 120 / 40 });
  expect(notes).toContain('Add `liveness`');
});

test.each(['startup_calls: [db]', 'liveness: { calls: [db] }'])('`%s` needs a connection', async (calls) => {
  const text = `${served(calls)}  sql_database db`;
  expect((await onEcs(text)).isBroken).toBe(true);
  expect((await onEcs(`${text}\napi -> db`)).isBroken).toBe(false);
});
