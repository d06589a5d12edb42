import type { AstNode } from 'langium';
import {
  type Fields,
  convertedText,
  copyTable,
  valueFor,
  type Component,
  type Spelling,
  type Value,
  type WrittenProperty,
} from '../../src/model/index.js';
import type { KindTable } from '../references/kinds.js';
import { defaultName, spellingIn, spellingsOf, otherName } from '../references/spellings.js';
import type { Report } from '../validation/report.js';

/** Replaces each alias by its property, in the values and in the written statements. */
export function withoutAliases<T extends Pick<Component, 'properties' | 'written'>>(kind: KindTable, lowered: T): T {
  let { properties, written } = lowered;
  for (const spelling of spellingsOf(kind)) {
    const { alias, property } = spelling;
    const { [alias]: given, ...others } = properties;
    const stated = written.findLast(({ name }) => name === alias || name === property)?.name;
    const source = stated ?? sourceOfDefault(kind, spelling, properties);
    const value = source === alias && given !== undefined ? valueFor(property, spelling, given) : undefined;
    const text = value === given ? undefined : convertedText(spelling, value);
    properties = copyTable(value === undefined ? others : { ...others, [property]: value });
    written = written.map((each) => (each.name === alias ? { ...withText(each, text), name: property, alias } : each));
  }
  return { ...lowered, properties, written };
}

/** The name whose default counts. A kind of the design that declares one of the names can still set the other. */
function sourceOfDefault(kind: KindTable, spelling: Spelling, properties: Fields): string {
  const { alias, property } = spelling;
  if (spellingIn(kind, alias)) return defaultName(kind, spelling);
  return kind.hiddenProperties.has(alias) && properties[property] !== undefined ? property : alias;
}

function withText(written: WrittenProperty, text: string | undefined): WrittenProperty {
  if (text === undefined) return written;
  return {
    ...written,
    text,
    aliasText: written.text,
    ...(written.expression && { expression: { ...written.expression, result: text } }),
  };
}

/** The value of a name that the body of a kind refers to, when `setting` gives it in the other spelling. */
export function referredValue(name: string, spelling: Spelling, given: Value, setting: AstNode, report: Report): Value | undefined {
  const value = valueFor(name, spelling, given);
  if (value === undefined)
    report.error(
      'wrong-type',
      `The kind refers to \`${name}\`, which cannot state this value of \`${otherName(spelling, name)}\``,
      setting,
    );
  return value;
}
