// Tests the scorecard as a separate page in a browser.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scorecardHtml } from '../../../src/features/risks/scorecard/index.js';
import { design } from '../../catalogue/kinds/design.js';
import { axeViolations } from '../../support/axe.js';
import { newPage } from '../../support/browser.js';
import { sampled } from '../../support/sample.js';
import { measureScorecard } from './measured-scorecard.js';

const folder = mkdtempSync(path.join(tmpdir(), 'scorecard-'));
const file = path.join(folder, 'scorecard.html');
const TITLE = '</title><script>alert(1)</script><img src=https://example.invalid/x.png onerror=alert(1)>';

beforeAll(async () => {
  const architecture = await design(
    `users __proto__ "${TITLE}" { rate: 50/s }\napp_server constructor "${TITLE}" { time: exponential(10ms)  cost: $100/mo }\n` +
      'flow toString { __proto__ -> constructor }\nexpect p99(toString) < 200ms',
  );
  const card = await measureScorecard(architecture);
  writeFileSync(
    file,
    scorecardHtml({ ...card, architecture: TITLE }, () => TITLE),
  );
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const LOOKS = [
  ['light', { colorScheme: 'light' }],
  ['dark', { colorScheme: 'dark' }],
  ['light with forced colours', { colorScheme: 'light', forcedColors: 'active' }],
  ['dark with forced colours', { colorScheme: 'dark', forcedColors: 'active' }],
] as const;

test.each(sampled('looks of the scorecard', LOOKS, 1))(
  'the scorecard shows hostile names as text, loads no resources and has no axe violations: %s',
  async (_, look) => {
    const page = await newPage(look);
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    page.on('dialog', (dialog) => {
      throw new Error(`a text opened a dialog: ${dialog.message()}`);
    });
    await page.goto(pathToFileURL(file).href);
    expect(await page.getByRole('heading', { level: 1 }).textContent()).toContain(TITLE);
    expect(await page.locator('img, script').count()).toBe(0);
    expect(await page.getByRole('row', { name: /constructor/ }).count()).toBeGreaterThan(0);
    expect(await axeViolations(page)).toEqual([]);
    expect(requests).toEqual([pathToFileURL(file).href]);
    await page.close();
  },
);
