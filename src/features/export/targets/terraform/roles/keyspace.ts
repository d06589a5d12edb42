import type { KeyspacePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { keyOfCall } from '../references/managed.js';
import { groupId, subnetIds } from '../references/network.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';

export function callKeyspace(root: Root, region: RegionPlan, plan: KeyspacePlan): void {
  const { origin } = plan;
  root.output(`${origin.key}_keyspace`, `Keyspace of ${origin.component}.`, root.module(keyOfCall(plan), 'name'));
  if (plan.follows) {
    if (plan.endpoint) addEndpoint(root, region, origin);
    return;
  }
  const keyspace = new Call(root, 'keyspace', region, origin);
  keyspace.guard('aws_keyspaces_keyspace.this');
  keyspace.name('keyspace', origin.key, 48);
  keyspace.pass({ vpc_endpoint: plan.endpoint, replica_region: plan.copy?.code });
}

/** A copy is a region of the keyspace that it follows, and has only its own endpoint. */
function addEndpoint(root: Root, region: RegionPlan, origin: Origin): void {
  root.heading('data.tf', origin, 'Keyspace');
  root.remark('data.tf', 'Interface endpoint: traffic to Keyspaces stays inside the network.');
  root.resource({ file: 'data.tf', region, origin }, 'aws_vpc_endpoint', origin.key, [
    ['vpc_id', root.network(region, 'vpc_id')],
    ['service_name', `com.amazonaws.${region.code}.cassandra`],
    ['vpc_endpoint_type', 'Interface'],
    ['private_dns_enabled', true],
    ['subnet_ids', subnetIds(root, region, 'isolated')],
    ['security_group_ids', [groupId(root, region, origin.key)]],
    ['tags', root.tags(origin, root.named(origin.key))],
  ]);
}
