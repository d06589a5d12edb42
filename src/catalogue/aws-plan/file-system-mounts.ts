import { kebab } from '../plan-parts/names.js';
import { withConnected } from '../aws-resources/connected.js';
import type { FileSystemPlan, UsePlan } from '../aws-resources/managed-services.js';
import type { RegionPlan } from '../aws-resources/plan.js';
import { mountPathOf } from '../contracts/program.js';

/** The file systems that the containers of a caller mount. */
export function mountsOf(region: RegionPlan, caller: { readonly uses: readonly UsePlan[] }): FileSystemPlan[] {
  return caller.uses.flatMap(({ key }) =>
    withConnected(region).managed.flatMap((plan) => (plan.is === 'files' && plan.origin.key === key ? [plan] : [])),
  );
}

/** The mount path of a file system in containers. */
export function mountPath({ origin, mountPath: stated }: FileSystemPlan): string {
  return mountPathOf(kebab(origin.variablePrefix), stated);
}
