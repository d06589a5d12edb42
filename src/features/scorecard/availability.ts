import { compiledOf, steadyDemands } from '../../analysis/compile.js';
import { requiredComponents } from '../../catalogue/contracts/topology.js';
import { availabilityOf } from '../../analysis/metrics/availability.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { componentAt, viewAt } from '../../catalogue/contracts/view.js';
import { counted } from '../../base/index.js';
import { SECONDS_PER_MONTH, type Architecture, type Flow } from '../../model/index.js';
import { whyText } from '../../catalogue/contracts/scenarios/expectation-text.js';
import { metricText } from '../report/metric-text.js';
import { verdictOf, type Verdict } from '../report/verdict.js';
import { computed, heldBack, scored, type HeldBack, type ScoreLine } from './card.js';
import { ERROR_METRICS, flowsWithoutLimit, TOLERATED } from './failed-requests.js';
import { firstWith, unknownText, type Objective } from './objectives.js';

const SHOWN = 3;
/** Uptime of a good design, and the uptime below which it fails: three and two nines (our estimate). */
const UPTIME = { good: 0.999, least: 0.99 } as const;
const SECONDS_PER_YEAR = 12 * SECONDS_PER_MONTH;

/** The availability of a flow by its structure: the product over all components that it needs, where a component needs k of n machines. */
interface Structure {
  readonly flow: string;
  /** Null when no component that the flow needs has `mtbf` and `mttr`. */
  readonly availability: number | null;
  readonly parts: readonly { readonly component: string; readonly availability: number }[];
  /** Components that the flow needs and that have no `mtbf` and `mttr`. */
  readonly silent: readonly string[];
}

export function availability(architecture: Architecture, run: Results, objectives: readonly Objective[]): ScoreLine {
  const structures = structuresOf(architecture);
  const worst = structures.filter((each) => each.availability !== null).sort((a, b) => (a.availability ?? 1) - (b.availability ?? 1))[0];
  const silent = [...new Set(structures.flatMap((each) => each.silent))];
  const measuredFlows = Object.entries(run.flows).flatMap(([flow, { availability: share }]) =>
    share && share.value !== null ? [{ flow, share, value: share.value }] : [],
  );
  const least = measuredFlows.sort((a, b) => a.value - b.value)[0];
  return {
    aspect: 'availability',
    verdict:
      rateFailures(architecture, run, objectives) ?? rate(objectives, worst && { ...worst, silent }, least, sourceOf(architecture, silent)),
    figures: [
      least
        ? scored(`successful requests of ${least.flow}`, least.share)
        : scored('successful requests', computed(null, 'ratio', 'no flow was measured')),
      scored(
        worst ? `uptime of ${worst.flow}` : 'uptime of the worst flow',
        computed(
          worst?.availability ?? null,
          'ratio',
          worst ? structureText(worst) : 'not defined: no component of a flow has `mtbf` and `mttr`',
          'close',
        ),
      ),
      scored('uptime in nines', computed(nines(worst?.availability ?? null), '1', '-log10(1 − availability)', 'close')),
    ],
    heldBackBy: [...(worst ? weakest(architecture, worst) : []), ...unspoken(architecture, silent)],
  };
}

/** The verdict when a flow loses requests without a fault, and no objective says so. Requests that a policy refuses do not count. */
function rateFailures(architecture: Architecture, run: Results, objectives: readonly Objective[]): Verdict | undefined {
  if (firstWith(objectives, ERROR_METRICS, false)) return undefined;
  const holding = objectives.flatMap(({ result }) => (result.passed ? result : []));
  for (const { name } of flowsWithoutLimit(architecture, holding)) {
    const { availability: share, refused } = run.flows[name] ?? {};
    if (share?.value == null || 1 - share.value - (refused?.value ?? 0) <= TOLERATED) continue;
    const sentence = `\`${name}\` loses ${metricText(1 - share.value, 'ratio')} of its requests even without a fault.`;
    return verdictOf('bad', `${metricText(share.value, 'ratio')} succeed`, sentence);
  }
  return undefined;
}

