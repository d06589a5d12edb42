import type { Architecture, Component } from '../../../../model/index.js';
import type { Traffic } from '../../../../catalogue/plan/traffic.js';
import type { Running } from './objects.js';
import type { Context } from './stores/store.js';

/** The design as one cluster sees it. */
export interface Surroundings {
  readonly architecture: Architecture;
  readonly namespace: string;
  readonly traffic: Traffic;
  readonly contextOf: (component: Component) => Context;
  /** True if a component belongs to this cluster. The first cluster also has those of the regions without one. */
  readonly isHere: (id: string) => boolean;
  /** The components that one connects to, without load balancers. */
  readonly behind: (id: string) => readonly string[];
  /** The programs and stores among `targets` that a caller reaches. Those in other clusters get a note. */
  readonly callees: (caller: string, targets: readonly string[]) => Pick<Running, 'name' | 'account'>[];
}
