import type { PeeringPlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { object, ref } from './syntax/hcl.js';
import { created, shared, unlessGiven } from './existing.js';
import { createdZones } from './network.js';
import type { Scope } from './scope.js';

const FILE = 'network.tf';

/** Connects the networks of two regions, with routes from the services of one to the databases of the other. Existing VPCs must be connected already. */
export function printPeering(scope: Scope, { from, to, ways }: PeeringPlan): void {
  const regionOf = (key: string): RegionPlan | undefined => scope.plan.regions.find((region) => region.key === key);
  const [requester, accepter] = [regionOf(from), regionOf(to)];
  if (!requester || !accepter) return;
  const label = `${from}_to_${to}`;
  const named = object([['Name', scope.named(label)]]);
  scope.about(requester.origin);
  scope.remark(
    FILE,
    ways.length > 1
      ? `Services in ${requester.code} and ${accepter.code} call databases of each other.`
      : `Services in ${requester.code} call databases in ${accepter.code}.`,
  );
  scope.resource(
    FILE,
    'aws_vpc_peering_connection',
    label,
    [
      ...unlessGiven(scope, requester, 'vpc'),
      ['vpc_id', shared(scope, requester, 'vpc_id')],
      ['peer_vpc_id', shared(scope, accepter, 'vpc_id')],
      ['peer_region', accepter.code],
      null,
      ['tags', named],
    ],
    requester,
  );
  scope.resource(
    FILE,
    'aws_vpc_peering_connection_accepter',
    label,
    [
      ...unlessGiven(scope, accepter, 'vpc'),
      ['vpc_peering_connection_id', created(requester, `aws_vpc_peering_connection.${label}`, 'id')],
      ['auto_accept', true],
      null,
      ['tags', named],
    ],
    accepter,
  );
  // Routes need the accepted connection.
  const connection = created(accepter, `aws_vpc_peering_connection_accepter.${label}`, 'id');
  for (const way of ways) {
    const [caller, callee] = [regionOf(way.from), regionOf(way.to)];
    if (!caller || !callee) continue;
    scope.resource(
      FILE,
      'aws_route',
      `${caller.key}_to_${callee.key}`,
      [
        ['for_each', createdZones(scope, caller)],
        null,
        ['route_table_id', ref(`aws_route_table.${scope.label(caller, 'private')}[each.key].id`)],
        ['destination_cidr_block', shared(scope, callee, 'vpc_cidr')],
        ['vpc_peering_connection_id', connection],
      ],
      caller,
    );
    scope.resource(
      FILE,
      'aws_route',
      `${callee.key}_back_to_${caller.key}`,
      [
        ...unlessGiven(scope, callee, 'vpc'),
        ['route_table_id', created(callee, `aws_route_table.${scope.label(callee, 'isolated')}`, 'id')],
        ['destination_cidr_block', shared(scope, caller, 'vpc_cidr')],
        ['vpc_peering_connection_id', connection],
      ],
      callee,
    );
  }
}
