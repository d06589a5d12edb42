// Turns the simulator's timeline, which is indexed by the parts of the queueing network, into the named time series of the results, such as
// `flows.checkout.p99` and `components.api.utilisation`. Charts and alerts read them. Each series has one point for each time step. A
// station is a queue with servers, and its role is its function in the component, such as primary.
import { sum } from '../../../base/index.js';
import { table } from '../../../model/index.js';
import type { TimedDisruption, Network, RunTimeline, VisitRates } from '../../../queueing/network/index.js';
import type { BackgroundLoads } from '../capacity/background.js';
import { saturationSeries } from '../capacity/saturation.js';
import type { DesignCompilation } from '../../compile/compile.js';
import { backgroundShare } from './background-utilisation.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { stationsByRole, type StationWithResult } from './station-roles.js';
import { machinesDown } from '../scenarios/machines-down.js';
import { trafficSeries } from '../scenarios/traffic-timeline.js';
import { meanSockets, type SocketPeriod } from '../../compile/callers/socket-periods.js';
import type { SocketsById } from '../../compile/callers/open-sockets.js';

/** Returns all series of a run. Null without a timeline. `background` is the work that no flow causes, such as telemetry. */
export function namedTimelineOf(
  compiled: DesignCompilation,
  timeline: RunTimeline | null,
  disruptions: readonly TimedDisruption[],
  offered: VisitRates,
  background: BackgroundLoads,
  sockets: readonly SocketPeriod[],
): RunResults['timeline'] {
  if (!timeline) return null;
  const series = table<readonly (number | null)[]>();
  const $failures = table<readonly number[]>();
  compiled.architecture.flows.forEach((flow, index) => {
    const measured = timeline.flows[index];
    if (!measured) return;
    series[`flows.${flow.name}.throughput`] = measured.throughput;
    series[`flows.${flow.name}.p99`] = measured.p99;
    series[`flows.${flow.name}.errors`] = measured.errors;
    if (measured.failures) $failures[flow.name] = measured.failures;
  });
  for (const component of compiled.architecture.components) {
    const { id } = component;
    const roles = stationsByRole(compiled, id, timeline.stations);
    const stations = roles.flat();
    const [first] = stations;
    if (!first) continue;
    const down = machinesDown(component, compiled, disruptions, timeline);
    if (down) series[`components.${id}.machines_down`] = down;
    const load = background[id];
    const added = load ? (backgroundShare(load).value ?? 0) : 0;
    // Background load, such as telemetry, consists of writes. It goes to the first role, which takes the writes.
    series[`components.${id}.utilisation`] = first.result.utilisation.map((_, point) =>
      Math.max(...roles.map((role, index) => withShare(utilisationAt(role, point), index === 0 ? added : 0))),
    );
    const queues = [
      ...stations.map(({ result }) => result.queueLength),
      ...compiled.builder.pools(id).map((pool) => timeline.poolQueues?.[pool]),
    ];
    series[`components.${id}.queue_length`] = first.result.queueLength.map((_, point) =>
      queues.reduce((sum, queue) => sum + (queue?.[point] ?? 0), 0),
    );
  }
  const socketsAt = (point: number): SocketsById =>
    meanSockets(sockets, { from: point * timeline.step, until: (point + 1) * timeline.step });
  if (timeline.usage)
    for (const [id, values] of saturationSeries(compiled, timeline.usage, offered, background, socketsAt))
      series[`components.${id}.saturation`] = values;
  compiled.network.logs?.forEach(({ owner }, log) => {
    for (const [metric, logs] of Object.entries({ lag: timeline.lags, oldest_age: timeline.oldestAges })) {
      const groups = logs?.[log] ?? [];
      if (groups[0])
        series[`components.${owner}.${metric}`] = groups[0].map((_, point) => Math.max(...groups.map((each) => each[point] ?? 0)));
    }
  });
  for (const [id, errors] of mixedErrors(compiled.network, timeline)) series[`components.${id}.errors`] = errors;
  if (timeline.traffic) for (const [name, values] of trafficSeries(compiled, timeline.traffic, timeline.step)) series[name] = values;
  return { step: timeline.step, series, $failures };
}

/** The errors of each source with several flows, from the counts of all of them. Sources without an error are left out. */
export function mixedErrors(network: Network, { flows }: Pick<RunTimeline, 'flows'>): (readonly [id: string, errors: number[]])[] {
  const parts = network.sources.flatMap(({ owner, mix }) => mix.flatMap(({ flow }) => (flows[flow] ? { owner, ...flows[flow] } : [])));
  return [...Map.groupBy(parts, ({ owner }) => owner)].flatMap(([id, own]) => {
    const mixed =
      own[1]?.errors.map((_, point) => {
        const failed = sum(own.map(({ failures }) => failures?.[point] ?? 0));
        return failed > 0 ? failed / (failed + sum(own.map(({ throughput }) => throughput[point] ?? 0))) : 0;
      }) ?? [];
    return mixed.some((ratio) => ratio > 0) ? [[id, mixed] as const] : [];
  });
}

function withShare(utilisation: number, added: number): number {
  return added > 0 ? Math.min(1, utilisation + added) : utilisation;
}

/** Returns the mean utilisation of the stations of one role at a point, weighted by their servers. */
function utilisationAt(role: readonly StationWithResult<RunTimeline['stations'][number]>[], point: number): number {
  const all = role.reduce((sum, { servers }) => sum + servers, 0);
  return role.reduce((sum, { result, servers }) => sum + (result.utilisation[point] ?? 0) * servers, 0) / Math.max(1, all);
}
