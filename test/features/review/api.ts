import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Clock } from '../../../src/hosts/cli/host.js';

export const TOKEN = 'test-token';
export const OWN = 7;
export const OTHER_APP = 42;
export const NOW = Date.UTC(2026, 0, 1);

export interface StoredComment {
  readonly id: number;
  body: string;
  readonly account: number;
}

/** An answer that replaces the normal one. */
export interface Fault {
  /** The start of the requests that get it, such as `POST /repos`. */
  readonly on: string;
  /** 0 closes the connection. */
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly message?: string;
  /** The number of requests that get it. Default: 1. */
  times?: number;
  /** The request takes effect all the same: at once, or with the next write. */
  readonly effect?: 'now' | 'late';
}

/** A clock that records its waits, in seconds, and does not wait. */
export function fakeClock(): Clock & { readonly waits: number[] } {
  const waits: number[] = [];
  return {
    waits,
    now: () => NOW + waits.reduce((sum, wait) => sum + wait * 1000, 0),
    sleep: (duration) => Promise.resolve(void waits.push(duration / 1000)),
  };
}

/** A stand-in on loopback for the comments of pull request 5 on GitHub, and for the notes of merge request 5 on GitLab. */
export async function standIn() {
  const state = { comments: [] as StoredComment[], writes: [] as string[], faults: [] as Fault[], requests: 0 };
  const late: (() => unknown)[] = [];
  let ids = 1000;
  const answer = (method: string, url: URL, headers: Readonly<Record<string, unknown>>, body: string): readonly [number, unknown] => {
    const isGitLab = url.pathname.startsWith('/api/v4/');
    if ((isGitLab ? headers['private-token'] : headers.authorization) !== (isGitLab ? TOKEN : `Bearer ${TOKEN}`)) return [401, {}];
    // The token of a workflow has no user.
    if (url.pathname.endsWith('/user')) return isGitLab ? [200, { id: OWN }] : [403, {}];
    if (url.pathname === '/graphql') return [200, { data: { viewer: { databaseId: OWN } } }];
    const list = isGitLab ? '/api/v4/projects/3/merge_requests/5/notes' : '/repos/team/shop/issues/5/comments';
    if (method === 'GET' && url.pathname === list) {
      const size = Math.min(100, Number(url.searchParams.get('per_page') ?? 30));
      const start = (Number(url.searchParams.get('page') ?? 1) - 1) * size;
      const page = state.comments.slice(start, start + size).map(({ account: id, ...comment }) => ({
        ...comment,
        ...(isGitLab
          ? { author: { id } }
          : { user: { id, type: id === OWN || id === OTHER_APP ? 'Bot' : 'User', login: id === OWN ? 'github-actions[bot]' : 'other' } }),
      }));
      return [200, page];
    }
    late.pop()?.();
    state.writes.push(method);
    const sent = (): string => (JSON.parse(body) as { body: string }).body;
    if (method === 'POST' && url.pathname === list) return [201, { id: state.comments.push({ id: ++ids, body: sent(), account: OWN }) }];
    const comment = state.comments.find(({ id }) => url.pathname === `${isGitLab ? list : '/repos/team/shop/issues/comments'}/${id}`);
    if (comment && method === 'DELETE') state.comments = state.comments.filter((each) => each !== comment);
    else if (comment && method === (isGitLab ? 'PUT' : 'PATCH')) comment.body = sent();
    else return [404, {}];
    return [200, {}];
  };
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const { method = '', url = '', headers } = request;
      state.requests += 1;
      // A renamed repository has a second path.
      const normal = () => answer(method, new URL(url.replace(/^\/moved/, ''), 'http://127.0.0.1'), headers, body);
      const fault = state.faults.find(({ on, times = 1 }) => times > 0 && `${method} ${url}`.startsWith(on));
      if (fault) fault.times = (fault.times ?? 1) - 1;
      if (fault?.effect === 'now') normal();
      if (fault?.effect === 'late') late.push(normal);
      const [status, json] = fault ? [fault.status, { message: fault.message }] : normal();
      const sent = { 'content-type': 'application/json', connection: 'close', location: `/moved${url}`, ...fault?.headers };
      if (status === 0) response.destroy();
      else response.writeHead(status, sent).end(JSON.stringify(json));
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { state, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() };
}
