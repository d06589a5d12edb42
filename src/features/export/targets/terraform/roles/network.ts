import { securityGroupMembers } from '../../../../../catalogue/aws-plan/security-group-members.js';
import { usedLayers } from '../../../../../catalogue/aws-plan/subnet-layers.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { zonesVariable } from '../../aws-parts/account-zones.js';
import { createsVpc, groupId, hasNewVpc, subnetIds } from '../references/network.js';
import { Call, ROLE_LENGTH } from '../root/call.js';
import type { Root } from '../root/root.js';
import { choice, object, ref, type Expression } from '../syntax/hcl.js';
import { cidrVariable } from '../variables/account.js';

/** A new VPC, an existing one, or both with a variable that chooses. */
export function callNetwork(root: Root, region: RegionPlan): void {
  if (region.vpc === 'none') return;
  if (createsVpc(region)) callNewNetwork(root, region);
  const existing = new Call(root, 'existing_network', region);
  if (createsVpc(region)) existing.count = choice(hasNewVpc(root, region), 0, 1);
  existing.pass({ zones: region.network.zones, vpc: ref(`var.${root.label(region, 'vpc')}`) });
  addOutputs(root, region);
}

function callNewNetwork(root: Root, region: RegionPlan): void {
  const network = new Call(root, 'network', region);
  const zones = zonesVariable(region);
  network.count = choice(hasNewVpc(root, region), 1, 0);
  network.name('role', root.label(region, 'flow_logs'), ROLE_LENGTH);
  network.pass({
    zones: region.network.zones,
    account_zones: zones === null ? undefined : ref(`var.${zones}`),
    cidr: ref(`var.${cidrVariable(root, region)}`),
    subnet_bits: region.network.subnetBits,
    nat: region.hasNat,
    gateway_endpoints: region.managed.some(({ is }) => is === 'table') ? ['s3', 'dynamodb'] : ['s3'],
  });
}

function addOutputs(root: Root, region: RegionPlan): void {
  const { code } = region;
  const optional = (name: string, description: string, value: Expression): void => {
    root.optionalOutput(root.label(region, name), description, value);
  };
  optional('vpc_id', `VPC in ${code}.`, root.network(region, 'vpc_id'));
  if (region.hasNat)
    optional(
      'outbound_addresses',
      `Public addresses of outgoing connections from ${code}, for allow lists.`,
      root.network(region, 'outbound_addresses'),
    );
  root.output(root.label(region, 'vpc_cidr'), `CIDR block of the VPC in ${code}.`, root.network(region, 'cidr'));
  for (const layer of usedLayers(region))
    optional(`${layer}_subnet_ids`, `The ${layer} subnets in ${code}.`, subnetIds(root, region, layer));
  const groups = securityGroupMembers(region).map(({ key }) => [key, groupId(root, region, key)] as const);
  optional('security_group_ids', `Security groups in ${code}, by component.`, object(groups));
}
