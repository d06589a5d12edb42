import { byWeight } from '../../random.js';
import type { FrontStep } from './front.js';
import { Upstream } from './upstream.js';

type Balance = Extract<FrontStep, { do: 'balance' }>;

/** Chooses among the targets of a balancer. */
export class TargetChoice {
  /** For each step, an upstream without replicas of its own. It keeps the turn among those of all targets. */
  private readonly lists = new Map<Balance, Upstream>();

  choose(step: Balance, upstreams: ReadonlyMap<string, Upstream>): readonly FrontStep[] | undefined {
    const all = step.targets.map((target) => ({
      ...target,
      healthy: upstreams.get(target.id)?.backends.filter((each) => !each.isEjected && each.passesChecks()),
    }));
    const up = all.filter(({ healthy }) => healthy?.length !== 0);
    const settings = upstreams.get(up[0]?.id ?? '')?.settings;
    const isByWeight = step.keepsShares || settings?.policy === 'weighted_round_robin' || up.some(({ healthy }) => !healthy);
    if (isByWeight || !settings) return byWeight(up.length > 0 ? up : all)?.steps;
    const list = this.lists.get(step) ?? new Upstream({ ...settings, addresses: [] });
    this.lists.set(step, list);
    const chosen = list.choose(up.flatMap(({ healthy = [] }) => healthy));
    return up.find(({ healthy }) => healthy?.includes(chosen))?.steps;
  }
}
