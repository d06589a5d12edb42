// Judges the design that a plan builds, and compares it with the written one.
import { isTotalCost } from '../../../../analysis/probe/index.js';
import { wantsSimulation, expectationValueText, judge, rejudge } from '../../../../analysis/judge/index.js';
import { isDeepEqual, listed, shortList, sumBy } from '../../../../base/index.js';
import type { Harm } from '../../../../catalogue/plan-parts/note.js';
import { isBudget } from '../../../../catalogue/aws-plan/budget.js';
import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import { callsIn } from '../../../../catalogue/contracts/call-graph.js';
import { isOverloaded } from '../../../../catalogue/contracts/metrics/resource.js';
import type { ExpectationResult, RunResults } from '../../../../catalogue/contracts/metrics/results.js';
import { meetsLimit } from '../../../../catalogue/contracts/scenarios/expectations.js';
import { formatQuantity, type Architecture, type Expectation, type Scenario } from '../../../../model/index.js';
import { gapBehind } from './gap-reach.js';
import { changeTexts } from './change-text.js';
import { overlappingRuns } from './overlapping-runs.js';
import type { ConsequenceCause } from './consequence-cause.js';
import type { Consequence } from './consequence.js';
import { addedByPolling } from '../../../../catalogue/aws-plan/stream-polling.js';
import type { DeployedChange, Deployment } from '../../../../catalogue/plan/deployed-design.js';
import { viewAt, viewsOf } from '../../../../catalogue/contracts/view.js';
import { placeIn } from '../../../../catalogue/kinds/recovery/backup-places.js';
import { solvedAsDeployed, solvedOnce } from '../../edits/solved-as-deployed.js';
import { judgedTarget, type JudgedTarget } from './judged-target.js';

/** The share of its requests that a flow without an expectation may lose. */
const LOST = 0.01;
/** A smaller change of a utilisation is not named. */
const SAME_UTILISATION = 0.02;
/** An added cost is small within the accuracy of a bill, or below these US dollars per month. */
const SMALL = { share: 0.1, usd: 10 };

export interface AsDeployed {
  readonly consequences: readonly Consequence[];
  readonly changes: readonly DeployedChange[];
  /** The verdicts of the design and of its scenarios. */
  readonly verdicts: readonly ExpectationResult[];
  /** The expectations on flows that the plan stops, as code. */
  readonly onBrokenFlows: readonly string[];
  /** A sentence for each expectation that does not hold as deployed, and that already fails as designed. */
  readonly failedBefore: readonly string[];
  /** Sentences with the results that a load test should have. */
  readonly predictions: readonly string[];
  /** The scenarios that no difference reaches. `verdicts` lacks theirs. */
  readonly unaffected: readonly string[];
}

type Verdicts = readonly ExpectationResult[];

export interface Judge {
  /** Simulates until the expectations of each scenario are decided. Null stands for those of the design. */
  readonly simulate: (architecture: Architecture, scenarios: readonly (string | null)[]) => Promise<readonly Verdicts[]>;
  /** Also simulates the unaffected scenarios, and reports their expectations that are not known. */
  readonly isStrict: boolean;
}

interface Pair extends JudgedTarget {
  readonly design: Architecture;
  readonly before: RunResults;
  readonly after: RunResults;
}

