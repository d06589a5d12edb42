// Lists how a system reacted to a fault in one replication (one repetition of a simulation): health checks, failovers, poison messages,
// crashes, autoscaling, circuit breakers and rebalances of consumer groups. Each function reduces the simulator's raw counters, which have
// one value for each time step, to a few timed events. `stories.ts` merges them into the timeline of the fault.
import type { TimedStoryEvent } from '../../../catalogue/contracts/metrics/story.js';
import type { FaultRun, Network, MachineTakeover } from '../../../queueing/network/index.js';
import { addSeries, endOfStep, firstStepWithCount, sumOfSteps, type StoryWindow } from './series.js';
import { CRASH_CAUSES } from '../../../queueing/network/index.js';

/** Returns the reactions within a window, which is the time from a fault to the next one or to the end of the run. */
export function reactionEventsIn(run: FaultRun, network: Network, window: StoryWindow): TimedStoryEvent[] {
  return [
    ...healthChecks(run, network, window),
    ...takeovers(run, window),
    ...poisons(run, network, window),
    ...crashes(run, network, window),
    ...scalings(run, network, window),
    ...breakers(run, network, window),
    ...rebalances(run, network, window),
  ];
}

/** Checks can remove and return a replica many times. The events are the largest removal and the last return. */
function healthChecks(
  { removals, instances }: FaultRun,
  { routers, stations, scalers = [] }: Network,
  { from, until, step }: StoryWindow,
): TimedStoryEvent[] {
  return routers.flatMap(({ owner: component, station }, router): TimedStoryEvent[] => {
    const target = stations[station]?.owner ?? '';
    // The removals can include replicas that the autoscaler has not started, so the running count caps them.
    const fleet = instances[scalers.findIndex((each) => each.station === station)] ?? [];
    const all = (removals[router] ?? []).map(({ at, replicas }) => ({
      at,
      replicas: Math.min(replicas, fleet[Math.floor(at / step)] ?? replicas),
    }));
    const changes = all.filter(({ at }) => at >= from && at < until);
    const before = all.findLast(({ at }) => at < from)?.replicas ?? 0;
    const replicas = Math.max(before, ...changes.map((each) => each.replicas));
    const [largest, last] = [changes.find((each) => each.replicas === replicas), changes.at(-1)];
    return [
      ...(largest && replicas > before ? [{ type: 'replicas_removed', component, target, replicas, at: largest.at } as const] : []),
      ...(last?.replicas === 0 ? [{ type: 'replicas_returned', component, target, at: last.at } as const] : []),
    ];
  });
}

/** The type of the event that ends a failover, by the machine that takes over. */
const TAKEOVER_EVENT_TYPES = {
  follower: 'failover_done',
  itself: 'primary_returned',
  standby: 'standby_took_over',
  peers: 'peers_took_over',
} as const satisfies Record<MachineTakeover['by'], string>;

/** Machines of a component that are lost together give one event: the first detection, and the last takeover. */
function takeovers(run: FaultRun, { from, until }: StoryWindow): TimedStoryEvent[] {
  const losses = Map.groupBy(run.takeovers, ({ owner, by, at }) => `${owner} ${by} ${at}`);
  return [...losses.values()]
    .flatMap((own): TimedStoryEvent[] => {
      const [first] = own;
      if (!first) return [];
      const { owner: component, by, at } = first;
      const end = Math.max(...own.map((each) => each.end));
      return [
        { type: 'primary_loss_detected', component, at: Math.min(...own.map(({ detected }) => detected ?? Infinity)) },
        { type: TAKEOVER_EVENT_TYPES[by], component, seconds: end - at, at: end },
      ];
    })
    .filter(({ at }) => at >= from && at < until);
}

