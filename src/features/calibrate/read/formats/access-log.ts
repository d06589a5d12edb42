import { counted } from '../../../../base/index.js';
import type { SourceNote, Subject } from '../../measurements.js';
import { lineSink, ReadError, type Format, type Reader } from '../format.js';
import type { Instant } from '../instant.js';
import { cleanLabel, methodOf, pathOf } from '../names.js';
import { clientErrorNotes, skippedNotes } from '../notes.js';
import { Timeline, type Outcome } from '../periods/timeline.js';

export interface LogLine extends Outcome {
  readonly instant: Instant;
  /** True when the timestamp is that of the answer. */
  readonly isEnd: boolean;
  readonly method: string;
  readonly target: string;
  readonly status: number;
  readonly upstream?: (Outcome & { readonly name: string }) | undefined;
  /** An assumption about the line. */
  readonly note?: SourceNote | undefined;
}

/** Reads a line. Null for a line of the format that is not a request, and undefined for a line of another format. */
export type LineParser = (line: string) => LogLine | null | undefined;

/** Longer lines are not parsed. */
const MAX_LINE = 32_768;

function componentOf(name: string): Subject {
  return { type: 'component', name: cleanLabel(name) };
}

function logReader(parse: LineParser): Reader {
  const timeline = new Timeline({ resolution: 0.001 });
  const assumptions = new Set<SourceNote>();
  const files: { first: number; last: number; requests: number }[] = [];
  let skipped = 0;
  let untimed = 0;
  let clientErrors = 0;
  return {
    open(head) {
      const file = { first: Infinity, last: 0, requests: 0 };
      const onLine = (text: string): void => {
        const line = text.length > MAX_LINE ? undefined : parse(text);
        if (line === undefined) skipped++;
        if (!line) return;
        const { instant, latency, upstream } = line;
        timeline.arrive(instant, line.isEnd ? latency : 0);
        timeline.record(timeline.total, { latency, failed: line.failed });
        timeline.record(timeline.routes.ofPath(methodOf(line.method), line.target === '' ? '' : pathOf(line.target)), line);
        if (upstream) timeline.record(timeline.component(upstream.name, componentOf), upstream);
        if (line.note) assumptions.add(line.note);
        if (Number.isNaN(latency) && !line.failed) untimed++;
        if (line.status >= 400 && !line.failed) clientErrors++;
        file.requests++;
        if (instant.time < file.first) file.first = instant.time;
        if (instant.time > file.last) file.last = instant.time;
      };
      return lineSink(head, onLine, () => {
        const isCopy = files.some(({ first, last, requests }) => first === file.first && last === file.last && requests === file.requests);
        if (isCopy && file.requests >= 500) throw new ReadError('has the same requests as another file; pass only one of them');
        files.push(file);
      });
    },
    finish() {
      const { series, notes } = timeline.finish();
      const own = [
        ...assumptions,
        ...skippedNotes(skipped, timeline.total.requests),
        ...clientErrorNotes(clientErrors / timeline.total.requests),
      ];
      const hasTimes = series[0]?.periods.some(({ latency }) => latency) === true;
      if (untimed > 0 && hasTimes)
        own.push({
          code: 'two-formats',
          message: `The log has two formats: ${counted(untimed, 'request')} without a duration count only in the rates.`,
          unread: untimed / (skipped + timeline.total.requests),
        });
      else if (untimed > 0)
        own.push({
          code: 'no-durations',
          message: 'The log has no durations, so it gives only rates. Add `rt=$request_time` to its `log_format`.',
        });
      files.sort((a, b) => a.first - b.first);
      if (files.some(({ first }, index) => first + 10 < (files[index - 1]?.last ?? 0)))
        own.push({ code: 'parallel-logs', message: 'Files cover the same time. Their rates are added, as for replicas of one proxy.' });
      return { series, notes: [...notes, ...own] };
    },
  };
}

export function accessLog(name: string, parser: () => LineParser): Format {
  return {
    name,
    load: 'production',
    detects({ lines }) {
      const parse = parser();
      return lines.some((line) => line.length <= MAX_LINE && parse(line));
    },
    reader: () => logReader(parser()),
  };
}
