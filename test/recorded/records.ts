// The list of all records, and the test that compares one with its file.
import path from 'node:path';
import { expect, test } from 'vitest';
import { withStore } from '../support/store.js';
import { answerText } from './answer-text.js';
import { conditionText } from './condition-text.js';
import { ANSWERED, COVERING } from './designs.js';
import { exportText } from './export-text.js';
import { reportText } from './report-text.js';

interface OutputRecord {
  /** Relative to this folder. */
  readonly file: string;
  readonly print: () => Promise<string>;
  /** True for a record that CI does not compare. */
  readonly isLong?: boolean;
}

/** The design that has records of whole exports. */
const WHOLE = 'forum';

export const ANSWERS: readonly OutputRecord[] = ANSWERED.map((design) => ({
  file: `answers/${design.name}.txt`,
  print: () => answerText(design),
}));

/** The examples are one set, and so is each folder of the corpus. */
const SETS = Map.groupBy(ANSWERED, ({ name }) => name.replace(/^corpus\//, '').split('/')[0]);

export const CONDITIONS: readonly OutputRecord[] = [...SETS].map(([set, designs]) => ({
  file: `conditions/${set}.txt`,
  print: () => conditionText(designs),
  isLong: set !== 'aimed',
}));

export const EXPORTS: readonly OutputRecord[] = COVERING.flatMap((design) =>
  (['terraform', 'cdk'] as const).map((target) => ({
    file: `exports/${design.name}.${target}.txt`,
    print: () => exportText(design, { target, isWhole: design.name === WHOLE }),
  })),
);

export const REPORTS: readonly OutputRecord[] = COVERING.map((design) => ({
  file: `reports/${design.name}.txt`,
  print: () => reportText(design),
}));

export const RECORDS = [...ANSWERS, ...CONDITIONS, ...EXPORTS, ...REPORTS];

export const RENEW = 'After an intended change, run `npm run record`, and read the diff';

/** Every second record, so that two workers share a list. */
export const halfOf = (records: readonly OutputRecord[], half: 0 | 1): OutputRecord[] => records.filter((_, index) => index % 2 === half);

/** Declares a test for each record. None reads a run that another has stored. */
export function testRecords(records: readonly OutputRecord[]): void {
  for (const { file, print, isLong } of records)
    test(file, { tags: isLong ? ['release'] : [] }, async () => {
      await expect(await withStore(print, null), RENEW).toMatchFileSnapshot(path.join(import.meta.dirname, file));
    });
}
