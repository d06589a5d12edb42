// The sentences of an answer, for facts that its verdicts and its table lack.
import { counted, shortList } from '../../base/index.js';
import { notesWithoutMissingMetrics, outageMayLastLonger } from '../../analysis/measure/index.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import { formatQuantity } from '../../model/index.js';
import { anomaliesOf, anomalyText } from './anomalies.js';
import { assumedCostNotes, missingPriceNotes } from './cost.js';
import { finiteRunSentences } from './finite-runs.js';
import { unprocessedMessages } from './messages.js';
import { isKnown, shortValue } from './metric-text.js';
import { outageCauseText } from './outages.js';
import { refutedMetricNotes } from './refuted-metrics.js';
import { obstacleText } from './story.js';
import { componentName, nameText, sentenceText, type TitledResults } from './titles.js';

/** Outages, lost and wrong data, and the durations of jobs. */
export function behaviourSentences(results: TitledResults): string[] {
  const anomalies = anomaliesOf(results).filter(({ count, uncounted }) => count > 0 || uncounted !== undefined);
  return [
    ...lastingOutages(results),
    ...endedOutages(results),
    ...lostWrites(results),
    ...unprocessedMessages(results).map(({ text }) => text),
    ...anomalies.map((each) => sentenceText(results.titles, anomalyText(each))),
    ...finiteRunSentences(results),
  ];
}

/** The flows that do not recover. Those with the same causes share a sentence. */
function lastingOutages(results: TitledResults): string[] {
  const events = (results.stories ?? []).flatMap((story) => story.events).filter((event) => event.type === 'flow_not_recovered');
  const lasting = Object.entries(results.outages ?? {}).flatMap(([flow, outages]) => {
    const outage = outages.find(({ until }) => until === null);
    const causes = events.findLast((event) => event.flow === flow)?.causes ?? [];
    if (!outage) return [];
    if (causes.some(({ type }) => type === 'failed_before')) return { flow, text: 'not get an answer even before the first fault' };
    const reasons = causes.map((cause) => obstacleText(cause, results));
    return { flow, text: [`not recover after ${outageCauseText(outage, results)}`, ...reasons].join('. ') };
  });
  return [...Map.groupBy(lasting, ({ text }) => text)].map(
    ([text, all]) => `${flowList(all, results)} ${all.length > 1 ? 'do' : 'does'} ${text}.`,
  );
}

const MOST_OUTAGES = 3;

/** The longest outages that have ended. */
function endedOutages(results: TitledResults): string[] {
  const ended = Object.entries(results.outages ?? {})
    .flatMap(([flow, outages]) =>
      outages.flatMap((outage) => (outage.until === null ? [] : { flow, outage, seconds: outage.until - outage.from })),
    )
    .sort((a, b) => b.seconds - a.seconds);
  const events = (results.stories ?? []).flatMap((story) => story.events).filter((event) => event.type === 'flow_recovered');
  const predicate = ({ flow, outage, seconds }: (typeof ended)[number], flows: number): string => {
    const [recovers, isDown] = flows > 1 ? ['recover', 'are down'] : ['recovers', 'is down'];
    const verb = outageMayLastLonger(flow, outage, results) ? `${isDown} for at least` : recovers;
    const retried = events.find((event) => event.flow === flow && event.at === outage.until)?.retried;
    const reason =
      retried === undefined
        ? ''
        : `. Earlier requests keep retrying ${componentName(results, retried)} until then, while new ones avoid it`;
    return `${verb} ${formatQuantity(seconds, 'duration')} after ${outageCauseText(outage, results)}${reason}`;
  };
  const groups = [...Map.groupBy(ended, (each) => predicate(each, 1)).values()];
  const others = groups.slice(MOST_OUTAGES).flat().length;
  return [
    ...groups.slice(0, MOST_OUTAGES).flatMap((all) => (all[0] ? `${flowList(all, results)} ${predicate(all[0], all.length)}.` : [])),
    ...(others > 0 ? [`The run has ${counted(others, 'shorter outage')}.`] : []),
  ];
}

function flowList(flows: readonly { readonly flow: string }[], { titles }: TitledResults): string {
  return shortList(flows.map(({ flow }) => nameText(titles?.flows, flow)));
}

/** The acknowledged writes that faults destroy, where no anomaly has counted them. */
function lostWrites(results: TitledResults): string[] {
  const { faults, components, anomalies = [] } = results;
  if (faults.length === 0) return [];
  return Object.entries(components).flatMap(([id, { metrics }]) => {
    // A recovery plan serves no requests, and repeats the losses of its stores.
    const lost = isKnown(metrics.throughput) ? metrics.lost_writes : undefined;
    if (!lost?.value || anomalies.some(({ metric, component, count }) => metric === 'lost_writes' && component === id && count > 0))
      return [];
    return `${componentName(results, id)} loses acknowledged writes: ${shortValue(lost)} in a run.`;
  });
}

/** The notes about the gaps of a run, and about values of the table that would mislead. */
export function cautionNotes(results: RunResults): readonly string[] {
  // The notes of an empty design tell why it has no table.
  if (Object.keys(results.components).length === 0) return notesWithoutMissingMetrics(results);
  return [
    ...new Set(results.faults.flatMap(({ notSimulated }) => notSimulated?.reason ?? [])),
    ...new Set(results.$cautions),
    ...missingPriceNotes(results),
    ...assumedCostNotes(results),
    ...refutedMetricNotes(results),
  ];
}
