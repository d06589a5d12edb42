import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { exportDesign } from '../../../../src/api/export.js';
import { NOTATIONS, type Notation } from '../../../../src/features/diagram/index.js';
import { EXPORT_TARGETS, reconcile } from '../../../../src/features/export/index.js';
import { sampled } from '../../../support/sample.js';
import { design } from '../design.js';

const EXAMPLES = sampled('examples with comments', ['first', 'serverless', 'observability'], 1);

describe.each(EXAMPLES)('comments and blank lines in %s.arch', (name) => {
  const text = readFileSync(path.join(import.meta.dirname, `../../../../examples/${name}.arch`), 'utf8');
  const designs = Promise.all([text, text.replace(/^/gm, '\n// A remark.\n  ')].map((each) => design(each)));
  const diagrams = name === EXAMPLES[0] ? (Object.keys(NOTATIONS) as Notation[]) : [];

  test.each([...EXPORT_TARGETS, ...diagrams])('change no file of %s', async (target) => {
    const [plain, commented] = await Promise.all(
      (await designs).map(async (architecture) => {
        const { files, kept } = await exportDesign({ architecture }, { target, previous: null }, { budget: 200_000 });
        return [...files, reconcile(files, null, new Map(), { kept }).manifest];
      }),
    );
    expect(commented).toEqual(plain);
  });
});
