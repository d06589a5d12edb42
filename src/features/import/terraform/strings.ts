// Terraform's `format` and its regular expressions.
import { isUnknown } from '../aws/references.js';
import { checkLimit, replaced, type Budget } from '../limits.js';
import { boolOf, encoded, integerOf, invalid, numberOf, stringOf } from './values.js';

/** Thrown for a valid call whose result the import cannot compute. */
export const UNSUPPORTED = new Error('unsupported call');

export function unsupported(): never {
  throw UNSUPPORTED;
}

/** Terraform counts grapheme clusters. */
export function characters(value: string): string[] {
  if (!/[^\t\n\x20-\x7e]/.test(value)) return value.split('');
  return value.length > 10_000 ? unsupported() : Array.from(new Intl.Segmenter().segment(value), ({ segment }) => segment);
}

export function toJson(value: unknown): string {
  return encoded(value, false).replace(/[<>&\u2028\u2029]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

const BASES: Record<string, number> = { d: 10, b: 2, o: 8, x: 16, X: 16 };

function formatted(value: unknown, verb: string, flags: string, precision: number | undefined): string {
  if (verb === 'v') return typeof value === 'object' || flags.includes('#') ? toJson(value) : stringOf(value);
  if (verb === 't') return String(boolOf(value));
  if (verb === 's' || verb === 'q') {
    const cut = precision ? characters(stringOf(value)).slice(0, precision).join('') : stringOf(value);
    return verb === 'q' ? toJson(cut) : cut;
  }
  if (flags.includes('#') || (verb === 'f' ? (precision ?? 0) > 15 : !(verb in BASES) || precision !== undefined)) unsupported();
  const amount = Math.abs(numberOf(value));
  // Terraform rounds a tie by digits that a double does not have.
  if (
    verb === 'f' &&
    String(amount)
      .split('.')[1]
      ?.slice(precision ?? 6) === '5'
  )
    unsupported();
  const digits = verb === 'f' ? amount.toFixed(precision ?? 6) : integerOf(amount).toString(BASES[verb]);
  const sign = numberOf(value) < 0 ? '-' : (/\+/.exec(flags) ?? / /.exec(flags) ?? [''])[0];
  return sign + (verb === 'X' ? digits.toUpperCase() : digits);
}

export function format(pattern: unknown, ...values: unknown[]): string {
  let [next, used] = [0, 0];
  const result = replaced(
    stringOf(pattern),
    /%([-+# 0]{0,5})([1-9]\d*)?(?:\.(\d+))?(?:\[(\d+)\])?([a-z%]?)/gi,
    (flags = '', width = '0', precision, index, verb = '') => {
      if (verb === '%') return '%';
      if (index !== undefined) next = Number(index) - 1;
      const value = values[next++];
      used = Math.max(used, next);
      if (value === undefined || verb === '') invalid();
      if (isUnknown(value)) return stringOf(value);
      checkLimit('characters', Number(width));
      const part = formatted(value, verb, flags, precision === undefined ? undefined : Number(precision));
      const missing = width === '0' || verb === 't' ? 0 : Math.max(0, Number(width) - characters(part).length);
      if (flags.includes('-')) return part + (flags.includes('0') && /[vsq]/.test(verb) ? '0' : ' ').repeat(missing);
      if (!flags.includes('0')) return ' '.repeat(missing) + part;
      return part.replace(/[vsq]/.test(verb) ? /^/ : /^[-+ ]?/, (sign) => sign + '0'.repeat(missing));
    },
  );
  return used < values.length ? invalid() : result;
}

const CLASSES = new Map(
  Object.entries({
    alpha: 'a-zA-Z',
    digit: '0-9',
    alnum: 'a-zA-Z0-9',
    lower: 'a-z',
    upper: 'A-Z',
    space: '\\s',
    word: '\\w',
    xdigit: '0-9a-fA-F',
  }),
);
const MAX_ATTEMPTS = 1e8;

/** The matches of a pattern of RE2. JavaScript backtracks, so a pattern that could take long on this text is not run. */
export function matchesOf(pattern: string, subject: string, budget: Budget): RegExpExecArray[] {
  const [, flags = '', written = ''] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(pattern.length > 1000 ? unsupported() : pattern) ?? [];
  const source = written
    .replaceAll('(?P<', '(?<')
    .replace(/\[:(\w+):\]/g, (_, name: string) => CLASSES.get(name) ?? unsupported())
    .replace(/\\./g, (escape) => (/[AzpPQCk\d]/.test(escape) ? unsupported() : escape));
  const shape = source.replace(/\\.|\[(?:\\.|[^\]\\])*\]/g, 'x').replace(/\(\?(?::|<\w+>)/g, '(');
  if (shape.includes('(?') || /\[\^?\]/.test(source) || /[\ud800-\udfff]/.test(subject)) unsupported();
  const repetitions = shape.match(/[*+{]/g)?.length ?? 0;
  const choices =
    2 ** (shape.match(/(?<![*+}])\?/g)?.length ?? 0) * shape.split('(').reduce((all, part) => all * part.split('|').length, 1);
  let attempts = choices * (subject.length + 1);
  for (let each = 1; each <= repetitions; each++) attempts *= (subject.length + each) / each;
  // A repeated group with a choice in it can match in exponentially many ways.
  if (/[*+?|}].*\)[*+{]/.test(shape)) attempts *= 2 ** subject.length;
  if (attempts > MAX_ATTEMPTS) unsupported();
  budget.spend(attempts / 1000);
  let compiled: RegExp;
  try {
    compiled = new RegExp(source, `g${flags}`);
  } catch {
    return unsupported();
  }
  // RE2 has no empty match directly after another match.
  return [...subject.matchAll(compiled)].filter((match, index, all) => {
    const before = all[index - 1];
    return match[0] !== '' || !before || before.index + before[0].length < match.index;
  });
}

/** The value of a match: its text, its groups as a list, or its named groups as an object. */
export function captured(match: RegExpExecArray): unknown {
  if (match.groups) return Object.fromEntries(Object.entries<string | undefined>(match.groups).map(([name, each]) => [name, each ?? null]));
  return match.length === 1 ? match[0] : match.slice(1).map((each: string | undefined) => each ?? null);
}

export function replaceMatches(subject: string, pattern: string, replacement: string, budget: Budget): string {
  let [result, end] = ['', 0];
  for (const match of matchesOf(pattern, subject, budget)) {
    budget.read(replacement);
    result += subject.slice(end, match.index);
    result += replaced(replacement, /\$(?:\$|(\w+)|\{(\w+)\})/g, (plain, braced) => {
      const name = plain ?? braced;
      return name === undefined ? '$' : ((/^\d+$/.test(name) ? match[Number(name)] : match.groups?.[name]) ?? '');
    });
    checkLimit('characters', result.length);
    end = match.index + match[0].length;
  }
  return result + subject.slice(end);
}