/** `worst` is the flow with the lowest uptime, and `least` the one with the lowest share of successful requests. */
function rate(
  objectives: readonly Objective[],
  worst: Structure | undefined,
  least: { readonly flow: string; readonly value: number } | undefined,
  missing: string,
): Verdict {
  const succeeded = least ? `${metricText(least.value, 'ratio')} succeed` : 'no requests';
  const failing = firstWith(objectives, ERROR_METRICS, false);
  if (failing) return verdictOf('bad', succeeded, `\`${failing.text}\` fails even without a fault${whyText(failing)}.`);
  if (worst?.availability == null) {
    return verdictOf(
      'unrated',
      succeeded,
      `The uptime is not known: set ${missing.replace('`mtbf`', '`mtbf` and `mttr`')} on the components of the flows.`,
    );
  }
  const { flow, availability: uptime, parts, silent } = worst;
  const [weakestPart] = [...parts].sort((a, b) => a.availability - b.availability);
  const downtime = metricText((1 - uptime) * SECONDS_PER_YEAR, 's', 'fair');
  const cause =
    parts.length > 1 ? `, and \`${weakestPart?.component ?? ''}\` has the largest part` : ` because of \`${weakestPart?.component ?? ''}\``;
  const omitted = silent.length > 0 ? `; this omits ${counted(silent.length, 'component')} without ${missing}` : '';
  // Omitted components can only lower the uptime.
  const grade = uptime < UPTIME.least ? 'bad' : uptime < UPTIME.good ? 'warning' : silent.length > 0 ? 'unrated' : 'good';
  const open = firstWith(objectives, ERROR_METRICS, null);
  if (grade === 'good' && open) return verdictOf('unrated', succeeded, unknownText(open));
  return verdictOf(grade, `${metricText(uptime, 'ratio')} uptime`, `\`${flow}\` is down for ${downtime} a year${cause}${omitted}.`);
}

/** The properties that give the availability of some components. */
function sourceOf(architecture: Architecture, components: readonly string[]): string {
  const providers = components.filter((id) => viewAt(architecture, id, 'external_service')).length;
  return providers === 0 ? '`mtbf`' : providers === components.length ? '`availability`' : '`availability` or `mtbf`';
}

function structuresOf(architecture: Architecture): Structure[] {
  const compiled = compiledOf(architecture);
  const { stations } = steadyDemands(compiled.network);
  const context = { compiled, offered: () => ({ stations }) };
  return architecture.flows.map(({ name, steps }: Flow) => {
    const components = [...requiredComponents(steps, architecture)].flatMap((id) => componentAt(architecture, id) ?? []);
    const known = components.map((component) => ({ component: component.id, availability: availabilityOf(component, context) }));
    const parts = known.flatMap(({ component, availability: share }) => (share === null ? [] : [{ component, availability: share }]));
    return {
      flow: name,
      availability: parts.length > 0 ? parts.reduce((product, each) => product * each.availability, 1) : null,
      parts,
      silent: known.flatMap(({ component, availability: share }) =>
        share === null && compiled.builder.stations(component).length > 0 ? [component] : [],
      ),
    };
  });
}

function structureText({ parts, silent }: Structure): string {
  const left = silent.length > 0 ? `; without ${counted(silent.length, 'component')} with no failure rate` : '';
  return `product over ${counted(parts.length, 'component')} in series, each with k of n machines (mtbf, mttr)${left}`;
}

function nines(share: number | null): number | null {
  return share === null || share >= 1 ? null : -Math.log10(1 - share);
}

function weakest(architecture: Architecture, { parts }: Structure): HeldBack[] {
  return [...parts]
    .sort((a, b) => a.availability - b.availability)
    .filter(({ availability: share }) => share < 1)
    .slice(0, SHOWN)
    .flatMap(({ component, availability: share }) =>
      heldBack(architecture, component, `available ${metricText(share, 'ratio')} of the time`),
    );
}

function unspoken(architecture: Architecture, all: readonly string[]): HeldBack[] {
  const providers = all.filter((id) => viewAt(architecture, id, 'external_service'));
  const unstated = providers.flatMap((id) => heldBack(architecture, id, 'has no stated `availability`'));
  const silent = all.filter((id) => !providers.includes(id));
  const [first] = silent;
  if (first === undefined) return unstated;
  const others = silent.length > 1 ? `, like ${counted(silent.length - 1, 'other component')}` : '';
  return [...heldBack(architecture, first, `has no failure rate (\`mtbf\`, \`mttr\`)${others}`), ...unstated];
}
