import { listed } from '../../../../../base/index.js';
import type { Plan, RecordPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { programSteps, takeOverSteps } from '../../../programs/take-over-steps.js';
import { binary, ref, type Expression } from '../syntax/hcl.js';

/** True if a region has a variable for its takeover. A cache needs none, because Terraform ignores its membership of a datastore. */
export function standsBy(region: RegionPlan): boolean {
  return grows(region) || takeOverSteps(region).some(({ is }) => is !== 'cache');
}

function grows({ services }: RegionPlan): boolean {
  return services.some(({ takeOver }) => takeOver !== null);
}

/** The end of a sentence about the variable of a standby region. */
export function takeOverEffects(region: RegionPlan): string {
  const types = new Set(takeOverSteps(region).map(({ is }) => is));
  const programs = programSteps(region);
  return listed([
    ...(grows(region) ? ['scales its services up'] : []),
    ...(types.has('database') || types.has('documents') || types.has('graph') ? ['promotes its databases'] : []),
    ...(types.has('files') ? ['ends the replication to its file systems'] : []),
    ...(programs.some(({ redirected }) => redirected.length > 0) ? ['makes its services write to them'] : []),
    ...(types.has('records') ? ['deletes the DNS records of the failed region'] : []),
  ]);
}

/** The steps of the README that bring the state in line with the takeover script. */
export function stateAlignment(region: RegionPlan): string[] {
  return [
    ...(standsBy(region)
      ? [
          `Set \`${takeOverVariable(region)} = true\` with your other variables at once, and keep it. Without it, the next \`apply\` tries to undo the takeover.`,
        ]
      : []),
    'Wait until both regions answer, because every plan calls both. Then run `terraform plan -out=out.tfplan`, without `-refresh=false`, so that Terraform reads the changes of the script.',
    'Check that the plan replaces no store, and apply it.',
  ];
}

export function takeOverVariable(region: RegionPlan): string {
  return `${region.key}_takes_over`;
}

export function takesOver(region: RegionPlan): Expression {
  return ref(`var.${takeOverVariable(region)}`);
}

/** True after a takeover that deletes a DNS record. Undefined for a record that always stays. */
export function isRetired({ regions }: Plan, { retiredBy = [] }: RecordPlan): Expression | undefined {
  const [first, ...others] = regions.filter(({ key }) => retiredBy.includes(key)).map(takesOver);
  return first && others.reduce((any, each) => binary(any, '||', each), first);
}
