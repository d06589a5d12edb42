import { appendFileSync } from 'node:fs';
import { statusOf } from './failure.js';
import { encoded, post, receiverOf, resourceOf, timestamp, type Attributes } from './otlp.js';
import { below } from './random.js';
import type { Call, Entry, Link } from './service.js';
import type { Variables } from './settings.js';
import { now } from './time.js';

export interface SpanId {
  readonly traceId: string;
  readonly spanId: string;
  readonly traceState: string | undefined;
  readonly isSampled: boolean;
}

type Work<T> = (span: SpanId) => Promise<T>;

const KIND = { internal: 1, server: 2, client: 3, producer: 4, consumer: 5 };

function newId(digits: number): string {
  return Array.from({ length: digits / 4 }, () =>
    below(2 ** 16)
      .toString(16)
      .padStart(4, '0'),
  ).join('');
}

/** Spans with the semantic conventions of OpenTelemetry, for a receiver and for the file in `STAND_IN_TRACES`. */
export class Traces {
  private readonly spans: object[] = [];
  private readonly receiver: string | undefined;
  /** A new trace is sampled when the last 14 digits of its ID reach this threshold. Null samples none. */
  private readonly threshold: string | null;

  constructor(
    private readonly service: string,
    private readonly variables: Variables,
  ) {
    this.receiver = receiverOf('traces', variables);
    const dropped = Math.max(0, 1 - Number(variables.OTEL_TRACES_SAMPLER_ARG ?? 1));
    this.threshold =
      dropped < 1
        ? Math.floor(dropped * 2 ** 56)
            .toString(16)
            .padStart(14, '0')
        : null;
  }

  ofEntry<T>(entry: Entry, queue: Link | undefined, parent: SpanId | undefined, work: Work<T>): Promise<T> {
    if (queue) return this.span(`process ${queue.id}`, KIND.consumer, queue.attributes, parent, work);
    if (entry.trigger !== undefined) return this.span(entry.flow, KIND.internal, {}, parent, work);
    const method = entry.method ?? 'GET';
    return this.span(`${method} ${entry.path}`, KIND.server, { 'http.request.method': method, 'http.route': entry.path }, parent, work);
  }

  ofCall<T>({ action }: Call, { id, attributes }: Link, parent: SpanId, work: Work<T>): Promise<T> {
    const operation = 'db.system.name' in attributes ? action.replace('invalidate', 'delete') : undefined;
    const kind = action === 'publish' ? KIND.producer : KIND.client;
    return this.span(`${action} ${id}`, kind, { ...attributes, 'db.operation.name': operation }, parent, work);
  }

  async flush(): Promise<void> {
    if (this.spans.length === 0) return;
    const scopeSpans = [{ scope: { name: 'stand-in' }, spans: this.spans.splice(0) }];
    const body = JSON.stringify({ resourceSpans: [{ resource: resourceOf(this.service, this.variables), scopeSpans }] });
    if (this.variables.STAND_IN_TRACES) appendFileSync(this.variables.STAND_IN_TRACES, `${body}\n`);
    if (this.receiver) await post(this.receiver, body);
  }

  private newTrace(): Omit<SpanId, 'spanId'> {
    const traceId = newId(32);
    const isSampled = this.threshold !== null && traceId.slice(-14) >= this.threshold;
    return { traceId, isSampled, traceState: isSampled ? `ot=th:${this.threshold}` : undefined };
  }

  private async span<T>(name: string, kind: number, attributes: Attributes, parent: SpanId | undefined, work: Work<T>): Promise<T> {
    const span = { ...(parent ?? this.newTrace()), spanId: newId(16) };
    const { isSampled, ...ids } = span;
    if (!isSampled || !(this.receiver ?? this.variables.STAND_IN_TRACES)) return work(span);
    const start = now();
    let status = 200;
    try {
      return await work(span);
    } catch (error) {
      status = statusOf(error);
      throw error;
    } finally {
      this.spans.push({
        ...ids,
        parentSpanId: parent?.spanId,
        name,
        kind,
        startTimeUnixNano: timestamp(start),
        endTimeUnixNano: timestamp(now()),
        attributes: encoded({ ...attributes, 'http.response.status_code': kind === KIND.server ? status : undefined }),
        status: { code: status === 200 ? 0 : 2 },
      });
    }
  }
}
