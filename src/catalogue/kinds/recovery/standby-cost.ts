import { formatQuantity, isKind, type Architecture, type Component } from '../../../model/index.js';
import type { Estimate } from '../../../queueing/network/index.js';
import type { View } from '../../contracts/behaviour.js';
import { isStateful } from '../../contracts/declarations.js';
import { componentsIn } from '../../contracts/design-index.js';
import { known, unknown } from '../../contracts/metrics/estimate.js';
import { viewsOf } from '../../contracts/view.js';
import type { Strategy } from './data-copies.js';
import { copiesOf, withoutBackup } from './planned-recovery.js';

type Plan = View<'disaster_recovery'>;

/** Known monthly costs of components, by id. */
export type Costs = ReadonlyMap<string, Estimate>;

/** The components that the design runs in the secondary region. Empty for another strategy than that of the design. */
export function standbyComponents(plan: Plan, architecture: Architecture, strategy: Strategy): readonly Component[] {
  return strategy === plan.strategy ? componentsIn(architecture, plan.secondary).filter((each) => isKind(each, 'placed')) : [];
}

/**
 * Monthly cost of the standby resources of a strategy, with the backups that it restores. The strategy of the design costs what its
 * components in the secondary region cost. Without such components, the cost is estimated from those of the primary region: none of them,
 * the stores, the stores and a part of the machines, or all.
 */
export function standbyCost(plan: Plan, architecture: Architecture, strategy: Strategy, costs: Costs): Estimate {
  const omitted = withoutBackup(plan, architecture, strategy);
  if (omitted) return unknown(`the design has no backup of ${omitted.id} to take the price from`);
  const restored = copiesOf(plan, architecture, strategy).flatMap(({ store, copy }) => (copy.is === 'snapshots' ? store.id : []));
  const backups = viewsOf(architecture, 'backup')
    .filter(({ copy_to: to }) => to !== undefined && to === plan.secondary)
    .filter(({ of }) => strategy === 'backup_restore' || of?.some((id) => restored.includes(id)))
    .map(({ id }) => ({ id, share: 1 }));
  const withBackups = (parts: readonly Part[], method: string): Estimate =>
    sum([...parts, ...backups], costs, backups.length > 0 ? `${method} + backups` : method);

  const own = standbyComponents(plan, architecture, strategy).map(({ id }) => ({ id, share: 1 }));
  if (own.length > 0) return withBackups(own, `bill of the components in ${plan.secondary ?? ''}`);
  if (strategy === 'backup_restore') return sum(backups, costs, 'backups in the other region');
  const machines = strategy === 'pilot_light' ? 0 : strategy === 'warm_standby' ? Math.min(1, Math.max(0, plan.scale)) : 1;
  const parts = componentsIn(architecture, plan.primary)
    .filter((component) => !isKind(component, 'backup'))
    .map((component) => ({ id: component.id, share: isStateful(architecture, component) ? 1 : machines }));
  const share = `${formatQuantity(machines, 'percent')}${strategy === 'warm_standby' ? ' (`scale`)' : ''}`;
  return withBackups(parts, `estimated from ${plan.primary ?? ''}: the stores${machines > 0 ? ` + ${share} of the other components` : ''}`);
}

interface Part {
  readonly id: string;
  readonly share: number;
}

function sum(parts: readonly Part[], costs: Costs, method: string): Estimate {
  const total = parts.reduce((all, { id, share }) => all + (costs.get(id)?.value ?? costs.get(id)?.atLeast ?? 0) * share, 0);
  const unpriced = parts.find(({ id, share }) => share > 0 && costs.get(id)?.value === null);
  if (!unpriced) return { ...known(total, method), accuracy: 'fair' };
  const missing = unknown(`${method}; ${unpriced.id}: ${costs.get(unpriced.id)?.method ?? ''}`);
  return total > 0 ? { ...missing, atLeast: total } : missing;
}
