// The edits for the numbers of a deployment: its bill, its load and its verdicts.
import { assumptionsOf, isAssumedPrice } from '../../../analysis/measure/index.js';
import { isTotalCost } from '../../../analysis/probe/index.js';
import { listed } from '../../../base/index.js';
import { isBudget } from '../../../catalogue/aws-plan/budget.js';
import { callsIn } from '../../../catalogue/contracts/call-graph.js';
import { DIMENSION_OF } from '../../../catalogue/contracts/metrics/units.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { quantityLiteral, writtenAs, type Change, type Dimension, type Expectation } from '../../../model/index.js';
import type { ConsequenceCause } from '../../export/judgement/differences/consequence-cause.js';
import { editsOnComponent, hasKind, joinedEdit } from '../../fixes/candidates/fix-context.js';
import { editsForOpenVerdict } from '../../fixes/candidates/open-verdicts.js';
import { textInSpan } from '../../fixes/candidates/statement-text.js';
import { expectationOfCause } from '../place.js';
import type { ObstacleCandidate, ObstacleSite } from './site.js';

/** The limit of an expectation, when it is one literal: the text before it, its number, and its unit. */
const LIMIT = /^(.*?[<>]=?\s*(?:assumed\s+)?\$?)(\d[\d.]*)([\p{L}%/]*)(?=$|\s+\p{L})/su;
/** The texts before and after any other limit, such as a constant. */
const COMPARISON = /^[^<>]*[<>]=?\s*(?:assumed\s+)?/;
const PERIOD = /\s(?:in\s+any|after|until)\s.*/s;

/** Sets another limit. A literal keeps its unit, and `round` gets the value in that unit. A constant keeps its value for its other uses. */
function limitEdits(
  { source, limit, text }: Expectation,
  { value, dimension }: { readonly value: number; readonly dimension: Dimension },
  round: (value: number) => number,
  site: ObstacleSite,
): ObstacleCandidate[] {
  const written = source.file === site.architecture.file ? textInSpan(source, site) : '';
  const edit = (head: string, literal: string, rest: string): ObstacleCandidate => ({
    title: `Change \`${text}\` to a limit of \`${head.endsWith('$') ? '$' : ''}${literal}\``,
    changes: [{ change: 'replace', source, text: `${head}${literal}${rest}` }],
    condition: 'this limit is good enough',
    needsDecision: true,
  });
  const [whole, head = '', number, unit] = LIMIT.exec(written) ?? [];
  if (whole !== undefined && limit !== 0)
    return [edit(head, `${round((value * Number(number)) / limit)}${unit}`, written.slice(whole.length))];
  const [start] = COMPARISON.exec(written) ?? [];
  const [period = ''] = PERIOD.exec(written) ?? [];
  return start === undefined ? [] : [edit(start, quantityLiteral(round(value), dimension), period)];
}

/** Rounds to two digits, up or down. */
function twoDigits(value: number, round: (value: number) => number): number {
  const step = 10 ** (Math.floor(Math.log10(value)) - 1);
  return value > 0 ? Number((round(Number((value / step).toPrecision(9))) * step).toPrecision(2)) : 0;
}

/** A budget above the deployed bill. It has no verdict while a price is missing or assumed, so the edit states those too. */
export function budgetEdits(budget: number, site: ObstacleSite): ObstacleCandidate[] {
  const written = site.architecture.expectations.find(isBudget);
  const text = `expect cost() < $${budget}/mo`;
  const limit = !written
    ? [{ title: `Add \`${text}\``, changes: [{ change: 'add', after: null, text }] } satisfies ObstacleCandidate]
    : written.limit < budget
      ? limitEdits(written, { value: budget, dimension: 'price' }, (value) => Number(value.toPrecision(3)), site)
      : [];
  const prices = [...freeProviderEdits(site), ...confirmedPriceEdits(site)];
  return prices.length === 0 ? limit : [{ ...joinedEdit([...limit, ...prices]), statesFact: true, needsDecision: true }];
}

function freeProviderEdits(site: ObstacleSite): ObstacleCandidate[] {
  const unpriced = site.architecture.components.flatMap(({ id }) =>
    hasKind(id, site, 'external_service') && site.results.components[id]?.metrics.cost?.value === null ? id : [],
  );
  if (unpriced.length === 0) return [];
  return [
    {
      title: `Set \`cost: $0/mo\` on ${listed(unpriced)}`,
      changes: unpriced.map((component): Change => ({ change: 'set', component, property: 'cost', value: '$0/mo' })),
      condition: `the budget does not cover the fees of ${listed(unpriced)}`,
    },
  ];
}

