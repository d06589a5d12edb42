import type { Expectation } from '../../model/index.js';
import type { HostName, ManagedPlan, UsePlan } from './managed-services.js';
import type { PreviousExport } from '../plan-parts/previous-export.js';
import type { Dependency, ExternalCall, FirewallPlan, RemoteResource, Origin, Parameter, StandInImage, Paired } from './plan-parts.js';
import type { ConnectPlan } from './service-connect.js';
import type { TelemetryPlan } from './telemetry.js';
import type { ContainerProgram } from '../contracts/program.js';
import type { RequestMatch } from '../plan-parts/request-match.js';
import type { DatabaseLayout } from '../plan-parts/exported-stores.js';
import type { PlanNote } from '../plan-parts/note.js';
import type { MachinePlan } from '../plan-parts/container-sizes.js';
import type { Process } from '../plan-parts/process.js';
import type { RdsEngineName } from '../providers/aws/rds-engines.js';

export type { Dependency, FirewallPlan, RemoteResource as Followed, Origin, Parameter, Tag } from './plan-parts.js';

/**
 * The AWS resources of a design. The plan is decided once, and each exporter prints it. It contains facts about AWS, not Terraform or CDK text, and a
 * test compares the output of both exporters. The data is plain: durations are in seconds, memory is in MiB and storage in GiB, as on AWS.
 */
export interface Plan {
  readonly name: string;
  readonly title: string;
  /** The name of the design’s file, without its folder. */
  readonly source: string;
  /** The prefix of resource names: lower-case letters, digits and dashes, at most 24 characters. */
  readonly project: string;
  /** A prefix of at most 12 characters, for resources with a low length limit. */
  readonly short: string;
  /** The default of the setting `environment`, which follows the prefix in resource names. */
  readonly environment: string;
  /** The value of the tag `Project`, which a budget counts. Each environment of a design has its own. */
  readonly projectTag: string;
  /** The only system that it builds. Absent for the whole design. */
  readonly system?: string;
  /** The components that it leaves to others. They run as designed. */
  readonly unbuilt?: readonly Unbuilt[];
  /** Never empty. */
  readonly regions: readonly RegionPlan[];
  readonly domains: readonly DomainPlan[];
  /** The time and the steps of each manual recovery, with the id of the region that takes over. */
  readonly recoveries: readonly { readonly region: string; readonly steps: string }[];
  /** Peering connections between networks. */
  readonly peerings: readonly PeeringPlan[];
  /** The monthly budget; null without one in the design. */
  readonly budget: BudgetPlan | null;
  /** The resources of each component, in the order of the design. */
  readonly placements: readonly Placement[];
  /** Differences between the design and the export. Every one has a note. */
  readonly notes: readonly PlanNote[];
  /**
   * Key of the home region, whose resource names do not contain the region. It stays the same when regions are added. Null when the home region was
   * removed.
   */
  readonly home: string | null;
  /** Names for the next export. */
  readonly kept: PreviousExport;
}

export interface BudgetPlan {
  /** US dollars per month. */
  readonly dollars: number;
  /** The expectation in the design. */
  readonly text: string;
}

/** The region for global resources. */
export function homeOf({ home, regions }: Pick<Plan, 'home' | 'regions'>): RegionPlan | undefined {
  return regions.find(({ key }) => key === home) ?? regions[0];
}

/** The number of zones that a network has addresses for: more than any region has. */
export const MAX_ZONES = 6;

export interface Placement {
  readonly origin: Origin;
  /** A description of the resources, "ECS service on Fargate, 8 tasks"; null for components without any. */
  readonly built: string | null;
}

export interface RegionPlan {
  readonly key: string;
  /** Null when the design has no region. */
  readonly origin: Origin | null;
  /** `us-east-1` */
  readonly code: string;
  /** Quota of concurrent Lambda instances that the design assumes. */
  readonly functionQuota: number;
  readonly network: NetworkPlan;
  /** The source of its VPC. `optional`: an input, or else created. `given`: a required input. `none`: nothing runs in a VPC. */
  readonly vpc: 'optional' | 'given' | 'none';
  /** True if its private subnets reach the internet, through a NAT gateway in each zone. */
  readonly hasNat: boolean;
  readonly services: readonly ServicePlan[];
  readonly balancers: readonly BalancerPlan[];
  readonly caches: readonly CachePlan[];
  readonly databases: readonly DatabasePlan[];
  /** Databases in other regions that this region calls. */
  readonly distant: readonly DistantDatabase[];
  readonly managed: readonly ManagedPlan[];
  readonly alarms: readonly AlarmPlan[];
  /** The allowed connections. All others are blocked. */
  readonly access: readonly AccessRule[];
  readonly sharedGroups?: readonly SharedGroup[];
  /** The components that it only connects to. Calls, permissions and rules refer to their keys. */
  readonly connected?: readonly ConnectedPlan[];
  readonly offered?: readonly OfferedPlan[];
  /** The key of the input for the Service Connect namespace that it shares with other systems. */
  readonly namespace?: string;
  /** The DNS records that its takeover deletes. */
  readonly retirements?: readonly Retirement[];
}

