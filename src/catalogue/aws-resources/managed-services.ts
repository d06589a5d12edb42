/**
 * Plans of managed services, except ECS, load balancers, ElastiCache and RDS. Each service has its own type, with `is` as the discriminant. As in the
 * rest of the plan, the data is plain: names give the unit of a duration, and storage is in GiB.
 */
import type { ScheduleRunLoad } from '../contracts/schedule.js';
import type { RequestMatch, Selection } from '../plan-parts/request-match.js';
import type { Dependency, ExternalCall, FirewallPlan, RemoteResource, Origin, Parameter, StandInImage, Paired } from './plan-parts.js';
import type { ContainerProgram } from '../contracts/program.js';
import type { TableKey } from '../plan-parts/table-keys.js';

export type ManagedPlan =
  | TablePlan
  | BucketPlan
  | FileSystemPlan
  | VolumePlan
  | QueuePlan
  | FanOutPlan
  | StreamPlan
  | KafkaPlan
  | BrokerPlan
  | DocumentsPlan
  | GraphPlan
  | KeyspacePlan
  | SearchPlan
  | SparkPlan
  | FunctionPlan
  | BackupPlan
  | UsersPlan
  | SchedulePlan
  | GatewayPlan
  | CdnPlan
  | MetricsPlan
  | DashboardsPlan;

interface Managed {
  readonly origin: Origin;
  /** Its port inside the network; null for services that callers reach through the AWS API, with IAM permissions only. */
  readonly port: number | null;
}

/** The permissions of a caller on a managed service: IAM actions in alphabetical order. */
export interface UsePlan {
  readonly key: string;
  readonly actions: readonly string[];
}

/** A DynamoDB table. */
export interface TablePlan extends Managed {
  readonly is: 'table';
  readonly partitionKey: TableKey;
  readonly sortKey: TableKey | null;
  /** Provisioned capacity units; null for on-demand billing. */
  readonly capacity: { readonly read: number; readonly write: number } | null;
  /** The attribute with the time at which an item expires. Absent if no export has enabled a TTL. */
  readonly ttl?: { readonly attribute: string; readonly isEnabled: boolean };
  readonly follows: RemoteResource | null;
  /** Keys of the regions with a replica. */
  readonly replicatesTo: readonly string[];
}

/** An S3 bucket. */
export interface BucketPlan extends Managed {
  readonly is: 'bucket';
  readonly transitions: readonly { readonly days: number; readonly to: 'STANDARD_IA' | 'GLACIER_IR' | 'GLACIER' }[];
  /** The age in days at which an object becomes an old version; null if objects stay. */
  readonly expirationDays: number | null;
  /** Days for which overwritten and deleted objects are retained. */
  readonly noncurrentDays: number;
  /** Days for which nobody can change or delete a new object; null for no lock. */
  readonly lockDays: number | null;
  /** True if Object Lock is enabled. S3 cannot disable it. */
  readonly objectLock: boolean;
  readonly follows: RemoteResource | null;
  /** Buckets in other regions that its objects are replicated to. */
  readonly replicatesTo: readonly RemoteResource[];
  /** Absent if its changes start nothing. */
  readonly events?: readonly BucketEventPlan[];
  /** The methods of its CORS rule, in alphabetical order. Absent if browsers do not call it. */
  readonly corsMethods?: readonly string[];
  /** Set if everyone may get its objects. It then has the keys of S3, and accepts ACLs, of which it ignores the public ones. */
  readonly publicRead?: true;
}

/** An EventBridge rule that passes the changes of a bucket on. */
export interface BucketEventPlan {
  readonly key: string;
  /** Key of a function, a queue, a topic or a stream. */
  readonly target: string;
  /** The IAM action on the target. */
  readonly action: string;
  /** Patterns of EventBridge, one of which the key of an object must match. Empty for all objects. */
  readonly keys: readonly Readonly<Partial<Record<'prefix' | 'suffix' | 'wildcard', string>>>[];
  /** True if the target gets the `Records` of a notification of S3, instead of the event of EventBridge. */
  readonly sendsRecords: boolean;
  /** For a FIFO queue. */
  readonly messageGroup: string | null;
}

