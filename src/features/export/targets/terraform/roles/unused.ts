/** Removes the parts of the root that only the replaced blocks needed. */
import type { TerraformRole } from '../../../../../model/terraform-settings.js';
import { object, type Item } from '../syntax/hcl.js';
import { referencesIn, withExpressions } from '../references.js';
import type { Calls } from './call.js';
import { inputsOf } from './library.js';
import { addressIn, addressOfItem, argumentsOf, entriesOf, pathsIn, textOf, within, without, type RootFiles } from './printed.js';

const IDENTITY = 'data.aws_caller_identity.current';

/** Removes unused locals and tags. The owner of an earlier folder can use the `kept` ones in other files. */
export function withoutUnused(files: RootFiles, calls: Calls, kept: readonly string[]): RootFiles {
  const items = [...files.values()].flat();
  const isLocals = (item: Item): boolean => item.is === 'block' && item.block.type === 'locals';
  const locals = new Map(items.flatMap((item) => (item.is === 'block' && isLocals(item) ? entriesOf(argumentsOf(item.block)) : [])));
  const paths = new Set([...kept, ...pathsIn(items.filter((item) => !isLocals(item)))]);
  const used = new Set<string>();
  for (const path of paths) {
    const address = addressIn(calls.taken.has(addressIn(path)) && path.startsWith('local.') ? calls.outputFor(path) : path);
    const value = used.has(address) ? undefined : locals.get(address.replace(/^local\./, ''));
    used.add(address);
    for (const next of value ? referencesIn(value) : []) paths.add(next);
  }
  const withUsedTags = (item: Item): Item =>
    item.is === 'attribute' && item.name === 'tags' && !paths.has('local.tags')
      ? { ...item, value: object(entriesOf(item.value).filter(([key]) => paths.has(`local.tags.${key}`))) }
      : item;
  return new Map(
    [...files].map(([path, own]) => [
      path,
      within(
        without(own, (item) => addressOfItem(item) === IDENTITY && !used.has(IDENTITY)),
        'locals',
        (each) => without(each.items, (item) => item.is === 'attribute' && !used.has(`local.${item.name}`)).map(withUsedTags),
      ),
    ]),
  );
}

/** Leaves out the inputs and their fields that have the default of the module. */
export function withoutDefaults(role: TerraformRole, items: readonly Item[]): Item[] {
  return items.flatMap((item) => {
    const input = item.is === 'attribute' ? inputsOf(role).get(item.name) : undefined;
    if (item.is !== 'attribute' || !input) return item;
    if (textOf(item.value) === input.default) return [];
    return withExpressions([item], (part) =>
      part.is === 'object'
        ? { ...part, entries: part.entries.filter(({ key, value }) => typeof key !== 'string' || textOf(value) !== input.fields.get(key)) }
        : part,
    );
  });
}
