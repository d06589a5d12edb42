// The state of a request, and its way to the next program. It travels in the W3C headers, and each part is optional.
import type { Connection } from './client.js';
import { below, hashed } from './random.js';
import type { Entry } from './service.js';
import type { Slots } from './slots.js';
import type { SpanId } from './traces.js';

export interface Transaction {
  readonly connection: Connection | undefined;
  /** A connection runs one statement at a time. */
  readonly turn: Slots;
  readonly afterCommit: (() => void)[];
  hasEnded: boolean;
}

export interface Context {
  readonly entry: Entry;
  readonly span: SpanId;
  /** Selects the records and the branches of the request, which are the same in each attempt. */
  readonly seed: number;
  /** The position of the step in its flow. */
  readonly place: string;
  /** Selects the state of providers. A message and an asynchronous call get a new one. */
  readonly luck: number;
  readonly items: number;
  readonly transactions?: ReadonlyMap<string, Transaction> | undefined;
  /** The batches that must be sent before a message is acknowledged. */
  readonly batches?: Promise<unknown>[] | undefined;
}

export interface Hints extends Pick<Context, 'seed' | 'luck' | 'items'> {
  readonly call: string | undefined;
  readonly parent: SpanId | undefined;
}

export function newSeed(): number {
  return below(2 ** 48);
}

/** A number between 0 and 1 that is the same at one step in each attempt of a request. */
export function keptDraw({ seed, place }: Pick<Context, 'seed' | 'place'>): number {
  return hashed(`${seed} ${place}`);
}

export function headersOf(call: string, { span, seed, luck, items }: Context): Record<string, string> {
  return {
    traceparent: `00-${span.traceId}-${span.spanId}-0${Number(span.isSampled)}`,
    ...(span.traceState !== undefined && { tracestate: span.traceState }),
    baggage: `stand_in=${call}:${seed}:${luck}:${items}`,
  };
}

export function hintsOf(headers: Readonly<Record<string, unknown>> = {}): Hints {
  const parts = (name: string, pattern: RegExp): string[] => (typeof headers[name] === 'string' ? pattern.exec(headers[name]) : null) ?? [];
  const [, traceId, spanId = '', flags = ''] = parts('traceparent', /^00-([\da-f]{32})-([\da-f]{16})-([\da-f]{2})$/);
  const [traceState] = parts('tracestate', /^[\x20-\x7e]{1,512}$/);
  const [, call, seed = newSeed(), luck = newSeed(), items = 1] = parts(
    'baggage',
    /\bstand_in=([\w.%]+):(\d{1,15}):(\d{1,15}):([1-9]\d{0,6})/,
  );
  const parent = traceId === undefined ? undefined : { traceId, spanId, traceState, isSampled: parseInt(flags, 16) % 2 === 1 };
  return { call, parent, seed: Number(seed), luck: Number(luck), items: Number(items) };
}
