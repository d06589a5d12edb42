// Judges the design that a plan builds, and compares it with the written one.
import { solveArchitecture } from '../../../analysis/solve.js';
import { verdictsOf } from '../../../analysis/verdict/index.js';
import { isTotalCost } from '../../../analysis/verdict/remarks.js';
import { groupBy, listed, shortList } from '../../../base/index.js';
import { gapsOf } from '../../../catalogue/aws-plan/deployed/calls.js';
import { deployedDesign, type DeployedChange, type DeployedDesign } from '../../../catalogue/aws-plan/deployed/design.js';
import { addedCostOf, costOf } from '../../../catalogue/aws-plan/fixed-cost.js';
import type { Harm, Plan } from '../../../catalogue/aws-resources/plan.js';
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { isOverloaded } from '../../../catalogue/contracts/metrics/resource.js';
import type { AddedCost, ExpectationResult, Results } from '../../../catalogue/contracts/metrics/results.js';
import { outcomeText } from '../../../catalogue/contracts/scenarios/expectation-text.js';
import { holds } from '../../../catalogue/contracts/scenarios/expectations.js';
import { formatQuantity, type Architecture, type Expectation, type Scenario } from '../../../model/index.js';
import { changeTexts } from './change-text.js';
import type { Consequence } from './consequence.js';
import { addedByPolling } from '../../../catalogue/aws-plan/stream-polling.js';

/** The share of its requests that a flow without an expectation may lose. */
const LOST = 0.01;
/** An added cost is small within the accuracy of a bill, or below these US dollars per month. */
const SMALL = { share: 0.1, usd: 10 };

export interface AsDeployed {
  readonly consequences: readonly Consequence[];
  readonly changes: readonly DeployedChange[];
  /** The verdicts of the design and of its scenarios. */
  readonly verdicts: readonly ExpectationResult[];
  /** A sentence for each expectation that does not hold as deployed, and that already fails as designed. */
  readonly failedBefore: readonly string[];
}

interface Pair {
  readonly design: Architecture;
  readonly plan: Plan;
  readonly deployed: DeployedDesign;
  readonly before: Results;
  readonly after: Results;
  readonly added: AddedCost;
  /** The reason why the deployed bill is not known. */
  readonly lacksPrice: string | null;
}

export function asDeployed(design: Architecture, plan: Plan): AsDeployed {
  const deployed = deployedDesign(design, plan);
  const [before, after] = [solveArchitecture(design), solveArchitecture(deployed.architecture)];
  const { unpriced } = costOf(plan, design);
  const lacksPrice = unpriced.length > 0 ? `the price list lacks ${shortList(unpriced)}` : null;
  const pair: Pair = { lacksPrice, design, plan, deployed, before, after, added: addedCostOf(plan, design) };
  const judged = [null, ...design.scenarios.filter(({ expectations }) => expectations.length > 0)].map((each) => compared(pair, each));
  const verdicts = judged.flatMap((each) => each.verdicts);
  return {
    consequences: [
      ...brokenFlows(design, plan),
      ...manualFailovers(deployed),
      ...judged.flatMap(({ changed }) => changed),
      ...lostRequests(pair),
      ...addedCost(pair, verdicts),
    ],
    changes: deployed.changes,
    verdicts,
    failedBefore: judged.flatMap((each) => each.failedBefore),
  };
}

function brokenFlows(design: Architecture, plan: Plan): Consequence[] {
  return [...groupBy(gapsOf(design, plan), ({ cause }) => cause)].map(([cause, gaps]) => {
    const flows = [...new Set(gaps.flatMap((gap) => gap.flows))].map((name) => `\`${name}\``);
    const subject = flows.length > 1 ? `flows ${shortList(flows)} do` : `flow ${listed(flows)} does`;
    return { about: 'flow', harm: 'outage', message: `The ${subject} not run as designed: ${cause}.`, isBlocking: true };
  });
}

