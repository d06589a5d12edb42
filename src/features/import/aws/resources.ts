import {
  at,
  deep,
  ensure,
  entries,
  fromJson,
  isFields,
  list,
  number,
  only,
  stringsIn,
  text,
  texts,
  unique,
  watch,
  withPlainKeys,
} from '../data.js';
import { Budget, checkLimit } from '../limits.js';
import { ABSENT, assumed, type Evidence, type Notes } from '../system.js';
import { isComposed, isUnknown, marksIn, nameReference, reference, unsetMessages, withoutMarks } from './references.js';

/** A resource of Terraform or CloudFormation. */
export interface Resource {
  readonly id: string;
  /** Terraform's address, or CloudFormation's logical id. Only the `id` of the latter differs: it includes the template. */
  readonly address: string;
  /** Terraform's type without `aws_`. */
  readonly type: string;
  readonly name: string;
  /** Keys are in lower case without underscores, which makes most of them the same in both tools. Embedded JSON is parsed. */
  readonly values: unknown;
  readonly region: string | undefined;
  /** Where it is defined, as `path` or `path:line`. */
  readonly place?: () => string;
  /** True for a module whose type is assumed from its name and inputs. */
  readonly isGuessed?: boolean;
  /** Direct dependencies in a state. */
  readonly dependencies?: readonly string[];
}

const REGION = /\b[a-z]{2}(?:-gov)?-(?:north|south|east|west|central)+-\d/;
/** Maps whose keys the user chooses. */
const USER_MAP = /^(?:(?:(?:runtime|secure)?env(?:ironment)?)?variables|env(?:secret)?vars|appsettings|tags|userpooltags|secretstring)$/;

export function newResource(id: string, type: string, name: string, written: unknown, region?: string): Resource {
  const values = normalised(written, type === 'helm_release', 0);
  const places = [text(values, 'region'), text(values, 'arn'), region ?? '', text(values, 'availabilityzone')];
  return {
    id,
    address: id,
    name,
    values,
    type: type.replace(/^aws_/, '').replace(/^alb/, 'lb'),
    region: type.startsWith('google_') ? region : REGION.exec(withoutMarks(places.join(' ')))?.[0],
  };
}

