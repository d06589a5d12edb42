import { Budget, checkLimit } from '../limits.js';

export type Variables = ReadonlyMap<string, string>;

/** Substitutes variables as Compose does. The names of variables without a value are added to `unset`. */
export function interpolate(written: string, variables: Pick<Variables, 'get'>, unset: Set<string>, budget = new Budget()): string {
  budget.read(written);
  const pattern = /\$(?:\$|([a-z_]\w*)|\{(\w+)(:?[-+?])?)/gi;
  let result = '';
  let end = 0;
  for (let match = pattern.exec(written); match; match = pattern.exec(written)) {
    const [, plain, braced, operator = ''] = match;
    result += written.slice(end, match.index);
    const start = pattern.lastIndex;
    end = start;
    for (let depth = braced === undefined ? 0 : 1; depth > 0 && end < written.length; end++) {
      if (written[end] === '{') depth++;
      else if (written[end] === '}') depth--;
    }
    pattern.lastIndex = end;
    const name = plain ?? braced;
    const value = name === undefined ? '$' : variables.get(name);
    const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
    const inner = written.slice(start, end - 1);
    if (operator.endsWith(isSet ? '+' : '-')) result += budget.nested(() => interpolate(inner, variables, unset, budget));
    else if (isSet) result += value;
    // Other words after a `$` are often the rest of a password.
    else if (!operator.endsWith('+') && (braced !== undefined || (match.index === 0 && /^[A-Z_]+$/.test(name ?? ''))))
      unset.add(name ?? '');
    checkLimit('characters', result.length);
  }
  return budget.read(result + written.slice(end));
}

const ESCAPES = new Map(Object.entries({ n: '\n', r: '\r', t: '\t', $: '$$', '"': '"', '\\': '\\' }));

/** The variables of an `.env` file. A value can use the variables of `outer`, or else earlier ones. In a raw file, values are as written. */
export function parseEnv(content: string, outer: Variables, budget: Budget, isRaw = false): Map<string, string> {
  budget.spend(content.length / 8);
  const own = new Map<string, string>();
  const known = { get: (name: string): string | undefined => outer.get(name) ?? own.get(name) };
  const pattern = isRaw
    ? /^([\w.-]+)(?:(=)(?<bare>.*)|$)/gm
    : /^[ \t]*(?:export +)?([\w.-]+)[ \t]*(?:([=:])[ \t]*(?:'(?<single>(?:\\'|[^'])*)'|"(?<double>(?:\\.|[^"\\])*)"|(?<bare>\S.*))?|$)/gm;
  for (const { 1: name = '', 2: sign, groups: { single, double, bare = '' } = {} } of content.matchAll(pattern)) {
    const written = double?.replace(/\\(.)/g, (whole, letter: string) => ESCAPES.get(letter) ?? whole) ?? bare.replace(/ #.*/, '').trim();
    // A name alone takes its value from outside.
    const value =
      sign === undefined
        ? outer.get(name)
        : isRaw
          ? bare
          : (single?.replaceAll("\\'", "'") ?? interpolate(written, known, new Set(), budget));
    if (value !== undefined) own.set(name, value);
  }
  return own;
}
