/** Runs the shell steps of action.yml and of the GitLab template. */
import { execFile } from 'node:child_process';
import { chmodSync, cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { workspace } from '../../hosts/cli/run.js';
import { build, CLI } from '../../support/built.js';
import { ROOT } from '../../support/bundle.js';
import { needs, POSIX } from '../../support/platform.js';
import { standIn, TOKEN } from './api.js';
import { pullRequest, type Job, type Variables } from './pull-request.js';
import { git, repository, SHOP } from './repository.js';

interface Step {
  readonly id?: string;
  readonly if?: string;
  readonly run?: string;
  readonly uses?: string;
  readonly with?: Variables;
  readonly env?: Variables;
  readonly 'working-directory'?: string;
}
interface Action {
  readonly inputs: Readonly<Record<string, { readonly default: string }>>;
  readonly runs: { readonly steps: readonly Step[] };
}
interface Workflow {
  readonly on: object;
  readonly jobs: { readonly review: { readonly steps: readonly [unknown, { readonly with: Variables }] } };
}
interface Pipeline {
  readonly 'design-review': { readonly before_script: string[]; readonly script: string[]; readonly variables: Variables };
}

let api: Awaited<ReturnType<typeof standIn>>;
beforeEach(async () => {
  api = await standIn();
});
afterEach(() => api.close());

const yaml = (file: string): unknown => parse(readFileSync(path.join(ROOT, file), 'utf8'));
const action = yaml('action.yml') as Action;
const { PATH = '', XDG_CACHE_HOME } = process.env;

function bash(script: string, { cwd, env }: Job): Promise<{ exit: number; log: string }> {
  needs(POSIX);
  return new Promise((resolve) => {
    execFile(
      'bash',
      ['--noprofile', '--norc', '-eo', 'pipefail', '-c', script],
      { cwd, env: { PATH, XDG_CACHE_HOME, ...env } },
      (error, out, err) => {
        resolve({ exit: Number(error?.code ?? 0), log: out + err });
      },
    );
  });
}

/** Runs the steps like a runner, until one fails. `cache` is the folder that stands for the cache of the repository. */
async function runAction({ cwd, env }: Job, inputs: Variables = {}, cache = ''): Promise<{ exit: number; log: string }> {
  const temporary = workspace().cwd;
  const values = new Map<string, string>();
  for (const [name, input] of Object.entries(action.inputs)) values.set(`inputs.${name}`, inputs[name] ?? input.default);
  const expanded = (text = ''): string => text.replace(/\$\{\{ (\S+) \}\}/g, (_, name: string) => values.get(name) ?? '');
  const holds = (condition: string): boolean => {
    const [name = '', operator, value] = condition.split(' ');
    return (`'${values.get(name) ?? ''}'` === value) === (operator === '==');
  };
  let last = { exit: 0, log: '' };
  for (const step of action.runs.steps) {
    if (last.exit !== 0 || step.if?.split(' && ').every(holds) === false) continue;
    if (step.run === undefined) {
      const [folder, stored] = [expanded(step.with?.path), path.join(cache, expanded(step.with?.key))];
      if (step.uses?.startsWith('actions/cache/save@')) cpSync(folder, stored, { recursive: true });
      else if (existsSync(stored)) {
        cpSync(stored, folder, { recursive: true });
        values.set(`steps.${step.id}.outputs.cache-hit`, 'true');
      }
      continue;
    }
    const output = path.join(temporary, 'output');
    writeFileSync(output, '');
    const runner = { GITHUB_WORKSPACE: cwd, GITHUB_ACTION_PATH: ROOT, RUNNER_TEMP: temporary, GITHUB_OUTPUT: output };
    const own = Object.fromEntries(Object.entries(step.env ?? {}).map(([name, value]) => [name, expanded(value)]));
    const folder = path.join(cwd, expanded(step['working-directory']));
    last = await bash(step.run, { cwd: folder, env: { ...runner, ...env, GITHUB_TOKEN: '', ...own } });
    for (const [, name, value = ''] of readFileSync(output, 'utf8').matchAll(/^(\w+)=(.*)$/gm))
      values.set(`steps.${step.id}.outputs.${name}`, value);
  }
  return last;
}

/** Writes shell scripts into a new folder. */
function programs(scripts: Variables): string {
  needs(POSIX);
  const { cwd } = workspace(Object.fromEntries(Object.entries(scripts).map(([name, script]) => [name, `#!/bin/sh\n${script}\n`])));
  for (const name of Object.keys(scripts)) chmodSync(path.join(cwd, name), 0o755);
  return cwd;
}

describe('action.yml', () => {
  it('simulates the scenarios and comments, and runs no program of the checkout', async () => {
    await build();
    const scenario = 'scenario crash {\n  duration: 30s\n  at 5s: fail db.primary\n  expect failover_time(db) <= 10s\n}\n';
    const detecting = (time: string): string =>
      SHOP.replace('backup: on', `backup: on  failover: { detect: ${time}, promote: 3s }`) + scenario;
    const { github, runner } = pullRequest(api.url, detecting('2s'), detecting('12s'));
    const { cwd, env } = github();
    const trace = path.join(runner, 'trace');
    const note = `echo "$0" >> "${trace}"`;
    const names = ['node', 'npm', 'git', 'reference-transaction', 'post-index-change'].flatMap((name) => [name, `bin/${name}`]);
    cpSync(programs(Object.fromEntries(names.map((name) => [name, note]))), cwd, { recursive: true });
    const installed = workspace({ 'spandrel/dist/cli.js': `require('fs').writeFileSync(${JSON.stringify(trace)}, 'installed')` }).cwd;
    cpSync(installed, path.join(cwd, 'node_modules'), { recursive: true });
    git(cwd, 'config', 'core.hooksPath', 'bin');
    symlinkSync(path.join(cwd, 'bin'), path.join(runner, 'link'));
    const search = [path.join(cwd, 'bin'), path.join(runner, 'link'), 'bin', '', PATH].join(':');

    const { exit } = await runAction(
      { cwd, env: { ...env, PATH: search } },
      { token: TOKEN, search: 'false', files: 'shop.arch\nother.arch\n' },
    );
    expect(existsSync(trace) && readFileSync(trace, 'utf8')).toBe(false);
    expect(exit).toBe(2);
    expect(api.state.comments[0]?.body.split('\n')[2]).toContain('`failover_time(db) <= 10s` in scenario `crash` now fails');
  });

  /** The source of an action whose program prints its folder and its arguments, and an npm that logs its folder and builds it. */
  function unbuilt() {
    const source = workspace({ 'src/cli.js': 'console.log([process.cwd(), ...process.argv.slice(2)].join("|"))' }).cwd;
    for (const file of [
      '.config/scripts/build/source-hash.mjs',
      '.config/scripts/fresh.mjs',
      '.config/scripts/say.mjs',
      '.config/scripts/processes.mjs',
    ])
      cpSync(path.join(ROOT, file), path.join(source, file));
    const log = path.join(workspace({ log: '' }).cwd, 'log');
    const npm = programs({ npm: `[ "$1" = ci ] || { cp -R src dist; echo "$PWD" >> "${log}"; }` });
    return { source, PATH: `${npm}:${PATH}`, builds: () => readFileSync(log, 'utf8').split('\n').slice(0, -1) };
  }

  it('passes its inputs on, builds outside of the workspace, and uses the cache on request', async () => {
    const { source, builds, ...env } = unbuilt();
    const [{ cwd }, cache] = [workspace({ '.git/HEAD': '', 'infra/shop.arch': '' }), workspace().cwd];
    cpSync(source, path.join(cwd, 'tools'), { recursive: true });
    const job = (event: string, folder = source): Job => ({ cwd, env: { ...env, GITHUB_ACTION_PATH: folder, GITHUB_EVENT_NAME: event } });
    const inputs = { files: '-a b\n*.arch', 'fail-on': 'worse', base: 'v1', baseline: 'b.json', name: 'n', 'working-directory': 'infra' };
    const all = {
      ...inputs,
      environment: 'staging',
      set: 'peak=5x\nn=2 * 3\n',
      simulate: 'false',
      confirm: 'false',
      search: 'false',
      comment: 'false',
      cache: 'true',
    };
    expect(await runAction(job('pull_request', path.join(cwd, 'tools')), all, cache)).toEqual({
      exit: 0,
      log: `${cwd}/infra|ci|--fail-on|worse|--name|n|--base|v1|--baseline|b.json|--environment|staging|--set|peak=5x|--set|n=2 * 3|--no-simulate|--no-confirm|--no-search|--no-comment|--|-a b|*.arch\n`,
    });
    expect(builds()).toEqual([expect.not.stringContaining(cwd)]);
    expect((await runAction(job('merge_group'), all, cache)).exit).toBe(0);
    expect(builds()).toHaveLength(1);
    await runAction(job('pull_request_target'), all, cache);
    await runAction(job('pull_request'), {}, cache);
    expect(builds()).toHaveLength(3);
  });

  it.each(['pull_request_target', 'workflow_run'])('refuses to be a part of the reviewed checkout on %s', async (event) => {
    const { cwd } = workspace({ '.git/HEAD': '', 'tools/dist/cli.js': 'console.log("ran")', 'change/.git/HEAD': '' });
    const job = { cwd, env: { GITHUB_ACTION_PATH: path.join(cwd, 'tools'), GITHUB_EVENT_NAME: event } };
    expect(await runAction(job)).toEqual({ exit: 64, log: expect.stringContaining('must not come from the checkout that it reviews') });
    expect(await runAction(job, { 'working-directory': 'change' })).toEqual({ exit: 0, log: 'ran\n' });
  });

  it('has the inputs of the example, which also runs in a merge queue and for a push', () => {
    const { on, jobs } = yaml('examples/ci/github.yml') as Workflow;
    expect(Object.keys(action.inputs)).toEqual(expect.arrayContaining(Object.keys(jobs.review.steps[1].with)));
    expect(Object.keys(on)).toEqual(['pull_request', 'merge_group', 'push']);
  });
});

describe('the GitLab template', () => {
  const { before_script: before, script, variables } = (yaml('examples/ci/gitlab.yml') as Pipeline)['design-review'];
  /** Its npm installs a shell script as the package. Variables of the job override those of the including file. */
  const runJob = ({ cwd, env }: Job): ReturnType<typeof bash> => {
    const npm = programs({ npm: 'for last; do :; done; mkdir "$4/bin"; cp "$last" "$4/bin/spandrel"; chmod +x "$4/bin/spandrel"' });
    const home = workspace().cwd;
    const runner = { CI_PROJECT_DIR: cwd, HOME: home, TMPDIR: home, PATH: `${npm}:${PATH}` };
    return bash([...before, ...script].join('\n'), { cwd, env: { ...runner, ...env, ...variables } });
  };

  it('comments', { tags: 'release' }, async () => {
    await build();
    const { cwd, env } = pullRequest(api.url).gitlab();
    const program = `exec node "${CLI}" "$@"`;
    const SPANDREL_PACKAGE = path.join(programs({ package: program }), 'package');
    expect((await runJob({ cwd, env: { ...env, SPANDREL_PACKAGE } })).exit).toBe(2);
    expect(api.state.comments[0]?.body).toContain('breaks 1 expectation');
  });

  it('installs a package of the repository from the target, and takes the variables of the including file', async () => {
    const { cwd, first, write, commit } = repository({ 'spandrel.tgz': '#!/bin/sh\necho target "$@"\n' });
    for (const name of ['spandrel.tgz', 'new.tgz']) write(name, '#!/bin/sh\necho change\n');
    commit();
    const env = { CI_MERGE_REQUEST_DIFF_BASE_SHA: first };
    expect((await runJob({ cwd, env })).log).toBe('target ci --fail-on breaking -- .\n');
    const own = { SPANDREL_PACKAGE: `${cwd}/./spandrel.tgz`, SPANDREL_FILES: 'infra', SPANDREL_FAIL_ON: 'worse' };
    expect((await runJob({ cwd, env: { ...env, ...own } })).log).toBe('target ci --fail-on worse -- infra\n');
    expect(await runJob({ cwd, env: { ...env, SPANDREL_PACKAGE: 'new.tgz' } })).toMatchObject({ exit: 64 });
    expect((await runJob({ cwd, env: { ...env, SPANDREL_PACKAGE: 'spandrel' } })).log).toContain('must be the address or the path');
    const onBranch = { CI_COMMIT_BRANCH: 'main', CI_COMMIT_SHA: first };
    expect((await runJob({ cwd, env: onBranch })).log).toBe('target ci --fail-on breaking -- .\n');
    expect((await runJob({ cwd, env: { CI_COMMIT_SHA: first } })).log).toContain('CI_MERGE_REQUEST_DIFF_BASE_SHA');
  });
});
