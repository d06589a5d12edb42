// Traces in the JSON of OpenTelemetry, Tempo, Jaeger or Zipkin.
import { JSONParser } from '@streamparser/json';
import { at, ensure } from '../../../import/data.js';
import { Attempts } from '../../../import/telemetry/attempts.js';
import { operationOf } from '../../../import/telemetry/stages.js';
import { joinLinked } from '../../../import/telemetry/links.js';
import { compactBatch, compactSpan, spansOf, type Span } from '../../../import/telemetry/spans.js';
import { routeTitle } from '../../../import/telemetry/traces.js';
import { isAwaited, visitsOf, type Visit } from '../../../import/telemetry/visits.js';
import { counted, percent } from '../../../../base/index.js';
import { isSamplingProbability } from '../../../../analysis/measure/index.js';
import type { Exclusion, SourceNote, TracedCall } from '../../measurements.js';
import { ReadError, type Content, type Format, type Reader, type Sink, type Tally } from '../format.js';
import { cleanLabel, requestOf } from '../names.js';
import { Timeline } from '../periods/timeline.js';

/** Spans wait for the rest of their trace until there are more than these. */
const MAX_OPEN_SPANS = 200_000;
const MAX_DEPTH = 200;
/** The most calls whose attempts are counted. */
const MAX_CALLS = 5000;

const nameOf = ({ target }: Visit): string => (typeof target === 'string' ? target : target.name);

class Traces implements Reader {
  private readonly timeline: Timeline;
  private readonly waiting = new Map<string, Span[]>();
  private readonly probabilities = new Set<number>();
  private readonly titles = new Map<string, string>();
  private readonly attempts = new Map<string, { title: string; from: string; to: string; counts: Attempts }>();
  private waitingSpans = 0;
  private orphans = 0;

  constructor(private readonly tally: Tally) {
    this.timeline = new Timeline({ tally, resolution: 0, inner: 'ownTime' });
  }

  open(): Sink {
    const parser = new JSONParser({ separator: '' });
    const spansIn = (value: unknown): Iterable<Span> => spansOf(value, (span) => this.marked(span));
    parser.onValue = ({ value, key, parent, stack }) => {
      if (stack.length === 0) this.add(spansIn(value));
      else if (stack.length > MAX_DEPTH) throw new ReadError(`is nested more than ${MAX_DEPTH} levels deep`);
      else if (typeof key === 'number') {
        const name = stack.at(-1)?.key;
        if (name === 'spans') (parent as unknown[])[key] = this.marked(value);
        else if (name === 'resourceSpans' || name === 'batches' || stack.length === 1 || (name === 'data' && stack.length === 2)) {
          this.add(name === 'resourceSpans' || name === 'batches' ? compactBatch(value) : spansIn(value));
          (parent as unknown[])[key] = null;
        }
      }
    };
    const guarded = (act: () => void): void => {
      try {
        act();
      } catch (error) {
        throw error instanceof ReadError ? error : new ReadError('is not valid JSON, or ends too early; export it again');
      }
    };
    return {
      write: (piece) => {
        guarded(() => {
          parser.write(piece);
        });
      },
      end: () => {
        guarded(() => {
          if (!parser.isEnded) parser.end();
        });
      },
    };
  }

  finish(): Content {
    this.flush(0);
    const [probability = NaN, ...others] = this.probabilities;
    const isKnown = isSamplingProbability(probability) && others.length === 0;
    const { series, notes } = this.timeline.finish({ weight: isKnown ? 1 / probability : 1 });
    const own: SourceNote[] = [];
    if (!isKnown)
      own.push({
        code: 'sampled-traces',
        message:
          'Traces are usually sampled, and these do not state one probability. Their rates are lower bounds; take the rates from a log or from Prometheus. A sampler that prefers slow or failed traces also biases the times and the errors.',
      });
    else if (probability < 1)
      own.push({
        code: 'sampled-traces',
        message: `The traces are a sample of ${percent(probability)}, and the rates are scaled up to all requests.`,
      });
    if (this.orphans > 0)
      own.push({
        code: 'missing-spans',
        message: `The parents of ${counted(this.orphans, 'span')} are missing. Each of them counts as a request.`,
      });
    const attempts = [...this.attempts.values()].flatMap(({ title, from, to, counts }): TracedCall[] => {
      const { runs, calls, failed, exhausted, retries, isLoop } = counts;
      const { subject: route } = this.timeline.routes.ofLabel(title);
      if (isLoop || route.type !== 'route') return [];
      return [{ route, from, to, runs, calls, failed, exhausted, retries, areIndependent: counts.explains(exhausted / runs) }];
    });
    return { series, attempts, notes: [...notes, ...own], ...(!isKnown && { sampled: true }) };
  }