/** An entry point of a standby region whose names also lead into the region that it replaces. */
export interface Retirement {
  readonly origin: Origin;
  readonly on: 'balancer' | 'gateway';
  /** The code of the region that it replaces. */
  readonly failedCode: string;
}

export type RegionResource =
  | { readonly as: 'service'; readonly plan: ServicePlan }
  | { readonly as: 'balancer'; readonly plan: BalancerPlan }
  | { readonly as: 'cache'; readonly plan: CachePlan }
  | { readonly as: 'database'; readonly plan: DatabasePlan }
  | { readonly as: 'managed'; readonly plan: ManagedPlan };

/** A component that exists already, or that is outside the exported system. */
export interface Unbuilt {
  readonly component: string;
  readonly reason: 'existing' | 'system';
  /** The system that exports it. */
  readonly system: string | null;
}

/** A component with an input in place of its resources. */
export interface ConnectedPlan {
  readonly origin: Origin;
  /** This and `resource` are null for a component without a counterpart on AWS. */
  readonly unbuilt: Unbuilt | null;
  /** As if it were built. A load balancer has only its targets in this export. */
  readonly resource: RegionResource | null;
  /** Keys of the services and functions that call it, and of the gateways that accept its tokens. */
  readonly callers: readonly string[];
  /** True if access rules name its security group. */
  readonly hasRules: boolean;
  /** True for a server or an entry point without `resource`. */
  readonly speaksHttp?: boolean;
}

/** A resource with an output for components that the export does not build. */
export interface OfferedPlan {
  /** A load balancer has only its targets outside this export. */
  readonly resource: RegionResource;
  readonly users: readonly Unbuilt[];
  /** True for a service that must start before all of them. */
  readonly startsFirst: boolean;
}

/** Default quota of the inbound rules of a security group, and of its outbound ones (docs.aws.amazon.com/vpc/latest/userguide/amazon-vpc-limits.html). */
export const RULES_PER_GROUP = 60;

/** A security group that several services and functions have besides their own. Rules refer to it as to a component. */
export interface SharedGroup {
  readonly origin: Origin;
  readonly members: readonly string[];
}

/** The response to an alarm: page the on-call engineer, create a ticket, or only show it. */
export type Severity = 'page' | 'ticket' | 'info';

/** The value of an alarm: a metric with a statistic, a query, or the sum of some metrics divided by the sum of others. */
export type AlarmMetric =
  | { readonly is: 'metric'; readonly namespace: string; readonly name: string; readonly statistic: string }
  /** `query` is for Metrics Insights. It ends with a `WHERE` clause, to which the printers add the dimensions of the resource. */
  | { readonly is: 'query'; readonly namespace: string; readonly name: string; readonly query: string }
  /** The sum of the means of some gauges. */
  | { readonly is: 'sum'; readonly namespace: string; readonly part: readonly string[] }
  | { readonly is: 'share'; readonly namespace: string; readonly part: readonly string[]; readonly of: readonly string[] };

/** A CloudWatch alarm for an alert or an expectation in the design, or a default alarm. */
export interface AlarmPlan {
  readonly key: string;
  readonly origin: Origin;
  /** Key of the monitored component. */
  readonly watches: string;
  readonly description: string;
  /** Parts with one alarm each: shards, nodes or brokers. Null for a single alarm. */
  readonly parts: readonly string[] | null;
  /** The single monitored part: the key of a service behind a load balancer, the read replicas of a database, or a dead-letter queue. */
  readonly part: string | null;
  readonly reading: AlarmMetric;
  readonly comparison: 'GreaterThanThreshold' | 'GreaterThanOrEqualToThreshold' | 'LessThanThreshold' | 'LessThanOrEqualToThreshold';
  readonly threshold: number;
  readonly periodSeconds: number;
  /** Consecutive periods above or below the threshold. */
  readonly periods: number;
  /** Set if a period without data raises it, or keeps its state. AWS reports no count while there are no requests. */
  readonly withoutData?: 'breaching' | 'ignore';
  /** For the lag of a copy: the store at the other end, and the code of its region. */
  readonly partner?: { readonly key: string; readonly code: string };
  /** The conditions that should raise it, when each is about one flow of an entry with several. */
  readonly ofSharedEntry?:
    | readonly (Pick<Expectation, 'text' | 'metric' | 'comparison' | 'limit'> & {
        readonly flow: string;
        readonly entry: string;
      })[]
    | undefined;
  readonly severity: Severity;
}

