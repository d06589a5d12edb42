import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as logs from 'aws-cdk-lib/aws-logs';
import type { Construct } from 'constructs';

const IMAGES = ['api'] as const;
const DOMAINS = [] as const;
const CERTIFICATES = ['entry'] as const;
const CIDRS = ['main_2'] as const;

/** Settings of a deployment, from the context in cdk.json or on the command line. */
export interface Config {
  /** Name of the environment. It is part of stack names, and a tag. */
  readonly environment: string;
  /** Protects load balancers, databases and the stacks with data from deletion. */
  readonly deletionProtection: boolean;
  /** Creates a small test environment: one task per service, small instances for relational databases and caches, no standbys and no read replicas. */
  readonly small: boolean;
  readonly logRetention: logs.RetentionDays;
  /** CPU architecture of the images. */
  readonly cpuArchitecture: ecs.CpuArchitecture;
  /** Email address for alarms. Its owner must confirm the subscription. Without it, subscribe to the topics in the outputs. */
  readonly alertEmail?: string;
  /** Additional tags on all resources, such as a cost centre or an owner. */
  readonly tags: Readonly<Record<string, string>>;
  /** Container images, with a tag or digest. */
  readonly images: Record<(typeof IMAGES)[number], string>;
  /** Domain names of hosted zones. */
  readonly domains: Record<(typeof DOMAINS)[number], string>;
  /** ARNs of ACM certificates for load balancers without a domain in the design. */
  readonly certificates: Record<(typeof CERTIFICATES)[number], string>;
  /** CIDR blocks of the VPCs. */
  readonly cidrs: Record<(typeof CIDRS)[number], string>;
}

const PATTERNS = {
  alertEmail: /^[^\s@]+@[^\s@]+\.[^\s@]+$/,
  environment: /^[a-z][a-z0-9]{0,7}$/,
  images: /^[^\s@:]+(:\d+)?(\/[^\s@:]+)*(:[\w.-]+|@sha256:[0-9a-f]{64})$/,
  domains: /^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z]([a-z0-9-]*[a-z0-9])?$/,
  certificates: /^arn:aws:acm:/,
  tags: /^[\p{L}\p{Z}\p{N}_.:/=+@-]*$/u,
  cidrs: /^\d+\.\d+\.\d+\.\d+\/(1[6-9]|20)$/,
};

export function readConfig(scope: Construct): Config {
  const context = (name: string): unknown => scope.node.tryGetContext(name);
  const text = (value: unknown, where: string, pattern: RegExp): string => {
    if (typeof value !== 'string' || !pattern.test(value)) {
      throw new Error('Set "' + where + '" in the context of cdk.json: it must match ' + String(pattern));
    }
    return value;
  };
  const all = <T extends string>(group: keyof typeof PATTERNS, names: readonly T[]): Record<T, string> => {
    const given = new Map(Object.entries((context(group) ?? {}) as object));
    return Object.fromEntries(
      names.map((name) => [name, text(given.get(name) ?? '', group + '.' + name, PATTERNS[group])]),
    ) as Record<T, string>;
  };
  const days = Number(context('logRetentionDays') ?? 365);
  if (typeof logs.RetentionDays[days] !== 'string') {
    throw new Error('Set "logRetentionDays" to a number of days that CloudWatch supports, such as 365');
  }
  return {
    environment: text(context('environment') ?? 'prod', 'environment', PATTERNS.environment),
    deletionProtection: String(context('deletionProtection') ?? true) === 'true',
    small: String(context('small') ?? false) === 'true',
    logRetention: days,
    cpuArchitecture: context('cpuArchitecture') === 'ARM64' ? ecs.CpuArchitecture.ARM64 : ecs.CpuArchitecture.X86_64,
    alertEmail: context('alertEmail') ? text(context('alertEmail'), 'alertEmail', PATTERNS.alertEmail) : undefined,
    tags: Object.fromEntries(
      Object.entries(Object(context('tags') ?? {})).map(([name, value]) => [
        name,
        text(value, 'tags.' + name, PATTERNS.tags),
      ]),
    ),
    images: all('images', IMAGES),
    domains: all('domains', DOMAINS),
    certificates: all('certificates', CERTIFICATES),
    cidrs: all('cidrs', CIDRS),
  };
}