/** At most three events for each autoscaler: its first scale-out, the further rise to the maximum, and the fall to the last count. */
function scalings({ instances }: FaultRun, { scalers = [], stations }: Network, window: StoryWindow): TimedStoryEvent[] {
  return scalers.flatMap(({ station }, scaler) => {
    const series = instances[scaler] ?? [];
    const component = stations[station]?.owner ?? '';
    const changes = series.slice(window.first, window.end).flatMap((to, offset) => {
      const index = window.first + offset;
      const from = series[index - 1] ?? to;
      return from === to ? [] : [{ type: 'scaled', component, from, to, at: endOfStep(index, window) } as const];
    });
    const rises = changes.filter(({ from, to }) => to > from);
    const [first] = rises;
    const most = Math.max(...rises.map(({ to }) => to));
    const highest = rises.find(({ to }) => to === most);
    const last = changes.at(-1);
    const top = highest?.to ?? changes[0]?.from ?? 0;
    return [
      ...(first ? [first] : []),
      ...(first && highest && highest !== first ? [{ ...highest, from: first.to }] : []),
      ...(last && last.to < top ? [{ ...last, from: top }] : []),
    ];
  });
}

/** Seconds without a refusal after which a breaker counts as closed. */
const BREAKER_QUIET_SECONDS = 5;

/** For each component, the first opening of its circuit breakers, and their closing after the last refusal. */
function breakers(run: FaultRun, { breakers: all = [] }: Network, window: StoryWindow): TimedStoryEvent[] {
  const { end, step } = window;
  const byOwner = Map.groupBy([...all.entries()], ([, { owner }]) => owner);
  return [...byOwner].flatMap(([component, own]): TimedStoryEvent[] => {
    const counts = own.flatMap(([index]) => run.breakers[index] ?? []);
    const opened = firstStepWithCount(addSeries(counts.map(({ openings }) => openings)), window);
    if (opened < 0) return [];
    const refusals = addSeries(counts.map((each) => each.refusals));
    const last = refusals.findLastIndex((count, at) => at >= opened && at < end && count > 0);
    const quiet = last + 1 + Math.ceil(BREAKER_QUIET_SECONDS / step);
    const isClosed = last >= 0 && quiet <= refusals.length && sumOfSteps(refusals, last + 1, quiet) === 0;
    return [
      { type: 'breaker_opened', component, at: endOfStep(opened, window) },
      ...(isClosed ? [{ type: 'breaker_closed', component, at: endOfStep(last, window) } as const] : []),
    ];
  });
}

/** The first rebalance of the consumers of each queue. */
function rebalances(run: FaultRun, { logs = [] }: Network, window: StoryWindow): TimedStoryEvent[] {
  return logs.flatMap(({ owner: component }, log): TimedStoryEvent[] => {
    const index = firstStepWithCount(addSeries(run.rebalances[log] ?? []), window);
    return index < 0 ? [] : [{ type: 'rebalanced', component, at: endOfStep(index, window) }];
  });
}

/** For each consumer group, the first delivery and the first removal of a poison message, which fails every attempt. */
function poisons(run: FaultRun, { logs = [] }: Network, window: StoryWindow): TimedStoryEvent[] {
  return logs.flatMap(({ owner: component, groups }, log) =>
    groups.flatMap(({ name: target }, group) =>
      (['delivered', 'removed'] as const).flatMap((column): TimedStoryEvent[] => {
        const index = firstStepWithCount(run.poisons[log]?.[group]?.[column] ?? [], window);
        return index < 0 ? [] : [{ type: `poison_${column}`, component, target, at: endOfStep(index, window) }];
      }),
    ),
  );
}

/** For each component and each cause, the first crash of a process, with the number of crashes from then on. */
function crashes(run: FaultRun, { processes = [] }: Network, window: StoryWindow): TimedStoryEvent[] {
  return processes.flatMap(({ owner: component }, process) =>
    CRASH_CAUSES.flatMap((cause): TimedStoryEvent[] => {
      const series = run.processes?.[process]?.[cause] ?? [];
      const index = firstStepWithCount(series, window);
      return index < 0
        ? []
        : [{ type: 'crashed', component, cause, count: sumOfSteps(series, index, window.end), at: endOfStep(index, window) }];
    }),
  );
}