/** Days without access after which EFS can move a file. */
export type FileAge = 7 | 14 | 30 | 60 | 90 | 180 | 270 | 365;

/** An EFS file system. */
export interface FileSystemPlan extends Managed, Paired {
  readonly is: 'files';
  /** The `mount_path` and the `file_owner` of the design. */
  readonly mountPath?: string;
  readonly fileOwner?: number;
  /** Provisioned throughput in MiB per second; null for elastic throughput. */
  readonly throughput: number | null;
  /** Days without access before a file moves to the colder storage classes. */
  readonly cold: { readonly days: FileAge; readonly archive: FileAge | null } | null;
  readonly backup: boolean;
  readonly zones: readonly string[];
}

/** An EBS volume, with scheduled snapshots. */
export interface VolumePlan extends Managed {
  readonly is: 'volume';
  /** The volumes of its component. Each has a plan of its own. */
  readonly count: number;
  readonly type: 'gp3' | 'io2' | 'st1' | 'sc1';
  readonly size: number;
  readonly iops: number | null;
  /** MiB per second, for gp3 only. */
  readonly throughput: number | null;
  readonly zone: string;
  readonly snapshots: { readonly hours: SnapshotHours; readonly keep: number } | null;
}

/** The snapshot intervals of the Data Lifecycle Manager, in hours. */
export type SnapshotHours = 1 | 2 | 3 | 4 | 6 | 8 | 12 | 24;

/** An SQS queue. */
export interface QueuePlan extends Managed {
  readonly is: 'queue';
  readonly fifo: boolean;
  readonly retentionSeconds: number;
  readonly visibilitySeconds: number;
  /** Deliveries before a message goes to the dead-letter queue. */
  readonly maxReceives: number;
  /** Key of the dead-letter queue in the design; null when the export adds one. */
  readonly deadLetterQueue: string | null;
  /** True if the export adds a dead-letter queue. It stays with its messages when the design gets another one. */
  readonly deadLetters: boolean;
  /** Key of the consumer that keeps this queue when each one gets its own. */
  readonly consumer?: string;
  /** Set if publishers send to a topic. `added` is for a queue that is older than its topic. */
  readonly fanOut?: 'new' | 'added';
}

/** An SNS topic that copies each message to some queues. */
export interface FanOutPlan extends Managed {
  readonly is: 'topic';
  readonly fifo: boolean;
  readonly queues: readonly string[];
  /** The queues among them that get the notification of SNS around each message. Absent without any. */
  readonly enveloped?: readonly string[];
}

/** A Kinesis data stream. */
export interface StreamPlan extends Managed {
  readonly is: 'stream';
  readonly shards: number;
  readonly retentionHours: number;
  /** True if containers may register as consumers with their own throughput. */
  readonly enhancedFanOut: boolean;
  /** True if it has a queue for the positions of records that functions could not process. */
  readonly deadLetters: boolean;
}

/** An MSK cluster. */
export interface KafkaPlan extends Managed {
  readonly is: 'kafka';
  readonly version: string;
  /** The number of brokers, a multiple of the number of zones. */
  readonly brokers: number;
  readonly instance: string;
  readonly storage: number;
  readonly zones: readonly string[];
  /** Broker settings: the defaults for its topics. */
  readonly settings: readonly (readonly [string, string])[];
  readonly topics: readonly TopicPlan[];
  /** True if it has a topic for the messages that functions could not process. */
  readonly deadLetters: boolean;
}

/** A Kafka topic. */
export interface TopicPlan {
  readonly origin: Origin;
  readonly name: string;
  readonly partitions: number;
  /** Replicas of each partition, and how many of them must be in sync for a write. */
  readonly replication: number;
  readonly inSync: number;
  readonly settings: readonly (readonly [string, string])[];
}

