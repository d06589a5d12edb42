import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as logs from 'aws-cdk-lib/aws-logs';
import type { Construct } from 'constructs';
import { ENVIRONMENT_PATTERN } from '../constants';
import type { Account } from './account';
import { type Existing, readExisting } from './existing';

/** The defaults of a design. */
export interface Project<Region extends string> {
  readonly name: string;
  readonly shortName: string;
  /** Length limit of the setting `namePrefix`. */
  readonly prefixLength: number;
  readonly environment: string;
  readonly regions: readonly Region[];
}

/** The settings of every deployment. */
export interface CommonSettings<Region extends string> extends Account {
  /** Start of stack names, before the environment. A later change creates new stacks. */
  readonly namePrefix: string;
  /** Start of names with a low length limit. */
  readonly shortPrefix: string;
  /** Name of the environment. It is part of stack names, and a tag. */
  readonly environment: string;
  /** The VPC, the cluster and the key that each region has already. */
  readonly existing: Record<Region, Existing>;
  /** CIDR blocks of the VPCs. */
  readonly cidrs: Record<Region, string>;
  /** Standby regions that take over. */
  readonly takesOver: Record<Region, boolean>;
  /** Protects load balancers, databases and the stacks with data from deletion. */
  readonly deletionProtection: boolean;
  /** Creates a test environment: one task per service, small instances, no standbys and no read replicas. */
  readonly small: boolean;
  readonly logRetention: logs.RetentionDays;
  /** CPU architecture of the images. */
  readonly cpuArchitecture: ecs.CpuArchitecture;
  /** Email address for alarms. Its owner must confirm the subscription. Without it, subscribe to the topics in the outputs. */
  readonly alertEmail?: string;
  /** Additional tags on all resources, such as a cost centre or an owner. */
  readonly tags: Readonly<Record<string, string>>;
}

/** Reads and checks the context, from cdk.json or from the command line. */
export class Settings {
  constructor(private readonly scope: Construct) {}

  common<Region extends string>({ name, shortName, prefixLength, environment, regions }: Project<Region>): CommonSettings<Region> {
    const existing = readExisting(this.scope, regions);
    const cidrs = this.texts('cidrs', regions, /^\d+\.\d+\.\d+\.\d+\/(1[6-9]|20)$/);
    const prefix = this.optional('namePrefix', '^(?!internal(-|$))(?=.{1,' + String(prefixLength) + '}$)[a-z](-?[a-z0-9])*$');
    const days = this.number('logRetentionDays', 365);
    if (typeof logs.RetentionDays[days] !== 'string') {
      throw new Error('Set "logRetentionDays" to a number of days that CloudWatch supports, such as 365');
    }
    return {
      account: this.optional('account', /^\d{12}$/),
      assumeRoleArn: this.optional('assumeRoleArn', /^arn:aws:iam::\d{12}:role\//),
      permissionsBoundary: this.optional('permissionsBoundary', /^arn:aws:iam::(\d{12}|aws):policy\//),
      namePrefix: prefix ?? name,
      shortPrefix: prefix ?? shortName,
      environment: checked(this.value('environment') ?? environment, 'environment', ENVIRONMENT_PATTERN),
      existing,
      cidrs: byName(regions, (region) => existing[region].vpc?.cidr ?? cidrs[region]),
      takesOver: byName(regions, (region) => isOn(this.group('takesOver').get(region))),
      deletionProtection: isOn(this.value('deletionProtection') ?? true),
      small: isOn(this.value('small')),
      logRetention: days,
      cpuArchitecture: this.value('cpuArchitecture') === 'ARM64' ? ecs.CpuArchitecture.ARM64 : ecs.CpuArchitecture.X86_64,
      alertEmail: this.optional('alertEmail', /^[^\s@]+@[^\s@.]+\.[^\s@]+$/),
      tags: this.texts('tags', [...this.group('tags').keys()], /^[\p{L}\p{Z}\p{N}_.:/=+@-]*$/u),
    };
  }

  /** Container images, with a tag or digest. */
  images<T extends string>(names: readonly T[]): Record<T, string> {
    return this.texts('images', names, /^[^\s@:/]+(:\d+)?(\/[^\s@:/]+)*(:[\w.-]+|@sha256:[0-9a-f]{64})$/);
  }

  /** Further variables in `env`, the ARNs of `secrets`, and the `releaseParameter` of SSM with the released image. */
  programs<T extends string>(names: readonly T[]): Record<T, object> {
    return byName(names, (name) => this.group('programs').get(name) ?? {});
  }

  /** Commands in the images that fail when a task is unhealthy. An empty command disables the check. */
  healthCommands<T extends string>(names: readonly T[]): Record<T, string> {
    const unset = names.find((name) => this.group('healthCommands').get(name) === null);
    if (unset) throw new Error('Set "healthCommands.' + unset + '" in the context of cdk.json to a command that the image has');
    return this.texts('healthCommands', names, /^/);
  }

  /** Domain names of hosted zones, and of load balancers as on their certificates. */
  domains<T extends string>(names: readonly T[]): Record<T, string> {
    return this.texts('domains', names, /^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z]([a-z0-9-]*[a-z0-9])?$/);
  }

  /** IDs of existing hosted zones. For other domains, hosted zones are created. */
  hostedZones<T extends string>(names: readonly T[]): Record<T, string> {
    return this.texts('hostedZones', names, /^(Z[A-Z0-9]+)?$/);
  }

  /** ARNs of ACM certificates for load balancers without a domain in the design. */
  certificates<T extends string>(names: readonly T[]): Record<T, string> {
    return this.texts('certificates', names, /^arn:aws:acm:/);
  }

  texts<T extends string>(group: string, names: readonly T[], pattern: RegExp | string): Record<T, string> {
    return byName(names, (name) => checked(this.group(group).get(name) ?? '', group + '.' + name, pattern));
  }

  optional(name: string, pattern: RegExp | string): string | undefined {
    return this.value(name) ? checked(this.value(name), name, pattern) : undefined;
  }

  number(name: string, preset: number): number {
    return Number(this.value(name) ?? preset);
  }

  private group(name: string): Map<string, unknown> {
    return new Map(Object.entries(this.value(name) ?? {}));
  }

  private value(name: string): unknown {
    return this.scope.node.tryGetContext(name);
  }
}

function checked(value: unknown, where: string, pattern: RegExp | string): string {
  if (typeof value === 'string' && new RegExp(pattern).test(value)) return value;
  throw new Error('Set "' + where + '" in the context of cdk.json: it must match ' + String(pattern));
}

function isOn(value: unknown): boolean {
  return value === true || value === 'true';
}

function byName<T extends string, Value>(names: readonly T[], valueOf: (name: T) => Value): Record<T, Value> {
  return Object.fromEntries(names.map((name) => [name, valueOf(name)])) as Record<T, Value>;
}
