// The migration of a cache to cluster mode. ElastiCache needs several updates for it, with a change of the clients between them
// (docs.aws.amazon.com/AmazonElastiCache/latest/dg/modify-cluster-mode.html). A variable selects the step, so each environment has its own pace.
import type { CachePlan } from '../../../../../catalogue/aws-resources/plan.js';
import { binary, call, choice, list, ref, type Given } from '../syntax/hcl.js';
import type { Input } from './input.js';

const STEPS = { compatible: 1, clients: 2, enabled: 3, shards: 4 } as const;

function stepVariable({ origin }: CachePlan): string {
  return `${origin.key}_cluster_step`;
}

/** `after` for a cache that has reached a step, or that needs no migration; otherwise `before`. */
export function fromStep(cache: CachePlan, step: keyof typeof STEPS, after: Given, before: Given): Given {
  if (cache.migratedFrom === undefined || after === before) return after;
  return choice(binary(ref(`var.${stepVariable(cache)}`), '>=', STEPS[step]), after, before);
}

/** The variable has no default, because none is right both before and after the migration. */
export function migrationInputs(cache: CachePlan): Input[] {
  if (cache.migratedFrom === undefined) return [];
  const name = stepVariable(cache);
  return [
    {
      name,
      description: `Step of the migration of ${cache.origin.component} to cluster mode. Apply each in turn. 1: accepts both types of client. 2: gives the callers the configuration endpoint, for which they need a cluster client. 3: accepts only cluster clients, and cannot be undone. 4: adds the shards. A new environment starts at 4.`,
      type: 'number',
      example: STEPS.compatible,
      condition: call('contains', list(Object.values(STEPS)), ref(`var.${name}`)),
      message: 'Use 1, 2, 3 or 4.',
    },
  ];
}
