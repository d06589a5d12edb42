// The values that a caller needs of a resource. `{name}` in a text is a field of the input, and of the output that fits it.
import { hasToken } from '../../../../catalogue/aws-resources/elasticache.js';
import type { ManagedPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type {
  ConnectedPlan,
  DatabasePlan,
  Dependency,
  Origin,
  RegionPlan,
  RegionResource,
  TargetPlan,
} from '../../../../catalogue/aws-resources/plan.js';
import { linksOf } from './aws-values.js';

export interface Way {
  /** By the end of their names. */
  readonly variables: readonly (readonly [end: string, text: string])[];
  /** The ends of the names of its secrets. */
  readonly secrets: readonly string[];
  /** The ARNs for permissions, in the order of those of the built resource. */
  readonly arns: readonly string[];
  /** Further fields. */
  readonly others: readonly string[];
}

export const GROUP = 'security_group_id';
export const KEY = 'kms_key_arn';
export const LOGINS = 'resource_ids';

const NONE: Way = { variables: [], secrets: [], arns: [], others: [] };
const ADDRESS = ['address', '{address}'] as const;
const HTTP: Way = { ...NONE, variables: [['url', 'http://{address}'], ADDRESS] };

const ARNS: Readonly<Record<ManagedPlan['is'], readonly string[]>> = {
  table: ['{arn}'],
  bucket: ['{arn}', '{arn}/*'],
  files: ['{arn}'],
  queue: ['{arn}'],
  topic: ['{topic_arn}'],
  broker: ['{arn}'],
  stream: ['{arn}'],
  kafka: ['{cluster_arn}', '{topics_arn}/*', '{groups_arn}/*'],
  graph: ['{arn}/*'],
  keyspace: ['{arn}/*', '{system_arn}*'],
  search: ['{arn}/*'],
  spark: ['{arn}', '{arn}/jobruns/*'],
  function: ['{function_arn}'],
  metrics: ['{arn}'],
  gateway: ['{arn}/*'],
  users: ['{arn}'],
  documents: [],
  backup: [],
  schedule: [],
  volume: [],
  cdn: ['{arn}'],
  boards: [],
};

const OTHERS: Partial<Record<ManagedPlan['is'], readonly string[]>> = {
  table: [KEY],
  bucket: [KEY],
  queue: [KEY],
  topic: [KEY],
  broker: [KEY],
  stream: [KEY],
  documents: [KEY],
  files: ['file_system_id', 'access_point_id', 'access_point_arn'],
};

export function wayTo({ resource, speaksHttp }: Pick<ConnectedPlan, 'resource' | 'speaksHttp'>): Way {
  if (!resource) return { ...NONE, variables: speaksHttp ? [ADDRESS, ['url', '{url}']] : [ADDRESS], others: ['cidr'] };
  const { as, plan } = resource;
  switch (as) {
    case 'service':
      return HTTP;
    case 'balancer':
      return { ...NONE, variables: [ADDRESS] };
    case 'cache':
      return { ...NONE, variables: [ADDRESS], ...(hasToken(plan) && { secrets: ['auth_token'], others: [KEY] }) };
    case 'database':
      return databaseWay(plan);
    case 'managed':
      return {
        variables: linksOf(plan).map(([end, value]) => [end, typeof value === 'string' ? value : `{${end}}`]),
        secrets: plan.is === 'documents' || plan.is === 'broker' ? ['credentials'] : [],
        arns: ARNS[plan.is],
        others: OTHERS[plan.is] ?? [],
      };
  }
}

function databaseWay({ replicas, forwards, port, databaseName, shards, iamAuthentication }: DatabasePlan): Way {
  const given = ['hosts', ...(replicas > 0 || forwards ? ['reader_hosts'] : []), ...(databaseName === null ? [] : ['database'])];
  return {
    variables: [...given.map((end) => [end, `{${end}}`] as const), ['port', String(port)]],
    secrets: shards.length === 1 ? ['credentials'] : shards.map((_, index) => `${index + 1}_credentials`),
    arns: [],
    others: [KEY, ...(iamAuthentication ? [LOGINS] : [])],
  };
}

/** The values that its KMS key encrypts; null without a key. */
export function keyUse({ others, secrets }: Way): 'secrets' | 'data' | null {
  if (!others.includes(KEY)) return null;
  return secrets.length > 0 ? 'secrets' : 'data';
}

/** The field with the ARN of a secret: `secret_arn`, or `secret_2_arn` for a shard. */
export function secretField(end: string): string {
  return `secret_${/^\d+_/.exec(end)?.[0] ?? ''}arn`;
}

export function targetField({ key }: TargetPlan): string {
  return `${key}_target_group_arn`;
}

/** The target groups of a load balancer whose services are on the other side of the border. */
export function targetsOf(resource: RegionResource | null): readonly TargetPlan[] {
  return resource?.as === 'balancer' ? resource.plan.targets : [];
}

/** The parts of a text, with a value for each field. */
export function filled<T>(text: string, valueOf: (field: string) => T): (T | string)[] {
  return text.split(/\{(\w+)\}/).flatMap((part, index): (T | string)[] => (index % 2 === 1 ? [valueOf(part)] : part === '' ? [] : [part]));
}

export function fieldsOf({ variables, secrets, arns, others }: Way): string[] {
  const named = [...variables.map(([, text]) => text), ...arns].flatMap((text) => text.match(/(?<=\{)\w+/g) ?? []);
  return [...new Set([...named, ...secrets.map(secretField), ...others])];
}

/** The components beyond the border that a service or a function calls. */
export function connectedCallees({ connected = [] }: RegionPlan, { origin }: { readonly origin?: Origin }): ConnectedPlan[] {
  return connected.filter(({ callers }) => callers.includes(origin?.key ?? ''));
}

/** False for a database in which the caller has its own user. */
export function getsSecretOf({ calls = [] }: { readonly calls?: readonly Dependency[] }, { origin }: ConnectedPlan): boolean {
  return !calls.some(({ key, hasOwnLogin }) => hasOwnLogin && key === origin.key);
}
