export interface OwnConstruct {
  /** A package, or a file relative to the exported folder. */
  readonly source: string;
  readonly version?: string | undefined;
}

/** The entry `cdk` of a configuration file. */
export interface CdkSettings {
  readonly constructs?: Readonly<Partial<Record<CdkRole, OwnConstruct>>>;
}

/** The constructs that a setting can replace. */
export const CDK_ROLES = [
  'network',
  'load_balancer',
  'service',
  'sql_database',
  'cache',
  'queue',
  'topic',
  'table',
  'bucket',
  'function',
  'gateway',
  'cdn',
] as const;

export type CdkRole = (typeof CDK_ROLES)[number];

/** The package of a source, without a path in it. Undefined for a file. */
export function packageOf(source: string): string | undefined {
  return /^(?:@[\w.-]+\/)?\w[\w.-]*(?=(?:\/[\w.-]+)*$)/.exec(source)?.[0];
}
