import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withoutThreads } from '../../features/optimize/threads.js';
import { workspace } from './run.js';

const fixture = (name: string): string => readFileSync(new URL(`../../fixtures/searches/${name}.arch`, import.meta.url), 'utf8');

const ZOOKEEPER = `users people { rate: 5/s }
app_server api { replicas: 2 }
key_value_store locks { engine: zookeeper }
flow save { people -> api -> locks: write }`;

async function expectPartition(text: string, budget: number): Promise<void> {
  const outcome = await withoutThreads(() =>
    workspace({ 'a.arch': text }, budget).spandrel('report a.arch --no-search --no-fail --format json'),
  );
  expect(outcome.exit, outcome.err).toBe(0);
  expect(outcome.json).toMatchObject({ gaps: [], partitions: [{ component: 'locks', cap: 'CP' }] });
}

test('report partitions ZooKeeper alone', () => expectPartition(ZOOKEEPER, 1e6));
test('report partitions ZooKeeper behind probes', { tags: 'release' }, () => expectPartition(fixture('lock-service'), 8e6));

test('explain does not combine the rewrite of a flow with an edit of its calls', { tags: 'release' }, async () => {
  const { spandrel } = workspace({ 'a.arch': fixture('shared-functions') });
  const { exit, out, err } = await withoutThreads(() => spandrel('explain a.arch --scenario incident --replications 1'));
  expect(exit, err).toBe(0);
  expect(out).not.toContain('internal error');
  expect(out).toMatch(/1\. Set `concurrency_limit: \d+` on retriever -> cold_reader: holds/);
  expect(out).toMatch(/2\. Set `concurrency_limit: \d+` on cold_reader: holds/);
  expect(out).toContain('Give flow backfill a fleet of its own: cold_reader_backfill: holds');
});
