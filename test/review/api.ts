import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export const TOKEN = 'test-token';
const OWN = 7;

export interface StoredComment {
  readonly id: number;
  body: string;
  readonly account: number;
}

/** A stand-in on loopback for the comments of pull request 5 on GitHub, and for the notes of merge request 5 on GitLab. */
export async function standIn() {
  const state = { comments: [] as StoredComment[], writes: [] as string[], status: null as number | null };
  let ids = 1000;
  const answer = (method: string, url: URL, headers: Readonly<Record<string, unknown>>, body: string): readonly [number, unknown] => {
    const isGitLab = url.pathname.startsWith('/api/v4/');
    if ((isGitLab ? headers['private-token'] : headers.authorization) !== (isGitLab ? TOKEN : `Bearer ${TOKEN}`)) return [401, {}];
    // The token of a workflow has no user.
    if (url.pathname.endsWith('/user')) return isGitLab ? [200, { id: OWN }] : [403, {}];
    const list = isGitLab ? '/api/v4/projects/3/merge_requests/5/notes' : '/repos/team/shop/issues/5/comments';
    if (method === 'GET' && url.pathname === list) {
      const size = Math.min(100, Number(url.searchParams.get('per_page') ?? 30));
      const start = (Number(url.searchParams.get('page') ?? 1) - 1) * size;
      const page = state.comments.slice(start, start + size).map(({ account: id, ...comment }) => ({
        ...comment,
        ...(isGitLab ? { author: { id } } : { user: { id, type: id === OWN ? 'Bot' : 'User' } }),
      }));
      return [200, page];
    }
    if (state.status !== null) return [state.status, {}];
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
      const [status, json] = answer(request.method ?? '', new URL(request.url ?? '', 'http://127.0.0.1'), request.headers, body);
      response.writeHead(status, { 'content-type': 'application/json', connection: 'close' }).end(JSON.stringify(json));
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { state, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() };
}
