import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { camel } from '../../output/javascript.js';
import type { Tool } from '../../../../catalogue/aws-plan/tool.js';

/**
 * Regions with a zone that only some accounts have, and in which the letters differ between accounts
 * (docs.aws.amazon.com/global-infrastructure/latest/regions/az-ids.html).
 */
const VARYING = new Set(['ap-northeast-1', 'us-west-1']);

/** The Terraform variable for the zones of new subnets. Null for a region that needs none. */
export function zonesVariable({ key, code, vpc }: RegionPlan): string | null {
  return VARYING.has(code) && vpc === 'optional' ? `${key}_availability_zones` : null;
}

export function zoneNotes({ name, regions }: Plan, tool: Tool): PlanNote[] {
  return regions.flatMap((region): PlanNote | [] => {
    const variable = zonesVariable(region);
    if (variable === null) return [];
    const input = tool === 'cdk' ? `existing.${camel(region.key)}.zones` : variable;
    const message = `Some accounts lack one of the zones ${region.network.zones.join(', ')}. If \`aws ec2 describe-availability-zones --region ${region.code}\` lists others, set \`${input}\` before the first deployment.`;
    return { component: region.origin?.component ?? name, message, warning: 'action' };
  });
}
