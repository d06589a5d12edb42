import { Stack } from 'aws-cdk-lib';
import * as budgets from 'aws-cdk-lib/aws-budgets';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type * as sns from 'aws-cdk-lib/aws-sns';
import { Construct } from 'constructs';
import { BUDGET_ACTUAL_PERCENT, BUDGET_FORECAST_PERCENT } from '../constants';

export interface BudgetProps {
  /** Monthly limit in US dollars. With 0, no budget is created. */
  readonly dollars: number;
  /** Value of the tag `Project`. The budget counts resources with this tag, once the tag is activated for cost allocation. */
  readonly project: string;
  readonly topic: sns.Topic;
  readonly key: kms.IKey;
}

/** A monthly budget that alerts on actual and on forecasted cost. The CDK has no L2 construct for budgets. */
export class Budget extends Construct {
  constructor(scope: Construct, id: string, props: BudgetProps) {
    super(scope, id);
    if (props.dollars === 0) return;
    const { account, stackName } = Stack.of(this);
    const allow = (actions: string[], resource: string): iam.PolicyStatement =>
      new iam.PolicyStatement({
        sid: 'Budgets',
        principals: [new iam.ServicePrincipal('budgets.amazonaws.com')],
        actions,
        resources: [resource],
        conditions: {
          StringEquals: { 'aws:SourceAccount': account },
          ArnLike: { 'aws:SourceArn': 'arn:aws:budgets::' + account + ':*' },
        },
      });
    props.topic.addToResourcePolicy(allow(['sns:Publish'], props.topic.topicArn));
    props.key.addToResourcePolicy(allow(['kms:Decrypt', 'kms:GenerateDataKey*'], '*'));
    const alert = (notificationType: string, threshold: number): budgets.CfnBudget.NotificationWithSubscribersProperty => ({
      notification: { notificationType, comparisonOperator: 'GREATER_THAN', threshold, thresholdType: 'PERCENTAGE' },
      subscribers: [{ subscriptionType: 'SNS', address: props.topic.topicArn }],
    });
    new budgets.CfnBudget(this, 'Monthly', {
      budget: {
        budgetName: stackName + '-monthly',
        budgetType: 'COST',
        timeUnit: 'MONTHLY',
        budgetLimit: { amount: props.dollars, unit: 'USD' },
        costFilters: { TagKeyValue: ['user:Project$' + props.project] },
      },
      notificationsWithSubscribers: [alert('ACTUAL', BUDGET_ACTUAL_PERCENT), alert('FORECASTED', BUDGET_FORECAST_PERCENT)],
    });
  }
}
