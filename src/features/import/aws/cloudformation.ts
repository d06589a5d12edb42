import { at, ensure, entries, fromJson, isFields, list, mapFields, only, text, texts } from '../data.js';
import { baseName, folderOf, join, lineAt, optionalText, type Disk, type Document } from '../input/disk.js';
import { parseYaml } from '../input/yaml.js';
import { Budget, joined, LimitError, located, replaced } from '../limits.js';
import { withoutCredentials } from '../secrets/credentials.js';
import { ImportError, leaveOut, type Notes } from '../system.js';
import { snakeCase } from '../words.js';
import { isUnknown, reference, unknownFrom, unsetVariable, withoutMarks } from './references.js';
import { newResource, type Resource } from './resources.js';
import { referenceTo } from './names.js';

/** Terraform's name for each type whose name does not follow from that of CloudFormation. */
const TYPES = new Map(
  Object.entries({
    'ElasticLoadBalancingV2::LoadBalancer': 'lb',
    'ElasticLoadBalancingV2::Listener': 'lb_listener',
    'ElasticLoadBalancingV2::ListenerRule': 'lb_listener_rule',
    'ElasticLoadBalancingV2::TargetGroup': 'lb_target_group',
    'ElasticLoadBalancing::LoadBalancer': 'elb',
    'EC2::SecurityGroupIngress': 'vpc_security_group_ingress_rule',
    'EC2::Volume': 'ebs_volume',
    'AutoScaling::AutoScalingGroup': 'autoscaling_group',
    'AutoScaling::LaunchConfiguration': 'launch_configuration',
    'ApplicationAutoScaling::ScalableTarget': 'appautoscaling_target',
    'ApplicationAutoScaling::ScalingPolicy': 'appautoscaling_policy',
    'RDS::DBInstance': 'db_instance',
    'RDS::DBCluster': 'rds_cluster',
    'RDS::DBProxy': 'db_proxy',
    'RDS::DBProxyTargetGroup': 'db_proxy_target',
    'DocDB::DBCluster': 'docdb_cluster',
    'DocDB::DBInstance': 'docdb_cluster_instance',
    'Neptune::DBCluster': 'neptune_cluster',
    'Neptune::DBInstance': 'neptune_cluster_instance',
    'DynamoDB::GlobalTable': 'dynamodb_table',
    'ElastiCache::CacheCluster': 'elasticache_cluster',
    'OpenSearchService::Domain': 'opensearch_domain',
    'Cassandra::Keyspace': 'keyspaces_keyspace',
    'Timestream::InfluxDBInstance': 'timestreaminfluxdb_db_instance',
    'AmazonMQ::Broker': 'mq_broker',
    'SNS::Subscription': 'sns_topic_subscription',
    'Events::Rule': 'cloudwatch_event_rule',
    'Route53::RecordSet': 'route53_record',
    'Route53::HostedZone': 'route53_zone',
    'WAFv2::WebACLAssociation': 'wafv2_web_acl_association',
    'ServiceDiscovery::Service': 'service_discovery_service',
    'IAM::ManagedPolicy': 'iam_policy',
    'Backup::BackupSelection': 'backup_selection',
    'APS::Workspace': 'prometheus_workspace',
    'Serverless::Function': 'lambda_function',
    'Serverless::Api': 'api_gateway_rest_api',
    'Serverless::HttpApi': 'apigatewayv2_api',
    'Serverless::SimpleTable': 'dynamodb_table',
  }),
);

function typeOf(written: string): string {
  const [, service = '', name = ''] = written.split('::');
  if (!written.startsWith('AWS::')) return written;
  return (
    TYPES.get(`${service}::${name}`) ??
    `${service.toLowerCase()}_${snakeCase(name)}`.replace(/^ec2_/, '').replace(/^apigateway_/, 'api_gateway_')
  );
}

/** The resources of templates. Stacks are joined by their exports and by parameters of Systems Manager, and nested stacks by their parameters and outputs. */
export function readCloudFormation(documents: readonly Document[], disk: Disk, notes: Notes): Resource[] {
  const stacks: Stack[] = [];
  const budget = new Budget();
  const indexes: Indexes = new Map();
  for (const document of documents) stacks.push(new Stack(document, stacks, indexes, disk, notes, budget));
  return stacks.flatMap((stack) => stack.resources());
}

/** Keys of all stacks, such as the names of their exports, by the kind of key. */
type Indexes = Map<string, ReadonlyMap<string, { stack: Stack; id: string }[]>>;

