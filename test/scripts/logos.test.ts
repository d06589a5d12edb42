import { expect, test } from 'vitest';
import { logoNotice } from '../../.config/scripts/generate/logos.mjs';

test('the notice of a logo has only the licence that Simple Icons states, and its brand guidelines', () => {
  const notice = logoNotice();
  expect(notice).toMatch(/^Redis \(no licence stated\): \S+\n {2}Brand guidelines: https:/m);
  expect(notice).toMatch(/^Apache Kafka \(Apache-2\.0\)/m);
  expect(notice.match(/^.*(?= \(CC0-1\.0\):)/gm)).toEqual(['.NET']);
});
