import { MAX_ZONES, type RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { access, binary, call, choice, forEach, list, object, ref, template, type Expression } from './syntax/hcl.js';
import { assumedBy, policy, statement } from './policy.js';
import { describeOrigin, type Scope } from './scope.js';
import { created, instanceOf, isCreated, printShared, shared, unlessGiven } from './existing.js';
import { securityGroupMembers } from '../../../../catalogue/aws-plan/security-group-members.js';
import { LAYERS, usedLayers, type Layer } from '../../../../catalogue/aws-plan/subnet-layers.js';
import { zonesVariable } from '../aws-parts/account-zones.js';

const FILE = 'network.tf';

/** The zones of a region with their subnet numbers. */
export function zonesOf(scope: Scope, region: RegionPlan): Expression {
  return ref(scope.plan.regions.length === 1 ? 'local.zones' : `local.zones.${region.key}`);
}

/** The zones in which the module creates subnets: none in an existing VPC. */
export function createdZones(scope: Scope, region: RegionPlan): Expression {
  return region.vpc === 'own' ? zonesOf(scope, region) : choice(isCreated(scope, region, 'vpc'), zonesOf(scope, region), object([]));
}

/** The subnets of a layer, by the zones of the design. */
export function subnetsOf(scope: Scope, region: RegionPlan, layer: Layer): Expression {
  return ref(region.vpc === 'own' ? `aws_subnet.${scope.label(region, layer)}` : `local.${scope.label(region, `${layer}_subnets`)}`);
}

/** The zone that stands for a zone of the design. An existing VPC can have other zones. */
export function realZone(scope: Scope, region: RegionPlan, zone: string): Expression | string {
  const variable = zonesVariable(region);
  const own = variable === null ? zone : ref(`var.${variable}[${region.network.zones.indexOf(zone)}]`);
  if (region.vpc === 'own' || region.vpc === 'none') return own;
  const given = ref(`var.${scope.label(region, 'vpc')}.zones[${region.network.zones.indexOf(zone)}]`);
  return region.vpc === 'given' ? given : choice(isCreated(scope, region, 'vpc'), own, given);
}

/** The IDs of the subnets of a layer, in all zones of the network or in some. */
export function subnetIds(scope: Scope, region: RegionPlan, layer: Layer, zones: readonly string[] = region.network.zones): Expression {
  const subnets = subnetsOf(scope, region, layer);
  if (zones.length === region.network.zones.length) return forEach(['subnet'], subnets, ref('subnet.id'));
  return forEach(['zone'], list(zones), access(access(subnets, ref('zone')), 'id'));
}

export function printNetwork(scope: Scope, region: RegionPlan): void {
  if (region.vpc === 'none') return;
  scope.about(region.origin);
  if (region.vpc !== 'given') printVpc(scope, region);
  if (region.vpc !== 'own') printGivenSubnets(scope, region);
  printShared(scope, region, FILE, ['vpc_id', 'vpc_cidr']);
  scope.output(scope.label(region, 'vpc_id'), `VPC in ${region.code}.`, shared(scope, region, 'vpc_id'));
  if (region.hasNat)
    scope.output(
      scope.label(region, 'outbound_addresses'),
      `Public addresses of outgoing connections from ${region.code}, for allow lists.`,
      forEach(['address'], ref(`aws_eip.${scope.label(region, 'nat')}`), ref('address.public_ip')),
    );
  if (region.vpc === 'own') return;
  scope.output(scope.label(region, 'vpc_cidr'), `CIDR block of the VPC in ${region.code}.`, shared(scope, region, 'vpc_cidr'));
  for (const layer of usedLayers(region))
    scope.output(scope.label(region, `${layer}_subnet_ids`), `The ${layer} subnets in ${region.code}.`, subnetIds(scope, region, layer));
  scope.output(
    scope.label(region, 'security_group_ids'),
    `Security groups in ${region.code}, by component.`,
    object(securityGroupMembers(region).map(({ key }) => [key, ref(`aws_security_group.${key}.id`)])),
  );
}

function printGivenSubnets(scope: Scope, region: RegionPlan): void {
  const field = (name: string): Expression => ref(`var.${scope.label(region, 'vpc')}.${name}`);
  const isRequired = region.vpc === 'given';
  const zones = zonesOf(scope, region);
  // Terraform quotes the label when it finds no subnet, so the label names the requirement.
  const labelOf = (layer: Layer): string => scope.label(region, `${layer}_in_given_vpc_and_zone`);
  scope.remark(FILE, 'Subnets of an existing VPC. A subnet in another VPC or zone than the variable says is not found.');
  for (const layer of usedLayers(region)) {
    const ids = field(`${layer}_subnet_ids`);
    scope.data(
      FILE,
      'aws_subnet',
      labelOf(layer),
      [
        ['for_each', isRequired ? zones : choice(isCreated(scope, region, 'vpc'), object([]), zones)],
        null,
        ['id', access(layer === 'isolated' ? call('coalescelist', ids, field('private_subnet_ids')) : ids, ref('each.value'))],
        ['vpc_id', field('id')],
        ['availability_zone', field('zones[each.value]')],
      ],
      region,
    );
  }
  scope.locals(
    FILE,
    usedLayers(region).map((layer) => {
      const given = ref(`data.aws_subnet.${labelOf(layer)}`);
      return [
        scope.label(region, `${layer}_subnets`),
        isRequired ? given : call('merge', ref(`aws_subnet.${scope.label(region, layer)}`), given),
      ];
    }),
  );
}

function printVpc(scope: Scope, region: RegionPlan): void {
  const zones = createdZones(scope, region);
  const once = unlessGiven(scope, region, 'vpc');
  const main = scope.label(region);
  const vpc = instanceOf(region, `aws_vpc.${main}`);
  const suffix = (what?: string): Expression => (what === undefined ? scope.namedMain(region) : scope.named(scope.label(region, what)));

  scope.remark(FILE, `VPC: ${region.origin ? describeOrigin(region.origin) : `${region.code}, because the design has no region`}`);
  scope.resource(
    FILE,
    'aws_vpc',
    main,
    [
      ...once,
      ['cidr_block', ref(`var.${cidrVariable(scope, region)}`)],
      ['enable_dns_hostnames', true],
      ['enable_dns_support', true],
      null,
      ['tags', scope.regionTags(region, suffix())],
    ],
    region,
  );
  scope.remark(FILE, 'The default security group allows no connections.');
  scope.resource(FILE, 'aws_default_security_group', main, [...once, ['vpc_id', ref(`${vpc}.id`)]], region);
  scope.resource(
    FILE,
    'aws_internet_gateway',
    main,
    [...once, ['vpc_id', ref(`${vpc}.id`)], null, ['tags', scope.regionTags(region, suffix())]],
    region,
  );

  const variable = zonesVariable(region);
  LAYERS.forEach((layer, index) => {
    const first = index * MAX_ZONES;
    const number = first === 0 ? ref('each.value') : binary(ref('each.value'), '+', first);
    scope.resource(
      FILE,
      'aws_subnet',
      scope.label(region, layer),
      [
        ['for_each', zones],
        null,
        ['vpc_id', ref(`${vpc}.id`)],
        ['availability_zone', ref(variable === null ? 'each.key' : `var.${variable}[each.value]`)],
        ['cidr_block', call('cidrsubnet', ref(`${vpc}.cidr_block`), region.network.subnetBits, number)],
        null,
        ['tags', scope.regionTags(region, zoneName(scope, scope.label(region, layer)))],
      ],
      region,
    );
  });
  if (region.hasNat) printNatGateways(scope, region, zones);
  printEndpoint(scope, region, vpc, 'S3');
  if (region.managed.some(({ is }) => is === 'table')) printEndpoint(scope, region, vpc, 'DynamoDB');
  printRoutes(scope, region, zones, vpc);
  printFlowLog(scope, region, vpc);
}

export function cidrVariable(scope: Scope, region: RegionPlan): string {
  return region.key === scope.plan.home ? 'vpc_cidr' : `${region.key}_vpc_cidr`;
}

function zoneName(scope: Scope, what: string): Expression {
  return template(scope.named(what), '-', ref('each.key'));
}

function printNatGateways(scope: Scope, region: RegionPlan, zones: Expression): void {
  const main = scope.label(region);
  const nat = scope.label(region, 'nat');
  scope.remark(FILE, 'One NAT gateway per zone, so that the failure of one zone does not cut off the others.');
  scope.resource(
    FILE,
    'aws_eip',
    nat,
    [['for_each', zones], null, ['domain', 'vpc'], null, ['tags', scope.regionTags(region, zoneName(scope, nat))]],
    region,
  );
  scope.resource(
    FILE,
    'aws_nat_gateway',
    main,
    [
      ['for_each', zones],
      null,
      ['allocation_id', ref(`aws_eip.${nat}[each.key].id`)],
      ['subnet_id', ref(`aws_subnet.${scope.label(region, 'public')}[each.key].id`)],
      null,
      ['tags', scope.regionTags(region, zoneName(scope, nat))],
      null,
      ['depends_on', list([ref(`aws_internet_gateway.${main}`)])],
    ],
    region,
  );
}

/** A gateway endpoint. It is free, while NAT gateways charge for each GB. */
function printEndpoint(scope: Scope, region: RegionPlan, vpc: string, name: 'S3' | 'DynamoDB'): void {
  const service = name.toLowerCase();
  // No key of a component has a dash, so the label is free.
  const label = scope.label(region, name === 'S3' ? service : `${service}-gateway`);
  scope.remark(FILE, `Gateway endpoint: traffic to ${name} stays inside the network.`);
  scope.resource(
    FILE,
    'aws_vpc_endpoint',
    label,
    [
      ...unlessGiven(scope, region, 'vpc'),
      ['vpc_id', ref(`${vpc}.id`)],
      ['service_name', `com.amazonaws.${region.code}.${service}`],
      ['vpc_endpoint_type', 'Gateway'],
      [
        'route_table_ids',
        call(
          'concat',
          forEach(['table'], ref(`aws_route_table.${scope.label(region, 'private')}`), ref('table.id')),
          list([created(region, `aws_route_table.${scope.label(region, 'isolated')}`, 'id')]),
        ),
      ],
      null,
      ['tags', scope.regionTags(region, scope.named(label))],
    ],
    region,
  );
}

function printRoutes(scope: Scope, region: RegionPlan, zones: Expression, vpc: string): void {
  const table = (layer: Layer, each: boolean): void => {
    const label = scope.label(region, layer);
    scope.resource(
      FILE,
      'aws_route_table',
      label,
      [
        ...(each ? ([['for_each', zones], null] as const) : unlessGiven(scope, region, 'vpc')),
        ['vpc_id', ref(`${vpc}.id`)],
        null,
        ['tags', scope.regionTags(region, each ? zoneName(scope, label) : scope.named(label))],
      ],
      region,
    );
    scope.resource(
      FILE,
      'aws_route_table_association',
      label,
      [
        ['for_each', zones],
        null,
        ['route_table_id', each ? ref(`aws_route_table.${label}[each.key].id`) : created(region, `aws_route_table.${label}`, 'id')],
        ['subnet_id', ref(`aws_subnet.${label}[each.key].id`)],
      ],
      region,
    );
  };
  table('public', false);
  scope.resource(
    FILE,
    'aws_route',
    scope.label(region, 'public'),
    [
      ...unlessGiven(scope, region, 'vpc'),
      ['route_table_id', created(region, `aws_route_table.${scope.label(region, 'public')}`, 'id')],
      ['destination_cidr_block', '0.0.0.0/0'],
      ['gateway_id', created(region, `aws_internet_gateway.${scope.label(region)}`, 'id')],
    ],
    region,
  );
  table('private', true);
  if (region.hasNat)
    scope.resource(
      FILE,
      'aws_route',
      scope.label(region, 'private'),
      [
        ['for_each', zones],
        null,
        ['route_table_id', ref(`aws_route_table.${scope.label(region, 'private')}[each.key].id`)],
        ['destination_cidr_block', '0.0.0.0/0'],
        ['nat_gateway_id', ref(`aws_nat_gateway.${scope.label(region)}[each.key].id`)],
      ],
      region,
    );
  scope.remark(FILE, 'Subnets of caches and databases have no route to the internet.');
  table('isolated', false);
}

function printFlowLog(scope: Scope, region: RegionPlan, vpc: string): void {
  const label = scope.label(region, 'flow_logs');
  scope.remark(FILE, 'VPC flow logs: accepted and rejected connections.');
  scope.resource(
    FILE,
    'aws_cloudwatch_log_group',
    label,
    [
      ...unlessGiven(scope, region, 'vpc'),
      ['name', template('/', ref('local.name'), `/${label.replaceAll('_', '-')}`)],
      ['retention_in_days', ref('var.log_retention_days')],
      ['kms_key_id', shared(scope, region, 'logs_key_arn')],
      null,
      ['tags', scope.regionTags(region, scope.named(label))],
    ],
    region,
  );
  scope.resource(FILE, 'aws_iam_role', label, [
    ...unlessGiven(scope, region, 'vpc'),
    ['name', scope.named(label, 64)],
    ['assume_role_policy', assumedBy('vpc-flow-logs.amazonaws.com')],
    null,
    ['tags', scope.regionTags(region, scope.named(label, 64))],
  ]);
  scope.resource(FILE, 'aws_iam_role_policy', label, [
    ...unlessGiven(scope, region, 'vpc'),
    ['name', 'write-logs'],
    ['role', created(region, `aws_iam_role.${label}`, 'id')],
    [
      'policy',
      policy([
        statement(
          ['logs:CreateLogStream', 'logs:PutLogEvents', 'logs:DescribeLogStreams'],
          [template(created(region, `aws_cloudwatch_log_group.${label}`, 'arn'), ':*')],
        ),
      ]),
    ],
  ]);
  scope.resource(
    FILE,
    'aws_flow_log',
    scope.label(region),
    [
      ...unlessGiven(scope, region, 'vpc'),
      ['vpc_id', ref(`${vpc}.id`)],
      ['traffic_type', 'ALL'],
      ['log_destination', created(region, `aws_cloudwatch_log_group.${label}`, 'arn')],
      ['log_destination_type', 'cloud-watch-logs'],
      ['iam_role_arn', created(region, `aws_iam_role.${label}`, 'arn')],
      null,
      ['tags', scope.regionTags(region, scope.named(label))],
    ],
    region,
  );
}
