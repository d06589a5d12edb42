const SQL_STORE_NAMES = {
  postgres: 'PostgreSQL database',
  mysql: 'MySQL database',
  mariadb: 'MariaDB database',
  sqlserver: 'SQL Server database',
  aurora_postgres: 'PostgreSQL cluster of Aurora',
  aurora_mysql: 'MySQL cluster of Aurora',
} as const;

export type SqlStoreType = keyof typeof SQL_STORE_NAMES;

/** Types of resources with data, and their names in messages. AWS cannot convert one type into another. */
export const STORE_NAMES = {
  ...SQL_STORE_NAMES,
  valkey: 'Valkey cache',
  table: 'DynamoDB table',
  bucket: 'S3 bucket',
  files: 'EFS file system',
  volume: 'EBS volume',
  queue: 'standard SQS queue',
  fifo_queue: 'SQS FIFO queue',
  stream: 'Kinesis stream',
  kafka: 'MSK cluster',
  topic: 'Kafka topic',
  broker: 'RabbitMQ broker',
  documents: 'DocumentDB cluster',
  graph: 'Neptune cluster',
  keyspace: 'keyspace',
  search: 'OpenSearch domain',
  backup: 'backup vault',
  copies: 'vault with backup copies',
  users: 'Cognito user pool',
  metrics: 'Prometheus workspace',
  boards: 'Grafana workspace',
} as const;

export type StoreType = keyof typeof STORE_NAMES;

/** The instances of a relational database in its first export: one, one with read replicas, or several shards. They determine its names. */
export type DatabaseLayout = 'single' | 'replicated' | 'sharded';

/** Settings of a store that limit its later changes. */
export interface StoreSettings {
  /** GiB */
  readonly storage?: number;
  readonly shards?: number;
  /** The number of shards of a database that its callers get in the order of `shardOrder`. */
  readonly sortedAsText?: number;
  readonly replicas?: number;
  readonly brokers?: number;
  readonly partitions?: number;
  readonly zones?: readonly string[];
  readonly version?: string;
  readonly instance?: string;
  readonly databaseName?: string;
  /** For the CDK: whether a password that is part of a text has no punctuation. */
  readonly plainPassword?: boolean;
  /** Key of the database that it follows, or of the cluster of a topic. */
  readonly source?: string;
  readonly layout?: DatabaseLayout;
  readonly resharded?: boolean;
  readonly enterprise?: boolean;
  readonly clustered?: boolean;
  /** True for a cache without cluster mode that the export can migrate to it. */
  readonly migratable?: boolean;
  /** The node type of a cache before its migration to cluster mode. */
  readonly migratedFrom?: string;
  /** The node type of a primary before its global datastore was resized. */
  readonly joinedAs?: string;
  /** False for a Valkey group without data of its own. */
  readonly persistent?: boolean;
  /** True for a Valkey group with data that was exported as a cache, without its protections. */
  readonly unprotected?: boolean;
  /** Keys of the other queues whose messages it stores. */
  readonly queues?: readonly string[];
  readonly objectLock?: boolean;
  /** The shortest retention that the permanent lock of a vault accepts. */
  readonly lockDays?: number;
  /** True for a table whose TTL an export has enabled. */
  readonly hadTtl?: boolean;
  /** The POSIX user of a file system. Absent for the default. */
  readonly fileOwner?: number;
  readonly deadLetters?: boolean;
  /** A hash of the keys of a table. Absent for the default key. */
  readonly keys?: string;
  readonly consumer?: string;
  readonly fanOut?: 'new' | 'added';
  readonly endpoint?: boolean;
  /** True for a search domain without fine-grained access control. */
  readonly iamOnly?: boolean;
  /** True for a user pool whose email addresses are not case-sensitive. */
  readonly ignoresCase?: boolean;
  /** True if it has a replica in another region. */
  readonly replicated?: boolean;
}

/** A resource with data, as the manifest of an export lists it. */
export interface ExportedStore {
  readonly key: string;
  readonly component: string;
  readonly type: StoreType;
  /** `us-east-1` */
  readonly region: string;
  readonly settings: StoreSettings;
  /** True if it has left the design. It stays listed, because it can still exist, and the edit can be undone. */
  readonly removed?: boolean;
}

type StoreIdentity = Pick<ExportedStore, 'key' | 'type' | 'region'>;

export function isSameStore(one: StoreIdentity, other: StoreIdentity): boolean {
  return one.key === other.key && one.type === other.type && one.region === other.region;
}
