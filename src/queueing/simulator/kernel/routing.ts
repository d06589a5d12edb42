import { hash32 } from '../../network/hash32.js';
import type { EventList } from './events.js';
import type { Image } from './image.js';
import { bit, newInts, newReals } from './native.js';
import type { Ints, Reals } from './native.js';
import { Pin } from './pins.js';
import type { Streams } from './random.js';
import type { Stations } from './stations.js';
import { PeriodStarts, WHOLE_RUN } from './period-values.js';

export const ROUND_ROBIN = 0;
export const WEIGHTED_ROUND_ROBIN = 1;
export const LEAST_CONNECTIONS = 2;
export const LEAST_RESPONSE_TIME = 3;
export const IP_HASH = 4;
export const BY_CHANCE = 5;
export const POWER_OF_TWO = 6;

/** Columns of the measurements of a router. */
export const ROUTED = 0;
export const ROUTED_IMBALANCE = 1;
export const HEALTHY_AREA = 2;
/** Not totals: the number of replicas that health checks have removed now, and the time of its last change. */
export const REMOVED = 3;
export const REMOVED_SINCE = 4;

/** Weight of the latest response time in the running mean of a replica. */
const RESPONSE_WEIGHT = 0.1;

export class RouterState {
  readonly policy: i32;
  readonly station: i32;
  readonly stream: i32;
  /** Number of client addresses, or of the rotations of a round robin. */
  readonly clients: i32;
  readonly measured: boolean;
  /** The next router of its group. They form a ring, and a router without a group is its own next one. */
  readonly peer: i32;
  /** Its credit in the round robin among the targets of its group. */
  targetCredit: number = 0;
  /** Number of replicas that its passive check has removed. */
  ejected: i32 = 0;
  /** Number of replicas with separate queues. 0 for a central queue. */
  readonly replicas: i32;
  readonly weights: Reals;
  /** By replica: number of detected and active failures. */
  readonly noticed: Ints;
  /** By replica: number of health checks that have removed it. */
  readonly unhealthy: Ints;
  removed: i32 = 0;
  removedSince: number = 0;
  /** Ratio of healthy replicas below which the checks are ignored. */
  readonly panicBelow: number;
  /** Number of replicas without a detected failure, and of the healthy ones among them. */
  present: i32;
  healthy: i32;
  /** Indices of the replicas, with those that are considered up first. */
  readonly candidates: Ints;
  count: i32;
  turn: i32 = 0;
  /** The turn of each rotation. */
  readonly turns: Ints;
  /** The part of a copy that the writes so far have not sent, times the number of replicas. */
  owed: i32 = 0;
  /** Weighted round robin: credit of each replica. */
  readonly credit: Reals;
  /** Running mean of each replica's response time. */
  readonly response: Reals;
  /** By replica: requests that have left its servers and are not answered yet. Empty for policies that count no requests. */
  readonly outside: Ints;
  readonly routed: Reals;
  readonly routedBefore: PeriodStarts = new PeriodStarts();
  readonly pins: Pin[] = [];
  area: number = 0;
  until: number = 0;

  constructor(image: Image, stations: Stations) {
    this.policy = image.int();
    this.station = image.int();
    this.stream = image.int();
    this.clients = image.int();
    this.measured = image.int() === 1;
    this.peer = image.int();
    this.weights = image.realList();
    this.panicBelow = image.real();
    const pins = image.int();
    for (let pin = 0; pin < pins; pin++) this.pins.push(new Pin(image));
    const replicas = stations.perReplica[this.station]! === 1 ? stations.replicas[this.station]! : 0;
    this.replicas = replicas;
    this.count = replicas;
    this.present = replicas;
    this.healthy = replicas;
    this.noticed = newInts(replicas);
    this.unhealthy = newInts(replicas);
    this.candidates = newInts(replicas);
    for (let replica = 0; replica < replicas; replica++) this.candidates[replica] = replica;
    const rotations = this.policy === ROUND_ROBIN ? this.clients : 0;
    this.turns = newInts(rotations);
    for (let rotation = 0; rotation < rotations; rotation++) this.turns[rotation] = rotation;
    this.credit = newReals(this.policy === WEIGHTED_ROUND_ROBIN ? replicas : 0);
    this.response = newReals(this.policy === LEAST_RESPONSE_TIME ? replicas : 0);
    const counts = this.policy === LEAST_CONNECTIONS || this.policy === LEAST_RESPONSE_TIME || this.policy === POWER_OF_TWO;
    this.outside = newInts(counts ? replicas : 0);
    this.routed = newReals(this.measured ? (replicas > 1 ? replicas : 1) : 0);
  }
}

