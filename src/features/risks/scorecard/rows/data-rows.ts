// The rows of the data and the work that the runs of a scorecard have lost or damaged.
import { capitalise, counted, roughlyCounted, shortList } from '../../../../base/index.js';
import { callsInSteps } from '../../../../catalogue/contracts/call-graph.js';
import { componentAt, viewAt } from '../../../../catalogue/contracts/view.js';
import { isKind, property, type Architecture } from '../../../../model/index.js';
import { anomalyText, ANOMALY_WORDS, type Anomaly } from '../../../report/anomalies.js';
import type { FaultTable, LostWork } from '../../table/fault-table.js';
import type { FaultLosses, Scorecard } from '../card.js';
import { isSerious } from '../consistency.js';
import { compareLosses } from '../fault-outcome.js';
import { lossOf, lossText } from '../wording.js';
import { faultName } from './cell-words.js';
import { proposal } from './finding-rows.js';
import { addedReplay, dataId, FAULTLESS_REPLAY, placeOf, riskRow, type RankedRisk } from './ranked-risk.js';

/** The cases of one fault below which wrong data is a detail (our estimate). */
const FEW_CASES = 10;

/** True for a cache whose entries, such as copies and lock keys, are meant to expire. */
export function isDisposable(id: string, design: Architecture): boolean {
  const store = componentAt(design, id);
  return store !== null && isKind(store, 'cache') && property(store, 'write') !== 'back' && property(store, 'persistence') !== true;
}

export function isFewCases({ during }: Anomaly): boolean {
  return during !== undefined && during.cases < FEW_CASES;
}

function replayOf(fault: string, faults: Scorecard['faults']): RankedRisk['replay'] {
  return addedReplay(faults.find((each) => each.fault === fault)?.scenario);
}

export function anomalyRows(anomalies: readonly Anomaly[], faults: Scorecard['faults'], design: Architecture): RankedRisk[] {
  return anomalies
    .filter((each) => each.count > 0 && !each.presumed && isSerious(each, design))
    .map((anomaly) => {
      const { metric, component, cause, during, repairs } = anomaly;
      // The number of cases grows with the length of a trial.
      const after = during && `\`${component}\` has ${ANOMALY_WORDS[metric][0]}s after \`${during.fault}\``;
      return riskRow({
        id: dataId(metric, component),
        class: 'data',
        ...(isFewCases(anomaly) ? { section: 'advice' } : { priority: during ? 'normal' : 'high' }),
        title: `${capitalise(ANOMALY_WORDS[metric][0])}s at \`${component}\``,
        statement: after ?? anomalyText(anomaly),
        harm: 'wrong data',
        basis: anomalyText(anomaly),
        cause: cause === undefined ? null : `In one case, ${cause}`,
        component,
        replay: during ? replayOf(during.fault, faults) : FAULTLESS_REPLAY,
        fix: proposal(repairs?.[0]?.title),
        ...placeOf(design, component),
      });
    });
}

/** The acknowledged writes that some runs have lost, the largest loss first. */
export function lostWriteRows(
  runs: readonly FaultLosses[],
  { anomalies, faults, table }: Pick<Scorecard, 'anomalies' | 'faults' | 'table'>,
  design: Architecture,
): RankedRisk[] {
  return runs
    .flatMap(({ fault, losses }) => losses.map((loss) => ({ fault, ...loss })))
    .filter(({ component, lostWrites }) => lossOf(lostWrites) && !isDisposable(component, design))
    .sort((a, b) => compareLosses(a.lostWrites, b.lostWrites))
    .map(({ fault, component, lostWrites }) => {
      const trial = table?.rows.find((each) => each.fault === fault);
      const lost = lossText(lossOf(lostWrites));
      return riskRow({
        id: dataId('lost_writes', component),
        class: 'data',
        title: `Data loss at \`${component}\``,
        statement: `\`${component}\` loses ${lost} after ${trial ? faultName(trial) : `\`${fault}\``}`,
        priority: lostWrites.unbounded ? 'urgent' : 'high',
        harm: 'lost data',
        basis: `\`${fault}\` loses ${lost}`,
        cause: anomalies.find((each) => each.metric === 'lost_writes' && each.component === component)?.cause ?? null,
        component,
        ...(trial && { trials: [trial.id] }),
        replay: replayOf(fault, faults),
        ...placeOf(design, component),
      });
    });
}

function usesQueue(flow: string, design: Architecture): boolean {
  const steps = design.flows.find(({ name }) => name === flow)?.steps ?? [];
  return [...callsInSteps(steps)].some(({ to }) => viewAt(design, to, 'message_queue') !== null);
}

/** The writes, messages and jobs that the trials of the table have lost. A store or a flow has one row, with its largest loss. */
export function lostWorkRows(table: FaultTable | undefined, design: Architecture): RankedRisk[] {
  const all = (table?.rows ?? []).flatMap((trial) => (trial.losses ?? []).map((loss) => ({ trial, ...loss })));
  const sorted = all.filter(({ count, component }) => count > 0 && !isDisposable(component, design)).sort((a, b) => b.count - a.count);
  const idOf = ({ metric, component, flow }: LostWork): string => (flow === undefined ? dataId(metric, component) : `lost-work/${flow}`);
  return [...Map.groupBy(sorted, idOf)].flatMap(([id, [worst, ...others]]) => {
    if (!worst) return [];
    const { trial, component, metric, count, of, flow, scenario } = worst;
    const name = `\`${flow ?? component}\``;
    const own = worst.isAtLeast
      ? 'messages'
      : roughlyCounted(Math.max(1, count), metric === 'lost_writes' ? 'acknowledged write' : 'message');
    const jobs = count === of ? `all ${counted(of, 'job')}` : `${Math.round(count)} of the ${of ?? 0} jobs`;
    const amount = of === undefined ? own : `${of === 1 ? 'the job' : jobs} of a run`;
    const further = new Set(others.flatMap((each) => (each.trial === trial ? [] : each.trial.id)));
    const names = [...new Set(others.flatMap((each) => (each.trial === trial ? [] : faultName(each.trial))))];
    const also = names.length > 0 ? `. It loses some after ${names.length > 2 ? shortList(names, 2) : names.join(' or ')}` : '';
    return riskRow({
      id,
      class: 'data',
      // Without a queue, these are failed requests, which the table shows.
      ...(flow !== undefined && !usesQueue(flow, design) && { section: 'advice' }),
      title: flow === undefined ? `Data loss at ${name}` : `Lost work of ${name}`,
      statement: `${name} loses ${amount} ${of === undefined ? 'after' : 'that starts right after'} ${faultName(trial)}${also}`,
      harm: 'lost data',
      basis: `\`${trial.fault}\` loses ${amount}`,
      component,
      flows: flow === undefined ? [] : [flow],
      trials: [trial.id, ...further],
      replay: addedReplay(scenario),
      ...placeOf(design, component),
    });
  });
}
