import { expect, test } from 'vitest';
import { writtenVerdicts } from '../../.config/scripts/test/written-verdicts.js';

const foundIn = (code: string, file = 'src/a.ts') => writtenVerdicts({ file, text: `const result = ${code};` });

test.each([
  '{ ...verdict, passed: null }',
  '{ ...withCause(verdict), passed }',
  '{ ...verdict, ...(isOpen && { passed: null }) }',
  'Object.assign(verdict, { passed: true })',
  '{ text, value, limit, unit, file, line, passed: true }',
])('only the judge may write %s', (code) => {
  expect(foundIn(code)).toEqual(['src/a.ts:1']);
  expect(foundIn(code, 'src/analysis/verdict/judge.ts')).toEqual([]);
});

test.each(['{ value, ...(ci && { ci }), passed }', '{ ...verdict, file }', '({ passed, ...rest }) => rest'])(
  'any file may write %s',
  (code) => {
    expect(foundIn(code)).toEqual([]);
  },
);
