import { expect, test } from 'vitest';
import { scorecard } from '../../../../src/api/scorecard.js';
import { solve } from '../../../../src/api/solve.js';
import type { Scorecard } from '../../../../src/features/risks/scorecard/card.js';
import { sectionLines } from '../../../../src/features/risks/scorecard/view/short-text.js';
import { design, simulated } from '../../../catalogue/kinds/design.js';

const TEXT = `users u { rate: 4/s }  load_balancer lb  app_server api { threads: 4  time: 10ms }  cache memo { hit_ratio: 80% }
  sql_database db  external_service pay { time: 200ms }
  flow browse { u -> lb -> api -> memo: read on miss -> db: read }  flow order { u -> lb -> api  api -> pay  api -> db: write }
  expect p99(browse) < 1s`;

test(
  'a summary has the first rows of the whole report, and prints no line that changes',
  { tags: 'release', timeout: 240_000 },
  async () => {
    const solved = solve(await design(TEXT));
    const starts: string[][] = [];
    const summary = await scorecard(solved, { extent: 'summary', onPartial: (card) => starts.push(sectionLines(card)) });
    const whole = await scorecard(solved, { extent: 'whole' });
    const shown = ({ risks }: Scorecard): string[] => risks.flatMap(({ id, section }) => (section === 'advice' ? [] : id));
    expect(shown(summary)).toContain('hang/pay');
    expect(shown(whole).slice(0, shown(summary).length)).toEqual(shown(summary));
    expect([summary.growth, whole.growth?.steps.length]).toEqual([null, 4]);
    expect(summary.budget.spent).toBeLessThan(whole.budget.spent);
    expect(starts.at(-1)?.join(' ')).toContain('Load limit');
    for (const start of starts) expect(sectionLines(summary).slice(0, start.length)).toEqual(start);
  },
);

// One consumer needs 60s for the run, and the events wait behind it. With two queues and two workers, they do not.
test.each([
  ['jobs', 'w', [expect.stringMatching(/^While `clock` runs, the messages of `event` are late, some by more than (?:5[05]s|1m(?: 5s)?)$/)]],
  ['bulk', 'other', []],
])('a run in the queue %s delays the events without a fault only when they share it', { timeout: 120_000 }, async (queue, worker, rows) => {
  const text = `users u { rate: 2/s }  schedule clock { every: 1h  count: 60 }  message_queue jobs { engine: sqs }  message_queue bulk { engine: sqs }
    worker w { threads: 1  time: 1ms }  worker other { threads: 1  time: 1ms }  external_service pdf { time: constant(1s) }
    flow event { u -> jobs: publish ~> w }  flow invoice { clock -> ${queue}: publish ~> ${worker} -> pdf }`;
  const { risks } = await scorecard(solve(await design(text)), { extent: 'summary', search: false });
  const late = risks.filter(({ id }) => id === 'run/clock');
  expect(late.map(({ statement }) => statement)).toEqual(rows);
  for (const { replay } of late) {
    const { expectations } = await simulated(`${text}\n${replay!.text}`, { scenario: replay!.scenario!, replications: 1 });
    expect(expectations).toMatchObject([{ subject: 'event', passed: false }]);
  }
});
