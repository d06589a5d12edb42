import path from 'node:path';
import { expect, test } from 'vitest';
import { answersToCondition } from '../../../../src/analysis/probe/guesses/questions.js';
import { guessesOfDesign } from '../../../../src/analysis/probe/guesses/sources.js';
import { solveCandidate } from '../../../../src/analysis/judge/solve.js';
import { verdicts, verdictsWithTurns } from '../../../../src/api/verdicts.js';
import { corpusDesign } from '../../../corpus/designs.js';
import { editable } from '../../../corpus/generators/edits.js';
import { factName } from '../../../corpus/outcomes.js';
import { checkedAnswers } from '../../../corpus/questions.js';
import { sampled } from '../../../support/sample.js';

const designOf = (text: string) => editable({ name: 'design', file: path.resolve('design.arch'), text, answers: [] });
const pair = (name: string): string => corpusDesign(`pairs/${name}`).text;
const OPTIONS = { explains: false };

const job = (nodes: number, settings: string, limit: string): string => `dataset d { size: 100GB }
sql_database db { instance: "db.m7g.4xlarge" }
spark_cluster c { nodes: ${nodes}  cores: 8  memory: 64GiB  core_bandwidth: 1MB/s  network: 25Gbps  disk_bandwidth: 1GB/s }
job j { on: c  reads: d  skew: 1  shuffle: 100%  ${settings} }
expect makespan(j) < ${limit}`;
const workers = (settings: string): string => `users u { rate: 5/s }
app_server a { time: 10ms  cores: 2  workers: 16  ${settings} }
flow f { u -> a }
expect errors(f) < 1%`;
const limited = (users: string, limit: string): string => `users u { rate: 200/s  ${users} }
api_gateway g { rate_limit: 1/s per client  burst: 1  time: 1ms }
flow f { u -> g }
expect errors(f) ${limit}`;

test.each(
  sampled(
    'guessed settings',
    [
      // 800 GB in 4 h are 3.7 times 15 MB/s.
      ['nightly.jobs', /at least 4 parallel jobs/, pair('backup')],
      // 360 core-minutes with a skew of 1.3 need 15.6 cores for 30 minutes.
      ['etl.partitions', /at least 16 partitions/, pair('analytics')],
      // 100,000 core-seconds in 6 h need 4.6 cores.
      ['j.partitions', /at least 5 partitions/, job(4, 'from: db  stages: 1', '6h')],
      // The first stage takes 125 s, and 325 s need 308 cores.
      ['j.shuffle_partitions', /at least 310 shuffle/, job(100, 'stages: 2  partitions: 800', '450s')],
      // Four servers are full at 333 ms for each of 12 queries a second.
      ['es.time', /at most 2\d0ms in a shard/, pair('search')],
      // 16 workers of 256 MiB fill 4 GiB.
      ['a.memory_per_worker', /at most 255MiB/, workers('memory: 4GiB')],
      // One token rejects a / (1 + a) of the requests at the load a, which is 10 % with 1,800 clients.
      ['u.clients', /at least 1[89]00 different/, limited('', '< 10%')],
      ['audit.maximum_concurrency', /maximum concurrency of 10/, pair('function')],
      // 4 GB are 3.73 GiB.
      ['metrics.startup_memory', /at most 3\.7GiB/, pair('monitoring')],
    ],
    2,
    ([fact]) => fact,
  ),
)('a pass asks for %s, and only its worst answer fails: %s', async (fact, clause, text) => {
  const design = await designOf(text);
  const { architecture } = design;
  const [run] = architecture.scenarios;
  const options = { ...OPTIONS, scenario: run?.name ?? null };
  const [verdict] = verdictsWithTurns(architecture, options).expectations;
  const [shown] = verdict.conditions ?? [];
  expect([verdict.passed, shown && factName(shown), shown?.text]).toEqual([true, fact, expect.stringMatching(clause)]);

  const answers = answersToCondition(architecture, solveCandidate(architecture), (run ?? architecture).expectations[0], shown);
  const { edits, misses } = await checkedAnswers(design, shown, answers);
  const answered = edits.map((each) => verdicts(each.design.architecture, options).expectations[0]);
  expect(misses).toEqual([]);
  expect(answered[0].value).toBeCloseTo(verdict.value, 2);
  // A time has no answer beyond its threshold.
  expect(answered.map(({ passed }) => passed)).toEqual(answers.map((_, index) => fact === 'es.time' || index < answers.length - 1));
});

test.each([
  ['nightly.jobs', 'a snapshot', pair('backup').replace('method: dump', '')],
  ['etl.partitions', 'more blocks than cores', pair('analytics.fixed')],
  ['j.shuffle_partitions', '200 cores', job(25, '', '1h')],
  ['metrics.startup_memory', 'five times the memory of the series', pair('monitoring.fixed')],
  ['a.memory_per_worker', '512 MiB for each worker', workers('memory: 8GiB')],
  ['audit.maximum_concurrency', 'a function without a limit', pair('function').replace('concurrency_limit: 10', '')],
  ['u.clients', 'a design that does not count them', workers('')],
])('%s is no guess for %s', async (fact, _, text) => {
  const { architecture } = await designOf(text);
  expect(guessesOfDesign(architecture, solveCandidate(architecture)).map(factName)).not.toContain(fact);
});

test('more attackers get past a limit for each client', async () => {
  const { architecture } = await designOf(limited('malicious: on', '> 1%'));
  const [verdict] = verdictsWithTurns(architecture, OPTIONS).expectations;
  expect(verdict.conditions?.[0]).toMatchObject({ property: 'clients', bound: { side: 'at-most' } });
});
