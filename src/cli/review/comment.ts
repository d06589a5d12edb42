/** Keeps one comment of a pull request up to date. This is the only code of Spandrel that sends data over the network. */
import * as v from 'valibot';
import { CommandError } from '../host.js';

/** The comments of a pull request in the REST API of GitHub or GitLab. */
export interface Thread {
  /** The address of the API. The paths are relative to it. */
  readonly api: string;
  readonly headers: Readonly<Record<string, string>>;
  /** The path that lists and creates comments. */
  readonly list: string;
  /** The path before the id of one comment. */
  readonly single: string;
  readonly update: 'PATCH' | 'PUT';
  /** The repair for a refused request. */
  readonly permission: string;
}

export type CommentOutcome = 'created' | 'updated' | 'unchanged' | 'deleted' | 'not needed' | 'refused';

const Account = v.object({ id: v.number(), type: v.optional(v.string()) });
const Comments = v.array(v.object({ id: v.number(), body: v.nullish(v.string()), user: v.nullish(Account), author: v.nullish(Account) }));
type Comment = v.InferOutput<typeof Comments>[number];

const PAGE = 100;
const MOST_PAGES = 100;
const TIMEOUT = 30_000;

class Refused extends Error {}

/** Creates, updates or, for an empty text, deletes the comment with this name. */
export async function keepComment(thread: Thread, name: string, text: string): Promise<CommentOutcome> {
  const marker = `<!-- spandrel: ${name} -->`;
  const body = `${text}\n${marker}`;
  try {
    const [own, ...duplicates] = await ownComments(thread, marker);
    const obsolete = own && text === '' ? [own, ...duplicates] : duplicates;
    for (const { id } of obsolete) await request(thread, 'DELETE', `${thread.single}/${id}`);
    if (text === '') return own ? 'deleted' : 'not needed';
    if (own?.body === body) return 'unchanged';
    await (own ? request(thread, thread.update, `${thread.single}/${own.id}`, body) : request(thread, 'POST', thread.list, body));
    return own ? 'updated' : 'created';
  } catch (error) {
    if (error instanceof Refused) return 'refused';
    throw error;
  }
}

/** The comments of the token's account that end with the marker. A person's copy of one is never changed. */
async function ownComments(thread: Thread, marker: string): Promise<Comment[]> {
  const marked: Comment[] = [];
  for (let page = 1; page <= MOST_PAGES; page++) {
    const read = v.safeParse(Comments, await request(thread, 'GET', `${thread.list}?per_page=${PAGE}&page=${page}`));
    if (!read.success) throw new CommandError(`the comment was not written: ${thread.api} did not answer with a list of comments`);
    marked.push(...read.output.filter(({ body }) => body?.trimEnd().endsWith(`\n${marker}`)));
    if (read.output.length < PAGE) break;
  }
  if (marked.length === 0) return [];
  // The token of a GitHub workflow belongs to an app, which may not ask for its user.
  const answer = await request(thread, 'GET', 'user').catch((error: unknown) => {
    if (error instanceof Refused) return null;
    throw error;
  });
  return marked.filter(({ user, author }) => (v.is(Account, answer) ? (user ?? author)?.id === answer.id : user?.type === 'Bot'));
}

async function request({ api, headers }: Thread, method: string, path: string, body?: string): Promise<unknown> {
  let response: Response;
  try {
    response = await fetch(`${api.replace(/\/$/, '')}/${path}`, {
      method,
      headers: { ...headers, 'user-agent': 'spandrel', 'content-type': 'application/json' },
      ...(body !== undefined && { body: JSON.stringify({ body }) }),
      // A redirection would take the token to another address.
      redirect: 'manual',
      signal: AbortSignal.timeout(TIMEOUT),
    });
  } catch {
    // The message of the error can contain the token.
    throw new CommandError(`the comment was not written: ${api} cannot be reached`);
  }
  const answer: unknown = await response.json().catch(() => null);
  if (response.status === 403) throw new Refused();
  // Another job may have deleted the comment.
  if (response.ok || (method === 'DELETE' && response.status === 404)) return answer;
  throw new CommandError(`the comment was not written: ${api} answered ${method} ${path} with status ${response.status}`);
}
