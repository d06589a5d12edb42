import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { run } from '../../src/cli/program.js';
import { workspace } from '../cli/run.js';
import { build, CLI } from '../support/built.js';
import { ROOT } from '../support/bundle.js';
import { standIn, TOKEN } from './api.js';
import { git, repository, SHOP, SMALLER_SHOP } from './repository.js';

type Variables = Readonly<Record<string, string>>;
interface Job {
  readonly cwd: string;
  readonly env: Variables;
}

let api: Awaited<ReturnType<typeof standIn>>;
beforeEach(async () => {
  api = await standIn();
});
afterEach(() => api.close());

/** A pull request with one commit. Its target has another design that changed since the branch left it. */
function pullRequest(before = SHOP, after = SMALLER_SHOP) {
  const origin = repository({ 'shop.arch': before, 'other.arch': SHOP });
  git(origin.cwd, 'switch', '--quiet', '--create', 'feature');
  origin.write('shop.arch', after);
  const head = origin.commit();
  git(origin.cwd, 'switch', '--quiet', 'main');
  origin.write('other.arch', SHOP.replace('replicas: 3', 'replicas: 9'));
  const target = origin.commit();
  git(origin.cwd, 'switch', '--quiet', '--create', 'merge');
  git(origin.cwd, 'merge', '--quiet', '--no-edit', 'feature');
  const clone = (branch: string, ...options: string[]): string => {
    const { cwd } = workspace();
    git(cwd, 'clone', '--quiet', '--branch', branch, ...options, pathToFileURL(origin.cwd).href, '.');
    return cwd;
  };
  const event = { pull_request: { number: 5, base: { sha: target }, head: { sha: head } } };
  const runner = workspace({ 'event.json': JSON.stringify(event), 'push.json': '{}' }).cwd;
  return {
    runner,
    github: (cwd = clone('merge', '--depth=1')): Job => ({
      cwd,
      env: {
        GITHUB_ACTIONS: 'true',
        GITHUB_API_URL: api.url,
        GITHUB_REPOSITORY: 'team/shop',
        GITHUB_EVENT_PATH: path.join(runner, 'event.json'),
        GITHUB_STEP_SUMMARY: path.join(runner, 'summary.md'),
        GITHUB_TOKEN: TOKEN,
      },
    }),
    gitlab: (): Job => ({
      cwd: clone('feature', '--depth=1'),
      env: {
        CI_API_V4_URL: `${api.url}/api/v4`,
        CI_MERGE_REQUEST_PROJECT_ID: '3',
        CI_MERGE_REQUEST_IID: '5',
        CI_MERGE_REQUEST_DIFF_BASE_SHA: origin.first,
        CI_MERGE_REQUEST_TARGET_BRANCH_SHA: '',
        SPANDREL_GITLAB_TOKEN: TOKEN,
      },
    }),
    clone,
  };
}

async function ci({ cwd, env }: Job, more: Variables = {}): Promise<{ exit: number; log: string }> {
  let log = '';
  const write = (text: string): void => void (log += text);
  const terminal = { out: false, err: false };
  const host = { cwd, env: { ...env, ...more }, terminal, columns: 100, manual: null, out: write, err: write };
  const exit = await run(['ci', '--no-simulate'], {
    ...host,
    stdin: () => Promise.resolve(new Uint8Array()),
    onInterrupt: () => () => undefined,
  });
  return { exit, log };
}

