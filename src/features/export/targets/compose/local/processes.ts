// The format of `local/processes.json`, which src/hosts/local-run reads.

export type LocalProgram = 'haproxy' | 'nginx' | 'postgres' | 'redis' | 'epmd' | 'rabbitmq' | 'minio' | 'stand-in';

export interface LocalProcess {
  readonly name: string;
  /** Null for a program of the user. */
  readonly program: LocalProgram | null;
  /** The variable with a shell command that replaces the program. */
  readonly command?: string;
  /** It serves on the first. */
  readonly ports: readonly number[];
  /** For a program of the user: a consumer need not listen, and a job is not started. */
  readonly runs?: 'consumer' | 'job';
  /** The arguments of a store, the configuration file of a proxy, or the buckets of MinIO. */
  readonly args?: readonly string[];
  /** Values have the syntax of Compose: `${NAME:-default}`, `${NAME:?error}` and `$$`. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The settings that a stand-in gets. It must not see the keys of providers. */
  readonly settings?: readonly string[];
}

export interface LocalSystem {
  /** The processes of a stage start when those of the stage before are ready. */
  readonly stages: readonly (readonly LocalProcess[])[];
  /** The variables that get a generated value. */
  readonly passwords: readonly string[];
  /** The folders in place of volumes. */
  readonly folders: readonly string[];
  readonly entries: readonly { readonly component: string; readonly port: number }[];
}
