import { RemovalPolicy, SecretValue, Stack, Validations } from 'aws-cdk-lib';
import * as ec2 from 'aws-cdk-lib/aws-ec2';
import type * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as secretsmanager from 'aws-cdk-lib/aws-secretsmanager';
import * as cr from 'aws-cdk-lib/custom-resources';
import type { Construct } from 'constructs';
import { CLOUDFRONT_PREFIX_LIST_NAME, PASSWORD_LENGTH } from '../constants';

interface Deployment {
  readonly namePrefix: string;
  readonly environment: string;
}

export interface OriginTokenProps {
  readonly config: Deployment;
  readonly key: kms.IKey;
  /** The other regions whose stacks read the token. */
  readonly replicaRegions?: string[];
}

/** The name is fixed, so that the stacks of each region find their replica without a reference. */
function secretName({ namePrefix, environment }: Deployment): string {
  return namePrefix + '-' + environment + '-origin-token';
}

/** The token that tells the distributions of this app from all others. Load balancers behind them require it in a header. */
export class OriginToken extends secretsmanager.Secret {
  constructor(scope: Construct, id: string, props: OriginTokenProps) {
    super(scope, id, {
      secretName: secretName(props.config),
      description: 'Token of CloudFront for its origins',
      encryptionKey: props.key,
      replicaRegions: props.replicaRegions?.map((region) => ({ region })),
      generateSecretString: { passwordLength: PASSWORD_LENGTH, excludePunctuation: true },
      removalPolicy: RemovalPolicy.DESTROY,
    });
    Validations.of(this).acknowledge({
      id: 'AwsSolutions-SMG4',
      reason: 'Distributions and listeners read the token only during a deployment.',
    });
  }
}

/** A dynamic reference to the token. CloudFormation resolves it, so no template contains the value. */
export function readOriginToken(config: Deployment): string {
  return SecretValue.secretsManager(secretName(config)).unsafeUnwrap();
}

/** Allows connections from the addresses of CloudFront. */
export function allowFromCloudFront(to: ec2.SecurityGroup, port: number, reason: string): void {
  const stack = Stack.of(to);
  const lookup = (stack.node.tryFindChild('CloudFrontPrefixList') as cr.AwsCustomResource | undefined) ?? lookUpPrefixList(stack);
  to.addIngressRule(ec2.Peer.prefixList(lookup.getResponseField('PrefixLists.0.PrefixListId')), ec2.Port.tcp(port), reason);
}

/** The list has another ID in each region. A lookup during the synthesis would need credentials, so a custom resource asks EC2. */
function lookUpPrefixList(stack: Stack): cr.AwsCustomResource {
  const lookup = new cr.AwsCustomResource(stack, 'CloudFrontPrefixList', {
    onUpdate: {
      service: 'EC2',
      action: 'describeManagedPrefixLists',
      parameters: { Filters: [{ Name: 'prefix-list-name', Values: [CLOUDFRONT_PREFIX_LIST_NAME] }] },
      outputPaths: ['PrefixLists.0.PrefixListId'],
      physicalResourceId: cr.PhysicalResourceId.of('cloudfront'),
    },
    policy: cr.AwsCustomResourcePolicy.fromSdkCalls({ resources: cr.AwsCustomResourcePolicy.ANY_RESOURCE }),
    installLatestAwsSdk: false,
  });
  Validations.of(lookup).acknowledge({
    id: 'AwsSolutions-IAM5[Resource::*]',
    reason: 'IAM cannot limit the description of prefix lists to one resource.',
  });
  Validations.of(lookup.grantPrincipal as iam.Role).acknowledge({
    id: 'AwsSolutions-IAM4[Policy::arn:<AWS::Partition>:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole]',
    reason: 'The function of the CDK for custom resources writes its logs with this policy.',
  });
  return lookup;
}