const headings = (): string[] => api.state.comments.flatMap(({ body }) => body.match(/^### .*/gm) ?? []);

describe.each(['github', 'gitlab'] as const)('spandrel ci on %s', (platform) => {
  it('creates, updates and deletes one comment, and leaves those of people', async () => {
    const job = pullRequest()[platform]();
    const people = Array.from({ length: 120 }, (_, id) => ({ id, body: 'A copy\n<!-- spandrel: review -->', account: 1 }));
    api.state.comments.push(...structuredClone(people));
    expect((await ci(job)).exit).toBe(2);
    expect(headings()).toEqual([expect.stringMatching(/^### ❌ shop\.arch: the change breaks 1 objective/)]);
    expect(api.state.comments.at(-1)?.body).toContain('```mermaid\nflowchart');
    await ci(job);
    expect(api.state.writes).toEqual(['POST']);

    writeFileSync(path.join(job.cwd, 'shop.arch'), SHOP.replace('  backup: on', ''));
    expect((await ci(job)).exit).toBe(0);
    expect(headings()).toEqual([expect.stringContaining('adds 1 finding')]);

    writeFileSync(path.join(job.cwd, 'shop.arch'), `// A comment.\n${SHOP.replaceAll('api', 'shop')}`);
    await ci(job);
    await ci(job);
    expect(api.state.writes).toEqual(['POST', platform === 'github' ? 'PATCH' : 'PUT', 'DELETE']);
    expect(api.state.comments).toEqual(people);
  });
});

describe('spandrel ci', () => {
  it('keeps its verdict when it may not comment, and fails when the API does', async () => {
    const { github, runner } = pullRequest();
    const job = github();
    api.state.status = 403;
    expect(await ci(job)).toMatchObject({ exit: 2, log: expect.stringContaining('pull-requests: write') });
    expect(readFileSync(path.join(runner, 'summary.md'), 'utf8')).toMatch(/^### ❌ shop\.arch/);
    expect(await ci(job, { GITHUB_TOKEN: '' })).toMatchObject({ exit: 2, log: expect.stringContaining('GITHUB_TOKEN is not set') });
    api.state.status = 502;
    const { exit, log } = await ci(job);
    expect([exit, log.includes('status 502'), log.includes(TOKEN)]).toEqual([64, true, false]);
  });

  it('annotates and reports a text with errors, and only checks a push', async () => {
    const { github, runner } = pullRequest(SHOP, SHOP.replace('10ms', '10 parsecs'));
    const job = github();
    const push = await ci(job, { GITHUB_EVENT_PATH: path.join(runner, 'push.json') });
    expect(push).toMatchObject({ exit: 1, log: expect.stringMatching(/^::error title=.*file=shop\.arch,line=2/m) });
    expect(api.state.writes).toEqual([]);
    expect((await ci(job)).exit).toBe(1);
    expect(headings()).toEqual([expect.stringContaining('cannot be compared')]);
  });

  it('compares a checked-out branch with the commit at which it left its target', async () => {
    const { github, clone } = pullRequest();
    await ci(github(clone('feature')));
    expect(headings()).toEqual([expect.stringContaining('shop.arch')]);
    expect(await ci(github(clone('feature', '--depth=1')))).toMatchObject({ exit: 64, log: expect.stringContaining('needs more history') });
  });

  it('refuses a checkout of the target, where it would see no change', async () => {
    const { github, clone } = pullRequest();
    const job = github(clone('main'));
    const event = { GITHUB_EVENT_NAME: 'pull_request_target', GITHUB_SHA: git(job.cwd, 'rev-parse', 'HEAD') };
    expect(await ci(job, event)).toMatchObject({ exit: 64, log: expect.stringContaining('run the job on `pull_request`') });
  });
});

interface Action {
  readonly inputs: Readonly<Record<string, { readonly default?: string }>>;
  readonly runs: { readonly steps: readonly { readonly run: string; readonly env?: Variables }[] };
}
interface Workflow {
  readonly jobs: { readonly review: { readonly steps: readonly [unknown, { readonly with: Variables }] } };
}
interface Pipeline {
  readonly 'design-review': { readonly script: readonly string[]; readonly variables: Variables };
}

describe('the definitions of the jobs', () => {
  const yaml = (file: string): unknown => parse(readFileSync(path.join(ROOT, file), 'utf8'));
  const bash = (script: string, { cwd, env }: Job): Promise<number> =>
    new Promise((resolve) => {
      const options = { cwd, env: { PATH: process.env.PATH, ...env } };
      execFile('bash', ['--noprofile', '--norc', '-eo', 'pipefail', '-c', script], options, (error) => resolve(Number(error?.code ?? 0)));
    });

  it('action.yml simulates the scenarios and comments', async () => {
    await build();
    const scenario = 'scenario crash {\n  duration: 30s\n  at 5s: fail db.primary\n  expect failover_time(db) <= 10s\n}\n';
    const detecting = (time: string): string =>
      SHOP.replace('backup: on', `backup: on  failover: { detect: ${time}, promote: 3s }`) + scenario;
    const { github, runner } = pullRequest(detecting('2s'), detecting('12s'));
    const { cwd, env } = github();
    const { inputs, runs } = yaml('action.yml') as Action;
    const given: Variables = { token: TOKEN, files: 'shop.arch\nother.arch\n' };
    const output = path.join(runner, 'output');
    const valueOf = (expression: string): string => {
      const [, input] = /^\$\{\{ inputs\.([\w-]+) \}\}$/.exec(expression) ?? [];
      if (input === undefined) return readFileSync(output, 'utf8').trim().replace('path=', '');
      expect(inputs).toHaveProperty([input]);
      return given[input] ?? inputs[input]?.default ?? '';
    };
    const exits: number[] = [];
    for (const step of runs.steps) {
      const own = Object.fromEntries(Object.entries(step.env ?? {}).map(([name, value]) => [name, valueOf(value)]));
      exits.push(await bash(step.run, { cwd, env: { ...env, GITHUB_TOKEN: '', GITHUB_ACTION_PATH: ROOT, GITHUB_OUTPUT: output, ...own } }));
    }
    expect(exits).toEqual([0, 2]);
    expect(api.state.comments[0]?.body.split('\n')[2]).toContain('`failover_time(db) <= 10s` in scenario `crash` now fails');
    const { jobs } = yaml('examples/ci/github.yml') as Workflow;
    expect(Object.keys(inputs)).toEqual(expect.arrayContaining(Object.keys(jobs.review.steps[1].with)));
  });

  it('the GitLab template comments', async () => {
    await build();
    const { cwd, env } = pullRequest().gitlab();
    const { script, variables } = (yaml('examples/ci/gitlab.yml') as Pipeline)['design-review'];
    expect(await bash(['spandrel() { node "$CLI" "$@"; }', ...script].join('\n'), { cwd, env: { ...env, ...variables, CLI } })).toBe(2);
    expect(headings()).toEqual([expect.stringContaining('breaks 1 objective')]);
  });
});