export async function asDeployed(design: Architecture, built: Plan | Deployment, judge: Judge): Promise<AsDeployed> {
  const target = judgedTarget(design, built);
  const { deployed } = target;
  const isSame = isDeepEqual(design, deployed.architecture);
  const before = solvedOnce(design);
  const after = solvedAsDeployed(design, deployed.architecture);
  const pair: Pair = { ...target, design, before, after };
  const scenarios = design.scenarios.filter(({ expectations }) => expectations.length > 0 && !deployed.isForLoadTest);
  // A changed value can reach any metric, through shared capacity, a quota or the end of a run. Only an equal design has equal verdicts.
  const isReached = (scenario: Scenario): boolean =>
    scenario.expectations.some((each) => isAdjusted(pair, each) || gapBehind(design, target.lacking, each, scenario) !== null);
  const unaffected = isSame ? scenarios.filter((each) => !isReached(each)) : [];
  const isAffected = (scenario: Scenario | null): boolean => scenario === null || !unaffected.includes(scenario);
  const runs = [null, ...scenarios].filter((each) => judge.isStrict || isAffected(each));
  const measured = await verdictsOfEach(deployed.architecture, after, runs, judge);
  const present = runs.map((scenario) => ({ scenario, verdicts: adjusted(pair, scenario, measured.get(scenario) ?? []) }));
  // The written design runs only when an expectation does not hold as deployed.
  const doubted = present.filter(({ verdicts }) => verdicts.some(({ passed }) => passed !== true)).map(({ scenario }) => scenario);
  const former = isSame ? measured : await verdictsOfEach(design, before, doubted, judge);
  const judged = present.map((run) => ({ ...run, ...compared(pair, run.scenario, run.verdicts, former.get(run.scenario) ?? []) }));
  const affected = judged.filter(({ scenario }) => isAffected(scenario));
  const verdicts = affected.flatMap((each) => withGaps(pair, each.scenario, each.verdicts));
  const stopped = [null, ...scenarios].flatMap((run) =>
    (run ?? design).expectations.filter((each) => gapBehind(design, target.lacking, each, run)),
  );
  return {
    consequences: [
      ...target.gaps,
      ...judged.flatMap(({ changed }) => changed),
      ...lostRequests(pair),
      ...(target.plan ? overlappingRuns(target.plan, design, deployed.architecture, after) : []),
      ...addedCost(pair, verdicts),
    ],
    changes: deployed.changes,
    verdicts,
    onBrokenFlows: [...new Set(stopped.map(({ text }) => `\`${text}\``))],
    failedBefore: affected.flatMap((each) => each.failedBefore),
    predictions: deployed.isForLoadTest ? predictionsOf(pair, verdicts) : [],
    unaffected: unaffected.map(({ name }) => name),
  };
}

/** The engines run every call and every copy of a design, so their pass does not count where the export lacks one. */
function withGaps({ design, lacking }: Pair, scenario: Scenario | null, verdicts: Verdicts): Verdicts {
  return verdicts.map((verdict, index) => {
    const expectation = (scenario ?? design).expectations[index];
    const gap = expectation && gapBehind(design, lacking, expectation, scenario);
    if (!gap || verdict.passed === false) return verdict;
    return rejudge(verdict, { type: 'export', effect: gap.fails ? 'fails' : 'opens', text: gap.cause, details: { value: null } });
  });
}

function predictionsOf({ design, before, after }: Pair, verdicts: Verdicts): string[] {
  const utilisations = design.components.flatMap(({ id }) => {
    const [was = NaN, is = NaN] = [before, after].map((each) => (each.peak ?? each).components[id]?.metrics.utilisation?.value ?? NaN);
    return Math.abs(is - was) > SAME_UTILISATION
      ? `The utilisation of \`${id}\` is ${formatQuantity(is, 'percent', 2)} here, and ${formatQuantity(was, 'percent', 2)} as designed.`
      : [];
  });
  return [...verdicts.flatMap((each) => (each.passed ? `\`${each.text}\` ${verdictText(each, 'deployed')}.` : [])), ...utilisations];
}

async function verdictsOfEach(
  architecture: Architecture,
  { expectations: solved }: RunResults,
  runs: readonly (Scenario | null)[],
  { simulate }: Judge,
): Promise<ReadonlyMap<Scenario | null, Verdicts>> {
  const open = runs.filter((run) => run !== null || solved.some((each) => wantsSimulation(each, 'undecided')));
  const names = open.map((run) => run?.name ?? null);
  const simulated = open.length > 0 ? await simulate(architecture, names) : [];
  return new Map([[null, solved], ...open.map((run, index) => [run, simulated[index] ?? []] as const)]);
}

function polling({ plan, after }: Pair, expectation: Expectation | undefined): number {
  const rate = after.components[expectation?.subject ?? '']?.metrics.throughput?.value ?? 0;
  return plan && expectation ? addedByPolling(plan, expectation, rate) : 0;
}

function isAdjusted(pair: Pair, expectation: Expectation): boolean {
  return isTotalCost(expectation) || polling(pair, expectation) > 0 || whyUnknown(pair, expectation) !== null;
}

