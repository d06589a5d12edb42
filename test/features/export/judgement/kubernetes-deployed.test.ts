import { expect, test } from 'vitest';
import { exportDesign } from '../../../../src/api/export.js';
import { blockingOf } from '../../../../src/features/export/judgement/differences/consequence.js';
import type { Decisions, Exported } from '../../../../src/features/export/index.js';
import { design } from '../design.js';

async function judged(text: string, decisions: Decisions = {}): Promise<Exported & { blocking: string; file: (name: string) => string }> {
  const result = await exportDesign(
    { architecture: await design(text) },
    { target: 'kubernetes', previous: null, strict: true, decisions },
  );
  const blocking = blockingOf(result).map(({ message }) => message);
  return { ...result, blocking: blocking.join('\n'), file: (name) => result.files.find(({ path }) => path === name)?.text ?? '' };
}

const shop = (store: string, api = '', rate = 10): string => `users buyers { rate: ${rate}/s }  load_balancer entry
  app_server api { replicas: 8  time: 1ms  ${api} }  ${store}
  flow buy { buyers -> entry -> api -> orders }  expect availability(buy) >= 99%`;

test('A design that the manifests match passes, without a list of its load and without the Prometheus Operator', async () => {
  const { blocking, file } = await judged(shop('sql_database orders', 'startup: 6m  rollout: { batch: 1 }'));
  expect(blocking).toBe('');
  expect(file('README.md')).toContain('As deployed, ');
  expect(file('README.md')).not.toMatch(/not exported|Prometheus Operator/);
  expect(file('kustomization.yaml')).not.toContain('pod-monitors');
});

test('One of four shards gets the load of all', async () => {
  // 200/s of 10 ms are two busy slots.
  const { blocking } = await judged(shop('sql_database orders { shards: 4  concurrency: 1  time: 10ms }', '', 200));
  expect(blocking).toMatch(/`availability\(buy\) >= 99%` holds as designed .* fails as deployed .*On Kubernetes, `orders` has `shards: 1`/);
});

test('The cost and the recovery are not known', async () => {
  const { blocking } = await judged(
    `${shop('sql_database orders  backup daily { of: [orders] }')}  expect cost() < $9000/mo  expect rpo(daily) < 9d`,
  );
  expect(blocking).toMatch(/cost.*not known as .*deployed: the export does not choose the machines/);
  expect(blocking).toMatch(/rpo.*not known as deployed: the export leaves out `daily`/);
});

test('A setting without a field is named', async () => {
  const { notes } = await judged(shop('sql_database orders { time: 2ms  iops: 9000/s }'));
  expect(notes).toContain('orders: `iops` is up to the storage class of the cluster.');
});

test('A manual step is named first, with its flows', async () => {
  const { consequences, file } = await judged(shop('sql_database orders { engine: mysql }'));
  expect(consequences).toMatchObject([{ about: 'flow', isBlocking: false }]);
  expect(file('README.md').split('\n## ')[1]).toMatch(
    /^As deployed\s+- `orders` needs a manual step, or the flow `buy` does not run.*once the flows/s,
  );
});

test('A stand-in has no secret, no command and no way to a provider', async () => {
  const text = `${shop('external_service orders', 'secrets: ["KEY"]  command: ["serve"]')}  worker real { image: "shop/real:1" }`;
  const { file } = await judged(text, { standIns: true });
  expect(file('api.yaml')).toMatch(/STAND_IN: api.*image: stand--in/s);
  expect(file('api.yaml') + file('network-policies.yaml')).not.toMatch(/_KEY|args:|orders/);
  expect(file('real.yaml')).not.toContain('STAND_IN');
  expect(file('stand-in/Dockerfile')).not.toBe('');
  expect((await judged(text)).file('stand-in/Dockerfile')).toBe('');
});
