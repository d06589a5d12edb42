import { CfnOutput, Fn, Stack, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import type * as ecs from 'aws-cdk-lib/aws-ecs';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as scheduler from 'aws-cdk-lib/aws-scheduler';
import { Construct } from 'constructs';
import { Managed, type ManagedRole } from './managed';

export interface ScheduleProps {
  /** For example `rate(5 minutes)`. */
  readonly expression: string;
  /** Flexible time window in minutes. */
  readonly flexibleMinutes?: number;
  /** The retries of a request that AWS does not accept, and the time for them. */
  readonly delivery: { readonly retries: number; readonly seconds: number };
  readonly key: kms.IKey;
}

interface ManagedTarget {
  readonly target: ManagedRole;
  readonly targetArn: string;
  readonly action: string;
  /** Message group ID, for a FIFO queue or topic. */
  readonly messageGroup?: string;
}

interface TaskTarget {
  readonly tasks: {
    readonly task: ecs.TaskDefinition;
    readonly props: {
      readonly cluster: ecs.ICluster;
      readonly availabilityZones: string[];
      readonly securityGroups: ec2.ISecurityGroup[];
      readonly capacityProvider?: string;
    };
  };
  /** Further environment variables of the task of each run. */
  readonly variables?: Record<string, string>;
}

type Target = Omit<scheduler.CfnSchedule.TargetProperty, 'roleArn'>;

/** An EventBridge schedule, or without an expression the command for a single run. The L2 construct does not accept ARNs of targets. */
export class Schedule extends Construct {
  constructor(scope: Construct, id: string, props: (ScheduleProps | { readonly expression?: undefined }) & (ManagedTarget | TaskTarget)) {
    super(scope, id);
    if (props.expression === undefined) {
      const stack = Stack.of(this);
      const words = ['aws', ...('tasks' in props ? taskCommand(props) : managedCommand(stack, props)), '--region', stack.region];
      new CfnOutput(this, 'StartCommand', { value: words.join(' '), description: 'Command that starts ' + id + '.' });
      return;
    }
    const role = new iam.Role(this, 'Role', { assumedBy: new iam.ServicePrincipal('scheduler.amazonaws.com') });
    // The schedule is encrypted with this key.
    role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['kms:Decrypt'], resources: [props.key.keyArn] }));
    new scheduler.CfnSchedule(this, 'Schedule', {
      description: 'Starts ' + id,
      scheduleExpression: props.expression,
      scheduleExpressionTimezone: 'UTC',
      kmsKeyArn: props.key.keyArn,
      flexibleTimeWindow:
        props.flexibleMinutes === undefined ? { mode: 'OFF' } : { mode: 'FLEXIBLE', maximumWindowInMinutes: props.flexibleMinutes },
      target: {
        ...('tasks' in props ? taskTarget(role, props) : managedTarget(role, props)),
        roleArn: role.roleArn,
        retryPolicy: { maximumRetryAttempts: props.delivery.retries, maximumEventAgeInSeconds: props.delivery.seconds },
      },
    });
  }
}

function managedTarget(role: iam.Role, { target, targetArn: arn, action, messageGroup }: ManagedTarget): Target {
  Managed.grant(role, [{ on: target, actions: [action] }]);
  if (messageGroup === undefined) return { arn };
  if (action !== 'sns:Publish') return { arn, sqsParameters: { messageGroupId: messageGroup } };
  // Only the universal target can name the message group of a topic.
  const input = JSON.stringify({ TopicArn: arn, MessageGroupId: messageGroup, Message: '<aws.scheduler.scheduled-time>' });
  return { arn: 'arn:aws:scheduler:::aws-sdk:sns:publish', input };
}

function managedCommand({ region, account, urlSuffix }: Stack, { targetArn, action, messageGroup }: ManagedTarget): string[] {
  const order = messageGroup === undefined ? [] : ['--message-group-id', messageGroup];
  if (action === 'lambda:InvokeFunction') return ['lambda invoke --function-name', targetArn, '--invocation-type Event /dev/null'];
  if (action === 'sns:Publish') return ['sns publish --topic-arn', targetArn, "--message '{}'", ...order];
  const url = ['https://sqs.' + region + '.' + urlSuffix, account, Fn.select(5, Fn.split(':', targetArn))].join('/');
  return ['sqs send-message --queue-url', url, "--message-body '{}'", ...order];
}

function taskCommand(target: TaskTarget): string[] {
  const { task, props } = target.tasks;
  const { cluster, capacityProvider } = props;
  const overrides = overridesOf(target);
  return [
    'ecs run-task --cluster ' + cluster.clusterArn,
    '--task-definition ' + task.taskDefinitionArn,
    capacityProvider ? '--capacity-provider-strategy capacityProvider=' + capacityProvider + ',weight=1' : '--launch-type FARGATE',
    '--count 1',
    '--propagate-tags TASK_DEFINITION',
    "--network-configuration '" + JSON.stringify(networkOf(target)) + "'",
    ...(overrides === undefined ? [] : ["--overrides '" + overrides + "'"]),
  ];
}

function overridesOf({ tasks: { task }, variables }: TaskTarget): string | undefined {
  if (!variables) return undefined;
  const environment = Object.entries(variables).map(([name, value]) => ({ name, value }));
  return JSON.stringify({ containerOverrides: [{ environment, name: task.defaultContainer?.containerName }] });
}

function networkOf({ tasks }: TaskTarget): scheduler.CfnSchedule.NetworkConfigurationProperty {
  const { cluster, availabilityZones, securityGroups } = tasks.props;
  return {
    awsvpcConfiguration: {
      subnets: cluster.vpc.selectSubnets({ subnetGroupName: 'private', availabilityZones }).subnetIds,
      securityGroups: securityGroups.map(({ securityGroupId }) => securityGroupId),
      assignPublicIp: 'DISABLED',
    },
  };
}

function taskTarget(role: iam.Role, target: TaskTarget): Target {
  const { task, props } = target.tasks;
  const { cluster, capacityProvider } = props;
  const allow = (action: string, resources: string[], conditions: Record<string, object>): void => {
    role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: [action], resources, conditions }));
  };
  allow('ecs:RunTask', [task.taskDefinitionArn], { ArnEquals: { 'ecs:cluster': cluster.clusterArn } });
  allow('ecs:TagResource', ['*'], { StringEquals: { 'ecs:CreateAction': 'RunTask' } });
  allow('iam:PassRole', [task.obtainExecutionRole().roleArn, task.taskRole.roleArn], {
    StringEquals: { 'iam:PassedToService': 'ecs-tasks.amazonaws.com' },
  });
  Validations.of(role).acknowledge({
    id: 'AwsSolutions-IAM5[Resource::*]',
    reason: 'It tags only the tasks that it starts, which have no ARN before.',
  });
  return {
    arn: cluster.clusterArn,
    input: overridesOf(target),
    ecsParameters: {
      taskDefinitionArn: task.taskDefinitionArn,
      taskCount: 1,
      ...(capacityProvider ? { capacityProviderStrategy: [{ capacityProvider, weight: 1 }] } : { launchType: 'FARGATE' }),
      propagateTags: 'TASK_DEFINITION',
      networkConfiguration: networkOf(target),
    },
  };
}