/** Scenarios do not count the time of people, so no verdict shows this change. */
function manualFailovers({ changes }: DeployedDesign): Consequence[] {
  return changes
    .filter(({ property }) => property === 'promote')
    .map(({ component }) => ({
      about: 'flow',
      harm: 'outage',
      message: `Writes to \`${component.id}\` fail until someone promotes it: AWS does not promote a replica in another region.`,
      isBlocking: true,
    }));
}

/** The written design runs only when an expectation does not hold as deployed. */
function compared(pair: Pair, scenario: Scenario | null): Pick<AsDeployed, 'verdicts' | 'failedBefore'> & { changed: Consequence[] } {
  const { design, deployed, added } = pair;
  const judge = (architecture: Architecture, solved: Results): readonly ExpectationResult[] =>
    verdictsOf(architecture, { simulate: 'undecided', scenario: scenario?.name ?? null, solved }).expectations;
  const polling = (index: number): number => {
    const expectation = (scenario ?? design).expectations[index];
    const rate = pair.after.components[expectation?.subject ?? '']?.metrics.throughput?.value ?? 0;
    return expectation ? addedByPolling(pair.plan, expectation, rate) : 0;
  };
  const verdicts = judge(deployed.architecture, pair.after).map((verdict, index) => {
    const expectation = (scenario ?? design).expectations[index];
    if (expectation && polling(index) > 0) return raised(verdict, expectation, polling(index));
    if (!expectation || !isTotalCost(verdict) || verdict.value === null) return verdict;
    const value = verdict.value + added.usd;
    if (pair.lacksPrice !== null) return { ...verdict, value, passed: null, reason: pair.lacksPrice };
    return { ...verdict, value, passed: verdict.passed === null ? null : holds(value, expectation.comparison, expectation.limit) };
  });
  const former = verdicts.every(({ passed }) => passed === true) ? [] : judge(design, pair.before);
  const nameOf = ({ text }: ExpectationResult): string => `\`${text}\`${scenario ? ` in \`${scenario.name}\`` : ''}`;
  const failedBefore = verdicts
    .filter(({ passed }, index) => passed !== true && former[index]?.passed === false)
    .map((is) => `${nameOf(is)} fails as designed, and ${verdictText(is, 'deployed')}.`);
  const changed = verdicts.flatMap((is, index): Consequence | [] => {
    const was = former[index];
    if (!was || is.passed === true || was.passed === false) return [];
    const name = nameOf(is);
    if (was.passed === is.passed)
      return { about: 'unknown', harm: harmOf(is), message: `${name} ${verdictText(is, 'designed or deployed')}.`, isBlocking: true };
    const cause = is.passed === null || isTotalCost(is) ? '' : causeText(pair, is.subject ?? '', scenario);
    return {
      about: 'verdict',
      harm: harmOf(is),
      message: `${name} ${verdictText(was, 'designed')}, and ${verdictText(is, 'deployed')}.${cause}${polling(index) > 0 ? ' Lambda polls each shard once a second.' : ''}`,
      isBlocking: true,
    };
  });
  return { verdicts, changed, failedBefore };
}

/** An expectation on another metric protects against an outage. */
const METRICS_OF_HARM: readonly (readonly [Harm, readonly string[]])[] = [
  ['exposure', ['attack_share', 'blocked']],
  ['data', ['rpo', 'durability', 'annual_loss', 'lost_messages', 'lost_updates', 'lost_writes']],
  ['cost', ['cost', 'cost_per_run', 'egress_cost', 'standby_cost']],
];

function harmOf({ metric = '' }: ExpectationResult): Harm {
  return METRICS_OF_HARM.find(([, metrics]) => metrics.includes(metric))?.[0] ?? 'outage';
}

function raised(verdict: ExpectationResult, { comparison, limit }: Expectation, by: number): ExpectationResult {
  if (verdict.value === null) return verdict;
  const { ci, passed } = verdict;
  const value = verdict.value + by;
  return { ...verdict, value, ...(ci && { ci: [ci[0] + by, ci[1] + by] }), passed: holds(value, comparison, limit) && passed };
}

function verdictText(verdict: ExpectationResult, as: string): string {
  if (verdict.passed !== null) return `${verdict.passed ? 'holds' : 'fails'} as ${as} (${outcomeText(verdict)})`;
  return `is not known as ${as}${as !== 'designed' && verdict.reason !== null ? `: ${verdict.reason.replace(/\.$/, '')}` : ''}`;
}

const AFTER_FAULTS: ReadonlySet<string> = new Set(['health_check', 'drain', 'failover', 'promote', 'rollout']);

/** The changes nearest to a subject: its own, those of the targets of faults, or those along its flows. */
function causeText({ design, deployed }: Pair, subject: string, scenario: Scenario | null): string {
  const flows = design.flows.filter((flow) => flow.name === subject || callsIn(flow).some(({ to }) => to === subject));
  const along = flows.flatMap((flow) => callsIn(flow).flatMap(({ from, to }) => [from, to]));
  const relevant = deployed.changes.filter(({ property }) => scenario !== null || !AFTER_FAULTS.has(property));
  const near = [[subject], scenario?.events.map(({ target }) => target.component) ?? [], along]
    .map((ids) => relevant.filter(({ component }) => ids.includes(component.id)))
    .find((changes) => changes.length > 0);
  return changeTexts(design, near ?? [])
    .slice(0, 3)
    .map(([id, values]) => ` On AWS, \`${id}\` has ${values}.`)
    .join('');
}