/**
 * The routers. They select the replica of a request from what they can know: their own counts and clocks, and the detected failures. Each
 * station also has a default router with random choice, for requests without a router. These are numbered after the configured ones.
 */
export class Routing {
  readonly ways: RouterState[] = [];
  /** Index of the first station's default router. */
  private readonly firstDefault: i32;
  /** By router to a central queue: number of replicas that are down without detection. */
  private readonly unnoticed: Reals;
  /** The pin of the request that is routed now, or −1. */
  nextPin: i32 = -1;
  /** The hash of its key when that selects the replica, or −1. */
  nextKey: i32 = -1;
  /** The candidates of a lent router, their number, and its turn. */
  private lent: Ints = newInts(0);
  private lentCount: i32 = 0;
  private lentTurn: i32 = 0;

  constructor(
    image: Image,
    private readonly stations: Stations,
    private readonly events: EventList,
    private readonly streams: Streams,
  ) {
    const own = image.int();
    this.firstDefault = own;
    for (let way = 0; way < own + stations.count; way++) this.ways.push(new RouterState(image, stations));
    this.unnoticed = newReals(own + stations.count);
    for (let station = 0; station < stations.count; station++) this.markDefault(own + station);
  }

  /** Selects the queue for a request without a router. */
  pickDefault(station: i32): i32 {
    return this.pick(this.firstDefault + station);
  }

  /** Marks the only queue of a default router while no failure affects its choice. Requests then need not ask the router. */
  private markDefault(router: i32): void {
    if (router < this.firstDefault) return;
    const way = this.ways[router]!;
    const isOnly = way.replicas === 0 ? this.unnoticed[router]! === 0 : way.replicas === 1 && way.count === 1;
    this.stations.all[this.stations.first[way.station]!]!.onlyChoice = isOnly ? -1 : 0;
  }

  /** Selects the queue for a request. −1 when no server is up or the selected replica is down. */
  pick(router: i32): i32 {
    const way = this.ways[router]!;
    const stations = this.stations;
    const first = stations.first[way.station]!;
    if (way.replicas === 0) {
      if (way.measured) way.routed[0]!++;
      if (stations.limit[first]! <= 0) return -1;
      const unnoticed = this.unnoticed[router]!;
      if (unnoticed <= 0) return first;
      const up = stations.limit[first]! / stations.servers[way.station]!;
      return this.streams.at(way.stream).uniform() * (up + unnoticed) < unnoticed ? -1 : first;
    }
    if (way.count === 0) return -1;
    const replica = this.usual(way, first);
    if (way.measured) way.routed[replica]!++;
    return stations.isUp(first + replica) ? first + replica : -1;
  }

  /** Selects a replica, and another one than `avoided` if there is one. −1 without any. */
  chooseExcept(router: i32, avoided: i32): i32 {
    const way = this.ways[router]!;
    if (way.count === 0) return -1;
    const first = this.stations.first[way.station]!;
    const usual = this.usual(way, first);
    if (usual !== avoided || way.count === 1) return usual;
    const candidates = way.candidates;
    let at: i32 = 0;
    while (candidates[at]! !== avoided) at++;
    way.count--;
    candidates[at] = candidates[way.count]!;
    const other = this.choose(way, first);
    candidates[at] = avoided;
    way.count++;
    return other;
  }

  /** Lends a router to callers with their own turn and their own view of the replicas, for one choice. */
  lend(router: i32, turn: i32): void {
    const way = this.ways[router]!;
    if (this.lent.length < way.replicas) this.lent = newInts(way.replicas);
    for (let index = 0; index < way.count; index++) this.lent[index] = way.candidates[index]!;
    this.lentCount = way.count;
    this.lentTurn = way.turn;
    way.turn = turn;
  }

