// A fix buys no more than its problem needs.
import { expect, test } from 'vitest';
import { sizingFixes } from '../../../../src/api/size.js';
import { openForEdits } from '../../../../src/features/edits/opened-design.js';
import { findings, simulated } from '../../../catalogue/kinds/design.js';
import { explained, reportedFor } from './reported.js';
import { shareRuns } from '../../../support/shared-runs.js';

shareRuns();

async function sizing(text: string) {
  const { architecture, editsOf } = await openForEdits({ uri: 'file:///a.arch', text }, { read: () => undefined, list: () => [] });
  return sizingFixes(architecture!, editsOf)[0];
}

test('the fix of an overload adds no standby elsewhere', async () => {
  const text = `users u { rate: 100/s }  region r "us-east-1" { app_server a { cores: 1  wait: 0s  time: 100ms }  sql_database db }
    flow f { u -> a -> db: read }  expect availability(f) > 99%`;
  expect(await explained(text, null)).toBe('Set `replicas: 18` on a');
});

test('the fix of a budget takes nothing from an overloaded consumer', async () => {
  const text = `users u { rate: 20/s }  flow f { u -> api -> q ~> w }  expect cost() < $100/mo
    region r "us-east-1" { app_server api { replicas: 2  cores: 8  time: 1ms }  message_queue q { engine: sqs }
    worker w { replicas: 4  cores: 4  threads: 4  time: 900ms } }`;
  const title = await explained(text, null);
  expect(title).toContain('on api');
  expect(title).not.toContain('on w');
});

test('little headroom has a failing replay and a tested fix', async () => {
  const text = 'users u { rate: 5/s }  users v { rate: 5/s }  app_server a { time: 80ms }  flow f { u -> a }  flow g { v -> a }';
  const isHeadroom = ({ id }: { id: string }): boolean => id === 'aspect/scalability';
  const { fix, replay } = (await reportedFor(text, isHeadroom)).risks.find(isHeadroom)!;
  expect(fix).toMatchObject({ title: 'Set `replicas: 2` on a', isTested: true, outcome: expect.stringMatching(/^at 1.75× the load/) });
  const { expectations } = await simulated(`${text}\n${replay!.text}`, { scenario: replay!.scenario! });
  expect(expectations).toMatchObject([{ passed: false }]);
});

test('waiting consumers get one partition for each thread', async () => {
  const { changes } = await sizing(`users u { rate: 1200/s }  flow f { u -> q: publish ~> w }
    region r "us-east-1" { message_queue q { engine: kafka }  worker w { time: 2ms  wait: 32ms } }`);
  const sizes = Object.fromEntries(changes.flatMap((each) => (each.change === 'set' ? [[each.property, Number(each.value)]] : [])));
  expect(sizes.partitions).toBe(sizes.replicas * sizes.threads);
});

test('the sizer names a quota when it has no edit', async () => {
  expect(await sizing('users u { rate: 10/s }  external_service x { rate_limit: 8/s }  flow f { u -> x }')).toMatchObject({
    changes: [],
    summary: [expect.stringContaining('No size overcomes the quota of x')],
  });
});

test('the rules give a single search node a cluster, and the sizer names it', async () => {
  const text = `users u { rate: 20/s }  app_server a { time: 100ms }  flow f { u -> a -> s: query }  expect availability(f) > 99%
    search_engine s { nodes: 1  master_eligible: 1  replication_factor: 1 }`;
  const found = await findings(text.replace('100ms', '1ms'));
  for (const rule of ['search/no-copies', 'reliability/spof'])
    expect(found.find(({ code, component }) => code === rule && component === 's')?.fixes[0].changes).toMatchObject([
      { property: 'nodes', value: '3' },
      { property: 'master_eligible', value: '3' },
      { property: 'replication_factor', value: '2' },
    ]);
  expect((await sizing(text)).summary).toContainEqual(expect.stringContaining('No standby: s '));
});
