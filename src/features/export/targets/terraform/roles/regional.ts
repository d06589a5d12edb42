/** The calls that a region has one of. */
import type { BalancerPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { zonesVariable } from '../../aws-parts/account-zones.js';
import { LAYERS } from '../../../../../catalogue/aws-plan/subnet-layers.js';
import { isCreated } from '../existing.js';
import { call, choice, nested, ref, type Block, type Item } from '../syntax/hcl.js';
import { cidrVariable } from '../network.js';
import { Call, type Calls } from './call.js';
import { at, fieldOf, mapOf, plain, statementsOf } from './printed.js';
import { takeBucket } from './storage.js';

export function callShared(calls: Calls, region: RegionPlan): void {
  const shared = new Call(calls, 'shared', region);
  const [dataKey] = ['data', 'logs'].map((use) => {
    shared.takeLocal(shared.own(`${use}_key_arn`), `context.${use}_key_arn`);
    shared.take(`aws_kms_alias.${shared.own(use)}`, `${use}[0]`);
    return shared.take(`aws_kms_key.${shared.own(use)}`, `${use}[0]`, { arn: `context.${use}_key_arn` });
  });
  const idsIn = (of: Block | undefined): string[] => statementsOf(of).map((each) => plain(fieldOf(each, 'Sid')));
  const topics = ['page', 'ticket', 'info'].flatMap((severity) => {
    const [label, inner] = [shared.own(`alerts_${severity}`), `alerts["${severity}"]`];
    const policy = shared.take(`aws_sns_topic_policy.${label}`, inner);
    if (!policy) return [];
    shared.take(`aws_sns_topic.${label}`, inner, { arn: `context.alarm_topic_arns.${severity}` });
    shared.take(`aws_sns_topic_subscription.${label}`, inner);
    return { severity, senders: idsIn(policy) };
  });
  const settings = [
    'alert_email',
    'deletion_protection',
    'secrets_version',
    'apply_immediately',
    'log_retention_days',
    'permissions_boundary',
  ];
  shared.pass({
    prefix: ref('local.name'),
    qualifier: region.key === calls.scope.plan.home ? '' : kebab(region.key),
    region: region.code,
    existing_key: shared.variable(shared.own('kms_key')),
    key_users: idsIn(dataKey).slice(1),
    severities: topics.map(({ severity }) => severity),
    budget_severity: topics.find(({ senders }) => senders.includes('Budgets'))?.severity,
    ...Object.fromEntries(settings.map((name) => [name, shared.variable(name)])),
  });
}

export function callNetwork(calls: Calls, region: RegionPlan): void {
  if (region.vpc === 'none' || region.vpc === 'given') return;
  const network = new Call(calls, 'network', region);
  if (calls.hasBothNetworks(region)) network.count = choice(isCreated(calls.scope, region, 'vpc'), 1, 0);
  takeSubnets(network);
  network.take(`aws_vpc.${network.own()}`, 'this', { id: 'vpc_id', cidr_block: 'cidr' });
  for (const type of ['default_security_group', 'internet_gateway', 'nat_gateway', 'flow_log'])
    network.take(`aws_${type}.${network.own()}`, 'this');
  for (const layer of LAYERS) {
    const label = network.own(layer);
    network.take(`aws_subnet.${label}`, layer, { '*': `${layer}_subnets` });
    network.take(`aws_route_table.${label}`, layer, {
      id: `${layer}_route_table_id`,
      '[each.key].id': `${layer}_route_table_ids[each.key]`,
    });
    network.take(`aws_route_table_association.${label}`, layer);
    network.take(`aws_route.${label}`, layer);
  }
  network.take(`aws_eip.${network.own('nat')}`, 'nat', { '[*].public_ip': `${calls.networkOf(region)}.outbound_addresses` });
  const logs = network.own('flow_logs');
  const [role] = ['iam_role', 'iam_role_policy', 'cloudwatch_log_group'].map((type) => network.take(`aws_${type}.${logs}`, 'flow_logs'));
  network.name('role', at(role, 'name'), logs);
  const endpoints = Object.entries({ s3: 's3', dynamodb: 'dynamodb-gateway' });
  network.pass({
    zones: region.network.zones,
    account_zones: network.variable(zonesVariable(region) ?? ''),
    cidr: network.variable(cidrVariable(calls.scope, region)),
    subnet_bits: region.network.subnetBits,
    nat: region.hasNat,
    gateway_endpoints: endpoints.flatMap(([service, label]) =>
      network.take(`aws_vpc_endpoint.${network.own(label)}`, `gateway["${service}"]`) ? service : [],
    ),
  });
}

export function callExistingNetwork(calls: Calls, region: RegionPlan): void {
  if (region.vpc !== 'given' && !calls.hasBothNetworks(region)) return;
  const network = new Call(calls, 'existing_network', region);
  if (region.vpc !== 'given') network.count = choice(isCreated(calls.scope, region, 'vpc'), 0, 1);
  takeSubnets(network);
  network.pass({ zones: region.network.zones, vpc: network.variable(network.own('vpc')) });
}

function takeSubnets(network: Call): void {
  const outputs = network.calls.networkOf(network.region);
  network.takeLocal(network.own('vpc_id'), `${outputs}.vpc_id`);
  network.takeLocal(network.own('vpc_cidr'), `${outputs}.cidr`);
  for (const layer of LAYERS) {
    network.takeLocal(network.own(`${layer}_subnets`), `${outputs}.${layer}_subnets`);
    network.take(`data.aws_subnet.${network.own(`${layer}_in_given_vpc_and_zone`)}`, '');
  }
}

/** The local with the outputs of the network that a variable has chosen. */
export function chosenNetwork({ calls, region, role, count, label }: Call): Item[] {
  if (role !== 'existing_network' || !count) return [];
  const created = calls.regionalLabel(region, 'network');
  const chosen = call('one', call('flatten', [ref(`module.${created}`), ref(`module.${label}`)]));
  return [{ is: 'gap' }, nested('locals', [[created, chosen]])];
}

export function callAccessLogs(calls: Calls, region: RegionPlan): void {
  const buckets = region.managed.filter(({ is }) => is === 'bucket').map(({ origin }) => origin.key);
  const balancers = region.balancers.filter(({ logs }) => logs);
  if (buckets.length + balancers.length === 0) return;
  const logs = new Call(calls, 'access_logs', region);
  logs.name('bucket', at(takeBucket(logs, logs.own('logs'), { id: 'bucket' }), 'bucket_prefix'), 'logs-');
  const folders = (of: BalancerPlan['type']): string[] =>
    balancers.filter(({ type }) => type === of).map(({ origin }) => kebab(origin.key));
  logs.pass({
    load_balancers: folders('application'),
    network_load_balancers: folders('network'),
    buckets: mapOf(buckets.map((key) => [kebab(key), ref(`aws_s3_bucket.${key}.arn`)])),
  });
}

export function callCluster(calls: Calls, region: RegionPlan): void {
  if (region.services.length === 0) return;
  const cluster = new Call(calls, 'cluster', region);
  cluster.take(`aws_ecs_cluster.${cluster.own()}`, 'this[0]', { id: 'arn', name: 'name' });
  for (const output of ['name', 'arn']) cluster.takeLocal(cluster.own(`cluster_${output}`), output);
  cluster.pass({
    existing: cluster.variable(cluster.own('ecs_cluster')),
    spot: cluster.take(`aws_ecs_cluster_capacity_providers.${cluster.own()}`, 'this[0]') !== undefined,
    discovery: cluster.take(`aws_service_discovery_http_namespace.${cluster.own()}`, 'this[0]', { arn: 'namespace_arn' }) !== undefined,
  });
}

export function callDatabaseGroup(calls: Calls, region: RegionPlan): void {
  if (!calls.blocks.has(`aws_db_subnet_group.${calls.scope.label(region)}`)) return;
  const group = new Call(calls, 'database_group', region);
  const role = group.own('database_monitoring');
  group.take(`aws_db_subnet_group.${group.own()}`, 'this', { name: 'subnet_group' });
  group.take(`aws_iam_role_policy_attachment.${role}`, 'monitoring');
  group.name('role', at(group.take(`aws_iam_role.${role}`, 'monitoring', { arn: 'monitoring_role_arn' }), 'name'), role);
}
