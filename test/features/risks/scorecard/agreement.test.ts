import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { recoveryStrategies } from '../../../../src/api/scorecard.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { scorecardText, type Scorecard } from '../../../../src/features/risks/scorecard/index.js';
import { comparePlans, type PlanComparison } from '../../../../src/features/report/index.js';
import type { Aspect, ScoreLine } from '../../../../src/features/risks/scorecard/card.js';
import { design } from '../../../catalogue/kinds/design.js';
import { runs } from '../../../support/campaign.js';
import { measureScorecard } from '../../../browser/panels/measured-scorecard.js';
import { shareRuns } from '../../../support/shared-runs.js';
import { isExhaustive } from '../../../support/sample.js';

shareRuns();

const choices = fc.record({
  strategy: fc.constantFrom('backup_restore', 'pilot_light', 'warm_standby', 'active_active'),
  scale: fc.constantFrom('', 'scale: 50%'),
  promise: fc.constantFrom('', 'promise: { rpo: 2m, rto: 15m }', 'promise: { rpo: 1s, rto: 2m }'),
  hasFollower: fc.boolean(),
  hasFailover: fc.boolean(),
  backedUp: fc.subarray(['db', 'files']),
  sized: fc.subarray(['db', 'files']),
  replicas: fc.integer({ min: 1, max: 3 }),
  failureRate: fc.constantFrom('', 'mtbf: 1000d  mttr: 1m'),
  // The p99 of `api` alone is 460 ms. The cost is not known when a backup has no size.
  objectives: fc.subarray(['p99(save) < 400ms', 'p99(save) < 3s', 'availability(save) > 99%', 'utilisation(api) < 1%', 'cost() < $9k/mo']),
});
type Choices = typeof choices extends fc.Arbitrary<infer Value> ? Value : never;

function textOf({
  strategy,
  scale,
  promise,
  hasFollower,
  hasFailover,
  backedUp,
  sized,
  replicas,
  failureRate,
  objectives,
}: Choices): string {
  const holds = (store: string): string => (sized.includes(store) ? `holds: ${store}_data` : '');
  return `region here "us-east-1" { zones: 1 } region there "eu-west-1" { zones: 1 }
    dataset db_data { size: 1GB } dataset files_data { size: 2GB }
    users u { rate: 20/s }
    dns names { routing: failover  primary: api  secondary: spare  targets: [api, spare]  ttl: 2s
      ${hasFailover ? 'health_check: { interval: 2s, failures: 2 }' : ''} }
    app_server api { in: here  time: 100ms  concurrency: 8  replicas: ${replicas}  ${failureRate} }
    app_server spare { in: there  time: 100ms  concurrency: 8 }
    sql_database db { in: here  replicas: 1  failover: { detect: 2s, promote: 1s }  ${holds('db')} }
    ${hasFollower ? 'sql_database follower { in: there  follows: db }' : ''}
    object_storage files { in: here  ${holds('files')} }
    ${backedUp.length > 0 ? `backup copies { of: [${backedUp.join(', ')}]  every: 60s  copy_to: there }` : ''}
    disaster_recovery plan { primary: here  secondary: there  strategy: ${strategy}  decide: 5m  ${scale}  ${promise} }
    flow save { u -> names -> api  api -> db: write  api -> files: write  names -> spare }
    ${objectives.map((each) => `expect ${each}`).join('\n')}`;
}

function lineOf({ lines }: Scorecard, aspect: Aspect): ScoreLine {
  const found = lines.find((each) => each.aspect === aspect);
  if (!found) throw new Error(`There is no line ${aspect}`);
  return found;
}

function expectObjectivesAgree(card: Scorecard, solved: RunResults): void {
  const tolerance = lineOf(card, 'fault tolerance').verdict;
  const outcomes = card.faults.flatMap(({ objectives }) => objectives);
  for (const { text } of solved.expectations.filter((each) => each.passed === false && each.text.includes('(save)'))) {
    expect(outcomes.map((each) => each.text)).not.toContain(text);
    expect(tolerance.sentence).toContain(text);
    expect(tolerance.grade).not.toBe('good');
  }
  const survived = card.faults.filter(({ objectives }) => objectives.every(({ holds }) => holds === true));
  expect(tolerance.headline).toContain(`survives ${survived.length} of ${card.faults.length} fault`);
  if (tolerance.grade === 'good') expect(survived).toEqual(card.faults);

  const { verdict, figures } = lineOf(card, 'scalability');
  if (verdict.headline === 'no headroom') expect(figures[0]?.name).toContain('without');
  const budget = solved.expectations.find(({ unit }) => unit === 'USD/mo');
  if (lineOf(card, 'efficiency').verdict.grade === 'good')
    expect([budget?.passed ?? true, solved.whole.cost?.value]).toEqual([true, expect.any(Number)]);
}

