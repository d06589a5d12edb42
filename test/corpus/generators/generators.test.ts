import { describe, expect, test } from 'vitest';
import { isExhaustive, sampled } from '../../support/sample.js';
import type { CorpusCase } from '../case.js';
import { corpusDesigns, isCostlyDesign } from '../designs.js';
import { deviations, knownMisses } from '../known-misses.js';
import { GENERATORS } from './index.js';
import { withRunOptions } from './run-options.js';

/** The cases of each generator outside of the release tier. CI runs those of small designs. */
const SAMPLES: Readonly<Record<string, number>> = { omit: 20, 'omit-sound': 12, weaken: 1, bystander: 8 };

const ALL = corpusDesigns();
const designs = sampled('designs of the generators', ALL, 30, ({ name }) => name);
const titleOf = ({ design, name }: CorpusCase): string => `[${design}] ${name}`;
/** One search for weaknesses can take as long as the whole sample. */
const isAffordable = ({ group }: CorpusCase): boolean => isExhaustive || !group.startsWith('report with weaknesses');

for (const generator of GENERATORS) {
  const known = knownMisses(generator.name);
  const cases: CorpusCase[] = [];
  for (const design of designs) cases.push(...(await withRunOptions(generator, {}).casesOf(design)).filter(({ isIdle }) => !isIdle));

  describe(generator.name, () => {
    test('has run on every design', () => {
      expect([...known.keys()].toSorted()).toEqual(ALL.map(({ name }) => name));
    });

    test('has a case for each known miss', () => {
      const listed = designs.flatMap(({ name }) => (known.get(name) ?? []).map((miss) => `[${name}] ${miss.case}`));
      expect(cases.map(titleOf)).toEqual(expect.arrayContaining(listed));
    });

    for (const each of sampled(generator.name, cases.filter(isAffordable), SAMPLES[generator.name], titleOf))
      test(titleOf(each), { tags: isCostlyDesign(each.design) ? ['release'] : [] }, async () => {
        expect(deviations(known, each, await each.run())).toEqual([]);
      });
  });
}
