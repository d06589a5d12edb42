import { standardCatalogue } from '../../../../language/index.js';
import { LIBRARY } from '../../../catalogue/contracts/generated/library.js';
import { isOfferedMetric, conditionalWordsText, withOfferedWords, ownPropertiesFirst, type KindDeclaration } from '../../../model/index.js';
import { CommandError } from '../host.js';
import { jsonText } from '../output/json.js';
import type { JsonFormats } from '../output/json-formats.js';
import { didYouMean } from '../../../api/did-you-mean.js';
import { paragraphLines, tableLines, type Cell } from '../../../features/report/text.js';
import type { Terminal } from '../output/terminal.js';
import { UNIT_OF } from '../../../catalogue/contracts/metrics/units.js';

/** `spandrel kinds [NAME]`: lists the component kinds, or shows the properties and metrics of one. */
export async function kinds(name: string | undefined, options: { readonly format: string }, terminal: Terminal): Promise<undefined> {
  const { kinds: all } = await standardCatalogue(LIBRARY);
  const chosen = name === undefined ? all.filter((kind) => !kind.abstract) : all.filter((kind) => kind.name === name);
  if (name !== undefined && chosen.length === 0) {
    throw new CommandError(
      `there is no kind ${name}${didYouMean(
        name,
        all.map((kind) => kind.name),
      )}`,
    );
  }
  if (options.format === 'json') {
    terminal.raw(jsonText({ kinds: chosen.map(kindJson) }));
    return;
  }
  if (name !== undefined) {
    const { defaultClassText } = await import('../../../catalogue/kinds/default-class-text.js');
    for (const kind of chosen) printKind(withOfferedWords(kind), (property) => defaultClassText(kind.lineage, property), terminal);
    return;
  }
  const { style } = terminal;
  const rows: Cell[][] = [];
  for (const family of new Set(chosen.map((kind) => kind.family))) {
    if (rows.length > 0) rows.push([]);
    rows.push([{ text: family, tone: 'heading' }]);
    for (const kind of chosen.filter((each) => each.family === family))
      rows.push([{ text: `  ${kind.name}`, tone: 'name' }, firstSentence(kind.doc)]);
  }
  terminal.lines(tableLines(rows, { style }));
  terminal.note('\n`spandrel kinds NAME` shows the properties and metrics of a kind.');
}

function kindJson(kind: KindDeclaration): JsonFormats['kinds']['kinds'][number] {
  return {
    name: kind.name,
    extends: kind.extends,
    abstract: kind.abstract,
    family: kind.family,
    doc: kind.doc,
    properties: [...kind.properties, ...kind.aliases].map(({ name, type, default: value, defaultDoc, doc, declaredBy }) => ({
      name,
      type,
      default: value,
      defaultDoc,
      doc,
      declaredBy,
    })),
    metrics: kind.metrics
      .filter(({ name }) => isOfferedMetric(name))
      .map(({ name, dimension, doc, declaredBy }) => ({ name, unit: UNIT_OF[dimension], doc, declaredBy })),
    operations: kind.operations,
    parts: kind.parts,
  };
}

function printKind(kind: KindDeclaration, classOf: (property: string) => string | null, terminal: Terminal): void {
  const { style } = terminal;
  const width = Math.min(terminal.width, 110);
  terminal.line(
    `${style.heading(kind.name)}  ${style.detail(kind.extends === null ? kind.family : `${kind.family}, extends ${kind.extends}`)}`,
  );
  terminal.lines(paragraphLines(kind.doc, width));
  if (kind.properties.length > 0) {
    terminal.line();
    terminal.line(style.heading('Properties'));
    for (const property of ownPropertiesFirst(kind)) {
      const value = property.default === null ? '' : style.detail(` = ${property.default}`);
      terminal.line(`  ${style.name(property.name)}: ${property.type}${value}`);
      const doc = `${property.doc} ${classOf(property.name) ?? ''}`.trim();
      if (doc !== '') terminal.lines(paragraphLines(doc, width, '      '));
      if (property.defaultDoc !== null)
        terminal.lines(paragraphLines(`${property.default ?? ''}: ${property.defaultDoc}`, width, '      '));
    }
  }
  if (kind.metrics.length > 0) {
    terminal.line();
    terminal.line(style.heading('Metrics'));
    const rows = kind.metrics.map(({ name, dimension, doc }): Cell[] => [
      { text: `  ${name}`, tone: 'name' },
      { text: dimension, tone: 'detail' },
      doc,
    ]);
    terminal.lines(tableLines(rows, { style }));
  }
  for (const text of conditionalWordsText(kind)) terminal.lines(['', ...paragraphLines(text, width)]);
  if (kind.parts.length > 0) {
    terminal.line();
    terminal.line(`${style.heading('Parts')}  ${kind.parts.join(', ')}`);
  }
  if (kind.operations.length > 0) {
    terminal.line();
    terminal.line(`${style.heading('Operations')}  ${kind.operations.join(', ')}`);
  }
}

function firstSentence(doc: string): string {
  return /^[^\n]*?[.:](?=\s|$)/.exec(doc)?.[0].replace(/:$/, '.') ?? doc.split('\n')[0] ?? '';
}
