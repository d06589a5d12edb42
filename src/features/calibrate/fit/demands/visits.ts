// The visits that the requests of a level make to the times of a design.
import { sumBy } from '../../../../base/index.js';
import { timeKey } from '../../../../model/index.js';
import { callPathTo, callRowsOf, type CallRow } from '../../../../catalogue/contracts/call-table.js';
import { fittableNumberOf, timesByOperation, type TimeProperty } from '../../../../catalogue/contracts/fitted-values.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { callsPerRequest } from '../../calls-per-request.js';
import type { Observation } from '../../levels.js';
import type { Candidate } from '../candidates.js';
import type { LevelModel } from '../objective.js';
import type { Solved } from '../predict.js';

/** A number of the design, and the candidate that can replace it. */
export interface Variable {
  readonly designed: number;
  readonly candidate: Candidate | undefined;
}

/** A row of the table of calls, with its calls per second. */
export interface Visit extends Readonly<Record<TimeProperty | 'scv', Variable>> {
  readonly row: CallRow;
  readonly rate: number;
  /** The requests per second of its flow. */
  readonly requests: number;
}

export function visitsIn({ design, level }: LevelModel, solved: Solved, candidates: readonly Candidate[]): Visit[] {
  const isClosed = level.users !== undefined;
  const { components } = solved.results();
  const byComponent = Map.groupBy(candidates, ({ component }) => component);
  const hitRatio = (id: string): number => (components[id]?.metrics.hit_ratio ?? components[id]?.metrics.cache_hit_ratio)?.value ?? 0;
  const resultRatio = (id: string): number => {
    const { output_rate: output, throughput } = components[id]?.metrics ?? {};
    return throughput?.value ? (output?.value ?? 0) / throughput.value : 0;
  };
  const variableOf = ({ call }: CallRow, name: TimeProperty | 'scv'): Variable => {
    const component = componentAt(design, call.to);
    const times = component && timesByOperation(component);
    const key = (times && timeKey(times, call)) ?? call.endpoint ?? call.operation ?? '';
    return {
      designed: (component && fittableNumberOf(component, { name, operation: key })) ?? 0,
      candidate: byComponent.get(call.to)?.find((each) => each.name === name && (each.operation ?? key) === key),
    };
  };
  return design.flows.flatMap((flow, index) => {
    // The rate of closed users depends on the times, so the measured one counts.
    const measured = solved.predictions.find(
      ({ observation: { of, metric } }) => metric === 'throughput' && of.type === 'flow' && of.name === flow.name,
    );
    const requests =
      (isClosed ? measured?.observation.figure.value : undefined) ?? solved.measurements.flows[index]?.arrivalRate.value ?? 0;
    const counts = callsPerRequest(flow, design, { hitRatio, resultRatio, errorRatio: () => 0 });
    return callRowsOf(flow).flatMap((row) => {
      const rate = requests * (counts[row.index] ?? 0);
      return rate > 0
        ? { row, rate, requests, time: variableOf(row, 'time'), wait: variableOf(row, 'wait'), scv: variableOf(row, 'scv') }
        : [];
    });
  });
}

/** The mean number of each visit within the latency of a subject. */
export function countsWithin(of: Observation['of'], visits: readonly Visit[]): number[] {
  if (of.type === 'component') {
    const calls = sumBy(visits, ({ row, rate }) => (row.call.to === of.name ? rate : 0));
    return visits.map(({ row, rate }) => {
      const nearest = callPathTo(row, 'parent').findLast(({ call }) => call.to === of.name || call.mode !== 'sync');
      return nearest?.call.to === of.name ? rate / calls : 0;
    });
  }
  const own = new Map(
    visits.flatMap(({ row: { flow }, requests }) => (of.type === 'total' || of.name === flow.name ? [[flow, requests]] : [])),
  );
  const all = sumBy([...own.values()], (each) => each);
  return visits.map(({ row, rate }) => (row.isAwaited && own.has(row.flow) ? rate / all : 0));
}