/** Removes the word `assumed` before each price. The other assumptions of a design are left to its questions. */
function confirmedPriceEdits({ architecture }: ObstacleSite): ObstacleCandidate[] {
  return assumptionsOf(architecture)
    .filter(isAssumedPrice)
    .flatMap(({ subject, property = '' }): ObstacleCandidate | [] => {
      const component = componentAt(architecture, subject);
      const value = component && writtenAs(component, property)?.text;
      if (!value) return [];
      return {
        title: `Confirm \`${property}: ${value}\` of ${subject}`,
        changes: [{ change: 'set', component: subject, property, value }],
        condition: `you have checked the \`${property}\` of ${subject}`,
      };
    });
}

/** The utilisation that added replicas aim at. */
const TARGET = 0.7;

function replicaEdits(id: string, factor: number, site: ObstacleSite): ObstacleCandidate[] {
  const { replicas, scaling } = componentAt(site.architecture, id)?.properties ?? {};
  if (typeof replicas !== 'number' || scaling !== undefined || !Number.isFinite(factor)) return [];
  return editsOnComponent(site, id, { replicas: String(Math.ceil(replicas * factor)) });
}

export function overloadEdits(id: string, saturation: number, site: ObstacleSite): ObstacleCandidate[] {
  return replicaEdits(id, saturation / TARGET, site);
}

/** The distances of a changed limit from the deployed value. A simulated value needs room for its confidence interval. */
const MARGINS = [1.1, 1.5];

/** First the edits that keep an expectation, and then those of its limit. */
export function verdictEdits(cause: Extract<ConsequenceCause, { type: 'verdict' }>, site: ObstacleSite): ObstacleCandidate[] {
  const { architecture, text } = site;
  const expectation = expectationOfCause(cause, architecture);
  if (!expectation || expectation.isImplied) return [];
  const { passed, value } = cause.deployed;
  if (isBudget(expectation) && passed === null) {
    const isEnough = value === null || value < expectation.limit;
    return budgetEdits(isEnough ? expectation.limit : twoDigits(1.1 * value, Math.ceil), site);
  }
  const facts = editsForOpenVerdict(cause.deployed, architecture, text);
  return [
    ...facts.map((each): ObstacleCandidate => ({ ...each, statesFact: true, needsDecision: true })),
    ...(cause.holdsAsDesigned && !isTotalCost(expectation) ? roomEdits(expectation, site) : []),
    ...MARGINS.flatMap((margin) => relaxedLimit(expectation, cause.deployed, margin, site)).map((each, index) => ({
      ...each,
      isFallback: index > 0 || isTotalCost(expectation),
    })),
  ];
}

/** More replicas of the busiest server that an expectation depends on. */
function roomEdits({ subject }: Expectation, site: ObstacleSite): ObstacleCandidate[] {
  const flow = site.architecture.flows.find(({ name }) => name === subject);
  const loadOf = (id: string): number => site.results.components[id]?.metrics.utilisation?.value ?? 0;
  const [busiest] = (flow ? callsIn(flow).map(({ to }) => to) : [subject ?? ''])
    .filter((id) => hasKind(id, site, 'app_server', 'web_server'))
    .sort((a, b) => loadOf(b) - loadOf(a));
  return busiest === undefined ? [] : replicaEdits(busiest, 1.5, site);
}

function relaxedLimit(
  expectation: Expectation,
  { value, ci, unit }: Extract<ConsequenceCause, { type: 'verdict' }>['deployed'],
  margin: number,
  site: ObstacleSite,
): ObstacleCandidate[] {
  const { comparison, limit } = expectation;
  if (value === null) return [];
  const dimension = DIMENSION_OF[unit];
  if (comparison.startsWith('<')) {
    const raised = margin * Math.max(value, ci?.[1] ?? 0);
    return raised > limit ? limitEdits(expectation, { value: raised, dimension }, (each) => twoDigits(each, Math.ceil), site) : [];
  }
  const least = Math.min(value, ci?.[0] ?? Infinity);
  // The margin of an availability applies to the failing requests.
  const isShare = unit === 'ratio' && least > 0.5 && limit <= 1;
  const lowered = isShare ? 1 - twoDigits(margin * (1 - least), Math.ceil) : twoDigits(least / margin, Math.floor);
  return lowered > 0 && lowered < limit
    ? limitEdits(expectation, { value: lowered, dimension }, (each) => Number(each.toPrecision(8)), site)
    : [];
}
