/** The modules that a Terraform export calls. A setting can replace each. */
export const TERRAFORM_ROLES = [
  'shared',
  'network',
  'existing_network',
  'access_logs',
  'cluster',
  'database_group',
  'dns',
  'firewall',
  'cdn',
  'gateway',
  'load_balancer',
  'service',
  'function',
  'sql_database',
  'aurora',
  'database_users',
  'cache',
  'table',
  'bucket',
  'queue',
  'topic',
  'kafka',
  'rabbitmq',
  'stream',
  'document_database',
  'graph_database',
  'keyspace',
  'search',
  'analytics',
  'file_system',
  'volume',
  'schedule',
  'user_pool',
  'prometheus',
  'grafana',
  'backup',
] as const;

export type TerraformRole = (typeof TERRAFORM_ROLES)[number];

export interface ModuleSource {
  readonly source: string;
  readonly version?: string | undefined;
}

/** The entry `terraform` of a configuration file. */
export interface TerraformSettings {
  readonly modules?: Readonly<Partial<Record<TerraformRole, ModuleSource>>>;
  /** The optional variables and outputs of the root, or `*` for all. */
  readonly expose?: readonly string[];
  readonly vpc?: 'new' | 'existing' | undefined;
}
