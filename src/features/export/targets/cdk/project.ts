import { connectionsContext } from './connections.js';
import { ENVIRONMENT_LENGTH, PROJECT_LENGTH } from '../../../../catalogue/plan-parts/names.js';
import type { Origin, Plan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../output/files.js';
import { healthCommandsOf } from '../../programs/health-commands.js';
import { isReserved } from '../../../../catalogue/aws-plan/reserved-domains.js';
import { needsDomainInput } from '../../../../catalogue/aws-plan/sign-in.js';
import { canBeSmall, SMALL } from '../../../../catalogue/aws-plan/small-environment.js';
import { imageContext, programContext } from './program.js';
import { object } from './code.js';
import { textContext, textSettingsOf } from './text-settings.js';
import { telemetryLines } from './telemetry.js';
import { printCode, WIDTH } from './print.js';
import { quote } from '../../output/javascript.js';
import { cdnsOf } from './managed.js';
import { hasAccountInputs } from '../../../../catalogue/aws-plan/network-needs.js';
import { replicaBuckets } from './recovery.js';
import { hasTakeOverSetting } from './environment-size.js';
import { camel } from '../../output/javascript.js';
import { programsOf } from '../../programs/application/aws-endpoints.js';
import { STAND_IN } from '../../programs/stand-in/layout.js';

/** Package versions. The tests of the exporter install the same ones, except the CLI. */
const VERSIONS = {
  cdk: '2.281.0',
  constructs: '10.8.1',
  nag: '3.1.0',
  cli: '2.1152.0',
  node: '26.6.13',
  tsx: '4.23.18',
  typescript: '7.1.2',
};

type Json = null | string | number | boolean | readonly Json[] | { readonly [key: string]: Json };

/** JSON with lists on one line, as Prettier formats short lists. */
function json(value: Json): string {
  return `${printed(value, 0)}\n`;
}

function printed(value: Json, depth: number): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map((item) => printed(item, depth)).join(', ')}]`;
  const entries = Object.entries(value);
  if (entries.length === 0) return '{}';
  const pad = '  '.repeat(depth + 1);
  return `{\n${entries.map(([key, each]) => `${pad}${JSON.stringify(key)}: ${printed(each, depth + 1)}`).join(',\n')}\n${'  '.repeat(depth)}}`;
}

export function packageFile(plan: Plan, own: Readonly<Record<string, string>>): ExportFile {
  return {
    path: 'package.json',
    text: json({
      name: `${plan.project}-infrastructure`,
      version: '0.1.0',
      private: true,
      engines: { node: '>=26' },
      scripts: {
        build: 'tsc -p .',
        test: 'node --import tsx --test test/stacks.test.ts',
        synth: 'cdk synth --all',
        diff: 'cdk diff --all',
        deploy: 'cdk deploy --all',
      },
      dependencies: { ...own, 'aws-cdk-lib': VERSIONS.cdk, 'cdk-nag': VERSIONS.nag, constructs: VERSIONS.constructs },
      devDependencies: { '@types/node': VERSIONS.node, 'aws-cdk': VERSIONS.cli, tsx: VERSIONS.tsx, typescript: VERSIONS.typescript },
      prettier: { printWidth: 120, singleQuote: true, trailingComma: 'all' },
    }),
  };
}

export function tsconfigFile(): ExportFile {
  return {
    path: 'tsconfig.json',
    text: json({
      compilerOptions: {
        target: 'ES2025',
        module: 'commonjs',
        // As in tsx, which runs the project, an import needs no file extension.
        moduleResolution: 'bundler',
        lib: ['es2025'],
        types: ['node'],
        strict: true,
        noUncheckedIndexedAccess: true,
        noUnusedLocals: true,
        noUnusedParameters: true,
        noImplicitReturns: true,
        noFallthroughCasesInSwitch: true,
        skipLibCheck: true,
        noEmit: true,
      },
      include: ['bin', 'lib', 'test'],
    }),
  };
}

interface Inputs {
  readonly images: readonly string[];
  /** The programs with an image or an archive. */
  readonly programs: readonly string[];
  /** Services that need a health check command in their image. */
  readonly health: readonly string[];
  readonly domains: readonly (readonly [string, string])[];
  /** Domains with a hosted zone. */
  readonly zones: readonly string[];
  readonly certificates: readonly string[];
  readonly cidrs: readonly (readonly [string, string])[];
  /** Standby regions. */
  readonly standby: readonly string[];
}

const REQUIRE_COMMANDS = `  const unset = HEALTH.find((name) => Object(context('healthCommands'))[name] === null);
  if (unset) {
    throw new Error('Set "healthCommands.' + unset + '" in the context of cdk.json to a command that the image has');
  }
