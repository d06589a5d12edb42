import { DEAD_LETTER_TOPIC } from '../../../../catalogue/aws-resources/dead-letter-topic.js';
import {
  BUDGET_SEVERITY,
  DEAD_LETTERS,
  homeOf,
  READ_REPLICAS,
  readReplicas,
  severitiesOf,
  type AlarmPlan,
  type RegionPlan,
  type Severity,
} from '../../../../catalogue/aws-resources/plan.js';
import { edgeAlarms } from '../../../../catalogue/aws-resources/edge-alarms.js';
import { isMailed } from '../../readme/last-steps.js';
import { smallThreshold } from '../../../../catalogue/aws-plan/small-environment.js';
import { balancerName } from './balancer.js';
import {
  call,
  comment,
  constant,
  GAP,
  inline,
  create,
  object,
  path,
  perform,
  sum,
  fields,
  type Code,
  type Given,
  type Statement,
} from './code.js';
import { managedName } from './managed.js';
import type { Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { bySize } from './environment-size.js';

/** Statements for the alarms of a region and their SNS topics. */
export function alarmStatements(scope: Scope, region: RegionPlan): Statement[] {
  if (region.alarms.length === 0) return [];
  const atEdge = edgeAlarms(region);
  const alarms = region.alarms.filter((alarm) => !atEdge.includes(alarm));
  const budget = region === homeOf(scope.plan) ? scope.plan.budget : null;
  const severities = severitiesOf({ ...region, alarms }, budget);
  for (const severity of severities) scope.recordConstruct(region.origin, `${pascal(severity)}Alerts`);
  if (budget) scope.recordConstruct(region.origin, 'Budget');
  return [
    GAP,
    comment('Topics for alarms. Subscribe the people on call.'),
    perform(call('allowAlarms', path('network.dataKey'))),
    ...severities.flatMap((severity) => topicStatements(severity, false)),
    ...(budget
      ? [
          GAP,
          comment(`${budget.text}; 0 in cdk.json sets no budget.`),
          perform(
            create(
              'Budget',
              path('this'),
              'Budget',
              object([
                ['dollars', path('config.monthlyBudget')],
                ['project', scope.plan.projectTag],
                ['topic', path(`${BUDGET_SEVERITY}Alerts`)],
                ['key', path('network.dataKey')],
              ]),
            ),
          ),
        ]
      : []),
    ...callsOf(scope, region, alarms, false),
    ...(atEdge.length > 0 ? [GAP, constant('edgeAlarms', create('EdgeAlarms', path('this'), path('config')))] : []),
    ...severitiesOf({ ...region, alarms: atEdge }, null).flatMap((severity) => topicStatements(severity, true)),
    ...callsOf(scope, region, atEdge, true),
  ];
}

function topicName(severity: Severity, isAtEdge: boolean): string {
  return `${severity}${isAtEdge ? 'Edge' : ''}Alerts`;
}

function topicStatements(severity: Severity, isAtEdge: boolean): Statement[] {
  const name = topicName(severity, isAtEdge);
  const stack = path(isAtEdge ? 'edgeAlarms' : 'this');
  const props = inline([
    ['key', path(isAtEdge ? 'edgeAlarms.key' : 'network.dataKey')],
    ['email', isMailed(severity) ? path('config.alertEmail') : undefined],
  ]);
  return [
    constant(name, create('AlertTopic', stack, `${pascal(severity)}Alerts`, props)),
    perform(create('CfnOutput', stack, `${pascal(severity)}AlertsTopic`, inline([['value', path(`${name}.topicArn`)]]))),
  ];
}

/** One construct for the alarms that share their resource and their topic. */
function callsOf(scope: Scope, region: RegionPlan, alarms: readonly AlarmPlan[], isAtEdge: boolean): Statement[] {
  const groups = Map.groupBy(alarms, ({ origin, watches, severity, reading, part, parts }) =>
    JSON.stringify([origin.key, watches, severity, reading.namespace, part, parts]),
  );
  const counts = new Map<string, number>();
  return [...groups.values()].flatMap((own) => {
    const [first] = own;
    if (!first) return [];
    const { origin, watches } = first;
    const count = (counts.get(origin.key) ?? 0) + 1;
    const end = count > 1 ? `Watch${count}` : 'Watch';
    const name = camel(origin.key) + end;
    counts.set(origin.key, count);
    for (const { key } of own) scope.recordConstruct(origin, `${pascal(key)}Alarm`);
    const props = object([
      ['topic', path(topicName(first.severity, isAtEdge))],
      ['namespace', first.reading.namespace],
      [first.parts === null ? 'dimensions' : 'parts', dimensionsCode(region, first)],
      ['tags', path(`TAGS.${camel(origin.key)}`)],
    ]);
    return [
      GAP,
      ...(isAtEdge ? [] : scope.createNestedStack(watches)),
      constant(name, create('Watch', isAtEdge ? path('edgeAlarms') : scope.scopeOf(watches), `${pascal(origin.key)}.${end}`, props)),
      ...own.map((alarm) => perform(call(`${name}.add`, pascal(alarm.key), alarm.description, conditionOf(region, alarm)))),
    ];
  });
}

function conditionOf(region: RegionPlan, alarm: AlarmPlan): Code {
  const { reading, comparison, threshold, periods, periodSeconds, withoutData } = alarm;
  const sign = (comparison.startsWith('Less') ? '<' : '>') + (comparison.includes('Equal') ? '=' : '');
  return inline([
    ['when', [valueOf(reading), sign, bySize('config', smallThreshold(region, alarm), threshold)]],
    ['periods', periods === 5 ? undefined : periods],
    ['seconds', periodSeconds === 60 ? undefined : periodSeconds],
    ['firesWithoutData', withoutData === 'breaching' || undefined],
    ['keepsStateWithoutData', withoutData === 'ignore' || undefined],
  ]);
}

function valueOf(reading: AlarmPlan['reading']): Given {
  switch (reading.is) {
    case 'metric':
      return `${reading.name}:${reading.statistic}`;
    case 'share':
      return inline([['share', fields({ part: reading.part, of: reading.of })]]);
    case 'sum':
      return inline([['sum', reading.part]]);
    case 'query':
      return inline([['query', reading.query]]);
  }
}

function dimensionsCode(region: RegionPlan, alarm: AlarmPlan): Code {
  if (alarm.parts === null) return inline(dimensions(region, alarm, alarm.part));
  return object(alarm.parts.map((part) => [part, inline(dimensions(region, alarm, part))] as const));
}

/** The CloudWatch dimensions of a component, or of one of its parts. */
function dimensions(region: RegionPlan, alarm: AlarmPlan, part: string | null): (readonly [string, Given])[] {
  const { watches: key } = alarm;
  const balancer = region.balancers.find(({ origin }) => origin.key === key);
  if (balancer) {
    const target = balancer.targets.find(({ service }) => service === part);
    return [
      ['LoadBalancer', path(`${balancerName(balancer)}.loadBalancerFullName`)],
      ...(target ? ([['TargetGroup', path(`${camel(target.key)}Targets.targetGroupFullName`)]] as const) : []),
    ];
  }
  if (region.services.some(({ origin }) => origin.key === key)) {
    return [
      ['ClusterName', path('cluster.clusterName')],
      ['ServiceName', path(`${camel(key)}Service.service.serviceName`)],
    ];
  }
  const database = region.databases.find(({ origin }) => origin.key === key);
  if (database) {
    const [list, names] = alarm.part === READ_REPLICAS ? ['readerIdentifiers', readReplicas(database)] : ['identifiers', database.shards];
    const index = part === null ? 0 : names.indexOf(part);
    return [
      [
        'DBInstanceIdentifier',
        path(`props.data.databases.${camel(key)}.${list}[${index}]${part !== null && alarm.part === READ_REPLICAS ? '' : '!'}`),
      ],
    ];
  }
  if (region.caches.some(({ origin }) => origin.key === key))
    return [['CacheClusterId', sum(path(`props.data.caches.${camel(key)}.groupId`), `-${part ?? ''}`)]];
  const managed = region.managed.find(({ origin }) => origin.key === key);
  const at = `props.data.managed.${camel(key)}`;
  switch (managed?.is) {
    case 'table':
      return [
        ['ReceivingRegion', alarm.partner?.code ?? ''],
        ['TableName', call(`${at}.link`, 'TABLE')],
      ];
    case 'bucket':
      return [[managed.follows ? 'DestinationBucket' : 'SourceBucket', call(`${at}.link`, 'BUCKET')]];
    case 'files':
      return [
        ['DestinationFileSystemId', path(`${at}.replicaId!`)],
        ['FileSystemId', path(`${at}.fileSystemId`)],
      ];
    case 'keyspace':
      return [];
    case 'backup':
      return [['BackupVaultName', path(`${at}.vaultName`)]];
    case 'queue':
      return [['QueueName', path(`${at}.${part === DEAD_LETTERS ? 'deadLetters' : 'queue'}.queueName`)]];
    case 'stream':
      if (part === DEAD_LETTERS) return [['QueueName', { is: 'member', of: path(`${at}.deadLetters!`), name: 'queueName' }]];
      return [['StreamName', path(`${at}.streamName`)]];
    case 'kafka':
      return [
        ['Cluster Name', path(`${at}.clusterName`)],
        ...(part === null ? [] : ([['Broker ID', part]] as const)),
        ...(alarm.part === DEAD_LETTERS ? ([['Topic', DEAD_LETTER_TOPIC]] as const) : []),
      ];
    case 'gateway':
      return [['ApiId', path(`${managedName(managed)}.api.ref`)]];
    case 'cdn':
      return [
        ['DistributionId', path(`${managedName(managed)}.distribution.distributionId`)],
        ['Region', 'Global'],
      ];
    case 'broker':
      return [['Broker', path(`${at}.brokerName`)]];
    case 'documents':
    case 'graph':
      return [['DBClusterIdentifier', path(`${at}.clusterId`)]];
    default:
      return managed ? [['FunctionName', path(`${managedName(managed)}.functionName`)]] : [];
  }
}
