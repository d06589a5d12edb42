import type { PeeringPlan, RegionPlan } from '../../../catalogue/aws-resources/plan.js';
import { object, ref } from './hcl.js';
import { zonesOf } from './network.js';
import type { Scope } from './scope.js';

const FILE = 'network.tf';

/** Connects the networks of two regions, with routes from the services of one to the databases of the other. */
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
      ['vpc_id', ref(`aws_vpc.${scope.label(requester)}.id`)],
      ['peer_vpc_id', ref(`aws_vpc.${scope.label(accepter)}.id`)],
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
    [['vpc_peering_connection_id', ref(`aws_vpc_peering_connection.${label}.id`)], ['auto_accept', true], null, ['tags', named]],
    accepter,
  );
  // Routes need the accepted connection.
  const connection = ref(`aws_vpc_peering_connection_accepter.${label}.id`);
  for (const way of ways) {
    const [caller, callee] = [regionOf(way.from), regionOf(way.to)];
    if (!caller || !callee) continue;
    scope.resource(
      FILE,
      'aws_route',
      `${caller.key}_to_${callee.key}`,
      [
        ['for_each', zonesOf(scope, caller)],
        null,
        ['route_table_id', ref(`aws_route_table.${scope.label(caller, 'private')}[each.key].id`)],
        ['destination_cidr_block', ref(`aws_vpc.${scope.label(callee)}.cidr_block`)],
        ['vpc_peering_connection_id', connection],
      ],
      caller,
    );
    scope.resource(
      FILE,
      'aws_route',
      `${callee.key}_back_to_${caller.key}`,
      [
        ['route_table_id', ref(`aws_route_table.${scope.label(callee, 'isolated')}.id`)],
        ['destination_cidr_block', ref(`aws_vpc.${scope.label(caller)}.cidr_block`)],
        ['vpc_peering_connection_id', connection],
      ],
      callee,
    );
  }
}
