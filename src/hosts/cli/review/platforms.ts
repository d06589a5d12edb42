/** The change that a CI job runs for, from the variables of GitHub Actions or GitLab CI. No address has a default. */
import * as v from 'valibot';
import { git, gitLine, rootAround } from '../../../platform/files/git.js';
import { readTextFile } from '../../../platform/files/read.js';
import { CommandError, type Host } from '../host.js';
import type { Thread } from './comment.js';

/** A pull request, a merge request, or an entry of a merge queue. */
export interface Change {
  /** The commit that the checked-out one is compared with, as for `diff --base`. Ends the command when it is not known. */
  readonly base: () => Promise<string>;
  /** The comments of the pull request, or the name of a missing variable. Null when the event names no pull request. */
  readonly thread: Thread | { readonly missing: string } | null;
}

/** Null when the job runs for something else, such as a push or a schedule. */
export function changeOf(host: Host): Promise<Change | null> {
  return host.env.GITHUB_ACTIONS === 'true' ? onGitHub(host) : Promise.resolve(onGitLab(host));
}

function withoutBase(reason: string): Change['base'] {
  return () => Promise.reject(new CommandError(`nothing was compared: ${reason}; name the base commit with --base`));
}

const Sha = v.pipe(v.string(), v.hexadecimal());
const Commit = v.object({ sha: Sha });
const Id = v.pipe(v.number(), v.integer());
const PullRequest = v.object({ pull_request: v.object({ number: Id, base: Commit, head: Commit }) });
const MergeGroup = v.object({ merge_group: v.object({ base_sha: Sha, head_sha: Sha }) });
const Comment = v.object({ issue: v.object({ number: Id, pull_request: v.object({}) }) });
const WorkflowRun = v.object({ workflow_run: v.object({ event: v.string() }) });

async function onGitHub({ env, cwd }: Host): Promise<Change | null> {
  const file = await readTextFile(env.GITHUB_EVENT_PATH ?? '');
  if ('error' in file) throw new CommandError(`the event file of GITHUB_EVENT_PATH ${file.error}`);
  const { success, output: event } = v.safeParse(v.pipe(v.string(), v.parseJson()), file.text);
  if (!success) throw new CommandError('the event file of GITHUB_EVENT_PATH is not JSON');
  const { GITHUB_EVENT_NAME: name = '', GITHUB_SHA: tested = '' } = env;
  const root = (await rootAround(cwd)) ?? cwd;
  if (v.is(PullRequest, event)) {
    const { number, base, head } = event.pull_request;
    const baseOf = async (): Promise<string> => {
      // By default GitHub checks out a merge of the pull request into its target. The first parent is the target.
      const [, first, second] =
        /^tree \w+\nparent (\w+)\nparent (\w+)\n/.exec((await git(root, ['cat-file', 'commit', 'HEAD'])).toString()) ?? [];
      if (first !== undefined && second === head.sha) return first;
      const isTarget = name === 'pull_request_target';
      if ((await contains(root, head.sha)) || (!isTarget && (await contains(root, tested)))) return `${base.sha}...`;
      throw lacking(head.sha, isTarget ? 'run the job on `pull_request`' : 'keep the default checkout');
    };
    return { base: baseOf, thread: gitHubThread(env, number) };
  }
  if (v.is(MergeGroup, event)) {
    const { base_sha: base, head_sha: head } = event.merge_group;
    const baseOf = async (): Promise<string> => {
      if (await contains(root, head)) return base;
      throw lacking(head, 'keep the default checkout');
    };
    return { base: baseOf, thread: null };
  }
  const base = withoutBase(`the event ${name} names no base`);
  if (v.is(Comment, event)) return { base, thread: gitHubThread(env, event.issue.number) };
  return /^(?:pull_request|merge_group)/.test(v.is(WorkflowRun, event) ? event.workflow_run.event : name) ? { base, thread: null } : null;
}

async function contains(root: string, commit: string): Promise<boolean> {
  return v.is(Sha, commit) && (await gitLine(root, ['merge-base', '--is-ancestor', commit, 'HEAD'])) !== null;
}

function lacking(commit: string, repair: string): CommandError {
  return new CommandError(`nothing was compared: the checkout lacks the commit ${commit.slice(0, 7)} of the change; ${repair}`);
}

function gitHubThread(env: Host['env'], number: number): Change['thread'] {
  const { GITHUB_API_URL: address = '', GITHUB_GRAPHQL_URL: graphql = '', GITHUB_REPOSITORY: repository = '' } = env;
  const token = env.GITHUB_TOKEN?.trim() ?? '';
  const headers = { authorization: `Bearer ${token}`, accept: 'application/vnd.github+json', 'x-github-api-version': '2022-11-28' };
  return (
    missingOf({ GITHUB_API_URL: address, GITHUB_REPOSITORY: repository, GITHUB_TOKEN: token }) ?? {
      api: { address, token, headers },
      list: `repos/${repository}/issues/${number}/comments`,
      single: `repos/${repository}/issues/comments`,
      update: 'PATCH',
      graphql,
      repairs: {
        token: 'the token is not valid or has expired',
        permission: 'the workflow needs the permission `pull-requests: write`, which a pull request from a fork does not get',
        'not found': 'the token needs access to the repository',
      },
    }
  );
}

function onGitLab({ env }: Host): Change | null {
  const { CI_API_V4_URL: address = '', CI_MERGE_REQUEST_PROJECT_ID: project = '', CI_MERGE_REQUEST_IID: number = '' } = env;
  if (number === '') {
    const isChange = ['merge_request_event', 'external_pull_request_event'].includes(env.CI_PIPELINE_SOURCE ?? '');
    return isChange ? { base: withoutBase('the pipeline names no merge request'), thread: null } : null;
  }
  const token = env.SPANDREL_GITLAB_TOKEN?.trim() ?? '';
  // Merged results and merge trains have the first variable. In a train it is the result of the previous merge request.
  const base = [env.CI_MERGE_REQUEST_TARGET_BRANCH_SHA, env.CI_MERGE_REQUEST_DIFF_BASE_SHA].find((each) => v.is(Sha, each));
  const notes = `projects/${encodeURIComponent(project)}/merge_requests/${encodeURIComponent(number)}/notes`;
  return {
    base: base === undefined ? withoutBase('CI_MERGE_REQUEST_DIFF_BASE_SHA is not set') : () => Promise.resolve(base),
    thread: missingOf({ CI_API_V4_URL: address, CI_MERGE_REQUEST_PROJECT_ID: project, SPANDREL_GITLAB_TOKEN: token }) ?? {
      api: { address, token, headers: { 'private-token': token } },
      list: notes,
      single: notes,
      update: 'PUT',
      graphql: null,
      repairs: {
        token: 'SPANDREL_GITLAB_TOKEN is not valid or has expired',
        permission: 'SPANDREL_GITLAB_TOKEN needs the scope `api` and the role Reporter',
        'not found': 'SPANDREL_GITLAB_TOKEN needs access to the project',
      },
    },
  };
}

function missingOf(variables: Readonly<Record<string, string>>): { readonly missing: string } | null {
  const missing = Object.keys(variables).find((name) => variables[name] === '');
  return missing === undefined ? null : { missing };
}
