import type { Disruption, Effect, Network, ReplicaSet, Station, Step } from '../../queueing/network/index.js';
import { sequence, spawn } from '../../catalogue/contracts/primitives/steps.js';
import { copyStore, readCopy, writeCopy } from './replica.js';
import { client, FIRST_LEADER, member, message, OPERATIONS, TIMEOUT, NEW_LEADER, serve, type Side } from './messages.js';
import type { LeaderBased, Protocol } from '../../catalogue/contracts/replication-protocol.js';

/** Requests per second of each operation on each side: some hundred of each during the partition, and hardly a queue. */
export const RATE = 20;

/** Start of the partition, its end, and the end of the simulation, in seconds. */
export interface PartitionSchedule {
  readonly cut: number;
  readonly healed: number;
  readonly end: number;
}

/** Seconds before and after the partition, and seconds that it lasts after the store has reacted. */
const CALM = 10;
const SETTLED = 20;
/** Maximum reaction time of a store that the simulation waits for, in seconds. */
const MAX_REACTION = 120;

export function scheduleOf(protocol: Protocol): PartitionSchedule {
  const healed = CALM + Math.min(MAX_REACTION, reactionTime(protocol)) + SETTLED;
  return { cut: CALM, healed, end: healed + CALM };
}

/** Seconds until the store has reacted to a partition. */
function reactionTime(protocol: Protocol): number {
  switch (protocol.style) {
    case 'led':
      return Math.max(protocol.failover, protocol.stepsDown ?? 0);
    case 'copy':
      return protocol.ttl ?? 0;
    case 'leaderless':
      return 0;
  }
}

/** Number of members on the near side: the leader, and as many more as are no majority. */
export function nearSide(members: number): number {
  return Math.max(1, Math.floor((members - 1) / 2));
}

/** True when the far side gets a new leader. */
export function isReplaced(protocol: Protocol): boolean {
  if (protocol.style !== 'led' || protocol.election === 'kept' || protocol.election === 'none') return false;
  const far = protocol.members - nearSide(protocol.members);
  return protocol.election === 'majority' ? far > protocol.members / 2 : far > 0;
}

/**
 * A store with one record, as in Gilbert and Lynch's proof, with clients on both sides that read and write it. Every message between two
 * machines is a separate call, which the partition can cut.
 */
export function storeNetwork(protocol: Protocol): Network {
  return {
    sources: OPERATIONS.map((owner, flow) => ({
      owner,
      load: { type: 'open', rate: RATE, arrivals: { type: 'poisson' }, shape: { type: 'flat' } },
      mix: [{ flow, share: 1 }],
    })),
    stations: Array.from({ length: member(protocol.members) }, machine),
    routers: [],
    stores: protocol.style === 'copy' ? [copyStore(protocol)] : [],
    limiters: [],
    replicaSets: protocol.style === 'led' && protocol.members > 1 ? [replicaSet(protocol)] : [],
    flows: OPERATIONS.map((name) => {
      const [what, where] = name.split(' ');
      const side = where === 'near' ? 'near' : 'far';
      return { name, body: what === 'write' ? write(protocol, side) : read(protocol, side) };
    }),
    owners: ['near', 'far', ...Array.from({ length: protocol.members }, (_, index) => `member ${index}`)],
  };
}

function machine(): Station {
  const common = { owner: 'store', role: '', replicas: 1, servers: 100, zones: [], detection: 0, takeover: 0 };
  return { ...common, queueing: 'central', capacity: null };
}

/** The replica set by which the simulator counts stale reads from followers. */
function replicaSet({ acknowledgements, members, lag }: LeaderBased): ReplicaSet {
  return {
    owner: 'store',
    primaries: [member(0)],
    followers: [member(1)],
    replication: acknowledgements === 0 ? 'async' : acknowledgements >= members - 1 ? 'sync' : 'semi_sync',
    lag,
    failover: { detect: 0, promote: 0 },
    shardShares: [1],
    records: 1,
  };
}

/** Disruptions without a partition: the replacement of the leader never leads. */
export function withoutPartition(end: number): readonly Disruption[] {
  return down(NEW_LEADER, 0, end);
}

/** Disruptions of a partition: no message passes between the sides, and leaders step down and are replaced. */
export function partition(protocol: Protocol, { cut, healed, end }: PartitionSchedule): readonly Disruption[] {
  const near = nearSide(protocol.members);
  const members = Array.from({ length: protocol.members }, (_, index) => member(index));
  const sides = [
    [client('near'), ...members.slice(0, near)],
    [client('far'), ...members.slice(near)],
  ] as const;
  const effects = sides[0].flatMap((from) =>
    sides[1].flatMap((to): Effect[] => [
      { effect: 'cut', from, to },
      { effect: 'cut', from: to, to: from },
    ]),
  );
  const lost: Disruption = { at: cut, duration: healed - cut, effects };
  if (protocol.style === 'leaderless') return [lost];
  if (protocol.style === 'copy') return [lost, ...pauseWrites(cut - 1, cut)];
  if (protocol.election === 'kept') return [lost, ...down(NEW_LEADER, 0, cut + protocol.failover)];
  const steps = cut + (protocol.stepsDown ?? Infinity);
  if (!isReplaced(protocol)) return [lost, ...down(FIRST_LEADER, steps, healed), ...withoutPartition(end)];
  // After the partition, the first leader becomes a follower of the new one.
  return [lost, ...down(FIRST_LEADER, Math.min(steps, healed), end), ...down(NEW_LEADER, 0, cut + protocol.failover)];
}