`;

export function inputsOf(plan: Plan): Inputs {
  return {
    images: Object.keys(imageContext(plan)),
    programs: plan.regions.flatMap(programsOf).flatMap(({ origin, standIn }) => (standIn ? [] : camel(origin.key))),
    health: healthCommandsOf(plan).map(({ origin }) => camel(origin.key)),
    domains: domainsOf(plan),
    zones: plan.domains.map(({ origin }) => camel(origin.key)),
    certificates: plan.regions.flatMap(({ balancers }) =>
      balancers.flatMap(({ origin, certificate }) => (certificate?.from === 'given' ? [camel(origin.key)] : [])),
    ),
    cidrs: plan.regions.map(({ key, network }) => [camel(key), network.cidr] as const),
    standby: plan.regions.filter(hasTakeOverSetting).map(({ key }) => camel(key)),
  };
}

/** Domain names of hosted zones and of load balancers behind CloudFront or with a user pool. Names that the design does not have are `fallback`. */
export function domainsOf(plan: Plan, fallback = ''): (readonly [string, string])[] {
  const origins = plan.regions.flatMap(cdnsOf).flatMap(({ origins }) => origins.filter(({ name }) => name?.from === 'given'));
  return [
    ...plan.domains.map(({ origin, name }) => [camel(origin.key), name ?? fallback] as const),
    ...origins.map(({ key }) => [camel(key), fallback] as const),
    ...plan.regions
      .flatMap(({ balancers }) => balancers.filter(needsDomainInput))
      .map(({ origin }) => [camel(origin.key), fallback] as const),
  ];
}

/** `cdk.json`. Its context has the settings of a deployment, with values from the design where it has them. */
export function contextFile(plan: Plan): ExportFile {
  const { health, domains, zones, certificates, cidrs, standby } = inputsOf(plan);
  return {
    path: 'cdk.json',
    text: json({
      app: 'npx --no-install tsx bin/app.ts',
      watch: { include: ['**'], exclude: ['README.md', 'cdk*.json', 'tsconfig.json', 'package*.json', 'node_modules', 'test'] },
      context: {
        environment: plan.environment,
        ...(hasAccountInputs(plan) && {
          account: '',
          assumeRoleArn: '',
          permissionsBoundary: '',
          namePrefix: '',
          existing: Object.fromEntries(cidrs.map(([name]) => [name, {}])),
        }),
        deletionProtection: true,
        ...(canBeSmall(plan) && { small: false }),
        logRetentionDays: 365,
        cpuArchitecture: 'X86_64',
        alertEmail: '',
        tags: {},
        ...(plan.budget && { monthlyBudget: plan.budget.dollars }),
        cidrs: Object.fromEntries(cidrs),
        domains: Object.fromEntries(domains.map(([key, name]) => [key, isReserved(name) ? '' : name])),
        ...(zones.length > 0 && { hostedZones: Object.fromEntries(zones.map((name) => [name, ''])) }),
        certificates: Object.fromEntries(certificates.map((name) => [name, ''])),
        images: imageContext(plan),
        ...programContext(plan, 'empty'),
        ...Object.fromEntries(Object.entries(textContext(plan, 'empty')).map(([name, all]) => [name, Object.fromEntries(all)])),
        ...connectionsContext(plan, 'empty'),
        ...(health.length > 0 && {
          healthCommands: Object.fromEntries(healthCommandsOf(plan).map(({ origin, proposal }) => [camel(origin.key), proposal])),
        }),
        ...(standby.length > 0 && { takesOver: Object.fromEntries(standby.map((name) => [name, false])) }),
        '@aws-cdk/core:validateAgainstDefaultRules': true,
        '@aws-cdk/core:annotationsInValidationReport': true,
        '@aws-cdk/core:checkSecretUsage': true,
        '@aws-cdk/core:defaultCrossStackReferences': 'strong',
        '@aws-cdk/core:target-partitions': ['aws'],
        '@aws-cdk/aws-iam:minimizePolicies': true,
        '@aws-cdk/aws-s3:serverAccessLogsUseBucketPolicy': true,
      },
    }),
  };
}

/** A constant with a list of names: `const IMAGES = ['web'] as const;`. */
function namesConstant(name: string, all: readonly string[]): string {
  const line = `const ${name} = [${all.map(quote).join(', ')}] as const;`;
  return line.length <= WIDTH ? line : `const ${name} = [\n${all.map((each) => `  ${quote(each)},\n`).join('')}] as const;`;
}

/** The lines of `lib/config.ts` for the groups of texts, each with its line break. */
function textLines(plan: Plan): Readonly<Record<'names' | 'fields' | 'patterns' | 'values', string>> {
  const lines = { names: '', fields: '', patterns: '', values: '' };
  for (const [group, settings] of textSettingsOf(plan)) {
    const constant = group.replace(/[A-Z]/g, '_$&').toUpperCase();
    const keys = settings.map(({ key }) => key);
    const { description = '', pattern = '' } = settings[0] ?? {};
    lines.names += `${namesConstant(constant, keys)}\n`;
    lines.fields += `  /** ${description} */\n  readonly ${group}: Record<(typeof ${constant})[number], string>;\n`;
    lines.patterns += `  ${group}: ${String(new RegExp(pattern))},\n`;
    lines.values += `    ${group}: all('${group}', ${constant}),\n`;
  }
  return lines;
}

/** Length limit of a given prefix. Replica buckets and the vaults for copies of backups have fixed names, with little room. */
export function prefixLength({ regions }: Plan): number {
  const hasFixedNames = regions.some(
    (region) => replicaBuckets(region).length > 0 || region.managed.some((each) => each.is === 'backup' && each.copyTo !== null),
  );
  return hasFixedNames ? PROJECT_LENGTH.short : PROJECT_LENGTH.full;
}

/** `lib/config.ts` of the flat layout, which reads and validates the context. */
export function configFile(plan: Plan): ExportFile {
  const { images, programs, health, domains, zones, certificates, cidrs, standby } = inputsOf(plan);
  const programNames = programs.length > images.length ? 'PROGRAMS' : 'IMAGES';
  const texts = textLines(plan);
  const telemetry = telemetryLines(plan);
  return {
    path: 'lib/config.ts',
    text: `import * as ecs from 'aws-cdk-lib/aws-ecs';
