/** The pull request of a CI job, from the variables of GitHub Actions or GitLab CI. No address has a default. */
import * as v from 'valibot';
import { commitOf, git, GitError, gitLine } from '../../files/git.js';
import { readTextFile } from '../../files/read.js';
import { CommandError, type Host } from '../host.js';
import type { Thread } from './comment.js';

export interface PullRequest {
  /** The commit that the checked-out one is compared with. It is fetched when the clone lacks it. */
  readonly base: () => Promise<string>;
  /** The comments of the pull request, or the name of a missing variable. */
  readonly thread: Thread | { readonly missing: string };
}

/** Null when the job does not run for a pull request. */
export function pullRequestOf(host: Host): Promise<PullRequest | null> {
  return host.env.GITHUB_ACTIONS === 'true' ? onGitHub(host) : Promise.resolve(onGitLab(host));
}

const Commit = v.object({ sha: v.pipe(v.string(), v.hexadecimal()) });
const Event = v.object({ pull_request: v.object({ number: v.pipe(v.number(), v.integer()), base: Commit, head: Commit }) });

async function onGitHub({ env, cwd }: Host): Promise<PullRequest | null> {
  const file = await readTextFile(env.GITHUB_EVENT_PATH ?? '');
  if ('error' in file) throw new CommandError(`the event file of GITHUB_EVENT_PATH ${file.error}`);
  const event = v.safeParse(v.pipe(v.string(), v.parseJson(), Event), file.text);
  if (!event.success) return null;
  const { number, base, head } = event.output.pull_request;
  const { GITHUB_API_URL: api = '', GITHUB_REPOSITORY: repository = '', GITHUB_TOKEN: token = '' } = env;
  return {
    base: async () => {
      if (env.GITHUB_EVENT_NAME === 'pull_request_target' && (await commitOf(cwd, 'HEAD')) === env.GITHUB_SHA)
        throw new CommandError('`pull_request_target` has checked out the target, which lacks the change; run the job on `pull_request`');
      // By default GitHub checks out a merge of the pull request into its target. The first parent is the target.
      const [, first, second] = /^parent (\w+)\nparent (\w+)$/m.exec((await gitLine(cwd, ['cat-file', 'commit', 'HEAD'])) ?? '') ?? [];
      return first !== undefined && second === head.sha ? fetched(first, cwd) : `${await fetched(base.sha, cwd)}...`;
    },
    thread: missingOf({ GITHUB_API_URL: api, GITHUB_REPOSITORY: repository, GITHUB_TOKEN: token }) ?? {
      api,
      headers: { authorization: `Bearer ${token}`, accept: 'application/vnd.github+json', 'x-github-api-version': '2022-11-28' },
      list: `repos/${repository}/issues/${number}/comments`,
      single: `repos/${repository}/issues/comments`,
      update: 'PATCH',
      permission: 'the workflow needs the permission `pull-requests: write`, which a pull request from a fork does not get',
    },
  };
}

function onGitLab({ env, cwd }: Host): PullRequest | null {
  const { CI_API_V4_URL: api = '', CI_MERGE_REQUEST_PROJECT_ID: project = '', CI_MERGE_REQUEST_IID: number = '' } = env;
  const { SPANDREL_GITLAB_TOKEN: token = '' } = env;
  // Only a pipeline for merged results has the first variable.
  const base = [env.CI_MERGE_REQUEST_TARGET_BRANCH_SHA, env.CI_MERGE_REQUEST_DIFF_BASE_SHA].find((each) => /^[\da-f]+$/.test(each ?? ''));
  if (number === '' || base === undefined) return null;
  const notes = `projects/${encodeURIComponent(project)}/merge_requests/${encodeURIComponent(number)}/notes`;
  return {
    base: () => fetched(base, cwd),
    thread: missingOf({ CI_API_V4_URL: api, CI_MERGE_REQUEST_PROJECT_ID: project, SPANDREL_GITLAB_TOKEN: token }) ?? {
      api,
      headers: { 'private-token': token },
      list: notes,
      single: notes,
      update: 'PUT',
      permission: 'SPANDREL_GITLAB_TOKEN needs the scope `api` and the role Reporter',
    },
  };
}

function missingOf(variables: Readonly<Record<string, string>>): { readonly missing: string } | null {
  const missing = Object.keys(variables).find((name) => variables[name] === '');
  return missing === undefined ? null : { missing };
}

async function fetched(commit: string, folder: string): Promise<string> {
  if ((await commitOf(folder, commit)) !== null) return commit;
  const isShallow = (await gitLine(folder, ['rev-parse', '--is-shallow-repository'])) === 'true';
  try {
    await git(folder, ['fetch', '--quiet', '--no-tags', ...(isShallow ? ['--depth=1'] : []), 'origin', commit]);
    return commit;
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    throw new CommandError(`the base commit ${commit.slice(0, 7)} cannot be fetched (${error.message}); check out the full history`);
  }
}
