/** Reads the blocks of the printers, from which a call takes its inputs. */
import { expression, type Block, type Expression, type Given, type Item } from '../syntax/hcl.js';
import { argumentOf, nestedOf } from '../modules/common-block.js';
import { printExpression } from '../syntax/print.js';
import { partsOf, referencesIn } from '../references.js';

/** The items of the files of the root, by path. */
export type RootFiles = ReadonlyMap<string, readonly Item[]>;

/** Undefined values are left out. */
export type Fields = Readonly<Record<string, Given | undefined>>;

/** The address under which expressions refer to a block. Empty for other items. */
export function addressOfItem(item: Item): string {
  if (item.is !== 'block' || item.block.labels.length === 0) return '';
  const { type, labels } = item.block;
  return [...(type === 'resource' ? [] : [type === 'variable' ? 'var' : type]), ...labels].join('.');
}

/** The address at the start of a reference. */
export function addressIn(path: string): string {
  return /^(?:(?:data|ephemeral)\.)?\w+\.[\w-]+/.exec(path)?.[0] ?? '';
}

/** The nested blocks at a path such as `rule.transition`. */
export function blocksAt(of: Block | undefined, path: string): Block[] {
  return path.split('.').reduce((found, type) => (type === '' ? found : found.flatMap((each) => nestedOf(each, type))), of ? [of] : []);
}

/** The argument at a path such as `health_check.path`. */
export function at(of: Block | undefined, path: string): Expression | undefined {
  const start = path.lastIndexOf('.') + 1;
  const [first] = blocksAt(of, path.slice(0, start));
  return first && argumentOf(first, path.slice(start));
}

/** The arguments of a block, as an object. */
export function argumentsOf(of: Block | undefined, ...without: string[]): Expression | undefined {
  return (
    of && mapOf(of.items.flatMap((item) => (item.is === 'attribute' && !without.includes(item.name) ? [[item.name, item.value]] : [])))
  );
}

export function entriesOf(of: Expression | undefined): [string, Expression][] {
  return of?.is === 'object'
    ? of.entries.flatMap(({ key, value }): [string, Expression][] => (typeof key === 'string' ? [[key, value]] : []))
    : [];
}

export function fieldOf(of: Expression | undefined, ...path: string[]): Expression | undefined {
  return path.reduce((value, name) => entriesOf(value).find(([key]) => key === name)?.[1], of);
}

export function itemsOf(of: Expression | undefined): readonly Expression[] {
  return of?.is === 'list' ? of.items : [];
}

/** The objects in an expression that have a field. */
export function objectsWith(name: string, of: Expression | undefined): Expression[] {
  return of ? partsOf(of).filter((part) => fieldOf(part, name)) : [];
}

export function statementsOf(of: Block | undefined): Expression[] {
  return objectsWith('Effect', at(of, 'policy'));
}

/** The value of a literal, or the text of another expression. */
export function plain(of: Expression | undefined): string {
  return of?.is === 'literal' ? String(of.value) : textOf(of);
}

export function textOf(of: Given | undefined): string {
  return printExpression(expression(of ?? null), 0);
}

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

/** The paths of all references in some items. */
export function pathsIn(items: readonly Item[]): string[] {
  return items.flatMap((item) =>
    item.is === 'attribute' ? referencesIn(item.value) : item.is === 'block' ? pathsIn(item.block.items) : [],
  );
}

/** Removes items with the comments before them. Empty if no block is left. */
export function without(items: readonly Item[], isRemoved: (item: Item) => boolean): Item[] {
  const kept: Item[] = [];
  for (const item of items) {
    if (isRemoved(item)) while (kept.at(-1)?.is === 'comment') kept.pop();
    else kept.push(item);
  }
  return kept.some(({ is }) => is === 'block' || is === 'attribute') ? kept : [];
}

/** Changes the items of the blocks of one type, and removes the blocks that become empty. */
export function within(items: readonly Item[], type: string, change: (of: Block) => readonly Item[]): Item[] {
  const changed = items.map((item) =>
    item.is === 'block' && item.block.type === type ? { ...item, block: { ...item.block, items: change(item.block) } } : item,
  );
  return without(changed, (item) => item.is === 'block' && item.block.type === type && item.block.items.length === 0);
}
