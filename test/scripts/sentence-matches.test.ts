import { expect, test } from 'vitest';
import { sentenceMatches } from '../../.config/scripts/test/sentence-matches.js';

test.each([
  'leftOut.filter(({ reason }) => /budget|too many events/.test(reason))',
  "finding.message.startsWith('`iops`')",
  'fix?.title.includes(alias)',
  "START.exec(found?.message ?? '')",
  "errorMessage.toLowerCase().endsWith('budget')",
  'remarks.some((each) => each.startsWith(NOT_ENOUGH))',
  'notes[0]?.match(/x/)',
  "notes.join().includes('x')",
  "notes.includes('It is not exported.')",
  'heatLabel(node).includes(OVERLOADED)',
  'run.error === OVER_BUDGET',
  "'is a directory' !== read.error",
  'ONLY_IN_BODY.has(message)',
  "switch (headline) { case 'denial of service': }",
])('finds %s', (code) => {
  expect(sentenceMatches('a.ts', `\n${code}`)).toEqual([expect.stringMatching(/^a\.ts:2: /)]);
});

test.each([
  "reason === 'existing'",
  "reason.type === 'rate limit'",
  "code.startsWith('cache/')",
  "message.replaceAll('`', '')",
  'notes.some((each) => each.message === message)',
  "notes.some((each) => each.properties.includes('tls'))",
  "// reason.includes('budget')",
])('allows %s', (code) => {
  expect(sentenceMatches('a.ts', code)).toEqual([]);
});

test('an exception allows only its expression, and ends with it', () => {
  const allowed = ['OLD.test(message)'];
  expect(sentenceMatches('a.ts', 'OLD.test(message) || NEW.test(message)', allowed)).toEqual(['a.ts:1: NEW.test(message)']);
  expect(sentenceMatches('a.ts', '', allowed)).toEqual(['a.ts: the exception for OLD.test(message) is unused']);
});
