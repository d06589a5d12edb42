// The overlap of measured requests, for the rule `component/time-under-load`.

/** Headings of the time at which a request began or ended. */
export const TIME_HEADING = /stamp|^(?:start|begin|end)(?:ed)?(?:[ _]?(?:time|at))?$|^(?:date|time|date[ _]?time)$/i;

/** Seconds since 1970, for a date and time or for a number in seconds, milliseconds, microseconds or nanoseconds. NaN for other texts. */
export function secondsOf(cell: string): number {
  const number = Number(cell);
  // Only differences count, so the time zone does not matter.
  if (Number.isNaN(number)) return /^\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d/.test(cell) ? Date.parse(cell) / 1000 : NaN;
  return number < 1e9 ? NaN : number / 1000 ** Math.floor(Math.log10(number / 1e9) / 3);
}

const inFlight = new WeakMap<object, number>();

/** Computes the mean number of requests in flight by Little's law, from their durations and times. */
export function recordOverlap(durations: readonly number[], times: readonly number[]): void {
  const [first, last] = [times.reduce((a, b) => Math.min(a, b)), times.reduce((a, b) => Math.max(a, b))];
  // The further second allows for times in whole seconds.
  const span = last - first + durations.reduce((a, b) => Math.max(a, b)) + 1;
  if (Number.isFinite(span) && last > first) inFlight.set(durations, durations.reduce((a, b) => a + b) / span);
}

/** The mean number of requests in flight. Undefined unless the values come from a file with the time of each request. */
export const overlapOf = (values: unknown): number | undefined => (Array.isArray(values) ? inFlight.get(values) : undefined);
