// The sentences of a fit.
import { counted, shortList } from '../../../base/index.js';
import { formatQuantity, type Dimension, type FittedName, type ValueName } from '../../../model/index.js';
import type { Level, ObservedMetric } from '../levels.js';
import { isTime } from './candidates.js';
import { missesIn } from './misfit.js';
import { distanceOf, isLatency } from './residuals.js';
import type { Difference, Failures, Fit, FittedValue, SharedTime } from './result.js';

const NOUNS: Partial<Record<FittedName, string>> = { time: 'mean time', wait: 'mean wait', popularity: 'Zipf exponent' };
const DETERMINED: Readonly<Record<FittedValue['determined'], string>> = {
  well: 'well determined',
  roughly: 'roughly determined',
  not: 'not determined',
};
const MAX_DIFFERENCES = 5;

const nounOf = ({ name, operation }: ValueName): string => `${operation === undefined ? '' : `${operation} `}${NOUNS[name] ?? name}`;
const nameText = (value: ValueName): string => `the ${nounOf(value)} of ${value.component}`;

/** A value with its interval: `mean time 12.3ms (11.8ms to 12.9ms, well determined)`. */
export function valueText(fitted: FittedValue): string {
  const { value, interval, determined } = fitted;
  const text = (each: number): string => formatQuantity(each, isTime(fitted) ? 'duration' : 'number', 3);
  const range =
    interval[0] === interval[1] ? 'no other number fits' : `${text(interval[0])} to ${text(interval[1])}, ${DETERMINED[determined]}`;
  return `${nounOf(fitted)} ${text(value)} (${range})`;
}

function loadText({ users, rates, source }: Level): string {
  const rate = Object.values(rates).reduce((sum, each) => sum + each, 0);
  return users === undefined ? (rate > 0 ? formatQuantity(rate, 'rate', 3) : source) : counted(users, 'user');
}

const dimensionOf = (metric: ObservedMetric): Dimension => (isLatency(metric) ? 'duration' : metric === 'throughput' ? 'rate' : 'percent');

function differenceText({ observation: { of, metric, figure }, value }: Difference): string {
  const text = (each: number): string => formatQuantity(each, dimensionOf(metric), 3);
  return `${metric} of ${of.type === 'total' ? 'all flows' : of.name} is ${text(value ?? Infinity)} against ${text(figure.value)} measured`;
}

const largestFirst = (all: readonly Difference[]): Difference[] =>
  all.toSorted((a, b) => Math.min(1e9, Math.abs(distanceOf(b))) - Math.min(1e9, Math.abs(distanceOf(a))));

function failuresText({ share, areFast }: Failures): string {
  const start = `Up to ${formatQuantity(share, 'percent', 3)} of the requests failed for a cause that no queue or limit of the design explains.`;
  return areFast
    ? `${start} They failed too fast to have taken service, so the fit leaves them out of the load. The design serves them, and is busier at the same rate.`
    : `${start} Their work is not known, so the fit tries both no service and a full one for them. The intervals cover each that explains the data.`;
}

function sharedTimeText({ component, flows, keys: [first, second] }: SharedTime): string {
  return `${flows[0]} and ${flows[1]} share one time of ${component}, but ${flows[1]} takes longer. Write a time for each endpoint, as in \`time: assumed { ${first}: 10ms, ${second}: 10ms }\`, and name one in each flow, as in \`-> ${component}: ${second}\`.`;
}

function balancingText(ids: readonly string[], outcome: Fit['outcome']): string {
  const effect = outcome === 'fitted' ? 'The intervals also cover' : 'The measurements allow';
  return `The design has no load balancer before ${shortList(ids)}, so the replicas share one queue. ${effect} a random choice of the replica, which waits longer. State the real one, as in \`routing: random\`.`;
}

/** The endpoints of one pair of components share a sentence. */
function inseparableTexts({ inseparable, loads, differences }: Fit): string[] {
  const groups = Map.groupBy(inseparable, (pair) => pair.map(({ component, name }) => `${component} ${name}`).join());
  return [...groups.values()].flatMap((pairs) =>
    pairs.slice(0, 1).map(([one, other]) => {
      const [first, second] = [one, other].map((each, side) => {
        const operations = [...new Set(pairs.flatMap((pair) => pair[side]?.operation ?? []))];
        return operations.length > 1
          ? `${nameText({ component: each.component, name: each.name })} (${shortList(operations)})`
          : nameText(each);
      });
      const isSeen = differences.some(({ observation: { of } }) => of.type === 'component' && of.name === other.component);
      const own =
        isSeen && other.operation !== undefined ? `, or ${other.component} under each route alone` : `, or ${other.component} itself`;
      const advice = `Measure a ${loads === 1 ? 'second' : 'higher'} load${one.component === other.component ? '' : own}.`;
      return `${loads === 1 ? 'One load level cannot' : 'The measurements do not'} separate ${first ?? ''} from ${second ?? ''}. ${advice}`;
    }),
  );
}

/** The statements about a fit beside its assignments: the outcome, the limits of the data, and the test. */
export function fitSentences(fit: Fit): string[] {
  const { outcome, values, test, differences, doubts, failures, sharedTime, unbalanced } = fit;
  if (outcome === 'no_data') return ['No measured metric depends on a value that can be fitted.'];
  const remaining = largestFirst(differences.filter(({ explained }) => !explained));
  const unchanged = values.filter(({ changed, name }) => !changed && name !== 'scv');
  const [worst] = largestFirst(test?.differences ?? []);
  return [
    ...(outcome === 'agrees' && remaining.length === 0 ? ['The design explains the measurements. No value needs a change.'] : []),
    ...(outcome === 'unexplained'
      ? [
          `No service time, concurrency or hit ratio explains the measurements, so no value is changed. The design may lack ${sharedTime ? 'a time for each flow, or a call' : 'a call, a limit or a lock'}. Add it, and calibrate again.`,
        ]
      : []),
    ...(sharedTime ? [sharedTimeText(sharedTime)] : []),
    ...(failures ? [failuresText(failures)] : []),
    ...(unbalanced.length > 0 ? [balancingText(unbalanced, outcome)] : []),
    ...remaining.slice(0, MAX_DIFFERENCES).map((each) => `With the best values, ${differenceText(each)} at ${loadText(each.level)}.`),
    ...(remaining.length > MAX_DIFFERENCES ? [`Not listed: ${counted(remaining.length - MAX_DIFFERENCES, 'smaller difference')}.`] : []),
    ...inseparableTexts(fit),
    ...(unchanged.length > 0
      ? [`The intervals include the uncertainty of ${shortList(unchanged.map(nameText), 4)}, which the fit leaves unchanged.`]
      : []),
    ...(test && worst
      ? [
          `A fit without the load of ${loadText(test.level)} ${test.passed ? 'predicts' : 'misses'} that load. Largest difference: ${differenceText(worst)}.`,
        ]
      : outcome === 'fitted'
        ? ['The fit is not tested, because the measurements have only one load level.']
        : []),
    ...(outcome === 'fitted' && missesIn([...differences, ...(test?.differences ?? [])]).length > 0
      ? ['The differences beyond 20% widen the intervals, and with them the ranges of the design.']
      : []),
    ...doubts.map((doubt) => `The solver ignores ${doubt}. Check the fitted design with a simulation.`),
  ];
}