function down(station: number, from: number, until: number): Disruption[] {
  return until > from ? [{ at: from, duration: until - from, effects: [{ effect: 'down', station, replicas: null }] }] : [];
}

/** Stops all writes and clears the copy. A record that the copy loads just before the partition stays in it for the longest time. */
function pauseWrites(from: number, until: number): Disruption[] {
  const silent = OPERATIONS.flatMap((name, source): Effect[] => (name.startsWith('write') ? [{ effect: 'surge', source, factor: 0 }] : []));
  return [
    { at: from, duration: null, effects: [{ effect: 'flush', store: 0 }] },
    { at: from, duration: until - from, effects: silent },
  ];
}

function write(protocol: Protocol, side: Side): Step {
  if (protocol.style === 'leaderless') return quorum(protocol.members, side, protocol.write);
  if (protocol.style === 'copy') return writeCopy(protocol, side);
  const commit: Step | null = protocol.members > 1 ? { do: 'commit', set: 0, shard: 0 } : null;
  const written = atLeader(protocol, side, (leader) => sequence(serve(member(leader)), acknowledged(protocol, leader), commit));
  return protocol.acknowledged ? written : spawn(written);
}

function read(protocol: Protocol, side: Side): Step {
  if (protocol.style === 'leaderless') return quorum(protocol.members, side, protocol.read);
  if (protocol.style === 'copy') return readCopy(protocol, side);
  const { reads, members } = protocol;
  if (reads === 'followers' || reads === 'any') {
    const replica = nearest(side, nearSide(members), reads);
    return message(client(side), member(replica), sequence(serve(member(replica)), { do: 'read', set: 0, shard: 0, from: 'follower' }));
  }
  return atLeader(protocol, side, (leader) => {
    const others = followersOf(protocol, leader);
    const majority = reads === 'confirmed leader' ? Math.floor(members / 2) : 0;
    const need = leadsWithoutVote(protocol, leader) ? Math.min(majority, others.length) : majority;
    return sequence(serve(member(leader)), need > 0 ? acknowledgedBy(leader, others, need) : null);
  });
}

/** The nearest replica that may serve reads: on the same side, when there is one. */
function nearest(side: Side, near: number, reads: 'followers' | 'any'): number {
  if (side === 'far' || (reads === 'followers' && near === 1)) return near;
  return reads === 'any' ? 0 : 1;
}

/** Runs work at the first leader, or else at its replacement. */
function atLeader(protocol: LeaderBased, side: Side, work: (leader: number) => Step): Step {
  const other = nearSide(protocol.members);
  const replacement = isReplaced(protocol) ? message(client(side), member(other), sequence(serve(NEW_LEADER), work(other))) : null;
  return message(client(side), member(0), sequence(serve(FIRST_LEADER), work(0)), replacement);
}

/** True for a leader that was put in place without a vote. It counts only the members on its side. */
function leadsWithoutVote({ election }: LeaderBased, leader: number): boolean {
  return leader > 0 && election === 'outside';
}

/** The followers of a leader. A new leader without a vote starts with the followers that it reaches. */
function followersOf(protocol: LeaderBased, leader: number): readonly number[] {
  const others = Array.from({ length: protocol.members }, (_, index) => index).filter((index) => index !== leader);
  return leadsWithoutVote(protocol, leader) ? others.filter((index) => index >= nearSide(protocol.members)) : others;
}

/**
 * The acknowledgement of a write: by the usual number of followers, or by all that the leader has left. A leader with too few followers
 * rejects writes.
 */
function acknowledged(protocol: LeaderBased, leader: number): Step {
  const { acknowledgements, election, minReplicas } = protocol;
  const others = followersOf(protocol, leader);
  if (leadsWithoutVote(protocol, leader))
    return others.length + 1 < minReplicas ? NEVER : acknowledgedBy(leader, others, Math.min(acknowledgements, others.length));
  const acknowledgement = acknowledgedBy(leader, others, acknowledgements);
  if (election !== 'kept' || acknowledgements === 0) return acknowledgement;
  // Followers that do not respond are removed from the replica set in the end. The station `NEW_LEADER` is up from then on.
  return {
    do: 'call',
    owner: member(leader),
    body: acknowledgement,
    timeout: TIMEOUT / 2,
    retries: 0,
    backoff: 0,
    onFailure: serve(NEW_LEADER),
  };
}

const NEVER: Step = { do: 'refuse', probability: 1 };

/** Waits until `need` of the others have responded. With fewer others, the request fails. */
function acknowledgedBy(by: number, others: readonly number[], need: number): Step {
  const branches = others.map((other) => message(member(by), member(other), serve(member(other))));
  if (need > branches.length) return NEVER;
  if (need > 0) return { do: 'fork', branches, need };
  return branches.length > 0 ? spawn({ do: 'fork', branches, need: branches.length }) : sequence();
}

/** Sends the request to all replicas and waits for a quorum. */
function quorum(all: number, side: Side, need: number): Step {
  const branches = Array.from({ length: all }, (_, index) => message(client(side), member(index), serve(member(index))));
  return { do: 'fork', branches, need };
}