/** The metrics of a store that depend on its backups and its standby region. */
const OF_RECOVERY: ReadonlySet<string> = new Set(['rpo', 'rto', 'durability', 'annual_loss']);

const OF_VOLUME: ReadonlySet<string> = new Set(['offered', 'goodput', 'throughput']);

/** The reason why no run of the deployed design decides an expectation. */
function whyUnknown({ design, deployed, added, lacksPrice }: Pair, expectation: Expectation): string | null {
  if (!added && harmOf(expectation) === 'cost') return lacksPrice;
  const source = design.flows.find(({ name }) => name === expectation.subject)?.origin ?? expectation.subject;
  if (OF_VOLUME.has(expectation.metric) && deployed.changes.some(({ component, isLighter }) => isLighter && component.id === source))
    return `the export gives \`${source ?? ''}\` a lower load`;
  const plans = ['rpo', 'rto'].includes(expectation.metric) ? viewsOf(design, 'disaster_recovery') : [];
  const replaced = viewsOf(design, 'backup').find((each) => plans.some(({ secondary }) => placeIn(each, secondary, design)?.by === 'to'));
  if (replaced) return `the export replaces the storage of \`${replaced.id}\` with backups of the recovery plan`;
  const restores = (id: string): boolean => Boolean(viewAt(design, id, 'backup') ?? viewAt(design, id, 'disaster_recovery'));
  const missing =
    deployed.leftOut.find((id) => id === expectation.subject) ??
    deployed.leftOut.find((id) => OF_RECOVERY.has(expectation.metric) && restores(id));
  return missing === undefined ? null : `the export leaves out \`${missing}\``;
}

/** Adds the differences that the deployed design has no property for: polling, and fixed costs. */
function adjusted(pair: Pair, scenario: Scenario | null, measured: Verdicts): Verdicts {
  const { design, added } = pair;
  return measured.map((verdict, index) => {
    const expectation = (scenario ?? design).expectations[index];
    if (!expectation || !isAdjusted(pair, expectation)) return verdict;
    const reason = whyUnknown(pair, expectation);
    if (reason !== null) return rejudge(verdict, { type: 'export', effect: 'opens', text: reason, details: { value: null } });
    if (!isTotalCost(expectation)) return raised(verdict, expectation, polling(pair, expectation));
    if (verdict.value === null) return verdict;
    const value = verdict.value + (added?.usd ?? 0) - unbuiltCost(pair);
    if (pair.lacksPrice !== null) return rejudge(verdict, { type: 'export', effect: 'opens', text: pair.lacksPrice, details: { value } });
    const meets = meetsLimit(value, expectation.comparison, expectation.limit);
    // The reason of an open verdict tells the outcome with the designed bill.
    if (verdict.caveats?.includes('assumption') && meets !== meetsLimit(verdict.value, expectation.comparison, expectation.limit)) {
      const text = `on its assumptions, it would ${meets ? 'hold' : 'fail'} with the deployed bill of ${formatQuantity(value, 'price', 3)}`;
      return rejudge(verdict, { type: 'export', effect: 'opens', text, details: { value } });
    }
    // An unbilled part can only raise a bill that is too high already.
    const isDecided = verdict.passed !== null || (!meets && verdict.ignored?.every(({ cause }) => cause === 'not_stated'));
    return judge({ ...verdict, value, meets: isDecided ? meets : null }, []);
  });
}

