import type { Image } from '../image.js';
import { truncated } from '../native.js';
import type { Stations } from '../stations.js';
import type { Consumers } from './consumers.js';
import type { Log } from './log.js';

/** Keeps the members of a consumer group in step with the replicas that run them. */
export class Membership {
  readonly station: i32;
  private readonly consumers: Consumers;
  private readonly group: i32;
  /** Consumers of each replica. With 0, the replicas share `most` consumers. */
  private readonly perReplica: number;
  private readonly most: number;
  /** Number of replicas that autoscaling has started, and of living consumers. */
  serving: i32;
  private alive: i32;

  constructor(
    image: Image,
    logs: Log[],
    private readonly stations: Stations,
  ) {
    this.consumers = logs[image.int()]!.consumers;
    this.group = image.int();
    this.station = image.int();
    this.serving = image.int();
    this.alive = image.int();
    this.perReplica = image.real();
    this.most = image.real();
  }

  /** Adds or removes consumers after a change of the replicas. Consumers of a failed replica die without notice to the broker. */
  update(hasFailed: boolean): void {
    const up = this.stations.replicasUp(this.station, this.serving);
    const wanted = this.perReplica > 0 ? up * this.perReplica : Math.ceil((this.most * up) / Math.max(1, this.serving));
    const change = truncated(Math.min(this.most, wanted)) - this.alive;
    this.alive += change;
    if (change > 0) this.consumers.join(this.group, change);
    else if (change < 0 && hasFailed) this.consumers.down(this.group, -change);
    else if (change < 0) this.consumers.leave(this.group, -change);
  }
}