/** The `part` of alarms for read replicas. */
export const READ_REPLICAS = 'read_replicas';

/** The names of the read replicas: the shard, if there are several, and a number. */
export function readReplicas({ shards, replicas }: Pick<DatabasePlan, 'shards' | 'replicas'>): string[] {
  const numbers = Array.from({ length: replicas }, (_, index) => String(index + 1));
  return shards.length === 1 ? numbers : shards.flatMap((shard) => numbers.map((number) => `${shard}-${number}`));
}

/** The `part` of alarms for a dead-letter queue. */
export const DEAD_LETTERS = 'dead_letters';

/** The severity of budget notifications. */
export const BUDGET_SEVERITY: Severity = 'ticket';

/** The severities that need a topic in a region. */
export function severitiesOf({ alarms }: RegionPlan, budget: BudgetPlan | null): Severity[] {
  return [...new Set([...alarms.map(({ severity }) => severity), ...(budget ? [BUDGET_SEVERITY] : [])])];
}

export interface NetworkPlan {
  readonly cidr: string;
  /** The number of bits by which the prefix of a subnet is longer than that of the network. */
  readonly subnetBits: number;
  /** The zones, such as `us-east-1a`. Load balancers and databases need at least two. */
  readonly zones: readonly string[];
}

export type Party =
  | { readonly party: 'internet' }
  /** The addresses from which CloudFront calls origins. */
  | { readonly party: 'cloudfront' }
  | { readonly party: 'component'; readonly key: string }
  /** All addresses in the network of a region. */
  | { readonly party: 'region'; readonly key: string };

/** A peering connection between two networks, with the keys of their regions. */
export interface PeeringPlan {
  /** The region that requests the connection. */
  readonly from: string;
  readonly to: string;
  /** The directions of calls, from services to databases. */
  readonly ways: readonly { readonly from: string; readonly to: string }[];
}

export interface DistantDatabase {
  readonly region: string;
  readonly database: DatabasePlan;
}

export interface AccessRule {
  readonly from: Party;
  readonly to: Party;
  readonly port: number;
  /** The reason, in characters that the description of a security group allows. */
  readonly reason: string;
}

/** An ECS service. */
export interface ServicePlan {
  readonly origin: Origin;
  readonly program: ContainerProgram;
  /** Set if it runs the stand-in. */
  readonly standIn?: StandInImage;
  readonly port: number;
  /** CPU units: 1024 per vCPU. */
  readonly cpu: number;
  readonly memory: number;
  /** MiB that `/tmp` and each folder of `writable` can take of that memory. */
  readonly tmpfs: number;
  /** The instance type of each task; null for Fargate. */
  readonly machine: MachinePlan | null;
  /** The share of its tasks on Spot, in whole percent. It is 1 with a `machine`, and absent in place of 0. */
  readonly spot?: number;
  readonly count: number;
  readonly scaling: ScalingPlan | null;
  /** The size after its region has taken over; null when it already has that size. */
  readonly takeOver: { readonly count: number; readonly scaling: ScalingPlan | null } | null;
  readonly zones: readonly string[];
  /** Seconds for a stopping task to finish its requests. */
  readonly stopTimeout: number;
  /** The shortest grace period of health checks, in seconds; null without a load balancer in front. */
  readonly grace: number | null;
  /** `lifecycleOf` has its settings of ECS. */
  readonly process?: Process;
  /** True if other services call it by name. */
  readonly discoverable: boolean;
  /** The `health_path` that its own health check command can request. */
  readonly healthPath?: string;
  /** Set for a worker that others call by name, and whose design states no port. */
  readonly mayNotListen?: true;
  /** It applies only to a discoverable service. */
  readonly connect: ConnectPlan;
  /** Absent without sidecars. */
  readonly telemetry?: TelemetryPlan;
  /** Its callees. Containers get their addresses as environment variables. */
  readonly calls: readonly Dependency[];
  /** Absent when it calls no external service. */
  readonly external?: readonly ExternalCall[];
  /** Its permissions on managed services. */
  readonly uses: readonly UsePlan[];
  /** Services that must start first: its callees, except those that depend on it. */
  readonly after: readonly string[];
  /** Set if schedules start its tasks. It has a task definition, and no ECS service. */
  readonly scheduled?: true;
}