function compared(
  pair: Pair,
  scenario: Scenario | null,
  verdicts: Verdicts,
  former: Verdicts,
): { changed: Consequence[]; failedBefore: string[] } {
  const { expectations } = scenario ?? pair.design;
  const nameOf = ({ text }: ExpectationResult): string => `\`${text}\`${scenario ? ` in \`${scenario.name}\`` : ''}`;
  const failedBefore = verdicts.flatMap((is, index) => {
    const was = former[index];
    return is.passed !== true && was?.passed === false
      ? `${nameOf(is)} ${verdictText(was, 'designed')}, and ${verdictText(is, 'deployed')}.`
      : [];
  });
  const changed = verdicts.flatMap((is, index): Consequence | [] => {
    const was = former[index];
    if (!was || is.passed === true || was.passed === false) return [];
    const name = nameOf(is);
    const { text, metric = '', subject = null, passed, value, unit, ci, caveats = [], ignored = [] } = is;
    const deployed = { text, metric, subject, passed, value, unit, caveats, ignored, ...(ci && { ci }) };
    const typed = { type: 'verdict', scenario: scenario?.name ?? null, index, deployed, holdsAsDesigned: was.passed === true } as const;
    const common = { harm: harmOf(is), cause: { ...typed, ...(isTotalCost(is) && { unpriced: pair.unpriced }) }, isBlocking: true };
    if (was.passed === is.passed) return { ...common, about: 'unknown', message: `${name} ${verdictText(is, 'designed or deployed')}.` };
    const cause = is.passed === null || isTotalCost(is) ? '' : causeText(pair, is.subject ?? '', scenario);
    return {
      ...common,
      about: 'verdict',
      message: `${name} ${verdictText(was, 'designed')}, and ${verdictText(is, 'deployed')}.${cause}${polling(pair, expectations[index]) > 0 ? ' Lambda polls each shard once a second.' : ''}`,
    };
  });
  return { changed, failedBefore };
}

/** An expectation on another metric protects against an outage. */
const METRICS_OF_HARM: readonly (readonly [Harm, readonly string[]])[] = [
  ['exposure', ['attack_share', 'blocked']],
  ['data', ['rpo', 'durability', 'annual_loss', 'lost_messages', 'lost_items', 'lost_updates', 'lost_writes']],
  ['cost', ['cost', 'cost_per_run', 'egress_cost', 'standby_cost']],
];

function harmOf({ metric = '' }: Pick<ExpectationResult, 'metric'>): Harm {
  return METRICS_OF_HARM.find(([, metrics]) => metrics.includes(metric))?.[0] ?? 'outage';
}

function raised(verdict: ExpectationResult, { comparison, limit }: Expectation, by: number): ExpectationResult {
  if (verdict.value === null) return verdict;
  const { ci, passed } = verdict;
  const value = verdict.value + by;
  return judge(
    { ...verdict, value, ...(ci && { ci: [ci[0] + by, ci[1] + by] }), meets: meetsLimit(value, comparison, limit) && passed },
    [],
  );
}

function verdictText(verdict: ExpectationResult, as: string): string {
  if (verdict.passed !== null) return `${verdict.passed ? 'holds' : 'fails'} as ${as} (${expectationValueText(verdict)})`;
  return `is not known as ${as}${as !== 'designed' && verdict.reason !== null ? `: ${verdict.reason.replace(/\.$/, '')}` : ''}`;
}

const AFTER_FAULTS: ReadonlySet<string> = new Set(['health_check', 'drain', 'failover', 'promote', 'rollout']);

/** The changes nearest to a subject: its own, those of the targets of faults, or those along its flows. */
function causeText({ design, deployed }: Pair, subject: string, scenario: Scenario | null): string {
  const losesRegion = scenario?.events.some(({ target }) => viewAt(design, target.component, 'region'));
  const standby = losesRegion && deployed.leftOut.find((id) => viewAt(design, id, 'disaster_recovery'));
  if (standby) return ` The export leaves out \`${standby}\`.`;
  const flows = design.flows.filter((flow) => flow.name === subject || callsIn(flow).some(({ to }) => to === subject));
  const along = flows.flatMap((flow) => callsIn(flow).flatMap(({ from, to }) => [from, to]));
  const relevant = deployed.changes.filter(({ property, isLighter }) => !isLighter && (scenario !== null || !AFTER_FAULTS.has(property)));
  const near = [[subject], scenario?.events.map(({ target }) => target.component) ?? [], along]
    .map((ids) => relevant.filter(({ component }) => ids.includes(component.id)))
    .find((changes) => changes.length > 0);
  return changeTexts(design, near ?? [])
    .slice(0, 3)
    .map(([id, values]) => ` ${deployed.place}, \`${id}\` has ${values}.`)
    .join('');
}