/** A RabbitMQ broker of Amazon MQ. */
export interface BrokerPlan extends Managed {
  readonly is: 'broker';
  readonly version: string;
  readonly instance: string;
  readonly nodes: 1 | 3;
  /** The disk of each node, which follows from the instance type. */
  readonly storage: number;
  readonly zones: readonly string[];
  readonly username: string;
  /** Keys of the other queues whose messages it stores. */
  readonly queues: readonly string[];
}

/** The replication of a database cluster between regions. */
interface GlobalCluster extends Managed {
  /** The cluster that it replicates, until its own region takes over. */
  readonly follows: RemoteResource | null;
  /** Keys of the regions with a replica. */
  readonly replicatesTo: readonly string[];
}

/** A DocumentDB cluster. */
export interface DocumentsPlan extends GlobalCluster {
  readonly is: 'documents';
  readonly version: string;
  readonly family: string;
  readonly instances: number;
  readonly instanceClass: string;
  readonly backupDays: number;
  readonly parameters: readonly Parameter[];
}

/** A Neptune cluster. */
export interface GraphPlan extends GlobalCluster {
  readonly is: 'graph';
  readonly version: string;
  readonly family: string;
  readonly instances: number;
  readonly instanceClass: string;
  readonly backupDays: number;
}

/** A keyspace of Amazon Keyspaces, with its VPC endpoint. */
export interface KeyspacePlan extends Managed, Paired {
  readonly is: 'keyspace';
  /** True if it has the endpoint. A network can have only one with private DNS, so its keyspaces share it. */
  readonly endpoint: boolean;
}

/** An OpenSearch domain. */
export interface SearchPlan extends Managed {
  readonly is: 'search';
  readonly version: string;
  readonly instance: string;
  readonly nodes: number;
  /** Dedicated master nodes; 0 for none. */
  readonly masters: number;
  readonly masterType: string;
  /** True for fine-grained access control, which AWS cannot disable. Without it, IAM alone decides. */
  readonly mapsRoles: boolean;
  readonly storage: number;
  readonly zones: readonly string[];
}

/** An EMR Serverless application. */
export interface SparkPlan extends Managed {
  readonly is: 'spark';
  readonly release: string;
  readonly type: 'Spark' | 'Hive';
  /** The limits for all jobs together: vCPUs, and memory in GiB. */
  readonly cpu: number;
  readonly memory: number;
  /** The permissions of its jobs. */
  readonly uses: readonly UsePlan[];
}

/** A Lambda function with a container image. */
export interface FunctionPlan extends Managed {
  readonly is: 'function';
  /** True if it calls only APIs of AWS and the internet. It then has no subnets and no security group. */
  readonly outsideVpc?: boolean;
  readonly program: ContainerProgram;
  /** Set if it runs a zip archive instead of an image. */
  readonly archive?: { readonly runtime: string; readonly handler: string };
  /** The layers of that archive. Absent without any. */
  readonly layers?: readonly LayerPlan[];
  /** Absent if the deployment chooses it. */
  readonly cpuArchitecture?: 'ARM64' | 'X86_64';
  /** Set if it runs the stand-in. */
  readonly standIn?: StandInImage;
  /** True if its variables have no room for the names that all targets share. */
  readonly lacksCommonNames?: boolean;
  readonly zones: readonly string[];
  readonly memory: number;
  readonly timeoutSeconds: number;
  /** Reserved concurrency, which is also its limit; null to share the concurrency of the account. */
  readonly reserved: number | null;
  /** Provisioned concurrency. */
  readonly provisioned: number;
  readonly calls: readonly Dependency[];
  /** Absent when it calls no external service. */
  readonly external?: readonly ExternalCall[];
  readonly uses: readonly UsePlan[];
  /** Queues, streams and topics whose messages invoke it. */
  readonly sources: readonly SourcePlan[];
  /** Retries of a failed asynchronous invocation; null when it gets none. */
  readonly asyncRetries: number | null;
}

/** A version of a layer in the region of its function. */
export interface LayerPlan {
  /** Null for the account of the deployment. */
  readonly account: string | null;
  /** `NAME:VERSION` */
  readonly version: string;
}

