import type { KeyspacePlan, TablePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { call, list, nested, ref, template } from '../syntax/hcl.js';
import { subnetIds } from '../network.js';
import { keyArn } from '../security.js';
import { PREVENT_DESTROY, type Scope } from '../scope.js';
import { shared } from '../existing.js';

const FILE = 'data.tf';

export function printTable(scope: Scope, region: RegionPlan, table: TablePlan): void {
  const { origin, capacity, partitionKey, sortKey } = table;
  const { key } = origin;
  // A replica is declared in the table that it replicates.
  if (table.follows) return;
  const replicas = scope.plan.regions.filter((each) => table.replicatesTo.includes(each.key));
  scope.heading(FILE, origin, 'Table');
  scope.resource(
    FILE,
    'aws_dynamodb_table',
    key,
    [
      ['name', scope.named(key)],
      ['billing_mode', capacity ? 'PROVISIONED' : 'PAY_PER_REQUEST'],
      ['read_capacity', capacity?.read],
      ['write_capacity', capacity?.write],
      ['hash_key', partitionKey.name],
      ['range_key', sortKey?.name],
      ...(replicas.length > 0
        ? ([
            ['stream_enabled', true],
            ['stream_view_type', 'NEW_AND_OLD_IMAGES'],
          ] as const)
        : []),
      ['deletion_protection_enabled', ref('var.deletion_protection')],
      null,
      ['tags', scope.tags(origin)],
      ...[partitionKey, sortKey].map(
        (each) =>
          each !== null &&
          nested('attribute', [
            ['name', each.name],
            ['type', each.type],
          ]),
      ),
      table.ttl !== undefined &&
        nested('ttl', [
          ['attribute_name', table.ttl.attribute],
          ['enabled', table.ttl.isEnabled],
        ]),
      nested('point_in_time_recovery', [['enabled', true]]),
      nested('server_side_encryption', [
        ['enabled', true],
        ['kms_key_arn', keyArn(scope, region, 'data')],
      ]),
      ...replicas.map((to) =>
        nested('replica', [
          ['region_name', to.code],
          ['kms_key_arn', keyArn(scope, to, 'data')],
          ['point_in_time_recovery', true],
          ['deletion_protection_enabled', ref('var.deletion_protection')],
          ['propagate_tags', true],
        ]),
      ),
    ],
    region,
  );
  scope.output(`${key}_table`, `Table of ${origin.component}.`, ref(`aws_dynamodb_table.${key}.name`));
}

/** Prints a keyspace and its VPC endpoint. Names of keyspaces allow no dashes. */
export function printKeyspace(scope: Scope, region: RegionPlan, { origin, endpoint, follows, copy }: KeyspacePlan): void {
  const { key } = origin;
  scope.heading(FILE, origin, 'Keyspace');
  const replication =
    copy !== undefined &&
    nested('replication_specification', [
      ['replication_strategy', 'MULTI_REGION'],
      ['region_list', [region.code, copy.code]],
    ]);
  // A copy is a region of the keyspace that it follows.
  if (!follows)
    scope.resource(
      FILE,
      'aws_keyspaces_keyspace',
      key,
      [['name', call('replace', scope.named(key, 48), '-', '_')], null, ['tags', scope.tags(origin)], replication, PREVENT_DESTROY],
      region,
    );
  scope.output(`${key}_keyspace`, `Keyspace of ${origin.component}.`, ref(`aws_keyspaces_keyspace.${follows?.key ?? key}.name`));
  if (!endpoint) return;
  scope.remark(FILE, 'Interface endpoint: traffic to Keyspaces stays inside the network.');
  scope.resource(
    FILE,
    'aws_vpc_endpoint',
    key,
    [
      ['vpc_id', shared(scope, region, 'vpc_id')],
      ['service_name', `com.amazonaws.${region.code}.cassandra`],
      ['vpc_endpoint_type', 'Interface'],
      ['private_dns_enabled', true],
      ['subnet_ids', subnetIds(scope, region, 'isolated')],
      ['security_group_ids', list([ref(`aws_security_group.${key}.id`)])],
      null,
      ['tags', scope.tags(origin, template(scope.named(key)))],
    ],
    region,
  );
}
