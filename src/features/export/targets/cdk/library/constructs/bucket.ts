import { CfnOutput, Duration, Lazy, RemovalPolicy, Stack, Validations } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';
import type * as kms from 'aws-cdk-lib/aws-kms';
import * as s3 from 'aws-cdk-lib/aws-s3';
import type { Construct } from 'constructs';
import { Managed, type ManagedRole } from './managed';

export interface BucketProps {
  readonly key: kms.IKey;
  readonly logs: s3.IBucket;
  readonly logPrefix: string;
  readonly transitions: { readonly days: number; readonly to: s3.StorageClass }[];
  /** The age in days at which an object becomes an old version. */
  readonly expirationDays?: number;
  /** Retention of overwritten and deleted objects, in days. */
  readonly noncurrentDays: number;
  /** True if CloudFront must decrypt its objects. A `BucketReader` admits each distribution. */
  readonly readByCdn?: boolean;
  /** Object Lock retention, in days: nobody can delete a new object earlier, not even the root user. */
  readonly lockDays?: number;
  /** Enables Object Lock. S3 cannot disable it. */
  readonly objectLock?: boolean;
  /** True if it reports its changes to EventBridge. */
  readonly sendsEvents?: boolean;
  /** Lets everyone get its objects. It then uses the keys of S3, and accepts but ignores public ACLs. */
  readonly publicRead?: boolean;
  /** Methods that browsers may send. No cookie authorizes a request, so any origin may send one. */
  readonly corsMethods?: (keyof typeof s3.HttpMethods)[];
  /** Fixed name, for a bucket that other stacks refer to before it exists. */
  readonly bucketName?: string;
  /** The bucket in another region that its objects are replicated to, and the KMS key of that region. */
  readonly replicateTo?: { readonly bucket: string; readonly keyArn: string };
}

/** The interface of the role `bucket`. Its variable for callers is `BUCKET`. */
export interface BucketRole extends ManagedRole {
  /** Regional domain name, for CloudFront. */
  readonly domainName: string;
  /** Changes with its bucket policy, so that each `BucketReader` adds its statement again. */
  readonly policyDigest?: string;
}

/** Anonymous readers cannot use a KMS key. Only the bucket policy opens the objects. */
const PUBLIC_OBJECTS: s3.BucketProps = {
  encryption: s3.BucketEncryption.S3_MANAGED,
  encryptionKey: undefined,
  bucketKeyEnabled: false,
  blockPublicAccess: new s3.BlockPublicAccess({
    blockPublicAcls: false,
    blockPublicPolicy: false,
    ignorePublicAcls: true,
    restrictPublicBuckets: false,
  }),
  objectOwnership: s3.ObjectOwnership.BUCKET_OWNER_PREFERRED,
};

/** An S3 bucket: encrypted, versioned, and private by default. */
export class Bucket extends Managed implements BucketRole {
  override readonly holdsObjects = true;
  /** Domain name of the bucket as a CloudFront origin. */
  readonly domainName: string;
  readonly policyDigest: string;

  constructor(scope: Construct, id: string, props: BucketProps) {
    super(scope, id);
    const bucket = new s3.Bucket(this, 'Bucket', {
      bucketName: props.bucketName,
      encryption: s3.BucketEncryption.KMS,
      encryptionKey: props.key,
      bucketKeyEnabled: true,
      blockPublicAccess: s3.BlockPublicAccess.BLOCK_ALL,
      objectOwnership: s3.ObjectOwnership.BUCKET_OWNER_ENFORCED,
      ...(props.publicRead && PUBLIC_OBJECTS),
      enforceSSL: true,
      versioned: true,
      serverAccessLogsBucket: props.logs,
      serverAccessLogsPrefix: props.logPrefix,
      removalPolicy: RemovalPolicy.RETAIN_ON_UPDATE_OR_DELETE,
      objectLockEnabled: props.objectLock,
      ...(props.lockDays !== undefined && {
        objectLockDefaultRetention: s3.ObjectLockRetention.compliance(Duration.days(props.lockDays)),
      }),
      cors: props.corsMethods && [
        {
          allowedOrigins: ['*'],
          allowedMethods: props.corsMethods.map((method) => s3.HttpMethods[method]),
          allowedHeaders: ['*'],
          exposedHeaders: ['ETag'],
          maxAge: 7200,
        },
      ],
      lifecycleRules: [
        {
          transitions: props.transitions.map(({ days, to }) => ({
            storageClass: to,
            transitionAfter: Duration.days(days),
          })),
          ...(props.expirationDays !== undefined && { expiration: Duration.days(props.expirationDays) }),
          noncurrentVersionExpiration: Duration.days(props.noncurrentDays),
          abortIncompleteMultipartUploadAfter: Duration.days(7),
        },
      ],
    });
    this.domainName = bucket.bucketRegionalDomainName;
    if (props.sendsEvents) {
      // The property of the construct would deploy a Lambda function for this setting.
      (bucket.node.defaultChild as s3.CfnBucket).notificationConfiguration = { eventBridgeConfiguration: { eventBridgeEnabled: true } };
    }
    if (props.publicRead) {
      bucket.addToResourcePolicy(
        new iam.PolicyStatement({
          sid: 'PublicRead',
          principals: [new iam.StarPrincipal()],
          actions: ['s3:GetObject'],
          resources: [bucket.arnForObjects('*')],
        }),
      );
      Validations.of(bucket).acknowledge({ id: 'AwsSolutions-S2', reason: 'The design lets everyone read its objects.' });
    }
    if (props.replicateTo) replicate(bucket, props.key, props.replicateTo);
    if (props.readByCdn) {
      // A key that named a distribution would depend on it, in a cycle. CloudFront uses the key only for objects that the bucket lets it read.
      props.key.addToResourcePolicy(
        new iam.PolicyStatement({
          sid: 'Cdn',
          principals: [new iam.ServicePrincipal('cloudfront.amazonaws.com')],
          actions: ['kms:Decrypt'],
          resources: ['*'],
          conditions: {
            ArnLike: { 'aws:SourceArn': 'arn:aws:cloudfront::' + Stack.of(this).account + ':distribution/*' },
          },
        }),
      );
    }
    this.policyDigest = Lazy.string({ produce: () => digestPolicy(bucket) });
    this.key = props.key;
    this.links.BUCKET = bucket.bucketName;
    this.arns.push(bucket.bucketArn);
    this.resources.push(bucket.bucketArn);
    this.grantBelow('Arn', bucket.bucketArn, '/*', 'The application chooses the names of objects.');
  }
}