/** An event source of a function. */
export interface SourcePlan {
  /** Key of a queue, a stream, or the Kafka cluster of a topic. */
  readonly key: string;
  /** Key of the topic; null for other sources than Kafka. */
  readonly topic: string | null;
  /** The name of the queue on a RabbitMQ broker. */
  readonly queue?: string;
  /** Most messages in one invocation. */
  readonly batchSize: number;
  /** For a `batch` of the design: the ID of its queue, and the longest wait for it. */
  readonly window?: { readonly queue: string; readonly seconds: number };
  /** True if the response of the function can name failed messages. */
  readonly reportsFailures: boolean;
  /** Most concurrent invocations; null without a limit. Only SQS has a setting for it. */
  readonly concurrency: number | null;
  /** For Kinesis and Kafka: the first record of a new source, and the retries before a record is skipped. */
  readonly stream: { readonly start: 'TRIM_HORIZON' | 'LATEST'; readonly retries: number } | null;
}

/** An AWS Backup plan. */
export interface BackupPlan extends Managed {
  readonly is: 'backup';
  /** Key of one of the backed-up components. The plan is in its region. */
  readonly home: string;
  /** Keys of the backed-up components. */
  readonly of: readonly string[];
  /** `cron(…)` */
  readonly schedule: string;
  /** Start window in minutes. */
  readonly startMinutes: number;
  readonly keepDays: number;
  /** Locks the vault in compliance mode: nobody can delete a backup before its retention ends. */
  readonly lock: boolean;
  /** The shortest retention that a locked vault accepts. It stays when `keepDays` rises. */
  readonly lockDays: number;
  /** The code of another region for copies; null for none. */
  readonly copyTo: string | null;
  /** The schedule of restore tests; null for none. */
  readonly restoreTest: string | null;
}

/** An Amazon Managed Service for Prometheus workspace. */
export interface MetricsPlan extends Managed {
  readonly is: 'metrics';
  readonly retentionDays: number;
}

/** An Amazon Managed Grafana workspace. */
export interface DashboardsPlan extends Managed {
  readonly is: 'boards';
  /** Keys of the Prometheus workspaces that it queries. */
  readonly reads: readonly string[];
}

/** A Cognito user pool, with a client for applications. */
export interface UsersPlan extends Managed {
  readonly is: 'users';
  /** True if multi-factor authentication is required. */
  readonly mfa: boolean;
  readonly tokenMinutes: number;
  /** True if sign-in, sign-up and password resets need IAM credentials. */
  readonly signed: boolean;
  readonly signUp: 'open' | 'closed';
  /** True if an email address is one user in any letter case. */
  readonly ignoresCase: boolean;
  /** The sender in Amazon SES; null for that of Cognito. */
  readonly sender: { readonly address: string; readonly domain: string } | null;
}

/** An EventBridge schedule that invokes a function, sends a message or starts tasks of ECS. */
export interface SchedulePlan extends Managed {
  readonly is: 'schedule';
  readonly home: string;
  /** Key of its target. */
  readonly target: string;
  /** `rate(…)` or `cron(…)`. Null for a single run that has a command instead of a schedule. */
  readonly expression: string | null;
  /** The run that its one task gets as variables. Null when a run is one request. */
  readonly run: ScheduleRunLoad | null;
  /** The interval of the expression; null for a single run. */
  readonly everySeconds: number | null;
  /** The retries of a request that AWS does not accept, and the time for them. */
  readonly delivery: { readonly retries: number; readonly seconds: number };
  /** The flexible time window in minutes; null to start on time. */
  readonly flexibleMinutes: number | null;
}

