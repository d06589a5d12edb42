// Warns where a name of the design hides a standard one, and its author has probably meant the standard one.
import { ABOUT_PROPERTIES } from '../../src/model/index.js';
import type { KindDeclaration, PropertyDeclaration } from '../generated/ast.js';
import { hidesStandardProperty } from '../references/composites.js';
import type { Kinds } from '../references/kinds.js';
import type { VisibleSymbols } from '../references/visible-symbols.js';
import { overlaps } from '../types/shape.js';
import type { Types } from '../types/types.js';
import { createFix, spanOf, type Report } from './report.js';

export const HIDDEN_NAME = 'hidden-name';

export function checkHiddenNames(kind: KindDeclaration, symbols: VisibleSymbols, kinds: Kinds, types: Types, report: Report): void {
  const table = kinds.of(kind);
  const { name = '' } = kind;
  if (!kind.base && table.components.size === 0 && symbols.standardKind(name)) {
    const advice = `to change its defaults, declare \`kind my_${name} extends ${name}\``;
    report.warning(HIDDEN_NAME, `\`${name}\` hides the standard kind, and has none of its behaviour: ${advice}`, {
      node: kind,
      property: 'name',
    });
  }
  for (const [property, standard] of table.hiddenProperties) {
    const own = table.properties.get(property);
    if (own?.$container !== kind || ABOUT_PROPERTIES.includes(property) || !hidesStandardProperty(table, property)) continue;
    if (own.type && standard.type && overlaps(types.of(own.type), types.of(standard.type))) reportProperty(own, report);
  }
  for (const [metric] of table.hiddenMetrics) {
    const own = table.metrics.get(metric);
    if (own?.$container !== kind) continue;
    report.warning(HIDDEN_NAME, `\`${metric}\` hides the standard metric, and has no value`, { node: own, property: 'name' });
  }
}

function reportProperty(own: PropertyDeclaration, report: Report): void {
  const { name = '' } = own;
  const text = own.default ? `${name}: ${own.default.$cstNode?.text ?? ''}` : '';
  report.warning(
    HIDDEN_NAME,
    `\`property ${name}\` declares a new property, and does not set the standard \`${name}\`: remove the declaration, or rename it`,
    { node: own, property: 'name' },
    createFix(`Use the standard \`${name}\``, { change: 'replace', source: spanOf(own), text }),
  );
}