  private marked(written: unknown): Span {
    const span = compactSpan(at(written, 'compact') === undefined ? written : null);
    if (span.sampling !== undefined && this.probabilities.size < 2) this.probabilities.add(span.sampling);
    return span;
  }

  private add(spans: Iterable<Span>): void {
    for (const span of spans) {
      if (!(span.start > 0 && span.start < 1e16)) {
        if (/^0*$/.test(span.parent)) this.tally.exclude('unreadable');
        continue;
      }
      ensure(this.waiting, span.trace, () => []).push(span);
      if (++this.waitingSpans > MAX_OPEN_SPANS) this.flush(MAX_OPEN_SPANS / 2);
    }
  }

  /** Records the oldest traces, until this many spans wait. */
  private flush(rest: number): void {
    const done = new Map<string, Span[]>();
    for (const [id, spans] of this.waiting) {
      if (this.waitingSpans <= rest) break;
      done.set(id, spans);
      this.waiting.delete(id);
      this.waitingSpans -= spans.length;
    }
    for (const spans of joinLinked(done)) this.record(spans);
  }

  private exclusionOf({ environment = '', agent, isRefused }: Span, title: string): Exclusion | undefined {
    const { method = '', path = title } = requestOf(title) ?? {};
    if (this.tally.isIgnored('environment', environment)) return 'ignored';
    if (this.tally.isMonitoring(method, path, agent)) return 'monitoring';
    return isRefused ? 'refused' : undefined;
  }

  private countAttempts(visit: Visit, title: string): void {
    const from = nameOf(visit);
    for (const [to, calls] of Map.groupBy(visit.calls.filter(isAwaited), nameOf)) {
      const key = `${title}\n${from}\n${to}`;
      if (this.attempts.size >= MAX_CALLS && !this.attempts.has(key)) continue;
      const { counts } = ensure(this.attempts, key, () => ({ title, from: cleanLabel(from), to: cleanLabel(to), counts: new Attempts() }));
      for (const run of Map.groupBy(calls, (call) => operationOf(call) ?? call.route).values()) counts.add(run);
    }
    for (const call of visit.calls) this.countAttempts(call, title);
  }

  private record(spans: readonly Span[]): void {
    const { timeline } = this;
    const instances = new Map(spans.map(({ service, instance }) => [service, instance]));
    const sources = new Set(spans.filter(({ isSource }) => isSource).map(({ service }) => service));
    const recordVisit = (visit: Visit, from: string | undefined): void => {
      const { target, ownTime, start, end } = visit;
      const name = nameOf(visit);
      const outcome = {
        latency: (end - start) / 1e6,
        failed: visit.failed,
        inner: ownTime,
        server: instances.get(name),
      };
      const software = typeof target === 'string' || target.system === '' ? {} : { software: cleanLabel(target.system) };
      const operation = typeof target === 'string' ? undefined : target.operation;
      if (!sources.has(name))
        timeline.record(
          timeline.component(`\n${name}`, () => ({ type: 'component', name: cleanLabel(name), ...software })),
          outcome,
        );
      if (operation !== undefined)
        timeline.record(
          timeline.component(`\n${name}\n${operation}`, () => ({ type: 'component', name: cleanLabel(name), ...software, operation })),
          outcome,
        );
      if (from !== undefined)
        timeline.record(
          timeline.component(`${from}\n${name}`, () => ({ type: 'call', from: cleanLabel(from), to: cleanLabel(name) })),
          {
            latency: outcome.latency,
            failed: outcome.failed,
            inner: visit.hasClient && typeof target === 'string' ? visit.transit : undefined,
          },
        );
      for (const call of visit.calls) recordVisit(call, name);
    };
    for (const { root, visit } of visitsOf(spans, () => undefined)) {
      if (this.titles.size > 2000) this.titles.clear();
      const title = ensure(this.titles, root.route, () => routeTitle(root.route).replaceAll('{id}', ':id'));
      const reason = this.exclusionOf(root, title);
      if (reason !== undefined) {
        this.tally.exclude(reason);
        continue;
      }
      this.tally.label('environment', root.environment ?? '');
      if (!/^0*$/.test(root.parent)) this.orphans++;
      const outcome = { latency: visit.latency, failed: visit.failed };
      timeline.arrive({ time: root.start / 1e6, tick: 0.001, hasZone: true }, 0);
      timeline.record(timeline.total, outcome);
      timeline.record(timeline.routes.ofLabel(title), outcome);
      recordVisit(visit, undefined);
      this.countAttempts(visit, title);
    }
  }
}

export const TRACES: Format = {
  name: 'traces',
  load: 'production',
  detects: ({ text: start }) => /^\s*[{[]/.test(start) && /"(?:resourceSpans|scopeSpans|spans|localEndpoint)"\s*:/.test(start),
  reader: (tally) => new Traces(tally),
};
