/** Makes one block from the blocks of all callers. It has what they share, and an input for each value that differs or refers to the root. */
import { block, call, forEach, list, nested, object, ref, type Block, type Expression, type Item } from '../syntax/hcl.js';
import { printBlock } from '../syntax/print.js';
import { referencesIn } from '../references.js';
import { textOf, typeOf, type Inputs, type Path, type Values } from './inputs.js';

/** The start of a reference to a resource of the same module, until its place inside or outside is known. */
export const SELF = 'self.';

export function commonItems(blocks: readonly Block[], path: Path, inputs: Inputs): Item[] {
  return union(blocks.map(({ items }) => keyed(items))).flatMap((item): Item[] => {
    if (item.is === 'block') {
      const { type } = item.block;
      return type === 'lifecycle'
        ? [item]
        : commonNested(
            type,
            blocks.map((each) => nestedOf(each, type)),
            [...path, type],
            inputs,
          );
    }
    if (item.is !== 'attribute') return [item];
    const common = item.name === 'depends_on' ? commonDependencies : commonValue;
    return [
      {
        ...item,
        value: common(
          blocks.map((each) => argumentOf(each, item.name)),
          [...path, item.name],
          inputs,
        ),
      },
    ];
  });
}

/** The items by what identifies them in another block. An empty line belongs to the next item. */
function keyed(items: readonly Item[]): Map<string, Item> {
  const keyOf = (index: number): string => {
    const item = items[index];
    if (!item) return '';
    if (item.is === 'gap') return ` ${keyOf(index + 1)}`;
    if (item.is === 'comment') return `#${item.text}`;
    return item.is === 'block' ? item.block.type : item.name;
  };
  return new Map(items.map((item, index) => [keyOf(index), item]));
}

/** One value for each key of some maps. A further key follows its predecessor. */
function union<T>(maps: readonly ReadonlyMap<string, T>[]): T[] {
  const all: (readonly [string, T])[] = [];
  for (const map of maps) {
    let last = -1;
    for (const entry of map) {
      const found = all.findIndex(([key]) => key === entry[0]);
      last = found < 0 ? last + 1 : found;
      if (found < 0) all.splice(last, 0, entry);
    }
  }
  return all.map(([, value]) => value);
}

export function argumentOf({ items }: Block, name: string): Expression | undefined {
  return items.filter((item) => item.is === 'attribute').find((item) => item.name === name)?.value;
}

export function nestedOf({ items }: Block, type: string): Block[] {
  return items.flatMap((item) => (item.is === 'block' && item.block.type === type ? [item.block] : []));
}

function entryOf(value: Expression | undefined, name: string): Expression | undefined {
  return value?.is === 'object' ? value.entries.find(({ key }) => key === name)?.value : undefined;
}

function areEqual(texts: readonly string[]): boolean {
  return texts.every((text) => text !== '' && text === texts[0]);
}

/** True if all callers have the same value, which needs nothing from the root. */
function isConstant(values: Values): boolean {
  return areEqual(values.map(textOf)) && values.every((value) => value && referencesIn(value).every((path) => path.startsWith(SELF)));
}

function commonValue(values: Values, path: Path, inputs: Inputs): Expression {
  if (inputs.named(path)) return inputs.add(path, values);
  if (values.every((value) => value?.is === 'call') && values.every(({ name }) => name === 'jsonencode'))
    return call(
      'jsonencode',
      commonValue(
        values.map((value) => value.arguments[0]),
        path,
        inputs,
      ),
    );
  const shared =
    commonMap(values, path, inputs) ??
    commonObject(values, path, inputs) ??
    commonList(values, path, inputs) ??
    (isConstant(values) ? values[0] : undefined);
  return shared ?? inputs.add(path, values);
}

/** Lists of `{ name, value }` come from a map, where the kind names one. The provider sorts the variables and secrets of a container. */
function commonMap(values: Values, path: Path, inputs: Inputs): Expression | undefined {
  const field = ['value', 'valueFrom'].find((each) => inputs.named([...path, each]));
  if (field === undefined) return undefined;
  const pair = (name: Expression, value: Expression): Expression =>
    object([
      ['name', name],
      [field, value],
    ]);
  const pairsOf = (map: Expression): Expression => forEach(['name', 'value'], map, pair(ref('name'), ref('value')));
  const maps = values.map((pairs) => {
    if (!pairs) return undefined;
    const entries = new Map<string, Expression>();
    const merged: Expression[] = [];
    for (const item of flattened(pairs)) {
      const name = entryOf(item, 'name');
      const value = entryOf(item, field);
      if (item.is === 'for' && textOf(item) === textOf(pairsOf(item.in))) merged.push(item.in);
      else if (name?.is === 'literal' && value && textOf(item) === textOf(pair(name, value))) entries.set(String(name.value), value);
      else return null;
    }
    const all = [...(entries.size > 0 ? [object([...entries])] : []), ...merged];
    return all.length > 1 ? call('merge', ...all) : all[0];
  });
  return maps.every((map) => map !== null) ? pairsOf(inputs.add([...path, field], maps)) : undefined;
}

function flattened(value: Expression): readonly Expression[] {
  if (value.is === 'call' && ['flatten', 'concat'].includes(value.name)) return value.arguments.flatMap(flattened);
  return value.is === 'list' ? value.items.flatMap(flattened) : [value];
}

