import { nearest } from '../../base/index.js';
import { normalSettings, type Variant } from '../../model/index.js';

/** Returns the value of an argument, or throws. `name` begins the message: "`seed` of `simulate`". */
export type Check<Value> = (value: unknown, name: string) => Value;

type Checks = Readonly<Record<string, Check<unknown>>>;
type Options<Of extends Checks> = { -readonly [Key in keyof Of]?: ReturnType<Of[Key]> };

/**
 * Checks the options of a function; null and undefined count as absent. An unknown option that resembles a known one is an error. The others
 * are `ignored`, so that a program can pass an object with data of its own. `rest` has the arguments after the first.
 */
export function optionsOf<Of extends Checks>(
  owner: string,
  checks: Of,
  rest: readonly unknown[],
): { options: Options<Of>; ignored: string[] } {
  const [given, list] = rest;
  // `texts.map(load)` passes an index and the list.
  if (given === undefined || given === null || (typeof given === 'number' && Array.isArray(list))) return { options: {}, ignored: [] };
  const names = Object.keys(checks);
  if (!isRecord(given)) throw wrongType(`The options of \`${owner}\``, `an object with any of ${codeList(names)}`, given);
  const ignored = Object.keys(given).filter((key) => !names.includes(key) && given[key] !== undefined);
  for (const key of ignored) {
    const suggestion = didYouMean(key, names);
    if (suggestion !== '') throw new TypeError(`\`${owner}\` has no option \`${key}\`${suggestion}`);
  }
  const entries = Object.entries(checks).flatMap(([key, check]) =>
    given[key] === undefined || given[key] === null ? [] : [[key, check(given[key], `The option \`${key}\` of \`${owner}\``)] as const],
  );
  return { options: Object.fromEntries(entries) as Options<Of>, ignored };
}

export const text: Check<string> = (value, name) => {
  if (typeof value !== 'string') throw wrongType(name, 'a string', value);
  return value;
};

export const textList: Check<readonly string[]> = (value, name) => {
  if (!Array.isArray(value)) throw wrongType(name, 'a list of strings', value);
  return value.map((each: unknown, index) => text(each, `${name} at ${index}`));
};

export const flag: Check<boolean> = (value, name) => {
  if (typeof value !== 'boolean') throw wrongType(name, 'true or false', value);
  return value;
};

export function oneOf<Word extends string>(words: readonly Word[]): Check<Word> {
  return (value, name) => {
    const expected = `one of ${codeList(words)}`;
    if (typeof value !== 'string') throw wrongType(name, expected, value);
    const word = words.find((each) => each === value);
    if (word === undefined) throw new RangeError(`${name} must be ${expected}, not ${shown(value)}${didYouMean(value, words)}`);
    return word;
  };
}

/** A finite number that is valid. With `orText`, also its text, as from an environment variable. */
export function number(expected: string, isValid: (value: number) => boolean, { orText = false } = {}): Check<number> {
  return (value, name) => {
    const read = orText && typeof value === 'string' && value.trim() !== '' && !Number.isNaN(Number(value)) ? Number(value) : value;
    if (typeof read !== 'number') throw wrongType(name, expected, value);
    if (!Number.isFinite(read) || !isValid(read)) throw new RangeError(`${name} must be ${expected}, not ${shown(value)}`);
    return read;
  };
}

/** Texts by their paths. A path without a value is left out. */
export const texts: Check<ReadonlyMap<string, string>> = (value, name) => {
  if (!isRecord(value)) throw wrongType(name, 'an object with a text for each path', value);
  const present = Object.entries(value).filter(([, each]) => each !== undefined && each !== null);
  return new Map(present.map(([file, each]) => [file, text(each, `${name} at ${shown(file)}`)]));
};

/** Values of constants by their names. A name without a value is left out. */
export const settings: Check<NonNullable<Variant['set']>> = (value, name) => {
  if (!isRecord(value)) throw wrongType(name, 'an object with a value for each constant', value);
  const present = Object.entries(value).filter(([, each]) => each !== undefined && each !== null);
  return normalSettings(
    present.map(([key, each]) => ({ name: key, text: typeof each === 'number' ? String(each) : text(each, `${name} at ${shown(key)}`) })),
  );
};

export function wrongType(name: string, expected: string, value: unknown): TypeError {
  const advice = value instanceof Promise ? '; await it' : ArrayBuffer.isView(value) ? '; decode the bytes as UTF-8' : '';
  return new TypeError(`${name} must be ${expected}, not ${shown(value)}${advice}`);
}

export function didYouMean(written: string, words: readonly string[]): string {
  const word = nearest(written, words);
  return word === undefined ? '' : `; did you mean \`${word}\`?`;
}

export function codeList(words: readonly string[]): string {
  return words.map((word) => `\`${word}\``).join(', ');
}

/** False for lists, maps, promises and other objects whose content is not in their properties. */
function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return ['Object', 'Module'].includes(tagOf(value));
}

function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value.length > 40 ? `${value.slice(0, 40)}…` : value);
  if (value === null || value === undefined || typeof value === 'number' || typeof value === 'boolean') return String(value);
  const tag = tagOf(value);
  return `${/^[AEIO]/.test(tag) ? 'an' : 'a'} ${tag}`;
}
