/** Keeps one comment of a pull request up to date. */
import * as v from 'valibot';
import type { Clock } from '../host.js';
import { ApiFailure, call, withRetries, type Api, type Cause } from './api.js';

/** The comments of a pull request in the REST API of GitHub or GitLab. */
export interface Thread {
  readonly api: Api;
  /** The path that lists and creates comments. */
  readonly list: string;
  /** The path before the id of one comment. */
  readonly single: string;
  readonly update: 'PATCH' | 'PUT';
  /** The address of GitHub's GraphQL API, which knows the account of an app. Empty when it is not known, and null on GitLab. */
  readonly graphql: string | null;
  /** The repairs for failed calls. */
  readonly repairs: Readonly<Partial<Record<Cause, string>>>;
}

export type CommentOutcome = 'created' | 'updated' | 'unchanged' | 'deleted' | 'not needed';

const Account = v.object({ id: v.number(), login: v.optional(v.string()) });
const Comments = v.array(v.object({ id: v.number(), body: v.nullish(v.string()), user: v.nullish(Account), author: v.nullish(Account) }));
const Viewer = v.object({ data: v.object({ viewer: v.object({ databaseId: v.number() }) }) });
type Comment = v.InferOutput<typeof Comments>[number];

const PAGE = 100;
const MOST_PAGES = 100;

/** Creates, updates or, for an empty text, deletes the comment with this name. Throws an `ApiFailure` when that is not possible. */
export async function keepComment(
  thread: Thread,
  { name, text }: { readonly name: string; readonly text: string },
  onWait: (failure: ApiFailure, seconds: number) => void,
  clock?: Clock,
): Promise<CommentOutcome> {
  const { api, list, single, update } = thread;
  const marker = `<!-- spandrel: ${name} -->`;
  const body = `${text}\n${marker}`;
  let outcome: CommentOutcome = text === '' ? 'not needed' : 'unchanged';
  let posts = 0;
  // A write can take effect although its answer is an error. So each attempt starts with the list.
  const attempt = async (): Promise<void> => {
    const comments = await ownComments(thread, marker);
    const own = text === '' ? undefined : comments[0];
    for (const { id } of comments.filter((each) => each !== own)) {
      if (text === '') outcome = 'deleted';
      // Another job may have deleted the comment.
      await call(api, 'DELETE', `${single}/${id}`).catch(nullFor('not found'));
    }
    if (text === '' || own?.body === body) return;
    outcome = 'updated';
    if (own && (await call(api, update, `${single}/${own.id}`, { body }).then(() => true, nullFor('not found')))) return;
    outcome = 'created';
    posts += 1;
    await call(api, 'POST', list, { body });
    // The comment of an earlier attempt can appear late.
    if (posts > 1) for (const { id } of (await ownComments(thread, marker)).slice(1)) await call(api, 'DELETE', `${single}/${id}`);
  };
  await withRetries(attempt, onWait, clock);
  return outcome;
}

/** The comments of the token's account that end with the marker. The copy of a person or of another app is never changed. */
async function ownComments(thread: Thread, marker: string): Promise<Comment[]> {
  const marked: Comment[] = [];
  for (let page = 1; page <= MOST_PAGES; page++) {
    const read = v.safeParse(Comments, await call(thread.api, 'GET', `${thread.list}?per_page=${PAGE}&page=${page}`));
    if (!read.success) throw new ApiFailure('the API did not answer with a list of comments', 'other');
    marked.push(...read.output.filter(({ body }) => body?.trimEnd().endsWith(`\n${marker}`)));
    if (read.output.length < PAGE) break;
  }
  if (marked.length === 0) return [];
  const id = await accountOf(thread);
  return marked.filter(({ user, author }) => (id === null ? user?.login === WORKFLOW_ACCOUNT : (user ?? author)?.id === id));
}

/** The account of a workflow's own token. It is assumed when GitHub names none. */
const WORKFLOW_ACCOUNT = 'github-actions[bot]';

async function accountOf({ api, graphql }: Thread): Promise<number | null> {
  // The token of a GitHub workflow belongs to an app, which may not ask the REST API for its user.
  const user = await call(api, 'GET', 'user').catch(graphql === null ? undefined : nullFor('permission'));
  if (v.is(Account, user)) return user.id;
  if (graphql === null) throw new ApiFailure('the API did not answer with the account of the token', 'other');
  if (graphql === '') return null;
  const query = { query: '{ viewer { databaseId } }' };
  const viewer = await call({ ...api, address: graphql }, 'POST', '', query).catch(nullFor('permission'));
  return v.is(Viewer, viewer) ? viewer.data.viewer.databaseId : null;
}

function nullFor(cause: Cause): (error: unknown) => null {
  return (error) => {
    if (error instanceof ApiFailure && error.reason === cause) return null;
    throw error;
  };
}
