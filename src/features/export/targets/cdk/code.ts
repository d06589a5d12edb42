/**
 * Syntax tree for the subset of TypeScript that the export writes. Text from the design enters only as a literal, as in the Terraform printer. Names and
 * paths are validated when a node is created.
 */
export type Code =
  | { readonly is: 'literal'; readonly value: string | number | boolean }
  | { readonly is: 'path'; readonly text: string }
  | { readonly is: 'array'; readonly items: readonly Code[] }
  | { readonly is: 'object'; readonly entries: readonly Entry[]; readonly wide: boolean }
  | { readonly is: 'call'; readonly callee: Code; readonly isNew: boolean; readonly arguments: readonly Code[] }
  | { readonly is: 'member'; readonly of: Code; readonly name: string }
  | { readonly is: 'sum'; readonly parts: readonly Code[] }
  | { readonly is: 'choice'; readonly when: Code; readonly then: Code; readonly otherwise: Code };

export type Entry = { readonly key: string; readonly value: Code } | { readonly spread: Code };

/** Input of the functions below: plain values become literals, and lists become arrays. */
export type Given = Code | string | number | boolean | readonly Given[];

export type Statement =
  | { readonly is: 'const'; readonly name: string; readonly value: Code }
  | { readonly is: 'unpack'; readonly names: readonly string[]; readonly from: string }
  | { readonly is: 'assign'; readonly to: string; readonly value: Code }
  | { readonly is: 'do'; readonly value: Code; readonly unless?: readonly Code[] }
  | { readonly is: 'comment'; readonly text: string }
  | { readonly is: 'gap' };

/** A path such as `props.network.vpc`, `elbv2.SslPolicy.TLS13_RES` or `hosts[0]`. It may end in a non-null assertion (`!`). */
const PATH = /^[a-z_$][\w$]*(?:\.[a-z_$][\w$]*|\[\d+\])*!?$/i;

export function code(given: Given): Code {
  if (typeof given !== 'object') return { is: 'literal', value: given };
  if (Array.isArray(given)) return { is: 'array', items: (given as readonly Given[]).map(code) };
  return given as Code;
}

export function path(text: string): Code {
  if (!PATH.test(text)) throw new Error(`not a path: ${JSON.stringify(text)}`);
  return { is: 'path', text };
}

/** An object on several lines. Entries with undefined are left out. */
export function object(entries: readonly (readonly [string, Given | undefined] | { readonly spread: Code })[]): Code {
  return { is: 'object', entries: entries.flatMap(entryOf), wide: true };
}

/** An object on one line, if it fits. */
export function inline(entries: readonly (readonly [string, Given | undefined])[]): Code {
  return { is: 'object', entries: entries.flatMap(entryOf), wide: false };
}

/** An object with the fields of a plain object; undefined for null. */
export function fields(values: Readonly<Record<string, Given>> | null): Code | undefined {
  return values === null ? undefined : inline(Object.entries(values));
}

function entryOf(entry: readonly [string, Given | undefined] | { readonly spread: Code }): Entry[] {
  if ('spread' in entry) return [entry];
  const [key, value] = entry;
  return value === undefined ? [] : [{ key, value: code(value) }];
}

/** `callee(…)` */
export function call(callee: string | Code, ...given: readonly Given[]): Code {
  return { is: 'call', callee: typeof callee === 'string' ? path(callee) : callee, isNew: false, arguments: given.map(code) };
}

export function create(callee: string, ...given: readonly Given[]): Code {
  return { is: 'call', callee: path(callee), isNew: true, arguments: given.map(code) };
}

/** `of.name(…)` */
export function method(of: Code, name: string, ...given: readonly Given[]): Code {
  return call({ is: 'member', of, name: checkedName(name) }, ...given);
}

/** Parts that are joined with `+`. */
export function sum(...parts: readonly Given[]): Code {
  return { is: 'sum', parts: parts.map(code) };
}

/** `when ? then : otherwise` */
export function choice(when: Code, then: Given, otherwise: Given): Code {
  return { is: 'choice', when, then: code(then), otherwise: code(otherwise) };
}

export function constant(name: string, value: Code): Statement {
  return { is: 'const', name: checkedName(name), value };
}

/** `const { groups, network } = props.network;` */
export function unpack(names: readonly string[], from: string): Statement {
  path(from);
  return { is: 'unpack', names: names.map(checkedName), from };
}

export function assign(to: string, value: Code): Statement {
  path(to);
  return { is: 'assign', to, value };
}

export function perform(value: Code): Statement {
  return { is: 'do', value };
}

/** `if (!flag && …) { value; }`. The flags are paths that the file already has in scope. */
export function performUnless(flags: readonly Code[], value: Code): Statement {
  return flags.length > 0 ? { is: 'do', value, unless: flags } : perform(value);
}

export function comment(text: string): Statement {
  return { is: 'comment', text };
}

export const GAP: Statement = { is: 'gap' };

function checkedName(name: string): string {
  if (!/^[a-z_$][\w$]*$/i.test(name)) throw new Error(`not a name: ${JSON.stringify(name)}`);
  return name;
}
