import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import type { Plan, RegionPlan, RegionResource, TargetPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { securityGroupMembers } from '../../../../../catalogue/aws-plan/security-group-members.js';
import { fieldsOf, GROUP, secretField, targetField, targetsOf, wayTo } from '../../../programs/application/connection-fields.js';

/** The values of a built resource in Terraform or in the CDK. */
interface Values<T> {
  variable(end: string): T | string;
  secret(index: number): T;
  /** One of its ARNs for permissions, without this end. */
  arn(index: number, end: string): T;
  targetGroup(target: TargetPlan): T;
  other(field: string): T;
}

/** The fields of the output for a resource: all that an input for it can have. */
export function outputFields<T>(region: RegionPlan, resource: RegionResource, of: Values<T>): [string, T | string][] {
  const { key } = resource.plan.origin;
  const way = wayTo({ resource });
  const valueOf = (field: string): T | string => {
    if (resource.as === 'service' && field === 'address') return `${kebab(key)}:${resource.plan.port}`;
    if (way.variables.some(([end]) => end === field)) return of.variable(field);
    const secret = way.secrets.map(secretField).indexOf(field);
    if (secret >= 0) return of.secret(secret);
    const arn = way.arns.findLastIndex((text) => text.startsWith(`{${field}}`));
    return arn >= 0 ? of.arn(arn, way.arns[arn]?.slice(field.length + 2) ?? '') : of.other(field);
  };
  const hasGroup = securityGroupMembers(region).some((each) => each.key === key);
  return [
    ...[...fieldsOf(way), ...(hasGroup ? [GROUP] : [])].map((field): [string, T | string] => [field, valueOf(field)]),
    ...targetsOf(resource).map((target): [string, T] => [targetField(target), of.targetGroup(target)]),
  ];
}

/** True for a system that takes outputs of other systems and gives them its own. Without a first step, each could wait for the other. */
export function hasFirstStep({ regions }: Plan): boolean {
  const takes = regions.some(({ connected }) => connected?.some(({ unbuilt }) => unbuilt?.reason === 'system' && unbuilt.system !== null));
  return takes && regions.some(({ offered }) => offered?.some(({ users }) => users.some(({ reason }) => reason === 'system')));
}
