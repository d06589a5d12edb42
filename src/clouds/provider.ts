import type { Bill, CallTraffic, ComponentUsage } from '../modelling/bill.js';
import type { Rule } from '../modelling/rule.js';
import { awsBill } from './aws/planner/bill.js';
import { awsRules } from './aws/planner/rules.js';
import { awsTrafficCharges } from './aws/planner/traffic-charges.js';
import { INFRASTRUCTURE, type Infrastructure } from './infrastructure.js';

/** The facts of a cloud that metrics and rules need. Exports are not part of it: their plan is specific to each cloud. */
export interface Provider extends Infrastructure {
  /** The monthly bill of a component, without its traffic. For a kind that leaves out this cloud, it says that there is no price. */
  bill(usage: ComponentUsage): Bill;
  /** The monthly charges that a component pays for the calls from and to it. */
  trafficCharges(usage: ComponentUsage, calls: readonly CallTraffic[]): Bill;
  /** Design rules about the cloud itself. */
  readonly rules: readonly Rule[];
}

/** The provider of every design: a region allows only `provider: aws`. */
export const PROVIDER: Provider = { ...INFRASTRUCTURE, bill: awsBill, trafficCharges: awsTrafficCharges, rules: awsRules };