/** An API Gateway HTTP API. */
export interface GatewayPlan extends Managed {
  readonly is: 'gateway';
  readonly routes: readonly RoutePlan[];
  /** The limit in requests per second, and the burst limit. */
  readonly throttle: { readonly rate: number; readonly burst: number };
  /** The longest timeout of its routes. */
  readonly timeoutMs: number;
  /** True if it answers the CORS preflights of browsers itself. They have no credentials, and reach no target. */
  readonly answersPreflights: boolean;
  /** The version of the events that its functions get. */
  readonly payloadFormat: '1.0' | '2.0';
  /** A token, a Lambda authorizer of the owner, IAM permission, or null for none. `users` is the key of a user pool, or null for another provider. */
  readonly authorization:
    | { readonly by: 'tokens'; readonly users: string | null; readonly needsScope?: true }
    | { readonly by: 'function' }
    | { readonly by: 'iam' }
    | null;
}

export interface RoutePlan extends Selection {
  readonly key: string;
  readonly to: string;
  readonly on: 'balancer' | 'function';
  readonly timeoutMs: number;
  /** The header that gets the address of the client, for the rate limit of a load balancer. */
  readonly clientHeader: string | null;
}

/** A CloudFront distribution. */
export interface CdnPlan extends Managed {
  readonly is: 'cdn';
  /** Key of the origin in whose region its logs are stored. */
  readonly home: string;
  /** The first entry gets the requests that no path selects. */
  readonly origins: readonly CdnOriginPlan[];
  /** The headers in the cache key of services. */
  readonly keyHeaders: readonly string[];
  /** Seconds to cache an object when its origin sets no cache headers. */
  readonly ttl: number;
  /** True if services have a default TTL of 0, apart from their public routes. */
  readonly isOptIn: boolean;
  readonly compress: boolean;
  readonly firewall: FirewallPlan | null;
  /** Keys of the domains that point to it. */
  readonly domains: readonly string[];
}

export interface CdnRequest {
  readonly flow: string;
  /** Null for a flow without a path. */
  readonly match: RequestMatch | null;
  readonly response: 'public' | 'personal' | 'uncacheable';
  /** A `token` is one of OIDC, or an API key. */
  readonly credentials: 'session' | 'token' | null;
}

/** A name on the certificate of a load balancer: from a domain in the design, or from a variable. */
export type HostName = { readonly from: 'domain'; readonly domain: string; readonly subdomain?: string } | { readonly from: 'given' };

export interface CdnOriginPlan {
  /** Key for the distribution and the origin together. */
  readonly key: string;
  readonly to: string;
  readonly on: 'bucket' | 'balancer' | 'gateway';
  /** The key of the region of a bucket, if it is not that of `home`. */
  readonly region?: string;
  /** The name under which CloudFront calls a load balancer. */
  readonly name: HostName | null;
  readonly matches: readonly RequestMatch[];
  /** The routes whose responses may be cached; null for all paths. */
  readonly cachedPaths: readonly RequestMatch[] | null;
  /** The routes among `cachedPaths` whose responses are not cached. */
  readonly uncachedPaths: readonly RequestMatch[];
  /** Set if its name leads to a closed origin, which requires the token. */
  readonly getsToken?: true;
  /** Set if a function replaces `X-Forwarded-For` with the address of the viewer, for a rate limit. */
  readonly getsViewerAddress?: true;
  /** Seconds that CloudFront waits for an answer; null for a bucket. */
  readonly timeout: number | null;
  readonly grpc: boolean;
  /** The requests of the flows to a service. Empty with a TTL of 0. */
  readonly requests: readonly CdnRequest[];
  /** The replica of the bucket in another region, for failover. */
  readonly spare: RemoteResource | null;
}

/**
 * The region of certificates and web ACLs for CloudFront
 * (docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/cnames-and-https-requirements.html).
 */
export const EDGE_REGION = 'us-east-1';

/** True for database clusters that can be part of a global cluster. */
export function isCluster(plan: ManagedPlan): plan is DocumentsPlan | GraphPlan {
  return plan.is === 'documents' || plan.is === 'graph';
}

/** True for services that run in the network and have a security group. */
export function isInNetwork(plan: ManagedPlan): boolean {
  if (plan.is === 'function') return !plan.outsideVpc;
  return plan.port !== null || (plan.is === 'gateway' && plan.routes.some(({ on }) => on === 'balancer'));
}