  /** Takes the replicas with a 1 from a lent router, unless none would be left. */
  exclude(router: i32, excluded: Ints): void {
    const way = this.ways[router]!;
    let kept: i32 = 0;
    for (let index = 0; index < way.count; index++)
      if (excluded[way.candidates[index]!]! === 0) way.candidates[kept++] = way.candidates[index]!;
    if (kept > 0) way.count = kept;
  }

  /** Restores a lent router, and returns the turn of its callers. */
  takeBack(router: i32): i32 {
    const way = this.ways[router]!;
    const turn = way.turn;
    way.turn = this.lentTurn;
    way.count = this.lentCount;
    for (let index = 0; index < way.count; index++) way.candidates[index] = this.lent[index]!;
    return turn;
  }

  /** Sends a request to a replica. Returns its queue, or −1 when it is down. */
  send(router: i32, replica: i32): i32 {
    const way = this.ways[router]!;
    const queue = this.stations.first[way.station]! + replica;
    way.routed[replica]!++;
    return this.stations.isUp(queue) ? queue : -1;
  }

  isOnlyCandidate(router: i32, replica: i32): boolean {
    const way = this.ways[router]!;
    return way.count === 1 && way.candidates[0]! === replica;
  }

  /** True when the group of a router may lose another replica. A single one stays, because no other one could take its requests. */
  mayEject(router: i32, mostRatio: number): boolean {
    let present: number = 0;
    let ejected: number = 1;
    let each: i32 = router;
    do {
      present += this.ways[each]!.present;
      ejected += this.ways[each]!.ejected;
      each = this.ways[each]!.peer;
    } while (each !== router);
    return present >= 2 && ejected <= mostRatio * present + 1e-9;
  }

  /** Selects one of the queues of a station without a router, another one for each of several branches with the same random number. */
  pickApart(station: i32, drawn: i32, branch: i32): i32 {
    const way = this.ways[this.firstDefault + station]!;
    const first = this.stations.first[station]!;
    if (way.count === 0) return -1;
    const queue = first + way.candidates[(drawn + branch) % way.count]!;
    return this.stations.isUp(queue) ? queue : -1;
  }

  /** The copies that the next write sends to a station with `all` replicas. Their mean is that of `sentCopies`. */
  copiesAt(station: i32, all: i32, copies: i32, least: i32): i32 {
    const way = this.ways[this.firstDefault + station]!;
    const up = way.count;
    if (up === 0 || up >= all) return copies;
    const fewest = least < up ? least : up;
    if (fewest * all >= copies * up) return fewest;
    let sent: i32 = 0;
    for (way.owed += copies * up; way.owed >= all; way.owed -= all) sent++;
    return sent < copies ? sent : copies;
  }

  /** Records the response time of a replica, for policies that use it. */
  answered(router: i32, queue: i32, came: number): void {
    const way = this.ways[router]!;
    if (way.response.length === 0) return;
    const seconds = this.events.now - came;
    const replica = queue - this.stations.first[way.station]!;
    const known = way.response[replica]!;
    way.response[replica] = known === 0 ? seconds : known + RESPONSE_WEIGHT * (seconds - known);
  }

  /** Counts a request that has left the servers of a replica. */
  count(router: i32, queue: i32): void {
    const way = this.ways[router]!;
    const replica = queue - this.stations.first[way.station]!;
    if (way.outside.length > 0) way.outside[replica]!++;
  }

  /** Ends the count of such a request. */
  release(router: i32, queue: i32): void {
    const way = this.ways[router]!;
    const replica = queue - this.stations.first[way.station]!;
    if (way.outside.length > 0) way.outside[replica]!--;
  }

  /** Begins or ends the detected failure of replicas (all when `replicas` is null, and `count` of them for a central queue). */
  notice(router: i32, replicas: Ints | null, count: number, down: boolean): void {
    const way = this.ways[router]!;
    this.integrate(way);
    if (way.replicas === 0) {
      this.hide(router, down ? -count : 0);
      return;
    }
    const step: i32 = down ? 1 : -1;
    if (replicas === null) for (let replica = 0; replica < way.replicas; replica++) way.noticed[replica]! += step;
    else for (let index = 0; index < replicas.length; index++) way.noticed[replicas[index]!]! += step;
    this.listGroup(router);
    this.markDefault(router);
  }

