import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { ensure } from '../../features/import/data.js';
import type { Rendered, RenderJob } from '../../features/import/input/disk.js';
import { errorText } from './error-text.js';
import { kustomizeObstacle } from './render-guard.js';
import { removeAtEnd } from './uninterrupted.js';

export type Variables = Readonly<Record<string, string | undefined>>;

/** The seconds for one run and for all runs of an import, and the output of one run. docs/reference/import.md lists them. */
const LIMITS = { seconds: 30, allSeconds: 120, mebibytes: 64 };

/** The variables that a program or its version manager needs to start. Others, such as credentials, are not passed on. */
const KEPT = /^(?:HOME|USERPROFILE|SYSTEMROOT|(?:LOCAL)?APPDATA|(?:ASDF|MISE)_(?:DATA_)?DIR)$/i;

export interface Renderer {
  readonly render: (job: RenderJob) => Rendered;
  readonly hasRendered: () => boolean;
}

/** Runs `helm`, `kustomize` or `kubectl` from the `PATH` of `variables`, once for each job. Relative paths start at `root`. */
export function renderer(root: string, variables: Variables, limits = LIMITS): Renderer {
  const results = new Map<string, Rendered>();
  // A relative entry would run a program of the repository.
  const folders = (Object.entries(variables).find(([name]) => /^path$/i.test(name))?.[1] ?? '')
    .split(path.delimiter)
    .filter((each) => path.isAbsolute(each));
  let spent = 0;
  const find = (name: string): string | undefined =>
    folders.map((each) => path.join(each, process.platform === 'win32' ? `${name}.exe` : name)).find(isProgram);

  const run = (job: RenderJob, scratch: string): Rendered => {
    const folder = path.resolve(root, job.folder);
    const obstacle = job.tool === 'kustomize' ? kustomizeObstacle(folder) : undefined;
    if (obstacle !== undefined) return { failure: 'refused', reason: `it ${obstacle}` };
    const tool = (job.tool === 'helm' ? ['helm'] : ['kustomize', 'kubectl']).find(find);
    const program = tool && find(tool);
    if (!program)
      return { failure: 'missing', reason: `${job.tool === 'helm' ? 'helm is not' : 'neither kustomize nor kubectl is'} on the PATH` };
    const tooLong: Rendered = { failure: 'limit', reason: `rendering exceeds the limit of ${limits.allSeconds} s for one import` };
    const left = limits.allSeconds * 1000 - spent;
    if (left < 1) return tooLong;
    const saved = (name: string, content: string): string => {
      fs.writeFileSync(path.join(scratch, name), content, { mode: 0o600 });
      return name;
    };
    const args =
      job.tool === 'helm'
        ? // The validation of values downloads the schemas that a chart refers to.
          ['template', job.release, folder, '--skip-tests', '--skip-schema-validation'].concat(
            job.values.flatMap((content, index) => ['--values', saved(`values-${index + 1}.yaml`, content)]),
          )
        : [tool === 'kubectl' ? 'kustomize' : 'build', folder];
    const empty = 'HELM_PLUGINS HELM_CACHE_HOME HELM_CONFIG_HOME HELM_DATA_HOME KUSTOMIZE_PLUGIN_HOME'.split(' ');
    const start = performance.now();
    const { error, status, stdout, stderr } = spawnSync(program, args, {
      cwd: scratch,
      env: {
        ...Object.fromEntries(Object.entries(variables).filter(([name]) => KEPT.test(name))),
        ...Object.fromEntries(empty.map((name) => [name, path.join(scratch, 'empty')])),
        PATH: folders.join(path.delimiter),
        KUBECONFIG: path.join(scratch, saved('kubeconfig', '')),
        KUBERC: 'off',
        GIT_ALLOW_PROTOCOL: 'none',
      },
      stdio: ['ignore', 'pipe', 'pipe'],
      encoding: 'utf8',
      timeout: Math.ceil(Math.min(left, limits.seconds * 1000)),
      killSignal: 'SIGKILL',
      maxBuffer: limits.mebibytes * 2 ** 20,
      windowsHide: true,
    });
    spent += performance.now() - start;
    const code = (error as NodeJS.ErrnoException | undefined)?.code;
    if (code === 'ETIMEDOUT')
      return left < limits.seconds * 1000 ? tooLong : { failure: 'limit', reason: `${tool} exceeds the limit of ${limits.seconds} s` };
    if (code === 'ENOBUFS') return { failure: 'limit', reason: `the output of ${tool} exceeds the limit of ${limits.mebibytes} MiB` };
    if (error) return { failure: 'missing', reason: `${program} ${errorText(error)}` };
    if (status === 0) return { output: stdout };
    // Warnings come before the error.
    const lines = stderr.split('\n').filter((line) => /\S/.test(line));
    const message = lines.find((line) => /^error\b/i.test(line))?.replace(/^error:? */i, '') ?? lines[0] ?? 'no message';
    return { failure: 'failed', reason: `${tool} failed (${message.replaceAll(folder, job.folder)})` };
  };

  const render = (job: RenderJob): Rendered =>
    ensure(results, JSON.stringify(job), () => {
      const scratch = path.join(tmpdir(), `spandrel-render-${crypto.randomUUID()}`);
      removeAtEnd(scratch);
      fs.mkdirSync(scratch, { mode: 0o700 });
      try {
        return run(job, scratch);
      } finally {
        fs.rmSync(scratch, { recursive: true, force: true });
      }
    });
  return { render, hasRendered: () => [...results.values()].some((each) => 'output' in each) };
}

function isProgram(file: string): boolean {
  try {
    fs.accessSync(file, fs.constants.X_OK);
    return fs.statSync(file).isFile();
  } catch {
    return false;
  }
}