function normalised(written: unknown, keepKeys: boolean, level: number): unknown {
  checkLimit('nesting', level);
  const value = typeof written === 'string' && /^\s*[[{]/.test(written) ? (fromJson(written) ?? written) : written;
  if (Array.isArray(value)) return value.map((each) => normalised(each, false, level + 1));
  if (!isFields(value)) return value;
  if (keepKeys) return new Budget().checked(value);
  return withPlainKeys(value, (inner, key) => normalised(inner, USER_MAP.test(key), level + 1));
}

/** The values of keys, separated by spaces, at any depth. */
export function valuesOf({ values }: Pick<Resource, 'values'>, keys: string): unknown[] {
  return keys
    .split(' ')
    .flatMap((key) => (at(values, key) === undefined ? deep(values, key) : list(values, key)))
    .filter((each) => each !== '');
}

/** The first known text of these keys. */
export function textOf(resource: Pick<Resource, 'values'>, keys: string): string {
  return texts(valuesOf(resource, keys)).find((each) => each !== '' && !isUnknown(each)) ?? '';
}

/** The evidence that a feature is off. A value that is not known proves nothing. */
export function absence(resource: Resource, keys: string): Evidence {
  return marksIn(valuesOf(resource, keys)).length > 0 ? assumed('its setting is not known') : ABSENT;
}

export function tagOf({ values }: Resource, name: string): string {
  const tags = entries(values)
    .filter(([key]) => key.endsWith('tags'))
    .flatMap(([, each]) => list(each));
  return (
    tags.map((tag) => (text(tag, 'key') === name ? text(tag, 'value') : text(tag, name))).find((each) => each !== '' && !isUnknown(each)) ??
    ''
  );
}

/** Attributes by which other resources name a deployed one. */
const IDENTITY =
  /^(?:id|arn|url|fqdn|address|dnsname|privateip|privatedns|invokearn|qualifiedarn|streamarn|bootstrapbrokers\w*|bucket\w*domainname|\w*endpoint(?:address)?)$/;
const NAME_KEYS = new Map([
  ['s3_bucket', 'bucket bucketname'],
  ['dynamodb_table', 'name tablename'],
  ['sqs_queue', 'name queuename'],
  ['kinesis_stream', 'name'],
  ['google_bigquery_dataset', 'datasetid'],
  ['keyspaces_keyspace', 'name keyspacename'],
  ['lambda_function', 'functionname'],
  ['iam_role', 'name rolename'],
  ['iam_instance_profile', 'name'],
  ['ecs_task_definition', 'family'],
  ['ecs_service', 'name servicename'],
  ['db_instance', 'identifier dbinstanceidentifier'],
  ['rds_cluster', 'clusteridentifier'],
  ['docdb_cluster', 'clusteridentifier'],
  ['cloudfront_distribution', 'domainname'],
  ['cloudwatch_event_rule', 'name'],
]);

const DATA = /^(?:s3_bucket|dynamodb_table|sqs_queue|kinesis_stream|google_bigquery_dataset)$/;

/** The resources of one deployment, and the references between them. */
export class Resources {
  /** The region of all resources that state one. */
  readonly onlyRegion: string | undefined;
  private readonly byIdentity = new Map<string, Resource[]>();
  private readonly byType: ReadonlyMap<string, Resource[]>;
  private readonly requested = new Set<string>();
  private readonly referrers = new Map<string, Map<Resource, { from: Resource }[]>>();

  constructor(
    readonly all: readonly Resource[],
    readonly notes: Notes,
    namesOf: (resource: Resource) => string[] = () => [],
  ) {
    this.onlyRegion = only(unique(all.flatMap(({ region }) => region ?? [])));
    this.byType = Map.groupBy(all, ({ type }) => type);
    for (const resource of all) {
      watch(resource.values);
      const names = NAME_KEYS.get(resource.type)?.split(' ') ?? [];
      // These attributes of a target or a subscription name another resource.
      const own = /_target$|_subscription$|_health_check$/.test(resource.type)
        ? []
        : entries(resource.values).filter(([key]) => IDENTITY.test(key) || names.includes(key));
      const nested = deep([at(resource.values, 'cachenodes'), at(resource.values, 'instances')], 'address', 'endpoints');
      const known = [...own.map(([, value]) => text(value)), ...texts(nested), ...namesOf(resource)].filter(
        (each) => each !== '' && !isUnknown(each),
      );
      const identities = known
        .flatMap((each) => each.split(','))
        .flatMap((each) => [each, each.replace(/^(?:[\w+]+:\/\/)?([\w.-]+)(?::\d+)?$/, '$1')]);
      const composed = DATA.test(resource.type) ? names.map((key) => text(resource.values, key)).filter(isComposed) : [];
      for (const identity of unique([reference(resource.id), nameReference(resource.id), ...identities, ...composed]))
        ensure(this.byIdentity, identity, () => []).push(resource);
    }
  }

  /** True when a reader has asked for the resources of this type. */
  isKnown(type: string): boolean {
    return this.requested.has(type);
  }

  ofType(types: string): Resource[] {
    for (const type of types.split(' ')) this.requested.add(type);
    return types.split(' ').flatMap((type) => this.byType.get(type) ?? []);
  }

  /** The resources that a value refers to. `byName` also accepts a plain name. */
  named(value: unknown, byName = true): Resource[] {
    const candidates = stringsIn(value).flatMap((written) => {
      const plain = withoutMarks(written);
      const arns = [...plain.matchAll(/(?=(arn:[^\s"',]+))/g)].flatMap(([, arn = '']) => {
        const prefixes = [...arn.matchAll(/[:/]|$/g)].map(({ index }) => arn.slice(0, index));
        return prefixes.findLast((prefix) => this.byIdentity.has(prefix)) ?? [];
      });
      const hosts = plain
        .split(/[^\w.-]+/)
        .filter((each) => each.includes('.'))
        .map((host) => host.replace(/^dualstack\.|\.$/g, ''));
      return [...(byName || /[:/]/.test(written) ? [written.replace(/^service\/[^/]+\//, '')] : []), ...arns, ...hosts];
    });
    return unique([...marksIn(value), ...candidates].flatMap((each) => this.byIdentity.get(each) ?? []));
  }

  /** The resources that keys of a resource refer to. */
  targets(resource: Resource, keys: string): Resource[] {
    const values = valuesOf(resource, keys);
    return values.length === 0 ? [] : this.named(values).filter((each) => each !== resource);
  }

  /** The resources of some types whose keys refer to a resource. */
  attached(resource: Resource, types: string, keys: string): Resource[] {
    const index = ensure(this.referrers, `${types}/${keys}`, () =>
      Map.groupBy(
        this.ofType(types).flatMap((from) => this.targets(from, keys).map((to) => ({ from, to }))),
        ({ to }) => to,
      ),
    );
    return index.get(resource)?.map(({ from }) => from) ?? [];
  }

  /** The first known number of these keys. Asks for the variables that it needs. */
  number(resource: Pick<Resource, 'values'>, keys: string): number | undefined {
    const values = valuesOf(resource, keys);
    this.askFor(values.filter(isUnknown));
    return values.map((each) => number(each)).find((each) => each !== undefined);
  }

  askFor(value: unknown): void {
    for (const message of unsetMessages(value)) this.notes.questions.add('value', `${message} and import again.`);
  }
}
