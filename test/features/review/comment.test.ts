import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ApiFailure } from '../../../src/hosts/cli/review/api.js';
import { keepComment, type Thread } from '../../../src/hosts/cli/review/comment.js';
import { fakeClock, NOW, OTHER_APP, OWN, standIn, TOKEN, type Fault } from './api.js';

let api: Awaited<ReturnType<typeof standIn>>;
beforeEach(async () => {
  api = await standIn();
});
afterEach(() => api.close());

const marked = (text: string): string => `${text}\n<!-- spandrel: review -->`;
const bodies = (): string[] => api.state.comments.map(({ body }) => body);

/** Writes the comment "new". The outcome of a failure is its cause and its message. */
async function write(faults: readonly Fault[], { token = TOKEN, graphql = `${api.url}/graphql` } = {}) {
  api.state.faults = structuredClone([...faults]);
  const thread: Thread = {
    api: { address: api.url, token, headers: { authorization: `Bearer ${token}` } },
    list: 'repos/team/shop/issues/5/comments',
    single: 'repos/team/shop/issues/comments',
    update: 'PATCH',
    graphql,
    repairs: {},
  };
  const clock = fakeClock();
  const outcome = await keepComment(thread, { name: 'review', text: 'new' }, () => undefined, clock).catch((error: unknown) => {
    if (!(error instanceof ApiFailure)) throw error;
    return `${error.reason}: ${error.message.replace(api.url, 'API')}`;
  });
  return { outcome, waits: clock.waits };
}

const inSeconds = (seconds: number): string => String(NOW / 1000 + seconds);

describe('a call that fails', () => {
  it.each<[string, Omit<Fault, 'on'>, number[]]>([
    ['retry-after of a 429', { status: 429, headers: { 'retry-after': '7' } }, [7]],
    ['retry-after of a 403', { status: 403, headers: { 'retry-after': '7' } }, [7]],
    ['retry-after as a date', { status: 503, headers: { 'retry-after': new Date(NOW + 9000).toUTCString() } }, [9]],
    ['the reset of GitHub', { status: 403, headers: { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': inSeconds(40) } }, [40]],
    ['the reset of GitLab', { status: 429, headers: { 'ratelimit-remaining': '0', 'ratelimit-reset': inSeconds(20) } }, [20]],
    ['a second when the reset has passed', { status: 403, headers: { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '1' } }, [1]],
    ['minutes for a secondary limit', { status: 403, message: 'You have exceeded a secondary rate limit.', times: 2 }, [60, 120]],
    ['growing times for a server error', { status: 502, times: 4 }, [2, 4, 8, 16]],
    ['a closed connection', { status: 0 }, [2]],
  ])('waits for %s', async (_, fault, waits) => {
    expect(await write([{ on: 'POST', ...fault }])).toEqual({ outcome: 'created', waits });
    expect(bodies()).toEqual([marked('new')]);
  });

  it.each<[Omit<Fault, 'on'>, string, number[]]>([
    [{ status: 500 }, 'unavailable: API answered POST with status 500, after 5 attempts', [2, 4, 8, 16]],
    [{ status: 429 }, 'rate limit: API answered POST with a rate limit, status 429, and the next attempt would have to wait 4m', [60, 120]],
    [
      { status: 403, headers: { 'x-ratelimit-remaining': '9', 'x-ratelimit-reset': inSeconds(5) } },
      'permission: API answered POST with status 403',
      [],
    ],
    [{ status: 422, message: `Bearer ${TOKEN}\nis odd` }, 'other: API answered POST with status 422 (Bearer *** is odd)', []],
    [{ status: 307 }, 'other: API redirects more than 5 times', []],
  ])('ends after at most 3 minutes of waiting: %j', async (fault, outcome, waits) => {
    expect(await write([{ on: 'POST', times: Infinity, ...fault }])).toEqual({ outcome, waits });
  });

  it.each([
    [502, 'now'],
    [0, 'now'],
    [504, 'late'],
  ] as const)('leaves one comment when a POST with the status %i takes effect %s', async (status, effect) => {
    expect((await write([{ on: 'POST', status, effect }])).outcome).toBe('created');
    expect(bodies()).toEqual([marked('new')]);
  });

  it('does not repeat a token that cannot be sent', async () => {
    expect(await write([], { token: 'a\nb' })).toEqual({ outcome: 'other: the token has characters that a header cannot have', waits: [] });
  });
});

describe('a redirect', () => {
  it('is followed with the same method and body', async () => {
    const faults = [
      { on: 'GET /repos', status: 301 },
      { on: 'POST /repos', status: 301 },
    ];
    expect(await write(faults)).toEqual({ outcome: 'created', waits: [] });
    expect(bodies()).toEqual([marked('new')]);
  });

  it('is not followed to another origin', async () => {
    const other = await standIn();
    const { outcome } = await write([{ on: 'GET', status: 307, headers: { location: other.url } }]);
    other.close();
    expect([outcome, other.state.requests]).toEqual([`other: API redirects to ${other.url}, which does not get the token`, 0]);
  });
});

describe('the comment of another app', () => {
  it.each([true, false])('stays (GraphQL is known: %s)', async (isKnown) => {
    api.state.comments.push({ id: 1, body: marked('other'), account: OTHER_APP }, { id: 2, body: marked('old'), account: OWN });
    expect((await write([], isKnown ? {} : { graphql: '' })).outcome).toBe('updated');
    expect(bodies()).toEqual([marked('other'), marked('new')]);
  });
});

it('a comment that was deleted since the list is created again', async () => {
  api.state.comments.push({ id: 2, body: marked('old'), account: OWN });
  expect(await write([{ on: 'PATCH', status: 404 }])).toEqual({ outcome: 'created', waits: [] });
});