import * as logs from 'aws-cdk-lib/aws-logs';
import type { Construct } from 'constructs';
import type { Account } from './constructs/account';
import { type Existing, readExisting } from './constructs/existing';

${namesConstant('IMAGES', images)}${programNames === 'PROGRAMS' ? `\n${namesConstant(programNames, programs)}` : ''}${health.length > 0 ? `\n${namesConstant('HEALTH', health)}` : ''}
${namesConstant(
  'DOMAINS',
  domains.map(([name]) => name),
)}
${namesConstant('CERTIFICATES', certificates)}
${texts.names}${namesConstant(
      'CIDRS',
      cidrs.map(([name]) => name),
    )}${standby.length > 0 ? `\n${namesConstant('STANDBY', standby)}` : ''}${zones.length > 0 ? `\n${namesConstant('ZONES', zones)}` : ''}

/** Settings of a deployment, from the context in cdk.json or on the command line. */
export interface Config extends Account {
  /** Start of stack names, before the environment. A later change creates new stacks. */
  readonly namePrefix: string;
  /** Start of names with a low length limit. */
  readonly shortPrefix: string;
  /** The VPC, the cluster and the key that each region has already. */
  readonly existing: Record<(typeof CIDRS)[number], Existing>;
  /** Name of the environment. It is part of stack names, and a tag. */
  readonly environment: string;
  /** Protects load balancers, databases and the stacks with data from deletion. */
  readonly deletionProtection: boolean;
${canBeSmall(plan) ? `  /** ${SMALL} */\n  readonly small: boolean;\n` : ''}  readonly logRetention: logs.RetentionDays;
  /** CPU architecture of the images. */
  readonly cpuArchitecture: ecs.CpuArchitecture;
  /** Email address for alarms. Its owner must confirm the subscription. Without it, subscribe to the topics in the outputs. */
  readonly alertEmail?: string;
${plan.budget ? `  /** Monthly budget of the project in US dollars. With 0, no budget is created. */\n  readonly monthlyBudget: number;\n` : ''}  /** Additional tags on all resources, such as a cost centre or an owner. */
  readonly tags: Readonly<Record<string, string>>;
  /** Container images, with a tag or digest. */
  readonly images: Record<(typeof IMAGES)[number], string>;
  /** Further variables, the ARNs of secrets, and the SSM parameter with the released image. */
  readonly programs: Record<
    (typeof ${programNames})[number],
    { env?: Record<string, string>; secrets?: Record<string, string>; releaseParameter?: string }
  >;
${
  health.length > 0
    ? `  /** Health check commands in the images. They must fail when the task is unhealthy. An empty command disables the check. */
  readonly healthCommands: Record<(typeof HEALTH)[number], string>;
`
    : ''
}  /** Domain names of hosted zones${plan.regions.some((region) => cdnsOf(region).length > 0) ? ', and of load balancers behind CloudFront, as on their certificates' : ''}. */
  readonly domains: Record<(typeof DOMAINS)[number], string>;${
    zones.length > 0
      ? `
  /** IDs of existing hosted zones. For other domains, hosted zones are created. */
  readonly hostedZones: Record<(typeof ZONES)[number], string>;`
      : ''
  }
  /** ARNs of ACM certificates for load balancers without a domain in the design. */
  readonly certificates: Record<(typeof CERTIFICATES)[number], string>;
${texts.fields}${telemetry.fields}  /** CIDR blocks of the VPCs. */
  readonly cidrs: Record<(typeof CIDRS)[number], string>;${
    standby.length > 0
      ? `
  /** Standby regions that take over. */
  readonly takesOver: Record<(typeof STANDBY)[number], boolean>;`
      : ''
  }
}

