import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { NOT_MEASURED } from '../../../src/analysis/measure/results/missing-notes.js';
import type { Architecture, KindDeclaration } from '../../../src/model/index.js';
import { foreignPropertiesOf, ignoredValuesOf } from '../../../src/catalogue/kinds/ignored-values.js';
import { isDescriptive } from '../../../src/catalogue/kinds/registry.js';
import { designOf, differInExport, differInMetrics, plainResults, valuesOf, variedProperties } from './catalogue.js';
import { design } from './design.js';
import { DESCRIPTIVE_PROPERTIES, EVERYWHERE, isListed } from './descriptive-properties.js';
import { arrowFaults, containerFaults, optionFaults } from './statement-faults.js';
import { unsupportedStatementsOf } from '../../../src/catalogue/kinds/unsupported-statements.js';
import { folderOf } from './folders.js';
import { sampled } from '../../support/sample.js';

const { kinds } = await standardCatalogue(LIBRARY);
const concrete = kinds.filter(({ abstract, lineage }) => !abstract && lineage.includes('component'));
const isPlaced = (kind: KindDeclaration): boolean => kind.lineage.includes('placed');

/** True when the results have a note that names the property of `x`. */
function says(architecture: Architecture, name: string): boolean {
  return plainResults(architecture).notes.some((note) => new RegExp(`\\bx(?: \\(|: )[^)]*\`${name}\``).test(note));
}

/** True when `check` and the verdicts name the property of `x` as one without an effect. */
function reports(architecture: Architecture, name: string): boolean {
  return architecture.components.some(
    (each) =>
      each.id === 'x' &&
      [...ignoredValuesOf(each, architecture), ...unsupportedStatementsOf(each, architecture)].some(({ property }) => property === name),
  );
}

describe.each(concrete.map((kind) => [kind.name, kind] as const))('%s', (name, kind) => {
  test('each property changes the metrics or the export, or is listed as descriptive in test/catalogue/kinds/descriptive-properties.ts', async () => {
    const reasons = { ...(isPlaced(kind) ? EVERYWHERE : {}), ...DESCRIPTIVE_PROPERTIES[name] };
    const silent: string[] = [];
    const unsaid: string[] = [];
    const onlyExported: string[] = [];
    const varied = sampled(`properties of ${name}`, variedProperties(kind), 3, (each) => each.name);
    const leftOut = variedProperties(kind).flatMap((each) => (varied.includes(each) ? [] : each.name));
    for (const property of varied) {
      const designs: Architecture[] = [];
      for (const value of valuesOf(name, property)) designs.push(await design(designOf(name, isPlaced(kind), { [property.name]: value })));
      if (differInMetrics(designs)) continue;
      const isReported = designs.some((each) => reports(each, property.name));
      if (!isReported && !isListed(kind, property.name)) onlyExported.push(property.name);
      if (differInExport(designs)) continue;
      silent.push(property.name);
      if (!isReported && !isDescriptive(kind, property.name) && !designs.every((each) => says(each, property.name)))
        unsaid.push(property.name);
    }
    const folder = folderOf(name);
    const unexplained = silent.filter((each) => reasons[each] === undefined);
    const outdated = Object.keys(DESCRIPTIVE_PROPERTIES[name] ?? {}).filter((each) => !silent.includes(each) && !leftOut.includes(each));
    expect([
      ...unexplained.map(
        (each) =>
          `\`${each}\` changes neither the metrics nor the export: use it in ${folder}/behaviour.ts or aws.ts, add the properties that it depends on to test/catalogue/kinds/companion-properties.ts, or give the reason in DESCRIPTIVE_PROPERTIES of test/catalogue/kinds/descriptive-properties.ts`,
      ),
      ...onlyExported.map(
        (each) =>
          `\`${each}\` changes no metric: add it to the ignored-properties.ts of its kind, or give the reason in WITHOUT_FINDING of test/catalogue/kinds/descriptive-properties.ts`,
      ),
      ...outdated.map(
        (each) => `\`${each}\` has an effect: remove it from DESCRIPTIVE_PROPERTIES of test/catalogue/kinds/descriptive-properties.ts`,
      ),
      ...unsaid.map((each) => `\`${each}\` has no effect, and no note says so: add it to \`descriptive\` in ${folder}/index.ts`),
    ]).toEqual([]);
  });

  test('each property that editors leave out is reported when it is written', async () => {
    const { components } = await design(designOf(name, isPlaced(kind), {}));
    const hidden = components.filter(({ id }) => id === 'x').flatMap(foreignPropertiesOf);
    for (const property of variedProperties(kind).filter((each) => hidden.includes(each.name))) {
      let isReported = false;
      for (const value of valuesOf(name, property))
        isReported ||= reports(await design(designOf(name, isPlaced(kind), { [property.name]: value }, {})), property.name);
      expect.soft(isReported, property.name).toBe(true);
    }
  });

  if (isPlaced(kind))
    test('each container shares its machines, or gets a warning', async () => {
      expect(await containerFaults(kind, concrete.filter(isPlaced))).toEqual([]);
    });

  if (kind.operations.includes('write')) {
    test('each arrow has its plain meaning, or gets a warning', async () => {
      expect(await arrowFaults(kind)).toEqual([]);
    });

    test('each option of a call changes a result or the export, or gets a finding', async () => {
      expect(await optionFaults(kind, kinds.find((each) => each.name === 'call').properties)).toEqual([]);
    });
  }

  test('each metric has a value or a reason for its absence', async () => {
    const results = plainResults(await design(designOf(name, isPlaced(kind), {})));
    const figures = Object.entries(results.components.x?.metrics ?? {});
    expect(figures.map(([metric]) => metric)).toEqual(kind.metrics.map((metric) => metric.name));
    const unmeasured = figures.filter(([, { method }]) => method === NOT_MEASURED);
    expect(unmeasured.map(([metric]) => `\`measure\` in ${folderOf(name)}/behaviour.ts does not return \`${metric}\``)).toEqual([]);
    for (const [metric, { value, method }] of figures) expect(value !== null || method !== '', metric).toBe(true);
  });
});

test('each property in test/catalogue/kinds/descriptive-properties.ts exists in its kind', () => {
  for (const [kind, reasons] of Object.entries(DESCRIPTIVE_PROPERTIES)) {
    const declared = concrete.find(({ name }) => name === kind)?.properties.map(({ name }) => name) ?? [];
    expect(
      Object.keys(reasons).filter((each) => !declared.includes(each)),
      kind,
    ).toEqual([]);
  }
});
