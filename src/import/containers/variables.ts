import { Budget, checkLimit } from '../limits.js';

export type Variables = ReadonlyMap<string, string>;

/** Substitutes variables as Compose does. The names of variables without a value are added to `unset`. */
export function interpolate(written: string, variables: Variables, unset: Set<string>, budget = new Budget()): string {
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

/** The variables of an `.env` file. A value can use earlier variables and those of `outer`. */
export function parseEnv(content: string, outer: Variables, budget: Budget): Map<string, string> {
  budget.spend(outer.size + content.length / 8);
  const own = new Map<string, string>();
  const known = new Map(outer);
  for (const [, name = '', single, double, bare = ''] of content.matchAll(
    /^[ \t]*(?:export +)?([\w.-]+) *[=:] *(?:'([^']*)'|"((?:\\.|[^"\\])*)"|(\S.*))?/gm,
  )) {
    const value = single ?? interpolate(double ?? bare.replace(/\s#.*/, '').trim(), known, new Set(), budget);
    own.set(name, value);
    known.set(name, value);
  }
  return own;
}
