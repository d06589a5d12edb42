/** Runs Terraform with an exported module, attached to the provider of these tests. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { ExportFile } from '../../../src/features/export/output/files.js';
import { attachProvider, wholeValues } from './provider.js';
import type { Resource } from './facts.js';
import { awsSchema } from './schema.js';
import { keepState } from './state.js';

export interface Ran {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface TerraformRun {
  readonly folder: string;
  terraform(...args: string[]): Promise<Ran>;
  /** The resources in the state. */
  resources(): Resource[];
  stop(): Promise<void>;
}

/** The environment of Terraform, without the settings of this machine. */
export const ENVIRONMENT = {
  PATH: process.env.PATH ?? '',
  TF_CLI_CONFIG_FILE: '/dev/null',
  CHECKPOINT_DISABLE: '1',
  TF_IN_AUTOMATION: '1',
  // Terraform spends much of its time on garbage collection and on idle threads.
  GOGC: '400',
  GOMAXPROCS: '1',
};

export function writeFiles(folder: string, files: readonly ExportFile[]): void {
  for (const file of files) {
    const target = path.join(folder, file.path);
    mkdirSync(path.dirname(target), { recursive: true });
    writeFileSync(target, file.text);
  }
}

/** Writes the files into a new folder and prepares Terraform for it. The provider also supports the resources in `later`. */
export async function terraformRun(files: readonly ExportFile[], later: readonly ExportFile[] = []): Promise<TerraformRun> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'export-'));
  const state = await keepState();
  writeFiles(folder, [...files, state.file]);
  const schema = awsSchema();
  const provider = await attachProvider(schema, [...files, ...later].map(({ text }) => text).join('\n'));
  const environment = { ...ENVIRONMENT, HOME: folder, TF_REATTACH_PROVIDERS: provider.reattach };
  return {
    folder,
    terraform: (...args) => run('terraform', args, folder, environment),
    resources: () =>
      state.resources().map((each) => ({ ...each, values: wholeValues(schema, each.type, each.values) as Resource['values'] })),
    stop: async () => {
      state.stop();
      await provider.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export function run(command: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv = process.env): Promise<Ran> {
  return new Promise((resolve) => {
    execFile(command, args, { cwd, env, maxBuffer: 2 ** 28 }, (error, stdout, stderr) => {
      const code = error === null ? 0 : typeof error.code === 'number' ? error.code : 127;
      resolve({ code, stdout, stderr: code === 127 ? `${stderr}${String(error)}` : stderr });
    });
  });
}

/** The provider of these tests listens on a Unix socket. */
export const TERRAFORM = {
  what: 'Terraform on Linux or macOS',
  isMet: process.platform !== 'win32' && spawnSync('terraform', ['version'], { env: ENVIRONMENT }).status === 0,
};
