import { oneLine } from '../../base/index.js';
import type { Constant } from '../../model/index.js';
import type { Section } from './sections.js';

/** Constants with their values, and the calculations that gave them. */
export function constantSection(constants: readonly Constant[]): Section {
  return {
    title: 'Constants',
    head: ['Name', 'Value', 'Calculation'],
    align: ['left', 'right', 'left'],
    rows: constants.map(({ name, shown, text, calculated }) => [name, shown, { text: calculated ? oneLine(text) : '', tone: 'detail' }]),
  };
}

/** The field `constants` of JSON output. A design without constants has none. */
export function constantsField(constants: readonly Constant[] = []): { readonly constants?: readonly Omit<Constant, 'source'>[] } {
  const fields = constants.map(({ name, value, dimension, text, shown, calculated }) => ({
    name,
    value,
    dimension,
    text,
    shown,
    calculated,
  }));
  return fields.length > 0 ? { constants: fields } : {};
}
