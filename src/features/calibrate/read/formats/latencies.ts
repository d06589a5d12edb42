// A table with the latency of one request in each row, such as a file for `empirical`.
import type { SourceNote } from '../../measurements.js';
import { cellsOf, numberOf, recordSink, trimCell } from '../csv.js';
import { SECONDS } from '../figures.js';
import { present, ReadError, refuseUndecoded, type Format, type Head, type Reader, type Tally } from '../format.js';
import { instantOf } from '../instant.js';
import { skippedNotes } from '../notes.js';
import { Timeline } from '../periods/timeline.js';
import { columnOf } from './table-columns.js';

const LATENCY = /^(?:latency|latencies|elapsed|duration|took|value|(?:response |request |service )?time)$/;
const MOMENT = /^(?:time ?stamp|date|start|ts|time)$/;
const VALUE = /^([\d.,]+(?:e-?\d+)?) ?([a-zµμ]*)$/;
/** Fewer numbers without a heading can be any file. */
const MIN_PLAIN_LINES = 20;

interface Layout {
  readonly separator: string;
  readonly hasHeadings: boolean;
  readonly latency: number;
  readonly unit: string;
  /** -1 without timestamps. */
  readonly moment: number;
}

function layoutOf({ lines }: Head): Layout | undefined {
  const [first = '', ...rest] = lines.filter((line) => !line.startsWith('#')).map((line) => line.slice(0, 1000).trim());
  if (rest.length >= MIN_PLAIN_LINES && [first, ...rest.slice(0, MIN_PLAIN_LINES)].every((line) => VALUE.test(line) && !line.includes(',')))
    return { separator: ';', hasHeadings: false, latency: 0, unit: '', moment: -1 };
  const separator = ['\t', ';', ','].find((each) => first.includes(each)) ?? ';';
  const columns = cellsOf(first, separator).map(columnOf);
  const latency = columns.findIndex(
    ({ words, unit }) => LATENCY.test(words) && (unit !== '' || columns.length === 1 || /^lat|^resp/.test(words)),
  );
  const moment = columns.findIndex(({ words }, index) => MOMENT.test(words) && index !== latency);
  return latency < 0 ? undefined : { separator, hasHeadings: true, latency, unit: columns[latency]?.unit ?? '', moment };
}

function reader(tally: Tally): Reader {
  const timeline = new Timeline({ tally, resolution: 0 });
  const notes = new Set<SourceNote>();
  const seconds = { code: 'assumed-unit', message: 'Times without a unit are read in seconds, as by `empirical`.' };
  let [rows, skipped, hasTimes] = [0, 0, false];
  return {
    open(file) {
      const layout = layoutOf(file);
      if (!layout) throw new ReadError('has no column of latencies');
      hasTimes = layout.moment >= 0;
      return recordSink(layout.separator, (cells) => {
        if (cells[0]?.startsWith('#')) return;
        const cell = trimCell(cells[layout.latency] ?? '');
        refuseUndecoded(cell);
        if (rows++ === 0 && layout.hasHeadings) return;
        const [, digits = '', own = ''] = VALUE.exec(cell) ?? [];
        const latency = numberOf(digits) * (SECONDS.get(own || layout.unit || 's') ?? NaN);
        // Without timestamps, the order of the rows still shows how the latencies are correlated.
        const instant = hasTimes ? instantOf(trimCell(cells[layout.moment] ?? '')) : { time: rows - skipped, tick: 0, hasZone: true };
        if (!instant || !(latency >= 0)) {
          skipped++;
          return;
        }
        if (own === '' && layout.unit === '') notes.add(seconds);
        timeline.arrive(instant, 0);
        timeline.record(timeline.total, { latency, failed: false });
      });
    },
    finish() {
      tally.exclude('unreadable', skipped);
      const content = timeline.finish();
      const series = content.series.map(({ subject, periods, intervals }) => ({
        subject,
        ...(hasTimes && present({ intervals })),
        periods: periods.map(({ start, duration, rate, requests, latency, unsteady }) =>
          present({ ...(hasTimes && { start, duration, rate }), requests, latency, unsteady }),
        ),
      }));
      const warmUp = { code: 'warm-up', message: 'The first rows are a warm-up with slower answers, and are left out.' };
      const own = content.notes.map((note) => (note.code === 'warm-up' && !hasTimes ? warmUp : note));
      return { series, notes: [...own, ...notes, ...skippedNotes(skipped, timeline.total.requests)] };
    },
  };
}

export const LATENCIES: Format = { name: 'list of latencies', load: 'test', detects: (head) => layoutOf(head) !== undefined, reader };
