import { connectionsContext } from './connections.js';
import { PROJECT_LENGTH } from '../../../../catalogue/plan-parts/names.js';
import type { Origin, Plan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../output/files.js';
import { healthCommandsOf } from '../../programs/health-commands.js';
import { isReserved } from '../../../../catalogue/aws-plan/reserved-domains.js';
import { needsDomainInput } from '../../../../catalogue/aws-plan/sign-in.js';
import { canBeSmall } from '../../../../catalogue/aws-plan/small-environment.js';
import { imageContext, programContext } from './program.js';
import { object } from './code.js';
import { textContext } from './text-settings.js';
import { printCode } from './print.js';
import { cdnsOf } from './managed.js';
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
      // The compiler follows their imports, and so skips a file in lib that is no longer part of the export.
      include: ['bin', 'test'],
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
        account: '',
        assumeRoleArn: '',
        permissionsBoundary: '',
        namePrefix: '',
        existing: Object.fromEntries(cidrs.map(([name]) => [name, {}])),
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

/** Length limit of a given prefix. Replica buckets and the vaults for copies of backups have fixed names, with little room. */
export function prefixLength({ regions }: Plan): number {
  const hasFixedNames = regions.some(
    (region) => replicaBuckets(region).length > 0 || region.managed.some((each) => each.is === 'backup' && each.copyTo !== null),
  );
  return hasFixedNames ? PROJECT_LENGTH.short : PROJECT_LENGTH.full;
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
