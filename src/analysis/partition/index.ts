import { formatQuantity, type Architecture, type Component } from '../../model/index.js';
import { mean, type Measurements, type Timeline } from '../../queueing/network/index.js';
import { simulate } from '../../queueing/simulator/index.js';
import { OPERATIONS } from './messages.js';
import { withoutPartition, scheduleOf, isReplaced, nearSide, partition, RATE, storeNetwork, type PartitionSchedule } from './network.js';
import type { CachedCopy, LeaderBased, Protocol } from '../../catalogue/contracts/replication-protocol.js';
import { replicationOf } from '../../catalogue/kinds/registry.js';
import { viewOf } from '../../catalogue/contracts/view.js';

/** The behaviour of a store during a network partition between its machines, and its CAP and PACELC class. */
export interface PartitionOutcome {
  readonly component: string;
  readonly kind: string;
  /**
   * CP: no response was wrong, though requests were refused. AP: clients on both sides could read and write all the time. `neither`: it
   * refused requests and gave wrong responses (Kleppmann, "A Critique of the CAP Theorem", 2015). Null when no partition can be simulated.
   */
  readonly cap: 'CP' | 'AP' | 'neither' | null;
  /** Abadi's PACELC (IEEE Computer, 2012): in a partition availability or consistency, else latency or consistency. */
  readonly pacelc: 'PA/EL' | 'PA/EC' | 'PC/EL' | 'PC/EC' | null;
  /** Operations that were still refused after the store had reacted: "writes on the side of 1 of 3". */
  readonly refused: readonly string[];
  /** Share of the reads answered during the partition that missed a write acknowledged on the other side. */
  readonly staleReads: number;
  /** Writes that one side acknowledged and the other did not see: the smaller number of the two sides. */
  readonly diverged: number;
  /** Acknowledged writes that were missing after the partition. */
  readonly lostWrites: number;
  /** Share of stale reads without a partition, at twenty writes per second. */
  readonly staleWithout: number;
  /** A summary in one sentence, or the reason why nothing was simulated. */
  readonly text: string;
}

/** Seconds after the start of the partition, and before its end, that are ignored: requests in flight finish in that time. */
const GRACE = 1;
/** Seconds at the end of the partition in which refused requests are counted. */
const REFUSAL_WINDOW = 8;
/** An operation counts as refused when more than this share of its requests fails. */
const REFUSED_SHARE = 0.5;
/** Simulated seconds without a partition. */
const BASELINE_DURATION = 60;
const RUN = { seed: 1, replications: 1, warmup: 0 };

/**
 * Simulates a partition for every component that stores data: between its replicas, or between a single cache and its original. Each runs
 * alone.
 */
export function partitions(architecture: Architecture): readonly PartitionOutcome[] {
  return architecture.components.flatMap((component) => {
    const protocol = replicationOf(component)?.protocol(viewOf(component)) ?? null;
    return protocol ? [partitionOf(component, protocol)] : [];
  });
}

/**
 * Simulates a partition of a store and measures the responses to clients on both sides. The leader is on one side, with as many members as
 * are no majority. Never throws: an outcome without a simulation has the reason.
 */
function partitionOf(component: Component, protocol: Protocol): PartitionOutcome {
  const network = storeNetwork(protocol);
  const course = scheduleOf(protocol);
  const baseline = simulate(
    network,
    { load: [], disruptions: withoutPartition(BASELINE_DURATION) },
    { ...RUN, duration: BASELINE_DURATION },
  );
  const run = simulate(network, { load: [], disruptions: partition(protocol, course) }, { ...RUN, duration: course.end });
  return run.timeline
    ? outcomeOf(component, protocol, baseline, run.timeline, course)
    : notTested(component, run.error ?? 'it could not be run');
}

function notTested({ id, kind }: Component, text: string): PartitionOutcome {
  const nothing = { refused: [], staleReads: 0, diverged: 0, lostWrites: 0, staleWithout: 0 };
  return { component: id, kind, cap: null, pacelc: null, ...nothing, text };
}

function outcomeOf(
  component: Component,
  protocol: Protocol,
  baseline: Measurements,
  timeline: Timeline,
  course: PartitionSchedule,
): PartitionOutcome {
  const answered = OPERATIONS.map((_, flow) => answers(timeline, flow, course.cut + GRACE, course.healed));
  const [near = 0, , far = 0] = answered.map((steps) => steps.reduce((sum, count) => sum + count, 0));
  // Consumers of a log that lag behind get the messages later.
  const newest = protocol.style !== 'led' || protocol.readsNewest;
  const effects = {
    refused: refusals(protocol, timeline, course),
    staleReads: newest ? staleDuringPartition(answered) : 0,
    diverged: waitsForAcknowledgement(protocol) ? Math.round(Math.min(near, far)) : 0,
    lostWrites: Math.round(lostWrites(protocol, near, timeline, course)),
  };
  const consistent = effects.staleReads === 0 && effects.diverged === 0 && effects.lostWrites === 0;
  const staleWithout = staleWithoutPartition(protocol, baseline);
  return {
    component: component.id,
    kind: component.kind,
    cap: consistent ? 'CP' : effects.refused.length === 0 ? 'AP' : 'neither',
    pacelc: `${consistent ? 'PC' : 'PA'}/${staleWithout > 0 ? 'EL' : 'EC'}`,
    ...effects,
    staleWithout,
    text: describe(effects, protocol),
  };
}

/**
 * Lost writes: the replaced leader drops the writes that the others do not have. Clients that wait for no acknowledgement count all their
 * writes as stored.
 */