function commonObject(values: Values, path: Path, inputs: Inputs): Expression | undefined {
  if (!values.every((value) => value?.is === 'object')) return undefined;
  const keys = values.map(({ entries }) => entries.map(({ key }) => key));
  if (!keys.every((own) => own.every((key) => typeof key === 'string'))) return undefined;
  const all = union(keys.map((own) => new Map(own.map((key) => [key, key]))));
  // Only the fields of a container definition and of its ports are known to treat null as absent.
  if (keys.some((own) => own.length < all.length) && !/\.(?:container_definitions|portMappings)\.0$/.test(path.join('.'))) return undefined;
  return object(
    all.map((key) => [
      key,
      commonValue(
        values.map((value) => entryOf(value, key)),
        [...path, key],
        inputs,
      ),
    ]),
  );
}

/** The first items of a list, and the lists that `concat` appends to them. */
function partsOf(value: Expression | undefined): { readonly items: readonly Expression[]; readonly appended: readonly Expression[] } {
  const [first, ...appended] = value?.is === 'call' && value.name === 'concat' ? value.arguments : [value ?? list([])];
  return { items: first?.is === 'list' ? first.items : [], appended };
}

/** A list of objects: the items that all callers start with, then an input for the others. */
function commonList(values: Values, path: Path, inputs: Inputs): Expression | undefined {
  const parts = values.map(partsOf);
  const shared: Expression[] = [];
  for (;;) {
    const items = parts.map((each) => each.items[shared.length]);
    const actions = items.map((item) => entryOf(item, 'Action'));
    const action = textOf(partsOf(actions[0]).items[0]).replaceAll('"', '');
    const isSame = action === '' ? shared.length === 0 : isConstant(actions) && inputs.hasWithin(action);
    if (items.some((item) => item?.is !== 'object') || !(isSame || isConstant(items))) break;
    shared.push(commonValue(items, [...path, action || String(shared.length)], inputs));
  }
  if (shared.length === 0) return undefined;
  const others = parts.map(({ items, appended }) => {
    const lists = [...(items.length > shared.length ? [list(items.slice(shared.length))] : []), ...appended];
    return lists.length > 1 ? call('concat', ...lists) : lists[0];
  });
  return others.some(Boolean) ? call('concat', shared, inputs.add([...path, '*'], others)) : list(shared);
}

/** A resource waits for those in the root through a variable. `depends_on` of the call would delay the whole module, and could close a cycle. */
function commonDependencies(values: Values, path: Path, inputs: Inputs): Expression {
  const lists = values.map((value) => partsOf(value).items);
  const isShared = (item: Expression): boolean => isConstant(lists.map((items) => items.find((each) => textOf(each) === textOf(item))));
  const others = lists.map((items) => (items.every(isShared) ? undefined : list(items.filter((item) => !isShared(item)))));
  return list([...(lists[0] ?? []).filter(isShared), ...(others.some(Boolean) ? [inputs.add([...path, '*'], others)] : [])]);
}

/** The nested blocks of one type. Those that not all callers have come from a `dynamic` block. */
function commonNested(type: string, callers: readonly (readonly Block[])[], path: Path, inputs: Inputs): Item[] {
  const isShared =
    callers.every((own) => own.length === 1) || areEqual(callers.map(([first]) => (first ? printBlock(first, 0).join('\n') : '')));
  const shared = isShared
    ? [
        nested(
          type,
          commonItems(
            callers.flatMap((own) => own.slice(0, 1)),
            path,
            inputs,
          ),
        ),
      ]
    : [];
  const others = callers.map((own) => own.slice(shared.length));
  if (others.flat().length === 0) return shared;
  const values = others.map((own) => (own.length > 0 ? list(own.map(asObject)) : undefined));
  return [...shared, dynamic(type, inputs.add([...path, '*'], values, typeOfBlocks(others.flat(), path, inputs)), others.flat())];
}

/** The arguments of some blocks, and their nested blocks by type. */
function fieldsOf(blocks: readonly Block[]): { readonly name: string; readonly inner: Block[] }[] {
  const names = blocks.flatMap(({ items }) => [...keyed(items.filter(({ is }) => is === 'attribute' || is === 'block')).keys()]);
  return [...new Set(names)].map((name) => ({ name, inner: blocks.flatMap((each) => nestedOf(each, name)) }));
}

function asObject(of: Block): Expression {
  return object(fieldsOf([of]).map(({ name, inner }) => [name, argumentOf(of, name) ?? inner.map(asObject)]));
}

function typeOfBlocks(blocks: readonly Block[], path: Path, inputs: Inputs): Expression {
  const fields = fieldsOf(blocks).map(({ name, inner }): [string, Expression] => {
    if (inner.length > 0) return [name, call('optional', typeOfBlocks(inner, [...path, name], inputs), [])];
    const values = blocks.map((each) => argumentOf(each, name));
    const type = inputs.named([...path, name])?.[2] ?? typeOf(values);
    return [name, values.includes(undefined) ? call('optional', type) : type];
  });
  return call('list', call('object', object(fields)));
}

function dynamic(type: string, source: Expression, blocks: readonly Block[]): Item {
  const content = fieldsOf(blocks).map(({ name, inner }): Item => {
    const value = ref(`${type}.value.${name}`);
    return inner.length > 0 ? dynamic(name, value, inner) : { is: 'attribute', name, value };
  });
  return { is: 'block', block: block('dynamic', [type], [['for_each', source], nested('content', content)]) };
}