const PATTERNS = {
  account: /^\\d{12}$/,
  assumeRoleArn: /^arn:aws:iam::\\d{12}:role\\//,
  permissionsBoundary: /^arn:aws:iam::(\\d{12}|aws):policy\\//,
  namePrefix: /^(?!internal(-|$))(?=.{1,${prefixLength(plan)}}$)[a-z](-?[a-z0-9])*$/,
  alertEmail: /^[^\\s@]+@[^\\s@]+\\.[^\\s@]+$/,
  environment: /^[a-z][a-z0-9]{0,${ENVIRONMENT_LENGTH - 1}}$/,
  images: /^[^\\s@:]+(:\\d+)?(\\/[^\\s@:]+)*(:[\\w.-]+|@sha256:[0-9a-f]{64})$/,
  domains: /^([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z]([a-z0-9-]*[a-z0-9])?$/,
  certificates: /^arn:aws:acm:/,
${texts.patterns}${health.length > 0 ? `  healthCommands: /^/,\n` : ''}${zones.length > 0 ? `  hostedZones: /^(Z[A-Z0-9]+)?$/,\n` : ''}  tags: /^[\\p{L}\\p{Z}\\p{N}_.:/=+@-]*$/u,
  cidrs: /^\\d+\\.\\d+\\.\\d+\\.\\d+\\/(1[6-9]|20)$/,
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
  const optional = (name: keyof typeof PATTERNS): string | undefined =>
    context(name) ? text(context(name), name, PATTERNS[name]) : undefined;
${healthCommandsOf(plan).some(({ proposal }) => proposal === null) ? REQUIRE_COMMANDS : ''}  const existing = readExisting(scope, CIDRS);
  const cidrs = all('cidrs', CIDRS);
  for (const name of CIDRS) cidrs[name] = existing[name].vpc?.cidr ?? cidrs[name];
  const days = Number(context('logRetentionDays') ?? 365);
  if (typeof logs.RetentionDays[days] !== 'string') {
    throw new Error('Set "logRetentionDays" to a number of days that CloudWatch supports, such as 365');
  }
  return {
    account: optional('account'),
    assumeRoleArn: optional('assumeRoleArn'),
    permissionsBoundary: optional('permissionsBoundary'),
    namePrefix: optional('namePrefix') ?? ${quote(plan.project)},
    shortPrefix: optional('namePrefix') ?? ${quote(plan.short)},
    existing,
    environment: text(context('environment') ?? '${plan.environment}', 'environment', PATTERNS.environment),
    deletionProtection: String(context('deletionProtection') ?? true) === 'true',
${canBeSmall(plan) ? `    small: String(context('small') ?? false) === 'true',\n` : ''}    logRetention: days,
    cpuArchitecture: context('cpuArchitecture') === 'ARM64' ? ecs.CpuArchitecture.ARM64 : ecs.CpuArchitecture.X86_64,
    alertEmail: optional('alertEmail'),
${plan.budget ? `    monthlyBudget: Number(context('monthlyBudget') ?? ${plan.budget.dollars}),\n` : ''}    tags: Object.fromEntries(
      Object.entries(Object(context('tags') ?? {})).map(([name, value]) => [
        name,
        text(value, 'tags.' + name, PATTERNS.tags),
      ]),
    ),
    images: all('images', IMAGES),
    programs: Object.fromEntries(
      ${programNames}.map((name) => [name, Object(context('programs'))[name] ?? {}]),
    ) as Config['programs'],
${health.length > 0 ? `    healthCommands: all('healthCommands', HEALTH),\n` : ''}    domains: all('domains', DOMAINS),
${zones.length > 0 ? `    hostedZones: all('hostedZones', ZONES),\n` : ''}    certificates: all('certificates', CERTIFICATES),
${texts.values}${telemetry.values}    cidrs,${
      standby.length > 0
        ? `
    takesOver: Object.fromEntries(
      STANDBY.map((name) => [name, String(Object(context('takesOver'))[name] ?? false) === 'true']),
    ) as Config['takesOver'],`
        : ''
    }
  };
}
`,
  };
}

/** `lib/tags.ts`, with the tags of each component. */
export function tagsFile(origins: readonly Origin[]): ExportFile {
  const table = object(
    origins.map((origin) => [camel(origin.key), object(origin.tags.map(({ key, value }) => [key, value] as const))] as const),
  );
  return {
    path: 'lib/tags.ts',
    text: `import { Tags } from 'aws-cdk-lib';
import type { IConstruct } from 'constructs';

/** Tags of each component, in addition to the tags of the whole project. */
export const TAGS = ${printCode(table, 0, 'export const TAGS = '.length, 1)};

export function tag(construct: IConstruct, tags: Readonly<Record<string, string>>): void {
  for (const [key, value] of Object.entries(tags)) Tags.of(construct).add(key, value);
}
`,
  };
}

export function ignoreFile({ regions }: Plan): ExportFile {
  const sources = regions.flatMap(programsOf).some(({ standIn }) => standIn) ? `!${STAND_IN.folder}/**/*.js\n` : '';
  return { path: '.gitignore', text: `node_modules/\ncdk.out/\n*.js\n*.d.ts\n${sources}` };
}