export interface ScalingPlan {
  readonly min: number;
  readonly max: number;
  /** Target CPU utilisation in percent. */
  readonly target: number;
  readonly cooldown: number;
  /** Other signals, for each task. With `isOnly`, the CPU utilisation counts only when AWS has none of them. */
  readonly signals?: { readonly requestsPerMinute?: number; readonly lag?: number; readonly isOnly: boolean };
}

export interface BalancerPlan {
  readonly origin: Origin;
  /** An Application or a Network Load Balancer. */
  readonly type: 'application' | 'network';
  readonly public: boolean;
  /** Set for a closed origin: its addresses are public, but it admits only the distributions of the export. */
  readonly isCdnOnly?: true;
  readonly zones: readonly string[];
  readonly listener: { readonly port: number; readonly protocol: 'HTTPS' | 'HTTP' | 'TLS' | 'TCP' };
  /** Seconds without data after which it closes a connection, and so the longest wait for an answer. */
  readonly idleTimeout: number;
  /** True if a TLS listener offers HTTP/2 to its clients. */
  readonly alpn: boolean;
  /** True to redirect HTTP on port 80 to the listener. */
  readonly redirect: boolean;
  /** The certificate: created for domains and validated in their hosted zones, given as a variable, or none. */
  readonly certificate:
    | { readonly from: 'domains'; readonly domains: readonly string[]; readonly subdomain?: string }
    | { readonly from: 'given' }
    | null;
  /** The name under which programs call it with TLS. Absent if they get its DNS name on AWS. */
  readonly host?: HostName;
  /** The first entry gets the requests that no path selects. */
  readonly targets: readonly TargetPlan[];
  readonly firewall: FirewallPlan | null;
  /** Authentication with OpenID Connect. `users` is the key of a user pool, or null for a provider outside the design. */
  readonly signIn: { readonly users: string | null } | null;
  /** Set if its listener verifies the certificates of clients. */
  readonly mutualTls?: true;
  /** True for access logs. Network Load Balancers have them for TLS only. */
  readonly logs: boolean;
}

export interface TargetPlan {
  /** Key for the load balancer and the service together. */
  readonly key: string;
  readonly service: string;
  readonly port: number;
  readonly protocol: 'HTTP' | 'HTTPS' | 'TCP' | 'TLS';
  readonly version: 'HTTP1' | 'HTTP2' | 'GRPC';
  /** Its listener rules. Those of a target with a weight forward to all targets with weights. */
  readonly matches: readonly RequestMatch[];
  /** Its weight, if requests are split by weight; null when paths select the target. */
  readonly weight: number | null;
  readonly algorithm: 'round_robin' | 'least_outstanding_requests' | 'weighted_random' | null;
  readonly stickiness: 'cookie' | 'source_ip' | null;
  /** Lifetime of the cookie. */
  readonly stickySeconds: number;
  /** True if tasks with many errors get fewer requests. */
  readonly mitigatesAnomalies: boolean;
  readonly drain: number;
  readonly health: TargetHealth;
}

export interface TargetHealth {
  /** Null for a TCP health check. */
  readonly path: string | null;
  /** The status codes of HTTP or gRPC that pass. */
  readonly codes: string | null;
  readonly interval: number;
  readonly timeout: number;
  readonly healthy: number;
  readonly unhealthy: number;
}

export interface CachePlan extends Paired {
  readonly origin: Origin;
  readonly engine: 'valkey' | 'memcached';
  readonly version: string;
  /** Parameter group family. */
  readonly family: string;
  readonly nodeType: string;
  /** The type for a small environment that its region offers. */
  readonly smallType?: string | undefined;
  readonly port: number;
  /** Shards of a replication group; nodes of a Memcached cluster. */
  readonly shards: number;
  /** True for cluster mode. It stays on when one shard is left. */
  readonly clustered: boolean;
  /** For a cache that was created without cluster mode and has it now: its node type before the migration. */
  readonly migratedFrom?: string;
  /** For the primary of a global datastore that was resized: the node type with which it joined. */
  readonly joinedAs?: string;
  /** Replicas of each shard; 0 for Memcached. */
  readonly replicas: number;
  readonly multiAz: boolean;
  readonly parameters: readonly Parameter[];
  /** Values that both exports pass unchanged. `maintenance_window` is that variable of the Terraform module, and the prop `maintenanceWindow` in the CDK. */
  readonly inputs: Readonly<Record<string, string | number | boolean | undefined>>;
  /** Retention of snapshots in days; 0 for no snapshots. */
  readonly snapshots: number;
  /** False for a cache whose entries all exist elsewhere too. */
  readonly holdsData: boolean;
  /** Keys of the other queues whose messages it stores. */
  readonly queues: readonly string[];
}