/** Failures and overloads that only the deployment has. They need no expectation. */
function lostRequests(pair: Pair): Consequence[] {
  const [before, after] = [pair.before.peak ?? pair.before, pair.after.peak ?? pair.after];
  const line = (subject: string, what: string, was: number, is: number, cause: ConsequenceCause): Consequence => ({
    about: 'flow',
    harm: 'outage',
    cause,
    message: `The ${what} of \`${subject}\` is ${formatQuantity(was, 'percent', 3)} as designed, and ${formatQuantity(is, 'percent', 3)} as deployed.${causeText(pair, subject, null)}`,
    isBlocking: true,
  });
  return [
    ...pair.design.flows.flatMap(({ name }) => {
      const [was = NaN, is = NaN] = [before, after].map(({ flows }) => flows[name]?.availability?.value ?? NaN);
      return was - is > LOST ? line(name, 'availability', was, is, { type: 'lost requests', flow: name }) : [];
    }),
    ...pair.design.components.flatMap(({ id }) => {
      const [was = 0, is = 0] = [before, after].map(({ components }) => components[id]?.metrics.saturation?.value ?? 0);
      return isOverloaded(is) && !isOverloaded(was)
        ? line(id, 'saturation', was, is, { type: 'overload', component: id, saturation: is })
        : [];
    }),
  ];
}

function known(results: RunResults, id?: string): number {
  const { cost } = id === undefined ? results.whole : (results.components[id]?.metrics ?? {});
  return cost?.value ?? cost?.atLeast ?? 0;
}

/** The deployed design keeps the components that the export leaves out, so that its flows have callees. No bill has them. */
function unbuiltCost({ deployed, after }: Pair): number {
  return sumBy(deployed.leftOut, (id) => known(after, id));
}

function budgetAbove(bill: number): number {
  return Number((1.1 * bill).toPrecision(2));
}

function addedCost(pair: Pair, verdicts: readonly ExpectationResult[]): Consequence[] {
  const { design, deployed, plan, before, after, added, lacksPrice } = pair;
  if (!plan || !added) return [];
  const dollars = (usd: number): string => formatQuantity(usd, 'price', 3);
  const unbuilt = deployed.leftOut.flatMap((id) => (known(after, id) > 0 ? `\`${id}\`` : []));
  const dearer = design.components.flatMap(({ id }) => (known(after, id) - known(before, id) >= 1 ? `\`${id}\`` : []));
  const [was, is] = [known(before) - unbuiltCost(pair), known(after) + added.usd - unbuiltCost(pair)];
  if (is <= was) return [];
  const written = [design, ...design.scenarios].flatMap(({ expectations }) => expectations.filter(isBudget));
  const budgets = verdicts.filter(({ text }) => written.some((each) => each.text === text));
  const isOpen = is - was > Math.max(SMALL.usd, SMALL.share * was) && !budgets.some(({ passed }) => passed === true);
  const bound = after.whole.cost?.value === null || lacksPrice !== null ? 'at least ' : '';
  const message = `The export adds ${dollars(is - was)} for ${listed([...added.items, ...(dearer.length > 0 ? [`other resources of ${shortList(dearer)}`] : [])])}. The bill${plan.system === undefined ? '' : ' of the whole design'}${unbuilt.length > 0 ? ` without ${shortList(unbuilt)}` : ''} is ${bound}${dollars(is)} instead of ${dollars(was)}${lacksPrice === null ? '' : `; ${lacksPrice}`}.${unbuilt.length > 0 ? ` With ${unbuilt.length > 1 ? 'them' : 'it'}, the design costs ${dollars(known(before))}.` : ''}`;
  // The budget must also hold as designed, where the bill has the components that the export leaves out.
  const budget = budgetAbove(Math.max(is, known(before)));
  const undecided = budgets.find(({ passed }) => passed === null)?.text;
  return [
    {
      about: 'cost',
      harm: 'cost',
      cause: { type: 'cost', added: is - was, budget, ...(undecided !== undefined && { undecided }) },
      message:
        isOpen && budgets.length === 0
          ? `${message} To accept that, state a budget in the design: \`expect cost() < $${budget}/mo\`.`
          : message,
      isBlocking: isOpen,
    },
  ];
}