/** A checksum, which only has to change with the policy. */
function digestPolicy(bucket: s3.Bucket): string {
  const text = JSON.stringify(Stack.of(bucket).resolve(bucket.policy?.document ?? {}));
  return String(text.split('').reduce((sum, character) => (sum * 65_599 + character.charCodeAt(0)) % 2_147_483_647, 0));
}

/** The command that replicates the existing objects. CloudFormation has no resource for this job. */
function batchCommand(bucket: s3.Bucket, role: iam.Role): string {
  const { region, account } = Stack.of(bucket);
  const filter = { EligibleForReplication: true, ObjectReplicationStatuses: ['NONE', 'FAILED'] };
  const objects = { S3JobManifestGenerator: { SourceBucket: bucket.bucketArn, EnableManifestOutput: false, Filter: filter } };
  return [
    'aws s3control create-job --region ' + region + ' --account-id ' + account + ' --role-arn ' + role.roleArn,
    '--priority 1 --no-confirmation-required --report Enabled=false',
    "--operation '" + JSON.stringify({ S3ReplicateObject: {} }) + "'",
    "--manifest-generator '" + JSON.stringify(objects) + "'",
  ].join(' ');
}

/** Replicates new objects to a bucket in another region, within the 15 minutes of S3 Replication Time Control. */
function replicate(bucket: s3.Bucket, key: kms.IKey, to: { readonly bucket: string; readonly keyArn: string }): void {
  const stack = Stack.of(bucket);
  const cfn = bucket.node.defaultChild as s3.CfnBucket;
  const destination = 'arn:aws:s3:::' + to.bucket;
  const role = new iam.Role(bucket, 'Replication', {
    assumedBy: new iam.CompositePrincipal(
      new iam.ServicePrincipal('batchoperations.s3.amazonaws.com'),
      new iam.ServicePrincipal('s3.amazonaws.com'),
    ),
  });
  new CfnOutput(bucket, 'BatchReplication', {
    value: batchCommand(bucket, role),
    description: 'Command for S3 Batch Replication, which copies the objects that are older than the replication.',
  });
  const may = (actions: string[], resources: string[]): void => {
    role.addToPrincipalPolicy(new iam.PolicyStatement({ actions, resources }));
  };
  may(['s3:GetReplicationConfiguration', 's3:ListBucket', 's3:PutInventoryConfiguration'], [bucket.bucketArn]);
  may(
    [
      's3:GetObjectLegalHold',
      's3:GetObjectRetention',
      's3:GetObjectVersionAcl',
      's3:GetObjectVersionForReplication',
      's3:GetObjectVersionTagging',
      's3:InitiateReplication',
    ],
    [bucket.bucketArn + '/*'],
  );
  may(['s3:ReplicateDelete', 's3:ReplicateObject', 's3:ReplicateTags'], [destination + '/*']);
  may(['kms:Decrypt'], [key.keyArn]);
  // With Bucket Keys, S3 also decrypts with the key of the copy.
  may(['kms:Decrypt', 'kms:Encrypt', 'kms:GenerateDataKey'], [to.keyArn]);
  const named = stack.resolve(to.bucket) as { 'Fn::Join': [string, (string | { Ref: string })[]] };
  const text = named['Fn::Join'][1].map((part) => (typeof part === 'string' ? part : '<' + part.Ref + '>')).join('');
  Validations.of(role).acknowledge(
    {
      id: 'AwsSolutions-IAM5[Resource::<' + stack.getLogicalId(cfn) + '.Arn>/*]',
      reason: 'The application chooses the names of objects.',
    },
    {
      id: 'AwsSolutions-IAM5[Resource::arn:aws:s3:::' + text + '/*]',
      reason: 'Replicas have the names of their objects.',
    },
  );
  cfn.replicationConfiguration = {
    role: role.roleArn,
    rules: [
      {
        id: 'recovery',
        status: 'Enabled',
        priority: 0,
        filter: { prefix: '' },
        deleteMarkerReplication: { status: 'Enabled' },
        sourceSelectionCriteria: { sseKmsEncryptedObjects: { status: 'Enabled' } },
        destination: {
          bucket: destination,
          storageClass: 'STANDARD',
          encryptionConfiguration: { replicaKmsKeyId: to.keyArn },
          metrics: { status: 'Enabled', eventThreshold: { minutes: 15 } },
          replicationTime: { status: 'Enabled', time: { minutes: 15 } },
        },
      },
    ],
  };
}
