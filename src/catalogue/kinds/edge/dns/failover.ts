import { componentsOf } from '../../../contracts/view.js';
import { locationsOf } from '../../../contracts/primitives/network-distance.js';
import type { CallStep } from '../../../../model/index.js';
import { awaitedDemand, type TimedDisruption, type OutageReroute, type ProgramStep } from '../../../../queueing/network/index.js';
import type { NetworkBuilder, ComponentView } from '../../../contracts/behaviour.js';
import type { TimedStoryEvent } from '../../../contracts/metrics/story.js';
import { dnsFailbackTime, dnsFailoverTime } from '../../../contracts/dns-failover.js';
import { selector } from '../../../contracts/selector.js';
import { callsIn } from '../../../contracts/call-graph.js';
import { measuredAs } from '../../../contracts/primitives/steps.js';
import { USER_LOCATIONS } from '../../../../queueing/network/geography.js';
import { answers } from './answers.js';
import { deadTimes, type Period } from './health.js';

type Dns = ComponentView<'dns'>;

/** The calls of dead targets, which are measured separately. */
export const DEAD = 'dead';

/** The targets of a name in a flow: the calls after it, of which each request makes one. Empty when there is only one call, or when other steps follow too. */
export function targetsOf({ then }: CallStep): readonly CallStep[] {
  const targets = then.filter((step): step is CallStep => step.step === 'call');
  return targets.length < 2 || targets.length < then.length ? [] : targets;
}

/** Chooses a target for each request, by the shares in the answers. Requests to dead targets are separate choices, so that they are counted. */
export function chooseTarget(
  view: Dns,
  targets: readonly string[],
  location: string | null,
  steps: readonly ProgramStep[],
  net: NetworkBuilder,
): ProgramStep {
  const shares = answers(view, targets, location, () => true, net);
  const dead = net.owner(view.id, DEAD);
  const reroutes = reroutesOf(view, targets, location, steps, net);
  return {
    do: 'choose',
    ...(reroutes.length > 0 && { reroutes }),
    split: net.split(view.id, roleOf(targets, location)),
    choices: [
      ...steps.map((step, index) => ({ probability: shares[index] ?? 0, step })),
      ...steps.map((step) => ({ probability: 0, step: measuredAs(dead, step) })),
    ],
  };
}

/** The answers while random failures have stopped a station that the health check notices. A cached answer has half of its TTL left. */
function reroutesOf(
  view: Dns,
  targets: readonly string[],
  location: string | null,
  steps: readonly ProgramStep[],
  net: NetworkBuilder,
): OutageReroute[] {
  const { health_check: check } = view;
  if (view.routing === 'simple' || !check) return [];
  // A random failure starts no pilot light.
  if (targets.some((target) => net.component(target)?.standby?.share === 0)) return [];
  const after = dnsFailoverTime(view.component, check, view.ttl / 2);
  return [...awaitedDemand({ do: 'sequence', steps }, () => 1 / 2).keys()].flatMap((station): OutageReroute[] => {
    if (!net.stationAt(station).breakdowns) return [];
    const loss: TimedDisruption = { at: 0, duration: null, effects: [{ effect: 'down', station, replicas: null }] };
    const isHealthy = (target: string): boolean => deadTimes(target, [loss], net).length === 0;
    return targets.every(isHealthy) ? [] : [{ station, after, shares: answers(view, targets, location, isHealthy, net) }];
  });
}

function roleOf(targets: readonly string[], location: string | null): string {
  return `leads from ${location ?? 'anywhere'} to ${targets.join(' ')}`;
}

/** Calls with several targets, by their callee. */
const choicesOf = selector(({ flows }) =>
  Map.groupBy(
    flows.flatMap((flow) => callsIn(flow).filter((call) => targetsOf(call).length > 0)),
    ({ to }) => to,
  ),
);

/** Null stands for clients without a location. */
function clientLocations({ architecture }: NetworkBuilder): (string | null)[] {
  const stated = componentsOf(architecture, 'users').flatMap((users) => locationsOf(users, architecture).map(({ location }) => location));
  return [...new Set([null, ...USER_LOCATIONS.keys(), ...stated])];
}

/** The changes of the shares when targets die and recover: after the health check has noticed it, while the cached answers of the clients expire. */
export function shiftsOf(view: Dns, disruptions: readonly TimedDisruption[], net: NetworkBuilder): readonly TimedDisruption[] {
  const splits = new Map<number, { readonly targets: readonly string[]; readonly location: string | null }>();
  for (const call of choicesOf(net.architecture).get(view.id) ?? []) {
    const targets = targetsOf(call).map(({ to }) => to);
    for (const location of clientLocations(net)) {
      const split = net.lookup(view.id, roleOf(targets, location));
      if (split !== null) splits.set(split, { targets, location });
    }
  }
  if (splits.size === 0) return [];
  const { ttl } = view;
  const health = healthOf(view, disruptions, net);
  if (health.size === 0) return [];
  return [...splits].flatMap(([split, { targets, location }]) => {
    const answersAt = (time: number): readonly number[] =>
      answers(view, targets, location, (target) => !within(health.get(target)?.reported, time), net);
    const isDead = (target: string, time: number): boolean => within(health.get(target)?.dead, time);
    return sharesOverTime(targets, ttl, [...health.values()], answersAt, isDead).map(({ at, end, from, to }): TimedDisruption => ({
      at,
      duration: Number.isFinite(end) ? end - at : null,
      effects: [{ effect: 'shift', split, from, to }],
    }));
  });
}

