// Blocks at the top of a file, and the inputs of module calls.
import { block, call, expression, list, nested, object, ref, type Body, type Expression, type Given, type Item } from './hcl.js';
import { printExpression } from './print.js';

export const GAP: Item = { is: 'gap' };

/** The inputs of a module, or the fields of an object. Undefined values are left out. */
export type Fields = Readonly<Record<string, Given | undefined>>;

/** An object that stays on one line if it is short. */
export function mapOf(entries: readonly (readonly [string, Given | undefined])[]): Expression {
  return {
    is: 'object',
    mayBeInline: true,
    entries: entries.flatMap(([key, value]) => (value === undefined ? [] : { key, value: expression(value) })),
  };
}

export function record(fields: Fields): Expression {
  return mapOf(Object.entries(fields));
}

/** `merge(…)`, unless only one of the maps has entries. */
export function merged(...maps: readonly (Expression | undefined)[]): Expression {
  const present = maps.filter((each) => each !== undefined);
  const [first, second] = present.filter((each) => each.is !== 'object' || each.entries.length > 0);
  return second ? call('merge', ...present) : (first ?? object([]));
}

export function topBlock(type: string, labels: readonly string[], body: Body): Item {
  return { is: 'block', block: block(type, labels, body) };
}

export function movedBlock(from: string, to: string): Item {
  return nested('moved', [
    ['from', ref(from)],
    ['to', ref(to)],
  ]);
}

/** Takes a resource or a call out of the state, and leaves it in the account. */
export function removedBlock(address: string): Item {
  return nested('removed', [['from', ref(address)], nested('lifecycle', [['destroy', false]])]);
}

/** A resource or data source in the usual order: `for_each` or `count`, the provider, arguments, blocks, tags, `depends_on` and `lifecycle`. */
export function resourceBlock(type: string, labels: readonly string[], provider: Expression | undefined, body: Body): Item {
  const written = block(type, labels, provider ? withProvider(provider, body) : body);
  return { is: 'block', block: { ...written, items: inOrder(written.items) } };
}

function withProvider(provider: Expression, body: Body): Body {
  const [first, ...rest] = body;
  if (Array.isArray(first) && (first[0] === 'for_each' || first[0] === 'count')) return [first, ['provider', provider], ...rest];
  return [['provider', provider], null, ...body];
}

function inOrder(items: readonly Item[]): Item[] {
  const named = (name: string): Item[] => items.filter((item) => item.is === 'attribute' && item.name === name);
  const lifecycle = items.filter((item) => item.is === 'block' && item.block.type === 'lifecycle');
  const last = new Set([...named('tags'), ...named('depends_on'), ...lifecycle]);
  const rest = items.filter((item) => !last.has(item));
  const blocks = rest.filter(({ is }) => is === 'block');
  const first = rest.filter(({ is }) => is !== 'block');
  return [...first, ...blocks, GAP, ...named('tags'), GAP, ...named('depends_on'), GAP, ...lifecycle];
}

export function textOf(of: Given | undefined): string {
  return printExpression(expression(of ?? null), 0);
}

/** A list for `depends_on`, with each reference once. */
export function dependencies(all: readonly Expression[]): Expression {
  return list([...new Map(all.map((each) => [textOf(each), each])).values()]);
}
