import type { Architecture, Component } from '../../model/index.js';
import type { Estimate } from '../../network/index.js';
import type { Measured, View } from '../../modelling/behaviour.js';
import { regionOf } from '../../modelling/primitives/network-distance.js';
import { known, unknown } from '../../modelling/metrics/estimate.js';
import { isStateful } from '../../modelling/declarations.js';
import { metricValue } from '../../modelling/metrics/units.js';
import type { StrategyFigures } from '../../modelling/metrics/results.js';
import { viewsOf } from '../../modelling/view.js';
import { measuredRpo, measuredRto } from './measured-recovery.js';
import type { Strategy } from './data-copies.js';
import { lossWithoutCopy, plannedRpo, recoverySteps } from './planned-recovery.js';

export const STRATEGIES: readonly Strategy[] = ['backup_restore', 'pilot_light', 'warm_standby', 'active_active'];

/** Known monthly costs of components, by id. */
export type Costs = ReadonlyMap<string, Estimate>;

/**
 * Compares the four strategies for each plan. The results are calculated from the steps of the recovery. After a simulation that loses the primary region, the
 * time until flows are available again and the lost data come from the run. The design stays the same, with its replicas and backups. Only manual steps differ,
 * and `backup_restore` restores backups also where there is a replica.
 */
export function compareStrategies(
  architecture: Architecture,
  costs: Costs,
  measured: (plan: Component) => Measured | null = () => null,
): readonly StrategyFigures[] {
  return viewsOf(architecture, 'disaster_recovery')
    .filter(({ primary, secondary }) => primary !== undefined && secondary !== undefined)
    .flatMap((plan) => {
      const run = measured(plan.component);
      return STRATEGIES.map((strategy) => {
        const loss = run && measuredRpo(plan, run, strategy);
        const planned = { rpo: plannedRpo(plan, architecture, strategy), rto: rtoOf(plan, architecture, strategy) };
        return {
          plan: plan.id,
          strategy,
          rpo: metricValue(loss?.point ?? planned.rpo, 's'),
          rto: metricValue((run && measuredRto(plan, run, strategy)) ?? planned.rto, 's'),
          lostWrites: metricValue(loss?.writes ?? unknown('no simulated scenario loses the primary region'), '1'),
          planned: { rpo: metricValue(planned.rpo, 's'), rto: metricValue(planned.rto, 's') },
          cost: metricValue(standbyCost(plan, architecture, strategy, costs), 'USD/mo'),
        };
      });
    });
}

/** The recovery time: the sum of the steps. Infinity when data of the region exists nowhere else, because nothing can restore it. */
export function rtoOf(plan: View<'disaster_recovery'>, architecture: Architecture, strategy: Strategy): Estimate {
  const lost = lossWithoutCopy(plan, architecture, strategy);
  if (lost?.value === Infinity) return lost;
  const parts = recoverySteps(plan, architecture, strategy);
  if (parts.length === 0) return known(0, 'the other region already serves clients');
  return known(
    parts.reduce((sum, [, seconds]) => sum + seconds, 0),
    parts.map(([what]) => what).join(' + '),
  );
}

/**
 * Monthly cost of the standby resources of a strategy, at the prices of the primary region: backups only, the stores, the stores and a part of the machines, or
 * a full duplicate.
 */
export function standbyCost(plan: View<'disaster_recovery'>, architecture: Architecture, strategy: Strategy, costs: Costs): Estimate {
  if (strategy === 'backup_restore') {
    const copies = viewsOf(architecture, 'backup').filter(({ copy_to: to }) => to !== undefined && to === plan.secondary);
    return sum(
      copies.map(({ id }) => ({ id, share: 1 })),
      costs,
      'backups in the other region',
    );
  }
  const machines = strategy === 'pilot_light' ? 0 : strategy === 'warm_standby' ? Math.min(1, Math.max(0, plan.scale)) : 1;
  const parts = architecture.components.flatMap((component) => {
    if (regionOf(architecture, component)?.id !== plan.primary) return [];
    return costs.has(component.id) ? [{ id: component.id, share: isStateful(architecture, component) ? 1 : machines }] : [];
  });
  return sum(parts, costs, 'cost of the stores + share of the cost of other components');
}

function sum(parts: readonly { readonly id: string; readonly share: number }[], costs: Costs, method: string): Estimate {
  let total = 0;
  for (const { id, share } of parts) {
    const cost = costs.get(id);
    if (cost?.value === null && share > 0) return unknown(`${id}: ${cost.method}`);
    total += (cost?.value ?? 0) * share;
  }
  return { ...known(total, method), accuracy: 'fair' };
}
