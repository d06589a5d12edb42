// Writes the HTTP requests of the load, of the probes and of the set-up.
import { createHash, randomBytes } from 'node:crypto';
import { isAnsweredStatus } from '../../../features/export/programs/answered-status.js';
import { payload } from '../../../features/export/programs/stand-in/program/callee.js';
import { hashed } from '../../../features/export/programs/stand-in/program/random.js';
import type { HttpCall } from '../../../features/rehearsal/load/load.js';
import { ENCODINGS } from '../../../features/rehearsal/requests/encodings.js';
import type { SampledCall } from '../../../features/rehearsal/requests/sample-plan.js';
import { isReference, pathOf, type Part, type Sample, type Template } from '../../../features/rehearsal/requests/sample.js';
import { Secrets } from '../../../features/rehearsal/requests/secrets.js';
import type { HttpAnswer } from './connections.js';
import { CookieJar } from './cookies.js';

/** The numbers that all calls of a request share. They select its records and the state of providers. */
export interface Identity {
  readonly seed: number;
  readonly luck: number;
  readonly trace: string;
}

export interface HttpRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer | string | null;
}

/** The text of a part, after its encodings so far. */
interface Piece {
  readonly text: string;
  readonly isSecret: boolean;
}

/** The parameters of a `route` are the numbers from 1 to this one. */
const IDS = 1000;

/** The bytes of a body that are read. */
export const KEPT_BYTES = 2 ** 20;

/** Some programs report an error with the status 200. */
export function lacksText({ includes }: Sample, body: Buffer): boolean {
  return includes !== null && !body.includes(includes);
}

export function identityOf(seed: number, luck: number): Identity {
  return { seed, luck, trace: randomBytes(16).toString('hex') };
}

export class Requests {
  readonly cookies = new CookieJar();
  /** The values from the answers to the set-up, by the text of their reference. */
  readonly values = new Map<string, string>();
  private readonly calls: ReadonlyMap<string, SampledCall>;

  /** `secrets` gets each value from the environment or from an answer, in each form that it takes in a request. */
  constructor(
    calls: readonly SampledCall[] = [],
    private readonly secrets = new Secrets(),
  ) {
    this.calls = new Map(calls.map((call) => [call.id, call]));
  }

  sampleOf({ id }: HttpCall): Sample | null {
    return this.calls.get(id)?.sample ?? null;
  }

  /** For an answer that has passed the proxies of the design. */
  isAnswered(call: HttpCall, { status, body }: Pick<HttpAnswer, 'status' | 'body'>): boolean {
    const { sample, hasOtherAnswers = false } = this.calls.get(call.id) ?? {};
    if (hasOtherAnswers && isAnsweredStatus(status, null)) return true;
    return isAnsweredStatus(status, sample?.status ?? null) && !(sample && lacksText(sample, body));
  }

  /** One attempt of a call. All attempts of a request have the same values, apart from the time. */
  of(call: HttpCall, identity: Identity): HttpRequest {
    const { seed, luck, trace } = identity;
    const sample = this.sampleOf(call);
    const plain = sample ? this.filled(sample, identity) : fillerOf(call, seed);
    const request = this.calls.has(call.id) ? this.withCookies(plain) : plain;
    const hints = { traceparent: `00-${trace}-${randomBytes(8).toString('hex')}-00`, baggage: `stand_in=${call.id}:${seed}:${luck}:1` };
    return { ...request, headers: { ...request.headers, ...hints } };
  }

  ofSetup(sample: Sample, identity: Identity): HttpRequest {
    return this.withCookies(this.filled(sample, identity));
  }

  private withCookies(request: HttpRequest): HttpRequest {
    const cookie = this.cookies.headerFor(request.path, request.headers.cookie);
    return cookie === '' ? request : { ...request, headers: { ...request.headers, cookie } };
  }

  private filled({ method, target, headers, body, includes }: Sample, identity: Identity): HttpRequest {
    const values = new Map<string, string>();
    for (const [name, template] of headers) {
      const value = this.text(template, identity);
      const earlier = values.has(name) ? `${values.get(name)}${name === 'cookie' ? ';' : ','} ` : '';
      values.set(name, earlier + (name === 'authorization' ? withBasicEncoded(value) : value));
    }
    // The text of a compressed answer could not be found.
    if (includes !== null) values.delete('accept-encoding');
    const bytesOf = (part: Part): Buffer =>
      part.type === 'bytes' ? Buffer.from(part.base64, 'base64') : Buffer.from(this.text([part], identity));
    const url = this.piecesOf(target, identity);
    // A URL is sent only up to its `#`.
    for (const { text, isSecret } of url) if (isSecret) this.secrets.add(text.replace(/#.*/, ''));
    const path = pathOf(url.map(({ text }) => text).join(''));
    return { method, path, headers: Object.fromEntries(values), body: body && Buffer.concat(body.map(bytesOf)) };
  }

  private text(template: Template, identity: Identity): string {
    return this.piecesOf(template, identity)
      .map(({ text }) => text)
      .join('');
  }

  private piecesOf(template: Template, identity: Identity): Piece[] {
    const pieces = template.flatMap((part): Piece | Piece[] =>
      part.type === 'encoded'
        ? this.piecesOf(part.parts, identity).map(({ text, isSecret }) => ({ text: ENCODINGS[part.encoding](text), isSecret }))
        : { text: this.textOf(part, identity), isSecret: part.type === 'secret' || isReference(part) },
    );
    for (const { text, isSecret } of pieces) if (isSecret) this.secrets.add(text);
    return pieces;
  }

  private textOf(part: Exclude<Part, { type: 'encoded' }>, identity: Identity): string {
    switch (part.type) {
      case 'text':
      case 'secret':
        return part.text;
      case 'bytes':
        return Buffer.from(part.base64, 'base64').toString();
      case 'uuid': {
        const hex = createHash('sha256').update(`${identity.trace} ${part.key}`).digest('hex');
        return hex.replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-4$3-a$4-$5');
      }
      case 'integer':
        return String(part.min + Math.floor(hashed(`${identity.seed} ${part.key}`) * (part.max - part.min)));
      case 'timestamp':
        return String(Math.floor(Date.now() / 1000));
      case 'iso-timestamp':
        return new Date().toISOString();
      case 'cookie':
        return this.cookies.valueOf(part.name) ?? '';
      case 'header':
      case 'body':
      case 'attribute':
        return this.values.get(part.written) ?? '';
    }
  }
}

function fillerOf({ method, path, bytes }: HttpCall, seed: number): HttpRequest {
  const body = ['GET', 'HEAD'].includes(method) ? null : `{"data":"${payload(bytes)}"}`;
  return {
    method,
    path: ENCODINGS.printable(path.replace(/\/(?::[^/?]+|\*(?=$|\?))/g, `/${1 + (seed % IDS)}`)),
    headers: body === null ? {} : { 'content-type': 'application/json' },
    body,
  };
}

/** Both HTTP clients encode `Basic user password` and `Basic user:password`. */
function withBasicEncoded(value: string): string {
  const [, user, password] = /^Basic +([^\s:]+)[: ](.*)$/i.exec(value) ?? [];
  return user === undefined ? value : `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`;
}