  /** Begins or ends the removal of a replica by a health check. */
  markUnhealthy(router: i32, replica: i32, isUnhealthy: boolean): void {
    const way = this.ways[router]!;
    this.integrate(way);
    way.unhealthy[replica]! += isUnhealthy ? 1 : -1;
    if (way.unhealthy[replica]! === bit(isUnhealthy)) {
      way.removed += isUnhealthy ? 1 : -1;
      way.removedSince = this.events.now;
    }
    this.listGroup(router);
  }

  /** Changes the number of replicas of a central queue that are down without detection. */
  hide(router: i32, count: number): void {
    const way = this.ways[router]!;
    if (way.replicas > 0) return;
    const unnoticed = Math.max(0, this.unnoticed[router]! + count);
    this.unnoticed[router] = unnoticed;
    this.markDefault(router);
  }

  /** Updates the integral of healthy replicas before their number changes. */
  integrateAll(): void {
    for (let index = 0; index < this.ways.length; index++) this.integrate(this.ways[index]!);
  }

  restart(now: number): void {
    for (let index = 0; index < this.ways.length; index++) {
      const way = this.ways[index]!;
      way.routed.fill(0);
      way.area = 0;
      way.until = now;
    }
  }

  get(router: i32, column: i32, period: i32): number {
    const way = this.ways[router]!;
    if (column === REMOVED) return way.removed;
    if (column === REMOVED_SINCE) return way.removedSince;
    this.integrate(way);
    if (column === HEALTHY_AREA) return way.area;
    let sum: number = 0;
    let most: number = 0;
    for (let replica = 0; replica < way.routed.length; replica++) {
      const routed = way.routed[replica]! - way.routedBefore.of(column === ROUTED ? WHOLE_RUN : period, replica);
      sum += routed;
      most = Math.max(most, routed);
    }
    if (column === ROUTED) return sum;
    return sum > 0 ? (most * way.routed.length) / sum : 1;
  }

  beginPeriod(): void {
    for (let index = 0; index < this.ways.length; index++) this.ways[index]!.routedBefore.begin(this.ways[index]!.routed);
  }

  /** Lists the healthy replicas of each router in the group of one that has changed, or all when too few are healthy. */
  private listGroup(router: i32): void {
    countHealthy(this.ways[router]!);
    let present: number = 0;
    let healthy: number = 0;
    let each: i32 = router;
    do {
      present += this.ways[each]!.present;
      healthy += this.ways[each]!.healthy;
      each = this.ways[each]!.peer;
    } while (each !== router);
    do {
      listCandidates(this.ways[each]!, healthy < this.ways[each]!.panicBelow * present);
      each = this.ways[each]!.peer;
    } while (each !== router);
  }

  private integrate(way: RouterState): void {
    const now = this.events.now;
    const first = this.stations.first[way.station]!;
    const believed: number = way.healthy;
    const healthy = way.replicas > 0 ? believed : this.stations.limit[first]! / this.stations.servers[way.station]!;
    way.area += healthy * (now - way.until);
    way.until = now;
  }

  /** The replica of the request's connection, or else the choice of the policy. @inline */
  private usual(way: RouterState, first: i32): i32 {
    if (this.nextPin < 0) return this.choose(way, first);
    return way.pins[this.nextPin]!.pick(this.streams.at(way.stream), way.candidates, way.count);
  }

  private choose(way: RouterState, first: i32): i32 {
    const candidates = way.candidates;
    const count = way.count;
    switch (way.policy) {
      case ROUND_ROBIN:
        if (way.clients > 1) return this.nextOfRotation(way);
        way.turn = way.turn + 1 < count ? way.turn + 1 : 0;
        return candidates[way.turn]!;
      case BY_CHANCE:
        return candidates[this.nextKey < 0 ? this.streams.at(way.stream).below(count) : this.nextKey % count]!;
      case IP_HASH:
        return candidates[hash32(this.streams.at(way.stream).below(way.clients)) % count]!;
      case POWER_OF_TWO:
        return this.betterOfTwo(way, first);
      case LEAST_CONNECTIONS:
        return this.leastConnections(way, first);
      case LEAST_RESPONSE_TIME:
        return this.leastResponseTime(way, first);
      default:
        return smoothWeighted(way);
    }
  }

