import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import { instancesAddress, shardsAddress } from './database-addresses.js';
import { homeOf, type Plan, type RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { binary, block, call, comment, nested, ref, type Expression, type Given, type Item } from './syntax/hcl.js';
import { exampleFile } from './root.js';
import type { Scope } from './scope.js';
import { hasGeneratedPasswords } from './secret.js';

export const TESTS = 'tests/design.tftest.hcl';

/**
 * Terraform tests that compare the plan with the design, for changes by hand. They use a mock provider and need no account, unless the module has
 * generated passwords or certificates: Terraform can mock neither ephemeral resources nor validation records
 * (developer.hashicorp.com/terraform/language/tests/mocking).
 */
export function testFile(scope: Scope): Item[] {
  const { plan } = scope;
  const facts = plan.regions.flatMap(factsOf);
  if (facts.length === 0) return [];
  const gap: Item = { is: 'gap' };
  const values = exampleFile(scope).filter(({ is }) => is === 'attribute');
  return [
    ...(needsProvider(plan)
      ? []
      : plan.regions.flatMap((region): Item[] => [
          { is: 'block', block: block('mock_provider', ['aws'], region === homeOf(plan) ? [] : [['alias', region.key]]) },
          gap,
        ])),
    comment('The plan matches the design.'),
    {
      is: 'block',
      block: block(
        'run',
        ['design'],
        [
          ['command', ref('plan')],
          ...(values.length > 0 ? [nested('variables', values)] : []),
          ...facts.map(({ condition, message }) =>
            nested('assert', [
              ['condition', condition],
              ['error_message', message],
            ]),
          ),
        ],
      ),
    },
  ];
}

/** True if the tests need the real provider, because of generated passwords or validated certificates. */
export function needsProvider(plan: Plan): boolean {
  if (hasGeneratedPasswords(plan)) return true;
  return plan.regions.some(
    ({ balancers, managed }) =>
      balancers.some(({ certificate }) => certificate?.from === 'domains') ||
      managed.some((each) => each.is === 'cdn' && each.domains.length > 0),
  );
}

interface Fact {
  readonly condition: Expression;
  readonly message: string;
}

function factsOf(region: RegionPlan): Fact[] {
  const is = (path: string, value: Given, message: string): Fact => ({ condition: binary(ref(path), '==', value), message });
  return [
    ...region.services
      .filter(({ scheduled }) => !scheduled)
      .map(({ origin, count }) =>
        is(`aws_ecs_service.${origin.key}.desired_count`, count, `${origin.component} must start with ${count} tasks.`),
      ),
    ...region.balancers.map(({ origin, public: open }) =>
      is(`aws_lb.${origin.key}.internal`, !open, `${origin.component} must be ${open ? 'reachable from the internet' : 'internal'}.`),
    ),
    ...region.databases.flatMap((database): Fact[] => {
      const { origin, shards, multiAz, storage, follows } = database;
      const primary = instancesAddress(database, 'primary');
      if (shards.length > 1)
        return [
          {
            condition: binary(call('length', ref(primary)), '==', shards.length),
            message: `${origin.component} must have ${shards.length} shards.`,
          },
        ];
      if (isAurora(database))
        return [
          is(`${shardsAddress(database)}.storage_encrypted`, true, `${origin.component} must be encrypted.`),
          is(`${primary}.publicly_accessible`, false, `${origin.component} must not be reachable from the internet.`),
        ];
      if (follows) return [is(`${primary}.publicly_accessible`, false, `${origin.component} must not be reachable from the internet.`)];
      return [
        is(`${primary}.multi_az`, multiAz, `${origin.component} must have ${multiAz ? 'a' : 'no'} standby.`),
        is(`${primary}.allocated_storage`, storage, `${origin.component} must have ${storage} GiB of storage.`),
        is(`${primary}.storage_encrypted`, true, `${origin.component} must be encrypted.`),
        is(`${primary}.publicly_accessible`, false, `${origin.component} must not be reachable from the internet.`),
      ];
    }),
    ...region.caches
      .filter(({ engine }) => engine === 'valkey')
      .map(({ origin, multiAz }) =>
        is(
          `aws_elasticache_replication_group.${origin.key}.multi_az_enabled`,
          multiAz,
          `${origin.component} must run in ${multiAz ? 'several zones' : 'one zone'}.`,
        ),
      ),
    ...region.managed.flatMap((plan): Fact[] => {
      const { origin } = plan;
      const { key, component } = origin;
      switch (plan.is) {
        case 'table':
          if (plan.follows) return [];
          return [
            is(`aws_dynamodb_table.${key}.point_in_time_recovery[0].enabled`, true, `${component} must have point-in-time recovery.`),
          ];
        case 'stream':
          return [is(`aws_kinesis_stream.${key}.shard_count`, plan.shards, `${component} must have ${plan.shards} shards.`)];
        case 'kafka':
          return [is(`aws_msk_cluster.${key}.number_of_broker_nodes`, plan.brokers, `${component} must have ${plan.brokers} brokers.`)];
        case 'broker':
          return [is(`aws_mq_broker.${key}.publicly_accessible`, false, `${component} must be private.`)];
        case 'queue':
          return [
            is(
              `aws_sqs_queue.${key}.message_retention_seconds`,
              plan.retentionSeconds,
              `${component} must retain messages for ${plan.retentionSeconds} s.`,
            ),
          ];
        case 'documents':
        case 'graph': {
          const type = plan.is === 'documents' ? 'aws_docdb_cluster' : 'aws_neptune_cluster';
          return [
            is(`${type}.${key}.storage_encrypted`, true, `${component} must be encrypted.`),
            {
              condition: binary(call('length', ref(`${type}_instance.${key}`)), '==', plan.instances),
              message: `${component} must have ${plan.instances} instances.`,
            },
          ];
        }
        case 'metrics':
          return [
            is(
              `aws_prometheus_workspace_configuration.${key}.retention_period_in_days`,
              plan.retentionDays,
              `${component} must retain samples for ${plan.retentionDays} days.`,
            ),
          ];
        case 'function':
          return [
            is(`aws_lambda_function.${key}.timeout`, plan.timeoutSeconds, `${component} must have a timeout of ${plan.timeoutSeconds} s.`),
          ];
        case 'search':
        case 'bucket':
        case 'files':
        case 'volume':
        case 'keyspace':
        case 'spark':
        case 'backup':
        case 'users':
        case 'schedule':
        case 'topic':
        case 'gateway':
        case 'cdn':
        case 'boards':
          return [];
      }
    }),
  ];
}
