import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { run } from '../../../src/hosts/cli/program.js';
import { workspace } from '../../hosts/cli/run.js';
import { fakeClock, TOKEN } from './api.js';
import { git, repository, SHOP, SMALLER_SHOP } from './repository.js';

export type Variables = Readonly<Record<string, string>>;
export interface Job {
  readonly cwd: string;
  readonly env: Variables;
}

function originOf(before: string, after: string) {
  const origin = repository({ 'shop.arch': before, 'other.arch': SHOP });
  git(origin.cwd, 'switch', '--quiet', '--create', 'feature');
  origin.write('shop.arch', after);
  const head = origin.commit();
  git(origin.cwd, 'switch', '--quiet', 'main');
  origin.write('other.arch', SHOP.replace('replicas: 3', 'replicas: 9'));
  const target = origin.commit();
  git(origin.cwd, 'switch', '--quiet', '--create', 'merge');
  git(origin.cwd, 'merge', '--quiet', '--no-edit', 'feature');
  return { cwd: origin.cwd, first: origin.first, head, target };
}

/** Tests only clone an origin, so they share it. */
const origins = new Map<string, ReturnType<typeof originOf>>();

/** A pull request with one commit. Its target has another design that changed since the branch left it. */
export function pullRequest(api: string, before = SHOP, after = SMALLER_SHOP) {
  const origin = origins.getOrInsertComputed(JSON.stringify([before, after]), () => originOf(before, after));
  const { head, target } = origin;
  const clone = (branch: string, ...options: string[]): string => {
    const { cwd } = workspace();
    git(cwd, 'clone', '--quiet', '--branch', branch, ...options, pathToFileURL(origin.cwd).href, '.');
    return cwd;
  };
  const event = { pull_request: { number: 5, base: { sha: target }, head: { sha: head } } };
  const runner = workspace({ 'event.json': JSON.stringify(event) }).cwd;
  return {
    runner,
    target,
    /** The variables of another event. */
    event: (name: string, payload: unknown): Variables => {
      writeFileSync(path.join(runner, 'other.json'), JSON.stringify(payload));
      return { GITHUB_EVENT_NAME: name, GITHUB_EVENT_PATH: path.join(runner, 'other.json') };
    },
    github: (cwd = clone('merge', '--depth=1')): Job => ({
      cwd,
      env: {
        GITHUB_ACTIONS: 'true',
        GITHUB_API_URL: api,
        GITHUB_GRAPHQL_URL: `${api}/graphql`,
        GITHUB_EVENT_NAME: 'pull_request',
        GITHUB_REPOSITORY: 'team/shop',
        GITHUB_EVENT_PATH: path.join(runner, 'event.json'),
        GITHUB_STEP_SUMMARY: path.join(runner, 'summary.md'),
        GITHUB_TOKEN: TOKEN,
      },
    }),
    gitlab: (cwd = clone('feature', '--depth=1')): Job => ({
      cwd,
      env: {
        CI_API_V4_URL: `${api}/api/v4`,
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

/** Runs `spandrel ci` in this process. */
export async function ci({ cwd, env }: Job, more: Variables = {}, ...args: string[]): Promise<{ exit: number; log: string }> {
  let log = '';
  const write = (text: string): void => void (log += text);
  const terminal = { out: false, err: false };
  const host = { cwd, env: { ...env, ...more }, terminal, columns: 100, manual: null, out: write, err: write };
  const exit = await run(['ci', '--no-simulate', ...args], {
    ...host,
    clock: fakeClock(),
    stdin: () => Promise.resolve(new Uint8Array()),
    onInterrupt: () => () => undefined,
  });
  return { exit, log };
}
