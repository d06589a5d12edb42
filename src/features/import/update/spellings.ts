import { modelName, spellingOf, textFor } from '../../../model/index.js';
import type { Item } from './outline.js';

/** The properties of a component. Two spellings of one have the same key and the same code, and `name` is the written one. */
export function comparable(component: Item | undefined, kind: string): (Item & { readonly name: string })[] {
  return (component?.properties ?? []).map((each) => {
    const key = modelName([kind], each.key);
    return { ...each, name: each.key, key, code: respelled(each.code, kind, key) };
  });
}

/** The text of a property with its other name. It stays as it is when that name cannot state the value. */
export function respelled(text: string, kind: string, name: string): string {
  return text.replace(/^(\w+)( *: *(?:assumed *)?)(\S+)/, (all, own: string, between: string, value: string) => {
    const spelling = own === name ? undefined : spellingOf([kind], name);
    const converted = spelling && textFor(name, spelling, value);
    return converted === undefined ? all : name + between + converted;
  });
}
