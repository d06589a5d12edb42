import { memoiseByObject } from '../../src/base/index.js';
import { SPELLINGS, textFor, inModelSpelling, type PropertyText, type Spelling } from '../../src/model/index.js';
import type { Value } from '../generated/ast.js';
import type { KindTable } from './kinds.js';

/** The spellings of a kind and its ancestors. */
export const spellingsOf = memoiseByObject(({ standardKinds }: KindTable): readonly Spelling[] =>
  SPELLINGS.filter(({ kind }) => standardKinds.includes(kind)),
);

/** The spelling with a name. There is none when a design's own kind declares one of its names. */
export function spellingIn(kind: KindTable, name: string): Spelling | undefined {
  const found = spellingsOf(kind).find(({ alias, property }) => name === alias || name === property);
  return found && !kind.hiddenProperties.has(found.property) && !kind.hiddenProperties.has(found.alias) ? found : undefined;
}

/** The same for two spellings of one property. The editor proposes this name. */
export function keyIn(kind: KindTable | null | undefined, name: string): string {
  return (kind && spellingIn(kind, name)?.property) ?? name;
}

/** A property and its value in that spelling, if it can state the value. */
export function sharedSetting(kind: KindTable, name: string, text: string): PropertyText {
  const spelling = spellingIn(kind, name);
  return spelling ? inModelSpelling([spelling.kind], name, text) : [name, text];
}

export function otherName({ alias, property }: Spelling, name: string): string {
  return name === alias ? property : alias;
}

/** The name whose default counts: the one that the nearest kind sets. */
export function defaultName({ defaults, lineage }: KindTable, { alias, property }: Spelling): string {
  const distance = (value: Value | undefined): number =>
    value ? lineage.findIndex((each) => each === value.$container.$container) : Infinity;
  return distance(defaults.get(alias)) < distance(defaults.get(property)) ? alias : property;
}

/** The text of a default, also when the kind sets it in the other spelling. */
export function defaultText(
  kind: KindTable,
  name: string,
  textOf = (value: Value): string | undefined => value.$cstNode?.text,
): string | undefined {
  const spelling = spellingIn(kind, name);
  const source = spelling ? defaultName(kind, spelling) : name;
  const given = kind.defaults.get(source);
  const text = given && textOf(given);
  return spelling && source !== name && text !== undefined ? textFor(name, spelling, text) : text;
}
