import * as autoscaling from 'aws-cdk-lib/aws-applicationautoscaling';
import { Construct } from 'constructs';
import type { Service } from './service';

export interface BacklogScalingProps {
  readonly service: Service;
  readonly queueNames: string[];
  /** Messages for each task, those in process included. */
  readonly messages: number;
  readonly scaleInSeconds: number;
  readonly scaleOutSeconds: number;
}

/** Target tracking of the messages in SQS queues for each running task. Container Insights counts the tasks. */
export class BacklogScaling extends Construct {
  constructor(scope: Construct, id: string, props: BacklogScalingProps) {
    super(scope, id);
    const { cluster, serviceName } = props.service.service;
    const query = (name: string, namespace: string, metricName: string, dimensions: { name: string; value: string }[]) => ({
      id: name,
      returnData: false,
      metricStat: { stat: 'Average', metric: { namespace, metricName, dimensions } },
    });
    const counts = props.queueNames
      .flatMap((value) => ['Visible', 'NotVisible'].map((state) => ({ value, state })))
      .map(({ value, state }, index) =>
        query('m' + String(index), 'AWS/SQS', 'ApproximateNumberOfMessages' + state, [{ name: 'QueueName', value }]),
      );
    const tasks = query('tasks', 'ECS/ContainerInsights', 'RunningTaskCount', [
      { name: 'ClusterName', value: cluster.clusterName },
      { name: 'ServiceName', value: serviceName },
    ]);
    const expression = '(' + counts.map((count) => count.id).join(' + ') + ') / tasks';
    const policy = new autoscaling.CfnScalingPolicy(this, 'Policy', {
      policyName: 'backlog',
      policyType: 'TargetTrackingScaling',
      serviceNamespace: 'ecs',
      scalableDimension: 'ecs:service:DesiredCount',
      resourceId: 'service/' + cluster.clusterName + '/' + serviceName,
      targetTrackingScalingPolicyConfiguration: {
        targetValue: props.messages,
        scaleInCooldown: props.scaleInSeconds,
        scaleOutCooldown: props.scaleOutSeconds,
        customizedMetricSpecification: { metrics: [...counts, tasks, { id: 'backlog', expression, returnData: true }] },
      },
    });
    if (props.service.tasks) policy.node.addDependency(props.service.tasks);
  }
}
