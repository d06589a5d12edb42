import { numberOf } from './csv.js';

export interface Instant {
  /** Seconds since 1970. */
  readonly time: number;
  /** The resolution of the clock, in seconds. */
  readonly tick: number;
  /** False for a time without an offset, which is read as UTC. */
  readonly hasZone: boolean;
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DATE =
  /^(\d{2}|\d{4})[/-](\d\d|[a-z]{3})[/-](\d{2}|\d{4})[T: ](\d\d):(\d\d):(\d\d)([.,]\d+)? ?(?:(Z|UTC|GMT)|([+-])(\d\d):?(\d\d)?)?$/i;

/** Reads ISO 8601, the form of access logs (`02/Mar/2026:10:00:00 +0100`), and seconds to nanoseconds since 1970. */
export function instantOf(text: string): Instant | undefined {
  const match = DATE.exec(text);
  if (!match) {
    const count = numberOf(text);
    const perSecond = [1, 1e3, 1e6, 1e9].find((each) => count / each > 1e8 && count / each < 1e10);
    if (perSecond === undefined) return undefined;
    return { time: count / perSecond, tick: perSecond === 1 && !/[.,]\d{1,6}$/.test(text) ? 1 : 0.001, hasZone: true };
  }
  const [, first = '', name = '', third = '', hour, minute, second, fraction, utc, sign, hours = 0, minutes = 0] = match;
  const isNamed = name.length === 3;
  const [year, day] = isNamed ? [third, first] : [first, third];
  const month = isNamed ? MONTHS.indexOf(name.toLowerCase()) : Number(name) - 1;
  if (year.length < 4 || year < '1971' || month < 0 || month > 11 || Number(day) > 31 || Number(hour) > 24) return undefined;
  const offset = (sign === '-' ? -60 : 60) * (Number(hours) * 60 + Number(minutes));
  const whole = Date.UTC(Number(year), month, Number(day), Number(hour), Number(minute), Number(second)) / 1000 - offset;
  return { time: whole + Number(`0.${fraction?.slice(1) ?? ''}`), tick: fraction ? 0.001 : 1, hasZone: (utc ?? sign) !== undefined };
}

/** The same as `instantOf`, and faster for a text that repeats. */
export function instantReader(): (text: string) => Instant | undefined {
  let last = '';
  let instant: Instant | undefined;
  return (text) => {
    if (text !== last) instant = instantOf((last = text));
    return instant;
  };
}
