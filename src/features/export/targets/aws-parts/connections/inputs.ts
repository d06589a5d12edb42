// The inputs for the components that an export only connects to. Each is an object of texts.
import { reasonText } from '../../../../../catalogue/aws-plan/border.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import type { ConnectedPlan, Origin, Plan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { SECRET_PATTERN, URL_PATTERN } from '../../../programs/application/external-services.js';
import { securityGroupMembers } from '../../../../../catalogue/aws-plan/security-group-members.js';
import { connectedCallees, fieldsOf, GROUP, KEY, targetField, targetsOf, wayTo } from '../../../programs/application/connection-fields.js';

export interface Field {
  readonly name: string;
  /** A regular expression. That of an optional field accepts the empty text. */
  readonly pattern: string;
  readonly example: string;
  readonly isOptional: boolean;
}

export interface Connection {
  readonly key: string;
  readonly description: string;
  /** The system whose export has the output of the same name. */
  readonly system: string | null;
  readonly fields: readonly Field[];
}

export function connectionsOf({ regions }: Pick<Plan, 'regions'>): Connection[] {
  const all = regions.flatMap(({ connected = [], namespace, code }): Connection[] => [
    ...(namespace === undefined ? [] : [namespaceInput(namespace, code)]),
    ...connected.map((each) => inputFor(each, code)),
  ]);
  // Several regions can call one component.
  return [...Map.groupBy(all, ({ key }) => key).values()]
    .flatMap((same) => same.toSorted((a, b) => b.fields.length - a.fields.length).slice(0, 1))
    .filter(({ fields }) => fields.length > 0);
}

/** The calls that need a rule for a CIDR block: from a security group to a component without a counterpart on AWS. */
export function leftOutCalls(region: RegionPlan): { caller: Origin; callee: Origin }[] {
  return securityGroupMembers(region).flatMap((caller) =>
    connectedCallees(region, { origin: caller }).flatMap(({ resource, origin }) => (resource ? [] : { caller, callee: origin })),
  );
}

function namespaceInput(key: string, code: string): Connection {
  const example = `arn:aws:servicediscovery:${code}:123456789012:namespace/ns-0123456789abcdef`;
  return {
    key,
    description: `The Cloud Map namespace in ${code} in which the services of all systems call each other.`,
    system: null,
    fields: [{ name: 'arn', pattern: '^arn:aws:servicediscovery:', example, isOptional: false }],
  };
}

function inputFor(connected: ConnectedPlan, code: string): Connection {
  const { origin, unbuilt, resource, callers, hasRules } = connected;
  const names = [
    ...(callers.length > 0 ? fieldsOf(wayTo(connected)) : []),
    ...targetsOf(resource).map(targetField),
    ...(hasRules ? [GROUP] : []),
  ];
  return {
    key: origin.key,
    description: `${origin.component} ${unbuilt ? reasonText(unbuilt) : 'is not exported to AWS'}.`,
    system: unbuilt?.reason === 'system' ? unbuilt.system : null,
    fields: names.map((name) => {
      const [pattern, example] = formOf(name, connected, code);
      // A deployment from before the input of a left-out component still applies.
      const isOptional = !resource || name === KEY;
      return { name, pattern: isOptional ? `^$|${pattern}` : pattern, example, isOptional };
    }),
  };
}

/** The service and the resource of an example ARN, by the field or by the type of the resource. `#` is the name. */
const EXAMPLE_ARNS: Readonly<Record<string, readonly [service: string, resource: string]>> = {
  [KEY]: ['kms', 'key/00000000-0000-0000-0000-000000000000'],
  access_point_arn: ['elasticfilesystem', 'access-point/fsap-0123456789abcdef0'],
  topics_arn: ['kafka', 'topic/#'],
  groups_arn: ['kafka', 'group/#'],
  system_arn: ['cassandra', '/keyspace/system'],
  job_role_arn: ['iam', 'role/#'],
  balancer: ['elasticloadbalancing', 'targetgroup/#/0123456789abcdef'],
  table: ['dynamodb', 'table/#'],
  bucket: ['s3', '#'],
  files: ['elasticfilesystem', 'file-system/fs-0123456789abcdef0'],
  queue: ['sqs', '#'],
  topic: ['sns', '#'],
  broker: ['mq', 'broker:#:b-00000000-0000-0000-0000-000000000000'],
  stream: ['kinesis', 'stream/#'],
  kafka: ['kafka', 'cluster/#/00000000-0000-0000-0000-000000000000-1'],
  graph: ['neptune-db', 'cluster-ABCDEFGHIJKLMNOPQRSTUVWXYZ'],
  keyspace: ['cassandra', '/keyspace/#'],
  search: ['es', 'domain/#'],
  spark: ['emr-serverless', '/applications/0123456789abcdef'],
  function: ['lambda', 'function:#'],
  metrics: ['aps', 'workspace/ws-00000000-0000-0000-0000-000000000000'],
  gateway: ['execute-api', 'abcdef0123'],
  users: ['cognito-idp', 'userpool/#'],
};

const IDS: Readonly<Record<string, string>> = { [GROUP]: 'sg', file_system_id: 'fs', access_point_id: 'fsap' };

function formOf(field: string, { origin, resource }: ConnectedPlan, code: string): readonly [pattern: string, example: string] {
  const name = kebab(origin.key);
  const host = `${name}.example.com`;
  if (/^secret_(?:\d+_)?arn$/.test(field))
    return [`^arn:aws:secretsmanager:[a-z0-9-]+:${SECRET_PATTERN}`, `arn:aws:secretsmanager:${code}:123456789012:secret:${name}-AbCdEf`];
  const arn = EXAMPLE_ARNS[field] ?? EXAMPLE_ARNS[resource?.as === 'managed' ? resource.plan.is : (resource?.as ?? '')];
  if (arn && field.endsWith('arn')) {
    const [service, end] = arn;
    const place = service === 's3' ? ':' : `${service === 'iam' ? '' : code}:123456789012`;
    return [`^arn:aws:${service}:[^*]+$`, `arn:aws:${service}:${place}:${end.replace('#', name)}`];
  }
  const id = IDS[field];
  if (id !== undefined) return [`^${id}-`, `${id}-0123456789abcdef0`];
  if (field === 'cidr') return ['^[0-9.]+/\\d+$', '10.20.0.0/16'];
  if (field === 'address')
    return ['^[^\\s/]+:\\d+$', `${host}:${(resource?.as === 'balancer' ? resource.plan.listener.port : resource?.plan.port) ?? 443}`];
  if (/url$|^endpoint$/.test(field)) return [URL_PATTERN, `https://${host}`];
  if (/hosts?$/.test(field)) return ['^[^\\s/:]+$', host];
  return ['^\\S+$', field === 'resource_ids' ? 'db-ABCDEFGHIJKLMNOPQRSTUVWXYZ' : name];
}
