import { TECHNOLOGY_NOT_ENGINE } from '../../src/model/index.js';
import { isProperty, type Component } from '../generated/ast.js';
import type { Kinds } from '../references/kinds.js';
import { productsIn } from '../vocabulary/kinds.js';
import { createFix, spanOf, type Report } from './report.js';
import { isStandard } from '../workspace/library.js';

/** Reports a `technology` that names another engine than the default one. The card would show one product, and the metrics another. */
export function checkTechnology({ kind, name, members }: Component, kinds: Kinds, report: Report): void {
  const properties = members.filter(isProperty);
  const technology = properties.find(({ declaration }) => declaration?.$refText === 'technology');
  if (!kind?.ref || technology?.value?.$type !== 'Text' || !isStandard(technology.declaration?.ref)) return;
  if (properties.some(({ declaration }) => declaration?.$refText === 'engine')) return;
  const { defaults, standardKinds, hiddenProperties } = kinds.of(kind.ref);
  if (hiddenProperties.has('engine')) return;
  const modelled = defaults.get('engine')?.$cstNode?.text;
  const engines = productsIn(technology.value.text ?? '', kinds.vocabulary).flatMap((product) =>
    standardKinds.includes(product.kind) ? (product.value ?? []) : [],
  );
  const [engine] = engines;
  if (engine === undefined || modelled === undefined || engines.includes(modelled)) return;
  const source = spanOf(technology);
  report.warning(
    TECHNOLOGY_NOT_ENGINE,
    `\`${name ?? ''}\` is modelled and exported as ${modelled}: \`technology\` is only a text, and \`engine: ${engine}\` selects the software`,
    technology,
    createFix(`Add \`engine: ${engine}\``, { change: 'replace', source: { ...source, end: source.start }, text: `engine: ${engine}  ` }),
  );
}
