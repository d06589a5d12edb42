import { Stack, Validations } from 'aws-cdk-lib';
import * as emrserverless from 'aws-cdk-lib/aws-emrserverless';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';
import { SPARK_IDLE_MINUTES } from '../constants';
import { type Grant, Managed } from './managed';

export interface SparkProps {
  readonly release: string;
  readonly type: string;
  /** Limit for all concurrent jobs, in vCPUs. */
  readonly cpu: number;
  /** Limit for all concurrent jobs, in GiB. */
  readonly memory: number;
  /** Data that its jobs read. */
  readonly reads: Grant[];
  readonly key: kms.IKey;
}

/**
 * An EMR Serverless application, and the role of its jobs. The role can read the data that the jobs read in the design. Attach further permissions to
 * it. The CDK has no L2 construct for EMR Serverless.
 */
export class Spark extends Managed {
  constructor(scope: Construct, id: string, props: SparkProps) {
    super(scope, id);
    const application = new emrserverless.CfnApplication(this, 'Application', {
      releaseLabel: props.release,
      type: props.type,
      maximumCapacity: { cpu: String(props.cpu) + ' vCPU', memory: String(props.memory) + ' GB' },
      autoStartConfiguration: { enabled: true },
      autoStopConfiguration: { enabled: true, idleTimeoutMinutes: SPARK_IDLE_MINUTES },
    });
    const emr = 'emr-serverless.amazonaws.com';
    const role = new iam.Role(this, 'JobRole', { assumedBy: new iam.ServicePrincipal(emr) });
    // `grant` refers to the names of exports, which resources of this stack do not have.
    const local = props.reads.filter(({ on }) => Stack.of(on) === Stack.of(this));
    for (const { on, actions } of local) {
      for (const arn of on.resources) {
        role.addToPrincipalPolicy(new iam.PolicyStatement({ actions, resources: on.holdsObjects ? [arn, arn + '/*'] : [arn] }));
        if (!on.holdsObjects) continue;
        const { 'Fn::GetAtt': found } = Stack.of(this).resolve(arn) as { 'Fn::GetAtt': string[] };
        Validations.of(role).acknowledge({
          id: 'AwsSolutions-IAM5[Resource::<' + found.join('.') + '>/*]',
          reason: 'The application chooses the names of objects.',
        });
      }
    }
    const acknowledged = Managed.grant(
      role,
      props.reads.filter((read) => !local.includes(read)),
    );
    if (acknowledged.length > 0) Validations.of(role).acknowledge(...acknowledged);
    if (local.length > 0) {
      role.addToPrincipalPolicy(
        new iam.PolicyStatement({ actions: ['kms:Decrypt', 'kms:GenerateDataKey'], resources: [props.key.keyArn] }),
      );
    }
    this.passedRole = { role, to: emr, action: 'emr-serverless:StartJobRun' };
    this.links.JOB_ROLE_ARN = role.roleArn;
    this.links.APPLICATION_ID = application.attrApplicationId;
    this.arns.push(application.attrArn);
    this.grantBelow('Arn', application.attrArn, '/jobruns/*', 'Job runs have no ARN before they exist.');
  }
}
