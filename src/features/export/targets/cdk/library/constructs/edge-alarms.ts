import { RemovalPolicy, Stack, Stage } from 'aws-cdk-lib';
import * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';
import { type Account, targetOf } from './account';
import { allowAlarms } from './alarms';

/** A stack in us-east-1 for the alarms of CloudFront, which has its metrics only there. It is deployed after the stack of `owner`. */
export class EdgeAlarms extends Stack {
  /** Key for its topics. */
  readonly key: kms.Key;

  constructor(owner: Construct, config: Account) {
    const { stackName } = Stack.of(owner);
    super(Stage.of(owner), stackName + '-edge-alarms', { ...targetOf(config)('us-east-1'), crossRegionReferences: true });
    this.key = new kms.Key(this, 'Key', { enableKeyRotation: true, removalPolicy: RemovalPolicy.DESTROY });
    allowAlarms(this.key);
  }
}
