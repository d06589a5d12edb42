// The test files that Vitest runs in its own processes, divided by their need of a browser.
import fs from 'node:fs';
import path from 'node:path';
import { filesBelow } from '../fresh.mjs';
import { root } from '../say.mjs';

/** These folders have their own runners, or hold exported projects. */
const ELSEWHERE = /^test\/(?:vscode|export-tools|bench|compatibility\/[^/]+\/project)\//;
const OPENS_PAGES = /\b(?:newPage|panelTests|watchedPage)\b/;

/** The files of the step `unit` or `browser`; without a step, those of both. */
export function testFiles(step) {
  const stepOf = (file) => (OPENS_PAGES.test(fs.readFileSync(path.join(root, file), 'utf8')) ? 'browser' : 'unit');
  return filesBelow(['test'])
    .map((file) => path.relative(root, file).replaceAll(path.sep, '/'))
    .filter((file) => file.endsWith('.test.ts') && !ELSEWHERE.test(file) && (step === undefined || stepOf(file) === step));
}
