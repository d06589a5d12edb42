// Tells load tests from production, and dates the sources.
import type { SourceSummary } from './calibration.js';
import { publicName } from './edits/comments.js';
import type { Measurements } from './measurements.js';

/** With `isTest`, every source is from a load test. Otherwise a source of a server is when it was taken during one. */
export function summaryOf(own: Measurements, all: readonly Measurements[], isTest: boolean): SourceSummary {
  const { source, format, series, notes } = own;
  const span = spanOf(own);
  const isDuringTest = all.some((other) => {
    if (other.load !== 'test') return false;
    const test = spanOf(other);
    // Counters of a server have no times, and are usually read around the test that they come with.
    if (!span) return series.every(({ subject }) => subject.type === 'component');
    return test !== null && Math.min(span.end, test.end) - Math.max(span.start, test.start) > 0;
  });
  const periods = (series.find(({ subject }) => subject.type === 'total') ?? series[0])?.periods ?? [];
  const counted = periods.flatMap(({ requests }) => requests ?? []);
  return {
    source,
    format,
    load: isTest || own.load === 'test' || isDuringTest ? 'test' : 'production',
    date: span && dayOf(new Date((span.end - 1) * 1000)),
    periods: periods.length,
    requests: counted.length > 0 ? Math.round(counted.reduce((sum, each) => sum + each, 0)) : null,
    notes,
  };
}

/** The sources of a value with their date, for a comment. A source without times gets the day of the calibration. */
export function originText(sources: readonly SourceSummary[], today: Date | undefined): string {
  const names = [...new Set(sources.map(({ source }) => publicName(source)))].join(', ');
  const date = sources
    .flatMap((each) => each.date ?? [])
    .sort()
    .at(-1);
  const read = today && dayOf(today);
  return date ? `${names}, ${date}` : read ? `${names}, read ${read}` : names;
}

function spanOf({ series }: Measurements): { readonly start: number; readonly end: number } | null {
  const times = (series[0]?.periods ?? []).flatMap(({ start, duration = 1 }) => (start === undefined ? [] : [start, start + duration]));
  return times.length > 0 ? { start: Math.min(...times), end: Math.max(...times) } : null;
}

export function dayOf(date: Date): string | null {
  return Number.isNaN(date.getTime()) ? null : date.toISOString().replace(/T.*/, '');
}
