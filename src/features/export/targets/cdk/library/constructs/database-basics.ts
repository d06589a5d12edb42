import { Validations } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import * as rds from 'aws-cdk-lib/aws-rds';
import type { Construct } from 'constructs';
import type { InstanceProps } from './database';
import type { NetworkRole } from './network';

type Settings = Pick<InstanceProps, 'logRetention' | 'deletionProtection'>;

/** The props that the databases of a stack share. */
export function databaseBasics(
  scope: Construct,
  { vpc, dataKey, logsKey }: NetworkRole,
  { logRetention, deletionProtection }: Settings,
): Settings & Pick<InstanceProps, 'vpc' | 'subnetGroup' | 'key' | 'monitoringRole' | 'logsKey'> {
  const policy = 'service-role/AmazonRDSEnhancedMonitoringRole';
  const subnetGroup = new rds.SubnetGroup(scope, 'DatabaseSubnets', {
    description: 'Databases',
    vpc,
    vpcSubnets: { subnetGroupName: 'isolated' },
  });
  const monitoringRole = new iam.Role(scope, 'DatabaseMonitoring', {
    assumedBy: new iam.ServicePrincipal('monitoring.rds.amazonaws.com'),
    managedPolicies: [iam.ManagedPolicy.fromAwsManagedPolicyName(policy)],
  });
  Validations.of(monitoringRole).acknowledge({
    id: 'AwsSolutions-IAM4[Policy::arn:<AWS::Partition>:iam::aws:policy/' + policy + ']',
    reason: 'AWS maintains this managed policy for this purpose.',
  });
  return { vpc, subnetGroup, key: dataKey, monitoringRole, logsKey, logRetention, deletionProtection };
}
