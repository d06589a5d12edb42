/**
 * Calls the API of GitHub or GitLab. This is the only code of Spandrel that sends data over the network. It follows GitHub's "Best practices
 * for using the REST API" and GitLab's "Rate limits".
 */
import { setTimeout as sleep } from 'node:timers/promises';
import * as v from 'valibot';
import { formatQuantity } from '../../../model/index.js';
import type { Clock } from '../host.js';

export interface Api {
  /** The address that the paths are relative to. */
  readonly address: string;
  readonly token: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** `unavailable` and `rate limit` pass with time. */
export type Cause = 'unavailable' | 'rate limit' | 'token' | 'permission' | 'not found' | 'other';

/** A call that failed. The message is one line for the user, without the token. */
export class ApiFailure extends Error {
  constructor(
    message: string,
    readonly reason: Cause,
    /** The answer's request to wait: for some milliseconds, or until a time. */
    readonly pause: { readonly for: number } | { readonly until: number } | null = null,
  ) {
    super(message);
  }
}

const TIMEOUT = 30_000;
const MOST_REDIRECTS = 5;
const MOST_ATTEMPTS = 5;
/** The sum of all waits between attempts, in milliseconds. */
const MOST_WAIT = 180_000;
/** The first wait when the answer names none. Each further one is twice as long. */
const FIRST_WAIT: Readonly<Partial<Record<Cause, number>>> = { unavailable: 2000, 'rate limit': 60_000 };

const REAL_TIME: Clock = { now: () => Date.now(), sleep: (milliseconds) => sleep(milliseconds) };

/** Repeats some calls from their start while they fail for a cause that passes. `onWait` gets each failure that is waited out. */
export async function withRetries<T>(
  attempt: () => Promise<T>,
  onWait: (failure: ApiFailure, seconds: number) => void,
  clock = REAL_TIME,
): Promise<T> {
  for (let attempts = 1, waited = 0; ; attempts++) {
    try {
      return await attempt();
    } catch (error) {
      const first = error instanceof ApiFailure ? FIRST_WAIT[error.reason] : undefined;
      if (!(error instanceof ApiFailure) || first === undefined) throw error;
      const { message, reason, pause } = error;
      if (attempts === MOST_ATTEMPTS) throw new ApiFailure(`${message}, after ${attempts} attempts`, reason);
      const asked = pause && ('for' in pause ? pause.for : pause.until - clock.now());
      const wait = Math.max(asked ?? 0, (asked === null ? first : 1000) * 2 ** (attempts - 1));
      const seconds = Math.ceil(wait / 1000);
      if (waited + wait > MOST_WAIT)
        throw new ApiFailure(`${message}, and the next attempt would have to wait ${formatQuantity(seconds, 'duration')}`, reason);
      onWait(error, seconds);
      await clock.sleep(wait);
      waited += wait;
    }
  }
}

/** Sends one request and returns the JSON of the answer. The token goes only to the origin of the API. */
export async function call(api: Api, method: string, path: string, json?: object): Promise<unknown> {
  let url = URL.canParse(api.address) ? new URL([api.address.replace(/\/$/, ''), path].filter(Boolean).join('/')) : null;
  if (!url) throw new ApiFailure('the address of the API is not a URL', 'other');
  const { origin } = url;
  for (let redirects = 0; redirects <= MOST_REDIRECTS; redirects++) {
    const { status, headers, text } = await send(api, method, url, json);
    const answer = v.safeParse(v.pipe(v.string(), v.parseJson()), text);
    if (status >= 200 && status < 300) return answer.success ? answer.output : null;
    const location = [301, 302, 307, 308].includes(status) ? headers.get('location') : null;
    if (location === null || !URL.canParse(location, url.href)) {
      const { message } = v.parse(ErrorAnswer, answer.output);
      const cause = causeOf(status, headers, message);
      const [said, what] = [printable(message, api), cause === 'rate limit' ? 'a rate limit, status' : 'status'];
      throw new ApiFailure(`${origin} answered ${method} with ${what} ${status}${said && ` (${said})`}`, cause, pauseOf(headers));
    }
    url = new URL(location, url);
    if (url.origin !== origin)
      throw new ApiFailure(`${origin} redirects to ${printable(url.origin, api)}, which does not get the token`, 'other');
  }
  throw new ApiFailure(`${origin} redirects more than ${MOST_REDIRECTS} times`, 'other');
}

const ErrorAnswer = v.fallback(v.object({ message: v.string() }), { message: '' });
const NetworkError = v.object({ cause: v.object({ code: v.pipe(v.string(), v.regex(/^[A-Z_]+$/)) }) });

async function send(api: Api, method: string, url: URL, json?: object): Promise<{ status: number; headers: Headers; text: string }> {
  if (/[\s\P{ASCII}]/u.test(api.token)) throw new ApiFailure('the token has characters that a header cannot have', 'other');
  const signal = AbortSignal.timeout(TIMEOUT);
  try {
    const response = await fetch(url, {
      method,
      headers: { ...api.headers, 'user-agent': 'spandrel', 'content-type': 'application/json' },
      ...(json && { body: JSON.stringify(json) }),
      // `fetch` would send GitLab's header to another origin, and turn a POST into a GET.
      redirect: 'manual',
      signal,
    });
    return { status: response.status, headers: response.headers, text: await response.text() };
  } catch (error) {
    // The message of the error can contain the token.
    const code = v.is(NetworkError, error) ? ` (${error.cause.code})` : '';
    const what = signal.aborted ? `did not answer within ${formatQuantity(TIMEOUT / 1000, 'duration')}` : `cannot be reached${code}`;
    throw new ApiFailure(`${url.origin} ${what}`, 'unavailable');
  }
}

function causeOf(status: number, headers: Headers, message: string): Cause {
  // GitHub can mark a secondary rate limit by nothing but its message.
  const isLimit = status === 403 && (pauseOf(headers) !== null || /\brate limit\b/i.test(message));
  if (isLimit || status === 429) return 'rate limit';
  if (status === 408 || status >= 500) return 'unavailable';
  return status === 401 ? 'token' : status === 403 ? 'permission' : status === 404 ? 'not found' : 'other';
}

function pauseOf(headers: Headers): ApiFailure['pause'] {
  const after = headers.get('retry-after') ?? '';
  if (/^\d+$/.test(after)) return { for: Number(after) * 1000 };
  if (!Number.isNaN(Date.parse(after))) return { until: Date.parse(after) };
  // GitHub's headers, then GitLab's. The time is in seconds since 1970.
  const prefix = ['x-ratelimit', 'ratelimit'].find((each) => headers.get(`${each}-remaining`) === '0');
  const reset = prefix === undefined ? '' : (headers.get(`${prefix}-reset`) ?? '');
  return /^\d+$/.test(reset) ? { until: Number(reset) * 1000 } : null;
}

/** A text of the server as a short line. A proxy can repeat the headers of the request. */
function printable(text: string, { token }: Api): string {
  return text.replaceAll(token, '***').replace(/\s+/g, ' ').trim().slice(0, 200);
}