function expectLossesAgree(card: Scorecard, plan: PlanComparison): void {
  const { verdict, figures } = lineOf(card, 'consistency');
  const planned = plan.strategies.find(({ strategy }) => strategy === plan.current)?.lostWrites;
  const largest = Math.max(...[...card.faults, ...card.partitions].map(({ lostWrites }) => lostWrites ?? 0));
  if (planned?.unbounded) expect(verdict).toMatchObject({ grade: 'warning', headline: 'data is lost' });
  else {
    expect(figures[1]?.figure.value).toBe(largest && Math.max(1, Math.round(largest)));
    expect(largest).toBeGreaterThanOrEqual(planned?.value ?? 0);
    expect(card.stores.reduce((sum, { lostWrites }) => sum + (lostWrites?.value ?? 0), 0)).toBeGreaterThanOrEqual(largest - 1e-6);
    if (largest > 0)
      expect(verdict.sentence).toMatch(new RegExp(`loses ${Math.max(1, Math.round(largest))} acknowledged .*\`(db|files)\``));
    if (planned?.value === null) expect(verdict.grade).not.toBe('good');
  }
  const printed = scorecardText(card, () => 'a.arch');
  for (const { fault, lostWrites, servedAfter } of card.faults)
    if (lostWrites || servedAfter === null) expect(printed).not.toContain(`✓  ${fault} `);
}

function expectTimesAgree(card: Scorecard, plan: PlanComparison, { backedUp, sized, hasFollower }: Choices): void {
  const outage = card.faults.find(({ fault }) => fault === 'fail here')?.servedAfter;
  for (const { strategy, rto, steps, grade, loss } of plan.strategies) {
    expect(card.strategies.find((each) => each.strategy === strategy)?.rto).toEqual(rto);
    const manual = steps.reduce((sum, { seconds }) => sum + (seconds ?? 0), 0);
    if (outage === null) expect(rto.value).toBeNull();
    // DNS switches while people work. The health check takes 4 s, and the promotion 1 s.
    else if (rto.value !== null && hasFollower) expect(rto.value).toBeCloseTo(Math.max(outage ?? NaN, 4 + manual + 1), 6);
    else if (rto.value !== null) expect(rto.value - manual).toBeCloseTo(outage ?? NaN, 6);
    if (grade !== 'good') continue;
    expect(rto.value).toBeLessThanOrEqual(plan.objectives.rto);
    expect(loss.value).toBeLessThanOrEqual(plan.objectives.rpo);
    // No strategy has a replica of the files.
    expect([backedUp, sized].map((stores) => stores.includes('files'))).toEqual([true, true]);
    if (strategy === 'backup_restore' && strategy !== plan.current) expect(backedUp).toContain('db');
  }
}

function expectPricesAgree(plan: PlanComparison, solved: RunResults, { backedUp }: Choices): void {
  const meeting = plan.strategies.filter(({ grade }) => grade === 'good');
  if (plan.cheapest !== null) {
    const price = meeting.find(({ strategy }) => strategy === plan.cheapest)?.cost.value;
    for (const { cost } of meeting) expect(price).toBeLessThanOrEqual(cost.value ?? cost.atLeast ?? 0);
  }
  const bill = (...ids: string[]): number => ids.reduce((sum, id) => sum + (solved.components[id]?.metrics.cost?.value ?? 0), 0);
  const { cost } = plan.strategies.find(({ strategy }) => strategy === plan.current) ?? {};
  const known = cost?.value ?? cost?.atLeast ?? NaN;
  if (backedUp.includes('files')) expect(known).toBeCloseTo(bill('spare', 'follower', 'copies'), 6);
  else expect(known).toBeGreaterThanOrEqual(bill('spare', 'follower') - 1e-6);
}

const PLAIN: Choices = {
  strategy: 'warm_standby',
  scale: '',
  promise: '',
  hasFollower: true,
  hasFailover: true,
  backedUp: ['files'],
  sized: [],
  replicas: 2,
  failureRate: '',
  objectives: ['p99(save) < 400ms'],
};

test('no two statements of the scorecard and the recovery comparison contradict each other', async () => {
  const agree = fc.property(choices, async (chosen) => {
    const architecture = await design(textOf(chosen));
    const solved = solveArchitecture(architecture);
    const card = await measureScorecard(architecture);
    const strategies = await recoveryStrategies({ architecture, results: solved });
    const [plan] = comparePlans(architecture, strategies);
    if (!plan) throw new Error('The plan was not compared');
    expectObjectivesAgree(card, solved);
    expectLossesAgree(card, plan);
    expectTimesAgree(card, plan, chosen);
    expectPricesAgree(plan, solved, chosen);
    expect(card.notes.filter((note) => note.startsWith('Not defined'))).toEqual([]);
  });
  const complete: Choices = { ...PLAIN, backedUp: ['db', 'files'], sized: ['db', 'files'], objectives: ['p99(save) < 3s'] };
  await fc.assert(agree, { seed: 3, numRuns: runs(isExhaustive ? 4 : 2, 100), endOnFailure: true, examples: [[PLAIN], [complete]] });
});
