import type { PeeringPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { hasNewVpc } from '../references/network.js';
import type { Place, Root } from '../root/root.js';
import { choice, object, ref, type Body, type Expression } from '../syntax/hcl.js';

/** Connects the networks of two regions, with routes from the services of one to the databases of the other. Existing VPCs must be connected already. */
export function addPeering(root: Root, { from, to, ways }: PeeringPlan): void {
  const regionOf = (key: string): RegionPlan | undefined => root.plan.regions.find((region) => region.key === key);
  const [requester, accepter] = [regionOf(from), regionOf(to)];
  if (!requester || !accepter) return;
  const label = `${from}_to_${to}`;
  const tags = ['tags', object([['Name', root.named(label)]])] as const;
  const placeIn = (region: RegionPlan): Place => ({ file: 'network.tf', region, origin: requester.origin });
  const inNewVpc = (region: RegionPlan): Body => [['count', choice(hasNewVpc(root, region), 1, 0)], null];
  const ofNewVpc = (region: RegionPlan, output: string): Expression => ref(`module.${root.regionalLabel(region, 'network')}[0].${output}`);
  const idOf = (type: string): Expression => ref(`${root.current(`${type}.${label}`)}[0].id`);
  root.remark(
    'network.tf',
    ways.length > 1
      ? `Services in ${requester.code} and ${accepter.code} call databases of each other.`
      : `Services in ${requester.code} call databases in ${accepter.code}.`,
  );
  root.resource(placeIn(requester), 'aws_vpc_peering_connection', label, [
    ...inNewVpc(requester),
    ['vpc_id', root.network(requester, 'vpc_id')],
    ['peer_vpc_id', root.network(accepter, 'vpc_id')],
    ['peer_region', accepter.code],
    null,
    tags,
  ]);
  root.resource(placeIn(accepter), 'aws_vpc_peering_connection_accepter', label, [
    ...inNewVpc(accepter),
    ['vpc_peering_connection_id', idOf('aws_vpc_peering_connection')],
    ['auto_accept', true],
    null,
    tags,
  ]);
  // Routes need the accepted connection.
  const connection = ['vpc_peering_connection_id', idOf('aws_vpc_peering_connection_accepter')] as const;
  for (const way of ways) {
    const [caller, callee] = [regionOf(way.from), regionOf(way.to)];
    if (!caller || !callee) continue;
    root.resource(placeIn(caller), 'aws_route', `${caller.key}_to_${callee.key}`, [
      ['for_each', choice(hasNewVpc(root, caller), root.zones(caller), object([]))],
      null,
      ['route_table_id', ofNewVpc(caller, 'private_route_table_ids[each.key]')],
      ['destination_cidr_block', root.network(callee, 'cidr')],
      connection,
    ]);
    root.resource(placeIn(callee), 'aws_route', `${callee.key}_back_to_${caller.key}`, [
      ...inNewVpc(callee),
      ['route_table_id', ofNewVpc(callee, 'isolated_route_table_id')],
      ['destination_cidr_block', root.network(caller, 'cidr')],
      connection,
    ]);
  }
}