  /** Advances the round robin of a random caller. */
  private nextOfRotation(way: RouterState): i32 {
    const rotation = this.streams.at(way.stream).below(way.clients);
    const turn = (way.turns[rotation]! + 1) % way.count;
    way.turns[rotation] = turn;
    return way.candidates[turn]!;
  }

  /** Selects two different random replicas and returns the less loaded one (Mitzenmacher 2001). */
  private betterOfTwo(way: RouterState, first: i32): i32 {
    const candidates = way.candidates;
    const one = this.streams.at(way.stream).below(way.count);
    if (way.count === 1) return candidates[0]!;
    const skip = this.streams.at(way.stream).below(way.count - 1);
    const other = skip < one ? skip : skip + 1;
    const a = candidates[one]!;
    const b = candidates[other]!;
    return this.connections(way, first, b) < this.connections(way, first, a) ? b : a;
  }

  /** Number of requests that a replica has not answered yet. @inline */
  connections(way: RouterState, first: i32, replica: i32): i32 {
    return this.stations.load(first + replica) + way.outside[replica]!;
  }

  /** Selects the fewest connections. A random start distributes ties evenly. */
  private leastConnections(way: RouterState, first: i32): i32 {
    const candidates = way.candidates;
    const count = way.count;
    let at: i32 = this.streams.at(way.stream).below(count);
    let best: i32 = 0;
    let lowest: i32 = 2147483647;
    for (let tried = 0; tried < count && lowest > 0; tried++) {
      const replica = candidates[at]!;
      const load = this.connections(way, first, replica);
      // These choices are no branches, because the processor cannot predict them.
      const isLower = -bit(load < lowest);
      best ^= (best ^ replica) & isLower;
      lowest ^= (lowest ^ load) & isLower;
      at = (at + 1) & -bit(at + 1 < count);
    }
    return best;
  }

  /** Selects the lowest product of response time and connections. A random start distributes ties evenly. */
  private leastResponseTime(way: RouterState, first: i32): i32 {
    const candidates = way.candidates;
    const count = way.count;
    let at: i32 = this.streams.at(way.stream).below(count);
    let best: i32 = candidates[at]!;
    let lowest: number = Infinity;
    for (let tried = 0; tried < count; tried++) {
      const replica = candidates[at]!;
      const load: number = this.connections(way, first, replica);
      const score = (load + 1) * way.response[replica]!;
      if (score < lowest) {
        lowest = score;
        best = replica;
        if (score === 0) break;
      }
      if (++at === count) at = 0;
    }
    return best;
  }
}

function countHealthy(way: RouterState): void {
  way.present = 0;
  way.healthy = 0;
  for (let replica = 0; replica < way.replicas; replica++) {
    if (way.noticed[replica]! > 0) continue;
    way.present++;
    if (way.unhealthy[replica]! === 0) way.healthy++;
  }
}

function listCandidates(way: RouterState, ignoresChecks: boolean): void {
  way.count = 0;
  for (let replica = 0; replica < way.replicas; replica++)
    if (way.noticed[replica]! <= 0 && (ignoresChecks || way.unhealthy[replica]! === 0)) way.candidates[way.count++] = replica;
  way.credit.fill(0);
}

/**
 * Smooth weighted round robin: each replica earns its weight, and the one with the highest credit serves and pays the total (nginx,
 * `ngx_http_upstream_round_robin.c`).
 */
function smoothWeighted(way: RouterState): i32 {
  const candidates = way.candidates;
  const credit = way.credit;
  let total: number = 0;
  let best: i32 = candidates[0]!;
  for (let index = 0; index < way.count; index++) {
    const replica = candidates[index]!;
    const weight = replica < way.weights.length ? way.weights[replica]! : 1;
    total += weight;
    credit[replica]! += weight;
    if (credit[replica]! > credit[best]!) best = replica;
  }
  credit[best]! -= total;
  return best;
}
