import { RemovalPolicy, Size } from 'aws-cdk-lib';
import type * as ec2 from 'aws-cdk-lib/aws-ec2';
import * as efs from 'aws-cdk-lib/aws-efs';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import type { Construct } from 'constructs';
import { FILE_OWNER } from '../constants';
import { Managed } from './managed';

export interface FileSystemProps {
  readonly vpc: ec2.IVpc;
  readonly availabilityZones: string[];
  readonly securityGroup: ec2.ISecurityGroup;
  readonly key: kms.IKey;
  /** Mount path in the containers of its callers. */
  readonly path: string;
  /** Provisioned throughput in MiB/s. Without it, the throughput is elastic. */
  readonly throughput?: number;
  readonly cold?: efs.LifecyclePolicy;
  readonly archive?: efs.LifecyclePolicy;
  /** Lets a replication overwrite the file system. */
  readonly replica?: boolean;
  /** Its replica in another region. */
  readonly replicateTo?: FileSystem;
}

/** An encrypted EFS file system with daily backups. */
export class FileSystem extends Managed {
  readonly files: efs.IFileSystem;
  readonly fileSystemId: string;
  /** ID of its replica in another region, for alarms. */
  readonly replicaId?: string;
  readonly accessPointId: string;
  readonly accessPointArn: string;

  constructor(scope: Construct, id: string, props: FileSystemProps) {
    super(scope, id);
    const files = new efs.FileSystem(this, 'Files', {
      vpc: props.vpc,
      // Mount targets are numbered in this order, so a zone at the end changes no existing one.
      vpcSubnets: {
        subnets: props.availabilityZones.flatMap((zone) => props.vpc.isolatedSubnets.filter((each) => each.availabilityZone === zone)),
      },
      securityGroup: props.securityGroup,
      encrypted: true,
      kmsKey: props.key,
      enableAutomaticBackups: true,
      // The policy has no statement that allows access, so only roles with permissions can mount the file system.
      allowAnonymousAccess: true,
      fileSystemPolicy: new iam.PolicyDocument({
        statements: [
          new iam.PolicyStatement({
            sid: 'EncryptedTransportOnly',
            effect: iam.Effect.DENY,
            principals: [new iam.AnyPrincipal()],
            actions: ['*'],
            conditions: { Bool: { 'aws:SecureTransport': 'false' } },
          }),
        ],
      }),
      ...(props.throughput === undefined
        ? { throughputMode: efs.ThroughputMode.ELASTIC }
        : {
            throughputMode: efs.ThroughputMode.PROVISIONED,
            provisionedThroughputPerSecond: Size.mebibytes(props.throughput),
          }),
      ...(props.cold && { lifecyclePolicy: props.cold }),
      ...(props.archive && { transitionToArchivePolicy: props.archive }),
      ...(props.replica && { replicationOverwriteProtection: efs.ReplicationOverwriteProtection.DISABLED }),
      ...(props.replicateTo && { replicationConfiguration: efs.ReplicationConfiguration.existingFileSystem(props.replicateTo.files) }),
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
    });
    // All clients use the same POSIX user and the same root directory.
    const owner = FILE_OWNER;
    const accessPoint = files.addAccessPoint('Access', {
      path: '/data',
      posixUser: { uid: owner, gid: owner },
      createAcl: { ownerUid: owner, ownerGid: owner, permissions: '0755' },
    });
    this.accessPointId = accessPoint.accessPointId;
    this.accessPointArn = accessPoint.accessPointArn;
    this.files = files;
    this.replicaId = props.replicateTo?.fileSystemId;
    this.fileSystemId = files.fileSystemId;
    this.links.PATH = props.path;
    this.arns.push(files.fileSystemArn);
    this.resources.push(files.fileSystemArn);
  }
}
