import { type CfnResource, RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as logs from 'aws-cdk-lib/aws-logs';
import * as opensearch from 'aws-cdk-lib/aws-opensearchservice';
import type { Construct } from 'constructs';
import { SEARCH_LOGS, SEARCH_TLS_POLICY } from '../constants';
import { Managed } from './managed';

export interface SearchProps {
  readonly name: string;
  readonly version: string;
  readonly instanceType: string;
  readonly nodes: number;
  readonly masters: number;
  readonly masterType?: string;
  /** True if IAM alone admits callers. Otherwise an administrator maps their roles, which AWS cannot undo. */
  readonly iamOnly?: boolean;
  /** Storage of each node, in GiB. */
  readonly storage: number;
  readonly vpc: ec2.IVpc;
  readonly availabilityZones: string[];
  readonly securityGroup: ec2.ISecurityGroup;
  readonly key: kms.IKey;
  readonly logsKey: kms.IKey;
  readonly logRetention: logs.RetentionDays;
}

/** An encrypted OpenSearch domain. Callers authenticate with IAM. The L2 construct is not used, because it sets policies with Lambda functions. */
export class Search extends Managed {
  constructor(scope: Construct, id: string, props: SearchProps) {
    super(scope, id);
    const { region, account } = Stack.of(this);
    const logGroup = new logs.LogGroup(this, 'Logs', {
      retention: props.logRetention,
      encryptionKey: props.logsKey,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    const logPolicy = new logs.ResourcePolicy(this, 'MayLog', {
      policyStatements: [
        new iam.PolicyStatement({
          principals: [new iam.ServicePrincipal('es.amazonaws.com')],
          actions: ['logs:CreateLogStream', 'logs:PutLogEvents'],
          resources: [logGroup.logGroupArn],
        }),
      ],
    });
    const administrators = props.iamOnly ? undefined : new iam.Role(this, 'Administrators', { assumedBy: new iam.AccountRootPrincipal() });
    const zones = props.availabilityZones.length;
    const domain = new opensearch.CfnDomain(this, 'Domain', {
      engineVersion: props.version,
      clusterConfig: {
        instanceType: props.instanceType,
        instanceCount: props.nodes,
        dedicatedMasterEnabled: props.masters > 0,
        ...(props.masters > 0 && { dedicatedMasterType: props.masterType ?? 'm7g.large.search', dedicatedMasterCount: props.masters }),
        zoneAwarenessEnabled: zones > 1,
        ...(zones > 1 && { zoneAwarenessConfig: { availabilityZoneCount: zones } }),
      },
      vpcOptions: {
        subnetIds: props.vpc.selectSubnets({
          subnetGroupName: 'isolated',
          availabilityZones: props.availabilityZones,
        }).subnetIds,
        securityGroupIds: [props.securityGroup.securityGroupId],
      },
      ebsOptions: { ebsEnabled: true, volumeType: 'gp3', volumeSize: props.storage },
      encryptionAtRestOptions: { enabled: true, kmsKeyId: props.key.keyId },
      nodeToNodeEncryptionOptions: { enabled: true },
      domainEndpointOptions: { enforceHttps: true, tlsSecurityPolicy: SEARCH_TLS_POLICY },
      advancedSecurityOptions: administrators && {
        enabled: true,
        anonymousAuthEnabled: false,
        internalUserDatabaseEnabled: false,
        masterUserOptions: { masterUserArn: administrators.roleArn },
      },
      softwareUpdateOptions: { autoSoftwareUpdateEnabled: true },
      accessPolicies: {
        Version: '2012-10-17',
        Statement: [
          {
            Effect: 'Allow',
            Principal: { AWS: 'arn:aws:iam::' + account + ':root' },
            Action: ['es:ESHttpDelete', 'es:ESHttpGet', 'es:ESHttpHead', 'es:ESHttpPost', 'es:ESHttpPut'],
            Resource: ['arn:aws:es:' + region + ':' + account + ':domain/*'],
          },
        ],
      },
      logPublishingOptions: Object.fromEntries(
        SEARCH_LOGS.filter((type) => !props.iamOnly || type !== 'AUDIT_LOGS').map((type) => [
          type,
          { enabled: true, cloudWatchLogsLogGroupArn: logGroup.logGroupArn },
        ]),
      ),
    });
    domain.applyRemovalPolicy(RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE);
    domain.addResourceDependency(logPolicy.node.defaultChild as CfnResource);
    this.links.ENDPOINT = 'https://' + domain.attrDomainEndpoint;
    this.grantBelow('Arn', domain.attrArn, '/*', 'The application chooses the names of indexes.');
    Validations.of(domain).acknowledge(
      {
        id: 'AwsSolutions-OS3',
        reason: 'The domain is in a VPC, and its security group admits only the callers.',
      },
      ...(props.masters === 0 ? [{ id: 'AwsSolutions-OS4', reason: 'The data nodes of the design elect the master.' }] : []),
      ...(zones === 1 ? [{ id: 'AwsSolutions-OS7', reason: 'The design has a single node.' }] : []),
    );
  }
}
