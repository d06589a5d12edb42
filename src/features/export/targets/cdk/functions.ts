import { runVariables } from '../../../../catalogue/plan-parts/runs.js';
import { DEAD_LETTER_TOPIC } from '../../../../catalogue/aws-resources/dead-letter-topic.js';
import { given, secretKeys } from './connections.js';
import { connectedAt, withConnected } from '../../../../catalogue/aws-resources/connected.js';
import type { FunctionPlan, ManagedPlan, SchedulePlan } from '../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { mountPath, mountsOf } from '../../../../catalogue/aws-plan/file-system-mounts.js';
import { groupsOf } from '../../../../catalogue/aws-plan/security-group-members.js';
import { apisOf, grantsOf, loginsOf, managedPath, secretsOf } from './callers.js';
import { archiveOf, layersOf } from '../../programs/application/archives.js';
import { imageCode, programProps } from './program.js';
import { call, constant, fields, inline, create, object, path, type Code, type Given, type Statement } from './code.js';
import { managedName } from './managed.js';
import { sourceNumber } from './source-order.js';
import { tagged, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

export function functionStatements(scope: Scope, region: RegionPlan, plan: FunctionPlan): Statement[] {
  const { origin } = plan;
  scope.recordConstruct(origin, pascal(origin.key));
  const sources = plan.sources.flatMap((source) =>
    withConnected(region)
      .managed.filter((each) => each.origin.key === source.key)
      .map((from) => ({
        id: `Source${sourceNumber(scope.plan.kept.sources ?? [], plan, source)}`,
        from,
        source,
        topic: from.is === 'kafka' ? from.topics.find(({ origin }) => origin.key === source.topic) : undefined,
      })),
  );
  const [files] = mountsOf(region, plan);
  const props = object([
    [archiveOf(plan) ? 'archive' : 'image', imageCode(plan)],
    [
      'layers',
      layersOf(plan)?.map(({ account, version }) =>
        inline([
          ['account', account ?? undefined],
          ['version', version],
        ]),
      ),
    ],
    ['cpuArchitecture', path(plan.cpuArchitecture ? `ecs.CpuArchitecture.${plan.cpuArchitecture}` : 'config.cpuArchitecture')],
    ['memory', plan.memory],
    ['timeout', call('Duration.seconds', plan.timeoutSeconds)],
    ['reserved', plan.reserved ?? undefined],
    ['provisioned', plan.provisioned],
    ['vpc', plan.outsideVpc ? undefined : path('network.vpc')],
    ['availabilityZones', plan.zones.length < region.network.zones.length ? plan.zones : undefined],
    ['securityGroups', plan.outsideVpc ? undefined : groupsOf(region, origin.key).map((key) => path(`groups.${camel(key)}`))],
    ...programProps(scope.plan, region, plan),
    ['secrets', object(secretsOf(region, plan))],
    ['secretKeys', secretKeys(region, plan)],
    ['grants', grantsOf(region, plan)],
    ['apis', apisOf(plan)],
    ['logins', loginsOf(region, plan)],
    ['asyncRetries', plan.asyncRetries ?? undefined],
    [
      'sources',
      sources.map(({ id, from, source, topic }) =>
        inline([
          ['id', id],
          ['arn', { is: 'member', of: managedPath(from, region), name: 'sourceArn' }],
          ['batchSize', source.batchSize],
          ['window', source.window && source.window.seconds > 0 ? call('Duration.seconds', source.window.seconds) : undefined],
          ['reportsFailures', source.reportsFailures || undefined],
          ['concurrency', from.is === 'queue' ? (source.concurrency ?? undefined) : undefined],
          [
            'queue',
            source.queue === undefined
              ? undefined
              : fields({ name: source.queue, broker: connectedAt(region, source.key) ? given(source.key) : managedPath(from) }),
          ],
          ['stream', fields(source.stream)],
          ...failureHandling(from),
          [
            'topic',
            topic &&
              inline([
                ['name', topic.name],
                ['partitions', topic.partitions],
              ]),
          ],
        ]),
      ),
    ],
    [
      'mount',
      files === undefined
        ? undefined
        : inline([
            ['files', connectedAt(region, files.origin.key) ? given(files.origin.key) : managedPath(files)],
            ['path', mountPath(files)],
          ]),
    ],
    ['dataKey', path('network.dataKey')],
    ['logsKey', path('network.logsKey')],
    ['logRetention', path('config.logRetention')],
  ]);
  const name = managedName(plan);
  return [
    ...scope.createNestedStack(origin.key),
    constant(name, create('ImageFunction', scope.scopeOf(origin.key), pascal(origin.key), props)),
    tagged(name, origin),
  ];
}

/** The properties of an event source that isolate a record that always fails. */
function failureHandling(from: ManagedPlan): (readonly [string, Given])[] {
  if ((from.is !== 'stream' && from.is !== 'kafka') || !from.deadLetters) return [];
  const member = (name: string): Code => ({ is: 'member', of: managedPath(from), name });
  return [['deadLetters', from.is === 'stream' ? member('deadLetters') : call(member('destination'), DEAD_LETTER_TOPIC)]];
}

export function scheduleStatements(scope: Scope, region: RegionPlan, plan: SchedulePlan): Statement[] {
  const { origin } = plan;
  const target = targetOf(region, plan);
  if (!target) return [];
  scope.recordConstruct(origin, pascal(origin.key));
  const name = managedName(plan);
  const props = object(
    plan.expression === null
      ? target
      : [
          ['expression', plan.expression],
          ['flexibleMinutes', plan.flexibleMinutes ?? undefined],
          ['delivery', fields(plan.delivery)],
          ...target,
          ['key', path('network.dataKey')],
        ],
  );
  return [constant(name, create('Schedule', path('this'), pascal(origin.key), props)), tagged(name, origin)];
}

/** The properties of a schedule that name its target. */
function targetOf(
  { services, managed }: RegionPlan,
  { origin, target: key, run }: SchedulePlan,
): (readonly [string, Given | undefined])[] | null {
  if (services.some((each) => each.origin.key === key))
    return [
      ['tasks', path(`${camel(key)}Service`)],
      ['variables', run ? fields(runVariables(run)) : undefined],
    ];
  const target = managed.find((each) => each.origin.key === key);
  if (target?.is !== 'queue' && target?.is !== 'topic' && target?.is !== 'function') return null;
  const [name, action] = TARGETS[target.is];
  return [
    ['target', managedPath(target)],
    ['targetArn', { is: 'member', of: managedPath(target), name }],
    ['action', action],
    ['messageGroup', target.is !== 'function' && target.fifo ? origin.key : undefined],
  ];
}

/** The field with the ARN of a target, and the action on it. */
const TARGETS = {
  queue: ['sourceArn', 'sqs:SendMessage'],
  topic: ['topicArn', 'sns:Publish'],
  function: ['calledArn', 'lambda:InvokeFunction'],
} as const;
