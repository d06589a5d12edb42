import type { Measurements, Period } from '../../../../src/features/calibrate/measurements.js';
import { readMeasurements } from '../../../../src/features/calibrate/read/index.js';

/** 2026-03-02, 0:00 in UTC. */
export const START = Date.UTC(2026, 2, 2) / 1000;

type Text = string | Uint8Array | { readonly text: string; readonly modified: number };

export function attempt(...texts: Text[]): ReturnType<typeof readMeasurements> {
  return readMeasurements(
    texts.map((each, index) => {
      const { text, ...rest } = typeof each === 'string' || each instanceof Uint8Array ? { text: each } : each;
      const bytes = typeof text === 'string' ? new TextEncoder().encode(text) : text;
      const chunks = Array.from({ length: Math.ceil(bytes.length / 9973) }, (_, at) => bytes.subarray(at * 9973, (at + 1) * 9973));
      return { name: `file${index + 1}`, chunks, ...rest };
    }),
  );
}

export async function read(...texts: Text[]): Promise<Measurements> {
  const result = await attempt(...texts);
  if ('error' in result) throw new Error(result.error);
  if (result.length !== 1) throw new Error(`${result.length} sources`);
  return result[0]!;
}

export async function errorOf(...texts: Text[]): Promise<string> {
  const result = await attempt(...texts);
  return 'error' in result ? result.error : 'no error';
}

/** The names of the series: `total`, `GET /a`, `api`, `db read` or `a -> b`. */
export function namesOf({ series }: Measurements): string[] {
  return series.map(({ subject }) => {
    if (subject.type === 'total') return 'total';
    if (subject.type === 'call') return `${subject.from} -> ${subject.to}`;
    const parts = subject.type === 'route' ? [subject.method, subject.name] : [subject.name ?? subject.software, subject.operation];
    return parts.filter(Boolean).join(' ');
  });
}

export function periodsOf(measurements: Measurements, name = 'total'): readonly Period[] {
  const series = measurements.series[namesOf(measurements).indexOf(name)];
  if (!series) throw new Error(`no series ${name} among ${namesOf(measurements).join(', ')}`);
  return series.periods;
}

export function codesOf({ notes }: Measurements): string[] {
  return notes.map(({ code }) => code);
}

/** Uniform numbers between 0 and 1 (mulberry32). */
export function randomOf(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return (((mixed ^ (mixed >>> 14)) >>> 0) + 0.5) / 2 ** 32;
  };
}