export interface DatabasePlan {
  readonly origin: Origin;
  /** The way in which it gets its tables. A `run` is a single run of the design. Absent when the design states none. */
  readonly migration?: 'run' | 'at_start' | 'manual';
  readonly engine: RdsEngineName;
  readonly version: string;
  readonly family: string;
  /** `db.m7g.large` */
  readonly instanceClass: string;
  /** The range of the capacity of Serverless v2. */
  readonly acu?: { readonly min: number; readonly max: number };
  /** The type for a small environment that its region offers. */
  readonly smallType?: string | undefined;
  readonly port: number;
  readonly username: string;
  /** The initial database; null for engines without one (SQL Server). */
  readonly databaseName: string | null;
  /** Set if its password is part of a text, such as a URL. False if the CDK has generated it with punctuation before. */
  readonly plainPassword?: boolean;
  /** The names of the shards: `1`, `2`, … An unsharded database has one. */
  readonly shards: readonly string[];
  /** The number of shards that keep the order of an earlier export, for `shardOrder`. */
  readonly sortedAsText: number;
  readonly layout: DatabaseLayout;
  /** True if it has changed between one shard and several since its first export. */
  readonly resharded: boolean;
  /** Read replicas of each shard. */
  readonly replicas: number;
  readonly multiAz: boolean;
  /** GiB of each instance; 0 for Aurora. */
  readonly storage: number;
  /** The limit of storage autoscaling; null without it. */
  readonly maxStorage: number | null;
  readonly backupDays: number;
  readonly parameters: readonly Parameter[];
  readonly logs: readonly string[];
  readonly iamAuthentication: boolean;
  /** The users of its callers, as the design wants them. */
  readonly logins: 'generated' | 'master' | 'own';
  /** The names of the users that the deployment creates. Absent without any, and for a follower. */
  readonly users?: readonly string[];
  readonly insights: boolean;
  /** The database in another region that it replicates, until its own region takes over. */
  readonly follows: RemoteResource | null;
  /** True if its callers write to the source of the replication until its own region takes over. This is the case when both regions serve. */
  readonly forwards: boolean;
  /** Keys of the regions with a replica. */
  readonly replicatesTo: readonly string[];
  /** Keys of the other regions that call it. */
  readonly calledFrom: readonly string[];
}

/** A Route 53 hosted zone. */
export interface DomainPlan {
  readonly origin: Origin;
  /** The domain name; null when it must be set as a variable. */
  readonly name: string | null;
  readonly records: readonly RecordPlan[];
}

/** The domains that point to a component. */
export function domainsTo({ domains }: Pick<Plan, 'domains'>, key: string): DomainPlan[] {
  return domains.filter(({ records }) => records.some(({ to }) => to === key));
}

export interface RecordPlan {
  readonly key: string;
  /** The label before the domain. Absent for the domain itself. */
  readonly subdomain?: string;
  /** The set identifier of records with the same name; null for a single record. */
  readonly identifier: string | null;
  /** Key of its target. */
  readonly to: string;
  readonly on: 'balancer' | 'cdn' | 'gateway';
  readonly routing:
    | { readonly policy: 'simple' }
    | { readonly policy: 'weighted'; readonly weight: number }
    | { readonly policy: 'latency'; readonly region: string }
    | { readonly policy: 'geolocation'; readonly continent: Continent | null }
    | { readonly policy: 'failover'; readonly role: 'PRIMARY' | 'SECONDARY' };
  readonly health: RecordHealth | null;
  /** Keys of the standby regions after whose takeover it must not exist. */
  readonly retiredBy?: readonly string[];
}

/** A continent code of Route 53. Null is the default location. */
export type Continent = 'AF' | 'AS' | 'EU' | 'NA' | 'OC' | 'SA';

export interface RecordHealth {
  readonly protocol: 'HTTPS' | 'HTTP' | 'TCP';
  readonly port: number;
  readonly path: string | null;
  readonly interval: 10 | 30;
  readonly failures: number;
}
