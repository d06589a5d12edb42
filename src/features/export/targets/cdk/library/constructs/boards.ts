import { RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import * as grafana from 'aws-cdk-lib/aws-grafana';
import * as iam from 'aws-cdk-lib/aws-iam';
import type { Construct } from 'constructs';
import { BOARD_READS, METRIC_READS } from '../constants';
import { Managed } from './managed';

export interface BoardsProps {
  /** Prometheus workspaces that it queries. */
  readonly reads: Managed[];
}

const METRICS = METRIC_READS;
const ALL = BOARD_READS;

/** An Amazon Managed Grafana workspace for CloudWatch and Prometheus. Assign its users in IAM Identity Center. */
export class Boards extends Managed {
  constructor(scope: Construct, id: string, props: BoardsProps) {
    super(scope, id);
    const { account, stackName } = Stack.of(this);
    const role = new iam.Role(this, 'Role', {
      assumedBy: new iam.ServicePrincipal('grafana.amazonaws.com', {
        conditions: { StringEquals: { 'aws:SourceAccount': account } },
      }),
    });
    const resources = props.reads.flatMap((each) => each.resources);
    if (resources.length > 0) role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: METRICS, resources }));
    role.addToPrincipalPolicy(new iam.PolicyStatement({ actions: ALL, resources: ['*'] }));
    Validations.of(role).acknowledge({
      id: 'AwsSolutions-IAM5[Resource::*]',
      reason: 'Permissions cannot be limited to single metrics or alarms of CloudWatch.',
    });
    const workspace = new grafana.CfnWorkspace(this, 'Workspace', {
      name: stackName + '-' + id,
      accountAccessType: 'CURRENT_ACCOUNT',
      authenticationProviders: ['AWS_SSO'],
      permissionType: 'CUSTOMER_MANAGED',
      dataSources: resources.length > 0 ? ['CLOUDWATCH', 'PROMETHEUS'] : ['CLOUDWATCH'],
      roleArn: role.roleArn,
    });
    workspace.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
  }
}