/** The changes of the answers, and the times at which the last cached answer from before them expires. */
export function answerChanges(view: Dns, disruptions: readonly TimedDisruption[], net: NetworkBuilder): readonly TimedStoryEvent[] {
  const { id: component, ttl } = view;
  const health = healthOf(view, disruptions, net);
  const groups = (choicesOf(net.architecture).get(component) ?? []).map((call) => targetsOf(call).map(({ to }) => to));
  // Clients stay when the answers never had the target, or when no other target is healthy.
  const movesClients = (target: string, time: number): boolean =>
    groups.some((targets) =>
      clientLocations(net).some((location) => {
        if (net.lookup(component, roleOf(targets, location)) === null) return false;
        const isHealthy = (each: string): boolean => !within(health.get(each)?.reported, time);
        const share = (test: typeof isHealthy): number => answers(view, targets, location, test, net)[targets.indexOf(target)] ?? 0;
        return share(isHealthy) === 0 && share((each) => each === target || isHealthy(each)) > 0;
      }),
    );
  return [...health].flatMap(([target, { reported }]) =>
    reported.flatMap(({ from, to }): TimedStoryEvent[] => [
      { type: 'dns_detected', component, target, at: from },
      ...(from + ttl <= to && movesClients(target, from) ? [{ type: 'dns_expired', component, target, ttl, at: from + ttl } as const] : []),
      { type: 'dns_restored', component, target, at: to },
    ]),
  );
}

/** The targets that die in a scenario. */
function healthOf(view: Dns, disruptions: readonly TimedDisruption[], net: NetworkBuilder): Map<string, Health> {
  const { health_check: check } = view;
  const detection = view.routing === 'simple' || !check ? Infinity : dnsFailoverTime(view.component, check, 0);
  const failback = check ? dnsFailbackTime(view.component, check) : 0;
  const health = new Map<string, Health>();
  const calls = choicesOf(net.architecture).get(view.id) ?? [];
  for (const target of new Set(calls.flatMap((call) => targetsOf(call).map(({ to }) => to)))) {
    const dead = deadTimes(target, disruptions, net);
    // A failure that ends before the health check notices it does not change the answers.
    const reported = dead
      .filter(({ from, to }) => to - from > detection)
      .map(({ from, to }) => ({ from: from + detection, to: to + failback }));
    if (dead.length > 0) health.set(target, { dead, reported });
  }
  return health;
}

interface Health {
  /** Times at which the target is dead. */
  readonly dead: readonly Period[];
  /** Times at which the health check reports it as dead. */
  readonly reported: readonly Period[];
}

function within(spans: readonly Period[] | undefined, time: number): boolean {
  return spans?.some(({ from, to }) => from <= time && time < to) ?? false;
}

/** A period in which the shares change linearly. */
interface Piece {
  readonly at: number;
  readonly end: number;
  /** Shares at the start and at the end: first those of all targets while they are alive, then those of all targets while they are dead. */
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** The shares over time. Each client has an answer from a uniformly distributed time within the last TTL, so the shares are the mean of these answers. */
function sharesOverTime(
  targets: readonly string[],
  ttl: number,
  health: readonly Health[],
  answersAt: (time: number) => readonly number[],
  isDead: (target: string, time: number) => boolean,
): readonly Piece[] {
  const ends = (spans: readonly Period[]): number[] => spans.flatMap(({ from, to }) => [from, to]);
  const changes = sortedTimes(health.flatMap(({ reported }) => ends(reported)));
  const times = sortedTimes([...changes, ...changes.map((time) => time + ttl), ...health.flatMap(({ dead }) => ends(dead))]);
  const sharesAt = (time: number): readonly number[] => {
    const oldest = time - ttl;
    const moments = [oldest, ...changes.filter((change) => change > oldest && change < time), time];
    const sums = targets.map(() => 0);
    for (let index = 1; index < moments.length; index++) {
      const [start = 0, next = 0] = [moments[index - 1], moments[index]];
      answersAt(start).forEach((share, target) => (sums[target] = (sums[target] ?? 0) + (share * (next - start)) / ttl));
    }
    return sums;
  };
  return times.map((at, index): Piece => {
    const end = times[index + 1] ?? Infinity;
    const split = (shares: readonly number[]): readonly number[] => [
      ...shares.map((share, target) => (isDead(targets[target] ?? '', at) ? 0 : share)),
      ...shares.map((share, target) => (isDead(targets[target] ?? '', at) ? share : 0)),
    ];
    const from = split(ttl > 0 ? sharesAt(at) : answersAt(at));
    return { at, end, from, to: ttl > 0 && Number.isFinite(end) ? split(sharesAt(end)) : from };
  });
}

function sortedTimes(times: readonly number[]): readonly number[] {
  return [...new Set(times)].filter(Number.isFinite).sort((a, b) => a - b);
}
