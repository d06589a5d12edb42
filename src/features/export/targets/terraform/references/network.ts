// The subnets, security groups and keys of a region.
import { groupsOf } from '../../../../../catalogue/aws-plan/security-group-members.js';
import type { Layer } from '../../../../../catalogue/aws-plan/subnet-layers.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import type { Root } from '../root/root.js';
import { mapOf } from '../syntax/blocks.js';
import { access, binary, forEach, list, ref, template, type Expression } from '../syntax/hcl.js';

/** True if the export can create the VPC of a region. A variable can still name an existing one. */
export function createsVpc({ vpc }: RegionPlan): boolean {
  return vpc !== 'none' && vpc !== 'given';
}

/** The condition that no variable names an existing VPC. The variable is an object, so a plan knows this even when it does not know the IDs. */
export function hasNewVpc(root: Root, region: RegionPlan): Expression {
  return binary(ref(`var.${root.label(region, 'vpc')}`), '==', null);
}

/** The IDs of the subnets of a layer, in all zones of the network or in some. */
export function subnetIds(root: Root, region: RegionPlan, layer: Layer, zones: readonly string[] = region.network.zones): Expression {
  const subnets = root.network(region, `${layer}_subnets`);
  if (zones.length === region.network.zones.length) return forEach(['subnet'], subnets, ref('subnet.id'));
  return forEach(['zone'], list(zones), access(access(subnets, ref('zone')), 'id'));
}

/** True for a security group that no module creates: one that programs share, or that of the endpoint of a keyspace's copy. */
export function isGroupInRoot({ sharedGroups = [], managed }: RegionPlan, key: string): boolean {
  return [...sharedGroups, ...managed.filter((plan) => plan.is === 'keyspace' && plan.follows)].some(({ origin }) => origin.key === key);
}

export function groupId(root: Root, region: RegionPlan, key: string): Expression {
  return isGroupInRoot(region, key) ? root.ref(`aws_security_group.${key}`, 'id') : root.module(key, 'endpoint.security_group_id');
}

/** The IDs of the security groups of a service or a function, its own first. */
export function groupIds(root: Root, region: RegionPlan, key: string): Expression[] {
  return groupsOf(region, key).map((group) => groupId(root, region, group));
}

/** The ARN of the KMS key for the data or the logs of a region. */
export function keyArn(root: Root, region: RegionPlan, use: 'data' | 'logs' = 'data'): Expression {
  return root.regional(region, 'shared', `context.${use}_key_arn`);
}

/**
 * The data keys of other regions, by their codes. Through the context of such a region, a store would depend on its topics, whose removal is then a
 * cycle with the retained key. A replaced module may have only the context.
 */
export function distantKeys(root: Root, regionKeys: readonly string[]): Expression {
  const output = root.folder.replaces('shared') ? 'context.data_key_arn' : 'data_key_arn';
  const regions = root.plan.regions.filter(({ key }) => regionKeys.includes(key));
  return mapOf(regions.map((region) => [region.code, root.regional(region, 'shared', output)]));
}

/** The name of a domain, or of a label below it. */
export function hostName(key: string, subdomain?: string): Expression {
  const name = ref(`var.${key}_domain`);
  return subdomain === undefined ? name : template(`${subdomain}.`, name);
}
