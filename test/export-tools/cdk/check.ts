/** Checks exported projects with the tools of the CDK: types, synthesis with the rules of CloudFormation, and cdk-nag. */
import { spawn } from 'node:child_process';
import { exampleVpc, exampleVpcs } from '../../../src/features/export/targets/cdk/system.js';
import { connectionsContext } from '../../../src/features/export/targets/cdk/connections.js';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { LEAST_PROCESSOR_TIME } from '../../../.config/scripts/test/test-workers.js';
import type { ExportFile } from '../../../src/features/export/output/files.js';
import { textContext } from '../../../src/features/export/targets/cdk/text-settings.js';
import { withDatabaseLogins } from '../../../src/features/export/programs/application/database-logins.js';
import { programContext } from '../../../src/features/export/targets/cdk/program.js';
import { domainsOf } from '../../../src/features/export/targets/cdk/project.js';
import { camel } from '../../../src/features/export/output/javascript.js';
import { kebab } from '../../../src/catalogue/plan-parts/names.js';
import type { Plan } from '../../../src/catalogue/aws-resources/plan.js';
import { memoiseByObject } from '../../../src/base/index.js';
import type { Design } from '../designs.js';
import { ALERT_EMAIL } from '../terraform/check.js';
import { run, type Ran } from '../terraform/run.js';
import type { Template } from './facts.js';

const oracle = path.join(path.dirname(fileURLToPath(import.meta.url)), '..');
/** The projects are below the installed packages, so that they find them. */
const workshop = path.join(oracle, 'node_modules/.cache/projects');

export interface Project {
  readonly folder: string;
  readonly context: Record<string, unknown>;
  /** The folder of its templates. Default: `cdk.out`. */
  readonly out?: string;
  /** The file to run. Default: `bin/app.ts`. */
  readonly entry?: string;
  /** Set for the code of an earlier release, whose APIs the installed CDK may deprecate. */
  readonly allowsDeprecated?: boolean;
}

export interface Synthesis {
  /** The error that the synthesis throws or prints; null without one. */
  readonly error: string | null;
  /** Findings and warnings, as the user sees them. */
  readonly said: string;
  readonly templates: readonly Template[];
}

/** Writes files into an empty folder below the installed packages, and returns its path. */
export function writeFiles(name: string, files: readonly ExportFile[]): string {
  const folder = path.join(workshop, name);
  rmSync(folder, { recursive: true, force: true });
  for (const file of files) {
    const target = path.join(folder, file.path);
    mkdirSync(path.dirname(target), { recursive: true });
    writeFileSync(target, file.text);
  }
  return folder;
}

/** Writes a project into a folder, with example values for its settings. */
export function writeProject(name: string, files: readonly ExportFile[], plan: Plan): Project {
  const folder = writeFiles(name, files);
  const { context } = JSON.parse(files.find((file) => file.path === 'cdk.json')!.text) as {
    context: Record<string, Record<string, string>>;
  };
  const fill = (group: string, value: (name: string) => string): void => {
    context[group] = Object.fromEntries(Object.entries(context[group]!).map(([key, given]) => [key, given === '' ? value(key) : given]));
  };
  const services = plan.regions.flatMap(({ code, services: all, managed }) =>
    [...all, ...managed].map(({ origin }) => ({ code, key: origin.key })),
  );
  fill('images', (wanted) => {
    const service = services.find(({ key }) => camel(key) === wanted)!;
    return `123456789012.dkr.ecr.${service.code}.amazonaws.com/${kebab(service.key)}:1.0.0`;
  });
  for (const service of Object.keys(context.healthCommands ?? {})) context.healthCommands![service] ??= '';
  const named = new Map(domainsOf(plan, 'example.com'));
  fill('domains', (wanted) => named.get(wanted) ?? '');
  fill('certificates', () => 'arn:aws:acm:eu-west-1:123456789012:certificate/00000000-0000-0000-0000-000000000000');
  for (const [group, examples] of Object.entries(textContext(plan, 'examples')))
    fill(group, (wanted) => new Map(examples).get(wanted) ?? '');
  // The default of the CDK CLI. With it, a nested stack has the path of its template.
  const metadata = { 'aws:cdk:enable-asset-metadata': true };
  return {
    folder,
    context: {
      ...context,
      ...programContext(withDatabaseLogins(plan), 'examples'),
      ...connectionsContext(plan, 'examples'),
      ...exampleVpcs(plan),
      ...metadata,
      alertEmail: ALERT_EMAIL,
      tags: { Team: 'platform' },
    },
  };
}