class Stack {
  private readonly path: string;
  private readonly template: unknown;
  /** Its entry in the manifest of a CDK assembly. */
  private readonly artifact: readonly [string, unknown] | undefined;
  private readonly values = new Map<string, unknown>();

  constructor(
    { path, value }: Document,
    private readonly stacks: readonly Stack[],
    private readonly indexes: Indexes,
    private readonly disk: Disk,
    private readonly notes: Notes,
    private readonly budget: Budget,
  ) {
    this.path = path;
    this.template = value;
    const manifest = fromJson(optionalText(disk, join(folderOf(path), 'manifest.json')) ?? '');
    this.artifact = entries(manifest, 'artifacts').find(([, each]) => text(each, 'properties', 'templateFile') === baseName(path));
  }

  resources(): Resource[] {
    const region = text(this.artifact?.[1], 'environment');
    const seen = new Set<string>();
    return entries(this.template, 'Resources')
      .flatMap(([id, resource]) =>
        located(
          () => this.place(id),
          () => this.resource(id, resource, region),
        ),
      )
      .filter(({ id }) => !/#Serverless(?:Http)?Api$/.test(id) || (!seen.has(id) && seen.add(id)))
      .map((resource) => ({ ...resource, address: resource.id.slice(this.idOf('').length) }));
  }

  /** A resource with those that SAM adds for it. Empty when its condition is false. */
  private resource(id: string, resource: unknown, region: string): Resource[] {
    this.budget.addResource();
    const condition = this.condition(text(resource, 'Condition'));
    if (condition === false) return [];
    if (isUnknown(condition))
      this.notes.questions.add(
        'component',
        `${this.path}: is ${text(resource, 'Condition')} true? It cannot be evaluated, and its resources are assumed to exist.`,
        [this.path],
      );
    const type = text(resource, 'Type');
    if (type === '' || (type.endsWith('::Stack') && !this.nested(id))) {
      leaveOut(this.notes, `${id} is a nested stack or a loop`, 'also import its processed template', this.place(id));
    }
    const isSam = type === 'AWS::Serverless::Function';
    const values = this.resolve({
      ...Object.fromEntries(entries(resource, 'Properties')),
      ...(isSam && { globals: at(this.template, 'Globals', 'Function') }),
    });
    const own = newResource(
      this.idOf(id),
      typeOf(type),
      nameOf(id, text(resource, 'Metadata', 'aws:cdk:path')),
      this.budget.read(values),
      region,
    );
    return [
      { ...own, place: () => this.place(id) },
      ...(isSam ? entries(values, 'Events').flatMap(([name, event]) => this.samEvent(own, name, event)) : []),
    ];
  }

  /** The resources that SAM creates for an event of a function. */
  private samEvent({ id, region }: Resource, name: string, event: unknown): Resource[] {
    const type = text(event, 'Type');
    const property = (...keys: string[]): unknown => keys.map((key) => at(event, 'Properties', key)).find(Boolean);
    if (type.startsWith('Schedule'))
      return [
        newResource(`${id}.${name}`, 'scheduler_schedule', name, {
          scheduleexpression: property('Schedule', 'ScheduleExpression'),
          target: reference(id),
        }),
      ];
    const source = property('RestApiId', 'ApiId', 'Queue', 'Stream', 'Topic', 'Bucket');
    const apiType = type === 'HttpApi' ? 'apigatewayv2_api' : 'api_gateway_rest_api';
    const implicit = type.endsWith('Api') && !source ? [newResource(this.idOf(`Serverless${type}`), apiType, 'api', {}, region)] : [];
    return [
      ...implicit,
      newResource(`${id}.${name}`, 'lambda_event_source_mapping', name, {
        eventsourcearn: source ?? implicit.map((api) => reference(api.id)),
        functionname: reference(id),
        maximumretryattempts: at(event, 'Properties', 'MaximumRetryAttempts'),
      }),
    ];
  }

  private idOf(logicalId: string): string {
    return `${this.path}#${logicalId}`;
  }

  private place(key: string): string {
    const content = text(this.once('the text', () => optionalText(this.disk, this.path)));
    return `${this.path}:${lineAt(content, Math.max(0, content.indexOf(` ${key}:`), content.indexOf(`"${key}":`)))}`;
  }

  /** A value that depends on itself is unknown. */
  private once(key: string, compute: () => unknown): unknown {
    if (!this.values.has(key)) this.values.set(key, unknownFrom([])).set(key, compute());
    return this.values.get(key);
  }

  private condition(name: string): unknown {
    return this.once(`condition ${name}`, () => this.resolve(at(this.template, 'Conditions', name)));
  }

  private output(name: string): unknown {
    return this.once(`output ${name}`, () => this.resolve(at(this.template, 'Outputs', name, 'Value')));
  }

  private nested(id: string): Stack | undefined {
    const resource = at(this.template, 'Resources', id);
    const file = baseName(text(resource, 'Metadata', 'aws:asset:path') || text(resource, 'Properties', 'TemplateURL'));
    return this.index('file', (stack) => [[baseName(stack.path), '']])
      .get(file)
      ?.find(({ stack }) => stack !== this)?.stack;
  }

  /** The entries of all stacks by a key. A key that depends on its own index finds it empty. */
  private index(kind: string, keysOf: (stack: Stack) => [key: string, id: string][]): ReadonlyMap<string, { stack: Stack; id: string }[]> {
    return ensure(this.indexes, kind, () => {
      this.indexes.set(kind, new Map());
      return Map.groupBy(
        this.stacks.flatMap((stack) => keysOf(stack).map(([key, id]) => ({ stack, key, id }))),
        ({ key }) => key,
      );
    });
  }

  /** The value of `Name` or `Name.Attribute`. */
  private named(written: string): unknown {
    return this.once(written, () => {
      const [name = '', attribute = '', output = ''] = written.split('.');
      if (name === 'AWS::NoValue') return undefined;
      if (attribute.startsWith('/cdk/exports/')) return this.fromOtherRegion(attribute);
      if (attribute === 'Outputs') return this.nested(name)?.output(output);
      // SAM creates these for events that name no API.
      if (/^Serverless(?:Rest|Http)Api$/.test(name) && !at(this.template, 'Resources', name))
        return reference(this.idOf(name.replace('Rest', '')));
      const parameter = at(this.template, 'Parameters', name);
      if (!parameter) return referenceTo(this.idOf(name), typeOf(text(this.template, 'Resources', name, 'Type')), attribute);
      const [parent] =
        this.index('parent', (stack) => entries(stack.template, 'Resources').map(([id]) => [stack.nested(id)?.path ?? '', id])).get(
          this.path,
        ) ?? [];
      const passed = parent?.stack.resolve(at(parent.stack.template, 'Resources', parent.id, 'Properties', 'Parameters', name));
      const value =
        passed ?? at(parameter, 'Default') ?? unsetVariable(`${this.place(name)}: the parameter ${name} has no value; set it with --var`);
      const type = text(parameter, 'Type');
      const given = type.startsWith('AWS::SSM::Parameter::Value') ? this.stored(text(value)) : value;
      return /List[<>]|List$/.test(type) && !isUnknown(given) && !Array.isArray(given)
        ? text(given)
            .split(',')
            .map((each) => each.trim())
        : given;
    });
  }

  /** The value of a parameter of Systems Manager that a stack creates. */
  private stored(name: string): unknown {
    return this.once(`stored ${name}`, () => {
      const found = only(this.index('parameter', (stack) => stack.parameters()).get(name));
      if (found) return found.stack.resolve(at(found.stack.template, 'Resources', found.id, 'Properties', 'Value'));
      return unknownFrom([
        name,
        unsetVariable(`${this.path}: no template creates a parameter of Systems Manager that it reads; add that stack`),
      ]);
    });
  }

  /** The name and the id of each resource of the type `AWS::SSM::Parameter`. */
  private parameters(): [string, string][] {
    return entries(this.template, 'Resources')
      .filter(([, each]) => text(each, 'Type') === 'AWS::SSM::Parameter' && this.condition(text(each, 'Condition')) !== false)
      .map(([id, each]) => [text(this.resolve(at(each, 'Properties', 'Name'))), id]);
  }

  /** The CDK passes values between regions through a pair of custom resources. */
  private fromOtherRegion(name: string): unknown {
    const written = (stack: Stack): unknown =>
      entries(stack.template, 'Resources')
        .map(([, each]) => at(each, 'Properties', 'WriterProps', 'exports', name))
        .find(Boolean);
    return this.stacks.map((stack) => stack.resolve(written(stack))).find(Boolean) ?? unknownFrom([]);
  }

  /** The name of a stack is not in its template, so an export also matches by its known parts if no other does. */
  private imported(name: string): unknown {
    const exports = this.index('export', (stack) =>
      entries(stack.template, 'Outputs').map(([id, output]) => [text(stack.resolve(at(output, 'Export', 'Name'))), id]),
    );
    const tail = (each: string): string => withoutMarks(each).split(' ').at(-1) ?? '';
    const fits = (pattern: string, other: string): boolean => isUnknown(pattern) && tail(pattern) !== '' && other.endsWith(tail(pattern));
    const found =
      exports.get(name)?.[0] ?? only([...exports].flatMap(([other, own]) => (fits(other, name) || fits(name, other) ? own : [])));
    if (!found) leaveOut(this.notes, `${this.path}: no template exports ${withoutMarks(name).trim()}`, 'also import the stack that does');
    return found ? found.stack.output(found.id) : unknownFrom([]);
  }

  /** The content of a file that `AWS::Include` names. */
  private included(location: string): unknown {
    const path = join(folderOf(this.path), location);
    return this.once(`file ${path}`, () => {
      try {
        const content = optionalText(this.disk, path);
        if (content !== undefined) return this.resolve(fromJson(content) ?? parseYaml(content, path)[0]);
      } catch (error) {
        if (!(error instanceof ImportError) || error instanceof LimitError) throw error;
      }
      this.notes.gaps.set(this.path, 'a file of AWS::Include');
      return unknownFrom([]);
    });
  }

  private resolve(value: unknown): unknown {
    return this.budget.nested(() => this.budget.checked(this.dereferenced(this.valueOf(value))));
  }

  /** Replaces dynamic references such as `{{resolve:ssm:/shop/url}}`. */
  private dereferenced(value: unknown): unknown {
    if (typeof value !== 'string' || !value.includes('{{resolve:ssm')) return value;
    // Before `Fn::Sub` has replaced its variables, the name is incomplete.
    return replaced(value, /\{\{resolve:ssm(?:-secure)?:((?:[\w./-]|⟦[^⟦⟧]*⟧)+)(?::\d+)?\}\}/g, (name = '') => text(this.stored(name)));
  }

  private valueOf(value: unknown): unknown {
    if (Array.isArray(value)) return value.map((each) => this.resolve(each)).filter((each) => each !== undefined);
    if (!isFields(value)) return value;
    const [key = '', written] = only(entries(value)) ?? [];
    if (!/^(?:!|Fn::|Ref$|Condition$)/.test(key)) return mapFields(value, (inner) => this.resolve(inner));
    const name = key.replace(/^(?:!|Fn::)/, '');
    const args = this.budget.read(list(written).map((each) => this.resolve(each)));
    const [first, second, third] = args;
    switch (name) {
      case 'Ref':
      case 'GetAtt':
        return this.named(texts(args).join('.'));
      case 'Sub':
        return replaced(text(first), /\$\{([\w:.]+)\}/g, (variable = '') => text(at(second, variable) ?? this.named(variable)));
      case 'Join':
        return joined(texts(second), text(first));
      case 'Split':
        return isUnknown(second) ? second : text(second).split(text(first));
      case 'Select':
        return Array.isArray(second) ? second[Number(first)] : second;
      case 'FindInMap':
        return at(this.template, 'Mappings', ...texts(args.slice(0, 3))) ?? unknownFrom(args);
      case 'ImportValue':
        return this.once(`import ${text(first)}`, () => this.imported(text(first)));
      case 'GetStackOutput':
        return this.stacks
          .find(({ artifact }) => (text(artifact?.[1], 'properties', 'stackName') || artifact?.[0]) === text(first, 'StackName'))
          ?.output(text(first, 'OutputName'));
      case 'Transform':
        return text(first, 'Name') === 'AWS::Include' ? this.included(text(first, 'Parameters', 'Location')) : unknownFrom(args);
      case 'Base64':
        return first;
      case 'Condition':
        return this.condition(text(first));
      case 'If':
        return this.condition(text(first)) === false ? third : second;
      default:
        return logic(name, args);
    }
  }
}

function logic(name: string, args: readonly unknown[]): unknown {
  // A parameter without a default needs a value. Otherwise, both of two alternative resources would be imported.
  if (name === 'Equals' && args.includes('') && args.some(isUnknown)) return false;
  if ((name === 'And' || name === 'Or') && args.includes(name === 'Or')) return name === 'Or';
  if (args.some(isUnknown)) return unknownFrom(args);
  if (name === 'Equals') return text(args[0]) === text(args[1]);
  if (name === 'Not') return args[0] !== true;
  return name === 'And' || name === 'Or' ? name === 'And' : unknownFrom(args);
}

/** The name of a resource without the hash and the generic parts that the CDK adds. */
function nameOf(logicalId: string, cdkPath: string): string {
  const constructs = withoutCredentials(cdkPath)
    .split('/')
    .slice(1)
    .filter((part) => !/^(?:Resource|Default|Service)$/.test(part));
  const name = constructs.join('-') || logicalId.replace(/(?:[sS]ervice){0,2}[\dA-F]{8}$/, '');
  return name === 'Service' ? '' : name;
}
