import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import type { ManagedPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin } from '../../../../../catalogue/aws-resources/plan-parts.js';
import type { DatabasePlan, Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { isSharded } from '../../../programs/application/aws-values.js';
import { GAP, topBlock } from '../syntax/blocks.js';
import { binary, call, comment, nested, ref, type Given, type Item } from '../syntax/hcl.js';
import { hasGeneratedPasswords } from '../variables/index.js';
import { listExamples, type Input } from '../variables/input.js';
import type { Root } from './root.js';

export const TESTS = 'tests/design.tftest.hcl';

/** An output of a module, and the value that the design gives it. */
interface Fact {
  readonly origin: Origin;
  readonly output: string;
  /** True if the value is the number of entries of the output. */
  readonly isCount?: boolean;
  readonly value: Given;
  /** The end of the message, after "must". */
  readonly claim: string;
}

/**
 * Terraform tests that compare the plan with the design, for changes by hand. They use a mock provider and need no account, unless the module has
 * generated passwords or certificates: Terraform can mock neither ephemeral resources nor validation records
 * (developer.hashicorp.com/terraform/language/tests/mocking). They do not look into a replaced module.
 */
export function testFile(root: Root, inputs: readonly Input[]): Item[] {
  const { plan } = root;
  const facts = plan.regions.flatMap(listFacts);
  if (facts.length === 0) return [];
  const replaced = new Set(root.calls.filter(({ role }) => root.folder.replaces(role)).map(({ id }) => id));
  const assertions = facts
    .filter(({ origin }) => !replaced.has(origin.key))
    .map(({ origin, output, isCount, value, claim }) => {
      const actual = root.module(origin.key, output);
      return nested('assert', [
        ['condition', binary(isCount ? call('length', actual) : actual, '==', value)],
        ['error_message', `${origin.component} must ${claim}.`],
      ]);
    });
  const values = listExamples(inputs);
  const mocks = plan.regions.flatMap((region) => [
    topBlock('mock_provider', ['aws'], [region !== root.home && ['alias', region.key]]),
    GAP,
  ]);
  return [
    ...(needsProvider(plan) ? [] : mocks),
    comment('The plan matches the design.'),
    topBlock('run', ['design'], [['command', ref('plan')], values.length > 0 && nested('variables', values), ...assertions]),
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

function fact(origin: Origin, name: string, value: Given, claim: string): Fact {
  return { origin, output: `facts.${name}`, value, claim };
}

function listFacts({ services, balancers, databases, caches, managed }: RegionPlan): Fact[] {
  return [
    ...services
      .filter(({ scheduled }) => !scheduled)
      .map(({ origin, count }) => fact(origin, 'desired_count', count, `start with ${count} tasks`)),
    ...balancers.map(({ origin, public: isPublic }) =>
      fact(origin, 'internal', !isPublic, `be ${isPublic ? 'reachable from the internet' : 'internal'}`),
    ),
    ...databases.flatMap(databaseFacts),
    ...caches
      .filter(({ engine }) => engine === 'valkey')
      .map(({ origin, multiAz }) => fact(origin, 'multi_az_enabled', multiAz, `run in ${multiAz ? 'several zones' : 'one zone'}`)),
    ...managed.flatMap(managedFacts),
  ];
}

function databaseFacts(database: DatabasePlan): Fact[] {
  const { origin, shards, multiAz, storage, follows } = database;
  if (isSharded(database)) {
    const output = isAurora(database) ? 'facts.writers' : 'primaries';
    return [{ origin, output, isCount: true, value: shards.length, claim: `have ${shards.length} shards` }];
  }
  const encrypted = fact(origin, 'storage_encrypted', true, 'be encrypted');
  const closed = fact(origin, 'publicly_accessible', false, 'not be reachable from the internet');
  if (isAurora(database)) return [encrypted, closed];
  if (follows) return [closed];
  return [
    fact(origin, 'multi_az', multiAz, `have ${multiAz ? 'a' : 'no'} standby`),
    fact(origin, 'allocated_storage', storage, `have ${storage} GiB of storage`),
    encrypted,
    closed,
  ];
}

function managedFacts(plan: ManagedPlan): Fact[] {
  const { origin } = plan;
  switch (plan.is) {
    case 'table':
      return plan.follows ? [] : [fact(origin, 'point_in_time_recovery[0].enabled', true, 'have point-in-time recovery')];
    case 'stream':
      return [fact(origin, 'shard_count', plan.shards, `have ${plan.shards} shards`)];
    case 'kafka':
      return [fact(origin, 'number_of_broker_nodes', plan.brokers, `have ${plan.brokers} brokers`)];
    case 'broker':
      return [fact(origin, 'publicly_accessible', false, 'be private')];
    case 'queue':
      return [fact(origin, 'message_retention_seconds', plan.retentionSeconds, `retain messages for ${plan.retentionSeconds} s`)];
    case 'documents':
    case 'graph':
      return [
        fact(origin, 'storage_encrypted', true, 'be encrypted'),
        { ...fact(origin, 'instances', plan.instances, `have ${plan.instances} instances`), isCount: true },
      ];
    case 'metrics':
      return [fact(origin, 'retention_period_in_days', plan.retentionDays, `retain samples for ${plan.retentionDays} days`)];
    case 'function':
      return [fact(origin, 'timeout', plan.timeoutSeconds, `have a timeout of ${plan.timeoutSeconds} s`)];
    default:
      return [];
  }
}