/** The project with all inputs of an existing account. */
export function inAccount(project: Project, plan: Plan): Project {
  const account = '123456789012';
  const existing = plan.regions.map((region) => {
    const key = (end: string): string => `arn:aws:kms:${region.code}:${account}:key/00000000-0000-0000-0000-00000000000${end}`;
    return [camel(region.key), { vpc: exampleVpc(region), clusterName: 'shared', keyArn: key('1'), logsKeyArn: key('2') }] as const;
  });
  const context = {
    ...project.context,
    account,
    assumeRoleArn: `arn:aws:iam::${account}:role/deploy`,
    permissionsBoundary: `arn:aws:iam::${account}:policy/boundary`,
    namePrefix: 'acme-pay',
    existing: Object.fromEntries(existing),
    hostedZones: Object.fromEntries(plan.domains.map(({ origin }) => [camel(origin.key), 'Z0123456789ABCDEFGHIJ'])),
  };
  return { ...project, context, out: 'account.out' };
}

/** The tests of a project, in place of its app. Their first failure is the error of the synthesis. */
export function ownTests({ folder }: Project): Project {
  return { folder, context: {}, out: 'test.out', entry: 'test/stacks.test.ts' };
}

/** Checks the types of several projects at once, because reading the types of the CDK takes most of the time. */
export async function checkTypes(projects: readonly Project[]): Promise<Ran> {
  const [first] = projects;
  const { compilerOptions: own, include: parts } = JSON.parse(readFileSync(path.join(first!.folder, 'tsconfig.json'), 'utf8')) as {
    compilerOptions: object;
    include: string[];
  };
  // The projects import only the core from `aws-cdk-lib`. Its index also has all services, a million lines.
  const compilerOptions = {
    ...own,
    paths: { 'aws-cdk-lib': [path.join(oracle, 'node_modules/aws-cdk-lib/core/index.d.ts')] },
  };
  const config = path.join(workshop, 'tsconfig.json');
  const include = projects.flatMap(({ folder }) => parts.map((part) => path.join(folder, part)));
  writeFileSync(config, JSON.stringify({ compilerOptions, include }));
  return run(process.execPath, [path.join(oracle, '../../node_modules/typescript/bin/tsc'), '-p', config, '--pretty', 'false'], oracle);
}

interface Synthesiser {
  /** Sends a line and returns the answer. */
  ask(line: string): Promise<string>;
}

let synthesiser: Synthesiser | undefined;

/** Starts the process that synthesises the projects of all test files. It ends with this process. */
function startSynthesiser(): Synthesiser {
  const child = spawn(process.execPath, [...LEAST_PROCESSOR_TIME, '--import', 'tsx', path.join(oracle, 'cdk/synth.cjs')], {
    cwd: oracle,
    env: { PATH: process.env.PATH, HOME: process.env.HOME, JSII_SILENCE_WARNING_UNTESTED_NODE_VERSION: '1' },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const waiting: { resolve(line: string): void; reject(error: Error): void }[] = [];
  createInterface({ input: child.stdout }).on('line', (line) => waiting.shift()?.resolve(line));
  const end = (why: unknown): void => {
    synthesiser = undefined;
    for (const { reject } of waiting.splice(0)) reject(new Error(`synthesis ended with ${String(why)}`));
  };
  child.on('error', end);
  child.on('exit', end);
  process.on('exit', () => child.kill());
  return {
    ask: (line) =>
      new Promise((resolve, reject) => {
        waiting.push({ resolve, reject });
        child.stdin.write(`${line}\n`);
      }),
  };
}

/** Synthesises projects one after the other, in a separate process. */
export async function synthesise(projects: readonly Project[]): Promise<Synthesis[]> {
  synthesiser ??= startSynthesiser();
  const text = await synthesiser.ask(JSON.stringify(projects));
  return (JSON.parse(text) as { outdir: string; error: string | null; said: string }[]).map(({ outdir, error, said }) => ({
    error,
    said: said.replace(/^A copy of this report can be found in: .*$/gm, '').trim(),
    templates: error === null ? templatesIn(outdir) : [],
  }));
}

/** Writes and synthesises the project of a design, once for all test files. */
export const synthesisedDesign = memoiseByObject(
  async ({ name, cdk, plan }: Design): Promise<{ project: Project; synthesis: Synthesis }> => {
    const project = writeProject(name, cdk, plan);
    return { project, synthesis: (await synthesise([project]))[0]! };
  },
);

function templatesIn(folder: string): Template[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.template.json'))
    .map((file) => ({
      stack: file.slice(0, -'.template.json'.length),
      ...(JSON.parse(readFileSync(path.join(folder, file), 'utf8')) as Omit<Template, 'stack'>),
    }));
}
