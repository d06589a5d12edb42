import { RemovalPolicy, Stack } from 'aws-cdk-lib';
import * as aps from 'aws-cdk-lib/aws-aps';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';
import { Managed } from './managed';

export interface MetricsProps {
  readonly key: kms.IKey;
  readonly retentionDays: number;
}

/** An encrypted workspace of Amazon Managed Service for Prometheus. The CDK has no L2 construct for it. */
export class Metrics extends Managed {
  constructor(scope: Construct, id: string, props: MetricsProps) {
    super(scope, id);
    const workspace = new aps.CfnWorkspace(this, 'Workspace', {
      alias: Stack.of(this).stackName + '-' + id,
      kmsKeyArn: props.key.keyArn,
      workspaceConfiguration: { retentionPeriodInDays: props.retentionDays },
    });
    workspace.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
    this.links.REMOTE_WRITE_URL = workspace.attrPrometheusEndpoint + 'api/v1/remote_write';
    this.arns.push(workspace.attrArn);
    this.resources.push(workspace.attrArn);
  }
}