function lostWrites(protocol: Protocol, near: number, timeline: Timeline, course: PartitionSchedule): number {
  if (protocol.style !== 'led') return 0;
  if (waitsForAcknowledgement(protocol)) return isReplaced(protocol) ? near : 0;
  const leaderless = isReplaced(protocol) ? course.cut + protocol.failover : course.healed;
  const far = answers(timeline, OPERATIONS.indexOf('write far'), course.cut + GRACE, leaderless);
  return (isReplaced(protocol) ? near : 0) + far.reduce((sum, count) => sum + count, 0);
}

function waitsForAcknowledgement(protocol: Protocol): boolean {
  return protocol.style !== 'led' || protocol.acknowledged;
}

/** Responses of a flow in each step of a time range. */
function answers({ step, flows }: Timeline, flow: number, from: number, until: number): number[] {
  const within = (index: number): boolean => index * step >= from && (index + 1) * step <= until;
  return (flows[flow]?.throughput ?? []).flatMap((rate, index) => (within(index) ? [rate * step] : []));
}

/** Share of stale reads. Nothing passes between the two sides, so a read is stale after the first acknowledged write on the other side. */
function staleDuringPartition([writesNear = [], readsNear = [], writesFar = [], readsFar = []]: readonly (readonly number[])[]): number {
  let [near, far, missed, all] = [0, 0, 0, 0];
  for (const [step, here] of readsNear.entries()) {
    const there = readsFar[step] ?? 0;
    all += here + there;
    missed += (far > 0 ? here : 0) + (near > 0 ? there : 0);
    near += writesNear[step] ?? 0;
    far += writesFar[step] ?? 0;
  }
  return all === 0 ? 0 : missed / all;
}

/** The operations that are refused after the store has reacted. */
function refusals(protocol: Protocol, { flows, step }: Timeline, { healed }: PartitionSchedule): string[] {
  const where = sidesOf(protocol);
  return OPERATIONS.flatMap((operation, flow) => {
    const [what, side] = operation.split(' ');
    const errors = (flows[flow]?.errors ?? []).filter(
      (_, index) => index * step >= healed - REFUSAL_WINDOW && (index + 1) * step <= healed - GRACE,
    );
    const share = errors.reduce((sum, each) => sum + each, 0) / Math.max(1, errors.length);
    return share > REFUSED_SHARE ? [`${what ?? ''}s ${side === 'near' ? where.near : where.far}`] : [];
  });
}

function sidesOf(protocol: Protocol): Readonly<Record<string, string>> {
  if (protocol.style === 'copy') return { near: 'on its own side', far: 'on the side of what it copies' };
  const near = nearSide(protocol.members);
  return { near: `on the side of ${near} of ${protocol.members}`, far: `on the side of the other ${protocol.members - near}` };
}

/** Share of stale reads without a partition. The simulator counts the reads from a lagging follower; the rest is arithmetic. */
function staleWithoutPartition(protocol: Protocol, baseline: Measurements): number {
  switch (protocol.style) {
    case 'led':
      return protocol.readsNewest ? staleFollowerReads(protocol, baseline) : 0;
    case 'copy':
      return staleCopyReads(protocol);
    case 'leaderless': {
      // Probability that a read quorum misses the write quorum: C(N − W, R) / C(N, R).
      let chance = 1;
      for (let index = 0; index < protocol.read; index++)
        chance *= Math.max(0, protocol.members - protocol.write - index) / (protocol.members - index);
      return chance;
    }
  }
}

/** Writes per second to the record, from both sides. */
const WRITES = 2 * RATE;

/** A single machine returns stale values until a write becomes visible. */
function staleFollowerReads({ members, lag }: LeaderBased, baseline: Measurements): number {
  return members > 1 ? (baseline.replicaSets[0]?.staleReads.value ?? 0) : -Math.expm1(-WRITES * mean(lag));
}

/**
 * Share of stale reads from a cache. After a miss, a record is read r T times more until its time to live T is over. Only the reads before
 * the next write are up to date, r / w × (1 − exp(−w T)), at r reads and w writes per second. A copy that is invalidated is always up to
 * date.
 */
function staleCopyReads({ ttl, invalidated, write }: CachedCopy): number {
  // With `through` and `back`, writes near the copy update it. Writes elsewhere do not.
  const writes = write === 'around' ? WRITES : RATE;
  if (invalidated) return 0;
  if (ttl === null) return 1;
  const upToDate = 1 - (RATE / writes) * Math.expm1(-writes * ttl);
  return Math.max(0, 1 - upToDate / (1 + RATE * ttl));
}

type Effects = Pick<PartitionOutcome, 'refused' | 'staleReads' | 'diverged' | 'lostWrites'>;

function describe({ refused, staleReads, diverged, lostWrites }: Effects, protocol: Protocol): string {
  const bound = protocol.style === 'copy' ? `, ${staleDuration(protocol)}` : '';
  const merges = protocol.style === 'led' ? '' : ' and merges: the last write wins';
  const parts = [
    ...(refused.length > 0 ? [`refuses ${refused.join(', ')}`] : []),
    ...(staleReads > 0 ? [`answers stale (${Math.round(staleReads * 100)} % of the reads${bound})`] : []),
    ...(diverged > 0 ? [`diverges (${diverged} writes on each side at least)${merges}`] : []),
    ...(lostWrites > 0 ? [`loses ${lostWrites} acknowledged writes`] : []),
  ];
  return parts.length > 0 ? parts.join('; ') : 'serves both sides as if nothing had happened';
}

function staleDuration({ ttl }: CachedCopy): string {
  return ttl === null ? 'for as long as it is cut off' : `for ${formatQuantity(ttl, 'duration')} at most`;
}
