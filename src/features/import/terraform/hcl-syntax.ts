import { text } from '../data.js';

/** An expression of HCL. Operators, lists, templates and indexes are calls of functions with signs as names. */
export type Expression =
  | { readonly is: 'literal'; readonly value: unknown }
  | { readonly is: 'name'; readonly name: string }
  | { readonly is: 'call'; readonly name: string; readonly args: readonly Expression[]; readonly spread?: boolean }
  | Loop;

export interface Loop {
  readonly is: 'for';
  /** The name of the value, or the names of the key and the value. */
  readonly names: readonly string[];
  readonly collection: Expression;
  readonly key?: Expression | undefined;
  readonly value: Expression;
  readonly condition?: Expression | undefined;
  readonly grouped?: boolean;
}

export interface Body {
  readonly attributes: ReadonlyMap<string, Expression>;
  readonly blocks: readonly HclBlock[];
}

export interface HclBlock extends Body {
  readonly type: string;
  readonly labels: readonly string[];
  /** File and line. */
  readonly place: () => string;
}

export function literal(value: unknown): Expression {
  return { is: 'literal', value };
}

export function call(name: string, ...args: readonly Expression[]): Expression {
  return { is: 'call', name, args };
}

/** An expression such as `aws.west` as text. Empty for anything but names with dots. */
export function dotted(expression: Expression | undefined): string {
  let [first, rest] = [expression, ''];
  for (; first?.is === 'call' && first.name === '.' && first.args[1]?.is === 'literal'; first = first.args[0])
    rest = `.${text(first.args[1].value)}${rest}`;
  if (first?.is === 'name') return first.name + rest;
  return (first?.is === 'literal' ? text(first.value) : '') + rest;
}
