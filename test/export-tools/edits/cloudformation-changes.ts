/** Compares the templates of two exports by the update behaviour in the CloudFormation resource schemas. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { UNPROTECTED } from '../../features/export/edits/table.js';
import type { Template } from '../cdk/facts.js';
import { References } from '../cdk/references.js';

export const WITH_DATA = new RegExp(
  '^AWS::(?:RDS::DBInstance|ElastiCache::ReplicationGroup|DynamoDB::(?:Global)?Table|S3::Bucket|EFS::FileSystem|EC2::Volume|SQS::Queue|Kinesis::Stream|' +
    'AmazonMQ::Broker|MSK::(?:Cluster|Topic)|(?:RDS|DocDB|Neptune)::DBCluster|Cassandra::Keyspace|OpenSearchService::Domain|Backup::BackupVault|Cognito::UserPool|(?:APS|Grafana)::Workspace)$',
);

/** Conditional properties that the reference of CloudFormation lists with “Some interruptions”. All other conditional ones count as replacements. */
const INTERRUPTIONS = ['BackupRetentionPeriod', 'DBParameterGroupName', 'MultiAZ'];

/** The paths of the properties that replace a resource, by its type. */
export type Schemas = ReadonlyMap<string, readonly string[]>;

export function readSchemas(folder: string): Schemas {
  return new Map(
    readdirSync(folder)
      .filter((name) => name.endsWith('.json'))
      .map((name) => {
        const {
          typeName,
          createOnlyProperties = [],
          conditionalCreateOnlyProperties = [],
        } = JSON.parse(readFileSync(path.join(folder, name), 'utf8'));
        const paths = (all: string[]): string[] => all.map((each) => each.replace('/properties/', '').replace(/\/\*.*/, ''));
        return [
          typeName,
          [...paths(createOnlyProperties), ...paths(conditionalCreateOnlyProperties).filter((each) => !INTERRUPTIONS.includes(each))],
        ];
      }),
  );
}

/** The properties that a resource cannot change. Two are only in the text of the reference. */
function fixedProperties({ Type, UpdatePolicy }: any, schemas: Schemas): readonly string[] {
  const listed = Type.startsWith('Custom::') ? [] : schemas.get(Type);
  if (!listed) throw new Error(`The folder has no schema of ${Type}.`);
  if (Type === 'AWS::EC2::Volume') return [...listed, 'AvailabilityZone'];
  return Type === 'AWS::ElastiCache::ReplicationGroup' && !UpdatePolicy?.UseOnlineResharding ? [...listed, 'NumNodeGroups'] : listed;
}

/** The resources by `STACK/ID`, with resolved references. */
export type Resources = ReadonlyMap<string, any>;

export function resourcesOf(templates: readonly Template[]): Resources {
  const references = new References(templates);
  return new Map(
    templates.flatMap(({ stack, Resources }) =>
      Object.entries(Resources).map(([id, each]) => [`${stack}/${id}`, references.resolve(each, stack)]),
    ),
  );
}

/** The resources that CloudFormation replaces, as `STACK/ID`. */
export function findReplaced(before: Resources, after: Resources, schemas: Schemas): string[] {
  const valueAt = (resource: any, at: string): string =>
    JSON.stringify(at.split('/').reduce((value, step) => value?.[step], resource.Properties) ?? null);
  // A replaced resource has a new physical ID, which changes the properties that refer to it.
  const replaced: string[] = [];
  const isReplaced = ([id, now]: [string, any]): boolean =>
    before.has(id) &&
    !replaced.includes(id) &&
    (before.get(id).Type !== now.Type ||
      fixedProperties(now, schemas).some(
        (at) => valueAt(now, at) !== valueAt(before.get(id), at) || replaced.some((each) => valueAt(now, at).includes(each)),
      ));
  for (let found = [...after].filter(isReplaced); found.length > 0; found = [...after].filter(isReplaced))
    replaced.push(...found.map(([id]) => id));
  return replaced;
}

/** The changes between two sets of templates, each with the logical ID of its resource. */
export function changesBetween(
  first: readonly Template[],
  second: readonly Template[],
  schemas: Schemas,
): (readonly [name: string, change: string])[] {
  const [before, after] = [resourcesOf(first), resourcesOf(second)];
  const replaced = findReplaced(before, after, schemas);
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((id) => {
    const [was, now] = [before.get(id), after.get(id)];
    const action = !was ? 'create' : !now ? 'delete' : replaced.includes(id) ? 'replace' : 'update';
    if (action === 'update' && JSON.stringify(was.Properties) === JSON.stringify(now.Properties)) return [];
    const name = id.replace(/^.*\/|[0-9A-F]{8}$/g, '');
    const losesData =
      ['delete', 'replace'].includes(action) && WITH_DATA.test(was.Type) && !/(?:Replica\d+|Cluster\d+(?:Writer|Reader\d+))$/.test(name);
    return [[name, `${action} ${name}${losesData ? ` = ${protectionOf(was, now)}` : ''}`] as const];
  });
}

function protectionOf(was: any, now: any): string {
  if (now && now.Type !== was.Type) return 'update rejected';
  const policy = String(now ? now.UpdateReplacePolicy : was.DeletionPolicy);
  if (policy.startsWith('Retain')) return 'retained';
  if (was.Properties.DeletionProtection === true) return 'deletion protection';
  return policy === 'Snapshot' ? 'final snapshot' : UNPROTECTED;
}
