import { quoteText } from '../../model/index.js';
import { oneLine } from '../../base/index.js';
import { withoutSecrets } from './secrets/index.js';

/** A name in lower case with underscores. */
export function snakeCase(name: string): string {
  // Most names need no more than this.
  if (/^(?:[a-z\d]+(?:_[a-z\d]+){0,9}|[A-Z]+(?:_[A-Z]+){0,9})$/.test(name)) return name.toLowerCase();
  const words = name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/([a-z\d])([A-Z])/g, '$1_$2')
    .replace(/([A-Z])([A-Z][a-z]{2})/g, '$1_$2')
    .toLowerCase();
  return (words.match(/[a-z\d]+/g) ?? []).join('_');
}

export function quoted(written: string): string {
  return quoteText(oneLine(withoutSecrets(written)).slice(0, 80));
}

/** A number with three significant digits and no exponent. */
export function rounded(value: number): string {
  return Number(value.toPrecision(3))
    .toFixed(9)
    .replace(/\.0+$|(?<=\.\d*[1-9])0+$/, '');
}

export function duration(seconds: number): string {
  for (const [unit, length] of [
    ['d', 86_400],
    ['h', 3600],
    ['m', 60],
  ] as const) {
    if (seconds >= length && seconds % length === 0) return `${seconds / length}${unit}`;
  }
  if (seconds >= 1) return `${rounded(seconds)}s`;
  return seconds >= 1e-3 ? `${rounded(seconds * 1e3)}ms` : `${rounded(Math.max(1, seconds * 1e6))}us`;
}

export function size(bytes: number | undefined): string | undefined {
  if (bytes === undefined || !(bytes >= 2 ** 20)) return undefined;
  return bytes % 2 ** 30 === 0 ? `${bytes / 2 ** 30}GiB` : `${Math.round(bytes / 2 ** 20)}MiB`;
}