/** Failures and overloads that only the deployment has. They need no expectation. */
function lostRequests(pair: Pair): Consequence[] {
  const [before, after] = [pair.before.peak ?? pair.before, pair.after.peak ?? pair.after];
  const line = (subject: string, what: string, was: number, is: number): Consequence => ({
    about: 'flow',
    harm: 'outage',
    message: `The ${what} of \`${subject}\` is ${formatQuantity(was, 'percent', 3)} as designed, and ${formatQuantity(is, 'percent', 3)} as deployed.${causeText(pair, subject, null)}`,
    isBlocking: true,
  });
  return [
    ...pair.design.flows.flatMap(({ name }) => {
      const [was = NaN, is = NaN] = [before, after].map(({ flows }) => flows[name]?.availability?.value ?? NaN);
      return was - is > LOST ? line(name, 'availability', was, is) : [];
    }),
    ...pair.design.components.flatMap(({ id }) => {
      const [was = 0, is = 0] = [before, after].map(({ components }) => components[id]?.metrics.saturation?.value ?? 0);
      return isOverloaded(is) && !isOverloaded(was) ? line(id, 'saturation', was, is) : [];
    }),
  ];
}

function addedCost({ design, plan, before, after, added, lacksPrice }: Pair, verdicts: readonly ExpectationResult[]): Consequence[] {
  const dollars = (usd: number): string => formatQuantity(usd, 'price', 3);
  const known = (results: Results, id?: string): number => {
    const { cost } = id === undefined ? results.whole : (results.components[id]?.metrics ?? {});
    return cost?.value ?? cost?.atLeast ?? 0;
  };
  const dearer = design.components.flatMap(({ id }) => (known(after, id) - known(before, id) >= 1 ? `\`${id}\`` : []));
  const [was, is] = [known(before), known(after) + added.usd];
  if (is <= was) return [];
  const isOpen = is - was > Math.max(SMALL.usd, SMALL.share * was) && !verdicts.some((each) => isTotalCost(each) && each.passed === true);
  const bound = after.whole.cost?.value === null || lacksPrice !== null ? 'at least ' : '';
  const message = `The export adds ${dollars(is - was)} for ${listed([...added.items, ...(dearer.length > 0 ? [`other resources of ${shortList(dearer)}`] : [])])}. The bill${plan.system === undefined ? '' : ' of the whole design'} is ${bound}${dollars(is)} instead of ${dollars(was)}${lacksPrice === null ? '' : `; ${lacksPrice}`}.`;
  return [
    {
      about: 'cost',
      harm: 'cost',
      message: isOpen && !verdicts.some(isTotalCost) ? `${message} An expectation on \`cost()\` can allow this.` : message,
      isBlocking: isOpen,
    },
  ];
}
