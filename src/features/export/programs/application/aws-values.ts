// The values of the variables that the exports to AWS generate. Most exist only after a deployment, so a value says where it comes from.
import { mountPath } from '../../../../catalogue/aws-plan/file-system-mounts.js';
import type { ManagedPlan, UsePlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { ExternalCall, Origin } from '../../../../catalogue/aws-resources/plan-parts.js';
import type { BalancerPlan, CachePlan, DatabasePlan, Dependency, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';

export type Value = string | Deferred;

export type Deferred =
  | { readonly is: 'joined'; readonly parts: readonly Value[] }
  /** A list of hosts with commas, with a text after each. */
  | { readonly is: 'each host'; readonly hosts: Value; readonly text: string }
  /** The host of a URL with HTTPS and without a path. */
  | { readonly is: 'host of'; readonly url: Value }
  | { readonly is: 'piece'; readonly address: Value; readonly piece: 'host' | 'port' }
  /** The start of all resource names. */
  | { readonly is: 'prefix' }
  /** A field of the input for a component that the export only connects to. */
  | { readonly is: 'connection'; readonly key: string; readonly field: string }
  | { readonly is: 'link'; readonly plan: ManagedPlan; readonly end: string }
  | { readonly is: 'balancer'; readonly plan: BalancerPlan }
  | { readonly is: 'cache'; readonly plan: CachePlan }
  | { readonly is: 'primaries' | 'replicas'; readonly database: DatabasePlan }
  /** The primaries of the source of a database, until its own region takes over. */
  | { readonly is: 'forwarded'; readonly database: DatabasePlan; readonly source: string }
  | { readonly is: 'external url'; readonly service: ExternalCall }
  | SecretArn;

export type SecretArn =
  | { readonly is: 'connection'; readonly key: string; readonly field: string }
  | { readonly is: 'external secret'; readonly service: ExternalCall }
  /** The generated password of a store. `shard` is set for a database with several shards. */
  | { readonly is: 'password'; readonly store: string; readonly shard?: string | undefined }
  | { readonly is: 'user'; readonly database: string; readonly name: string }
  /** The copy of a secret in another region, with the codes of both regions. */
  | { readonly is: 'copy'; readonly arn: SecretArn; readonly from: string; readonly to: string }
  /** One of the `secrets` of the program. */
  | { readonly is: 'own secret'; readonly name: string }
  | SecretField
  /** A secret that joins other secrets with a text. */
  | { readonly is: 'composed'; readonly name: string; readonly parts: readonly Value[] };

/** A JSON key of a secret, or with an empty `field` all of it. `secret` is the variable with the whole secret. */
export interface SecretField {
  readonly is: 'field';
  readonly secret: string;
  readonly arn: SecretArn;
  readonly field: string;
}

/** A component that gets addresses. */
export interface Caller {
  readonly origin?: Origin;
  readonly calls: readonly Dependency[];
  readonly uses: readonly UsePlan[];
  readonly external?: readonly ExternalCall[];
}

export function join(...parts: readonly Value[]): Deferred {
  return { is: 'joined', parts: parts.flatMap(partsOf) };
}

export function partsOf(value: Value): readonly Value[] {
  return typeof value !== 'string' && value.is === 'joined' ? value.parts : [value];
}

/** The databases that the programs of a region call: its own, and those of other regions. */
export function listDatabases({ databases, distant }: RegionPlan): DatabasePlan[] {
  return [...databases, ...distant.map(({ database }) => database)];
}

export function isSharded({ shards }: DatabasePlan): boolean {
  return shards.length > 1;
}

/** The ends of the names of the variables for the callers of a managed service. */
const LINKS: Readonly<Record<ManagedPlan['is'], readonly string[]>> = {
  table: ['table'],
  bucket: ['bucket'],
  files: ['path'],
  metrics: ['remote_write_url'],
  gateway: ['url'],
  cdn: ['distribution_id', 'url'],
  users: ['client_id', 'user_pool_id'],
  queue: ['queue_url'],
  topic: ['topic_arn'],
  stream: ['stream'],
  kafka: ['cluster_arn', 'address'],
  broker: ['address', 'tls'],
  documents: ['host', 'port', 'reader_host'],
  graph: ['host', 'port', 'reader_host'],
  keyspace: ['keyspace', 'port'],
  search: ['endpoint'],
  spark: ['application_id', 'job_role_arn'],
  function: ['function_arn'],
  volume: [],
  backup: [],
  schedule: [],
  boards: [],
};

/** The variables for the callers of a managed service: the end of each name with its value. */
export function linksOf(plan: ManagedPlan): (readonly [string, Value])[] {
  return LINKS[plan.is].map((end) => {
    if (plan.is === 'files') return [end, mountPath(plan)];
    if (end === 'port') return [end, String(plan.port)];
    return [end, end === 'tls' ? 'true' : { is: 'link', plan, end }];
  });
}
