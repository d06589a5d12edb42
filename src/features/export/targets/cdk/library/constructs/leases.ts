import { Stack, Validations } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import { accountInFindings } from './account';

const ACTIONS = ['CreateTable', 'DeleteItem', 'DescribeTable', 'GetItem', 'PutItem', 'Query', 'Scan', 'UpdateItem', 'UpdateTable'];
const TABLES = ['', '/index/*', '-CoordinatorState', '-WorkerMetricStats'];

/** Lets an application of the Kinesis Client Library keep its tables, publish its metrics, and subscribe to shards. */
export function allowLeases(role: iam.Role, props: { readonly application: string; readonly enhancedFanOut: boolean }): void {
  const { region, account } = Stack.of(role);
  const allow = (service: string, actions: string[], paths: string[]): void => {
    const arns = (owner: string): string[] => paths.map((path) => ['arn:aws', service, region, owner, path].join(':'));
    role.addToPrincipalPolicy(
      new iam.PolicyStatement({ actions: actions.map((action) => service + ':' + action), resources: arns(account) }),
    );
    for (const arn of arns(accountInFindings(role)).filter((each) => each.endsWith('*'))) {
      Validations.of(role).acknowledge({
        id: 'AwsSolutions-IAM5[Resource::' + arn + ']',
        reason: 'The library creates its index and its consumer when it starts.',
      });
    }
  };
  const tables = TABLES.map((end) => 'table/' + props.application + end);
  allow('dynamodb', ACTIONS, tables);
  if (props.enhancedFanOut) {
    allow('kinesis', ['DescribeStreamConsumer', 'SubscribeToShard'], ['stream/*/consumer/' + props.application + '*']);
  }
  const conditions = { StringEquals: { 'cloudwatch:namespace': props.application } };
  role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ['cloudwatch:PutMetricData'], resources: ['*'], conditions }));
  Validations.of(role).acknowledge({
    id: 'AwsSolutions-IAM5[Resource::*]',
    reason: 'Metrics have no ARN. A condition limits their namespace.',
  });
}
