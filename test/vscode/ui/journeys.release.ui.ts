// From an empty file to a green scenario, with only the first action that the open row offers each time.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Workbench } from './workbench.js';

const BRIEFLY = { timeout: 2000 };

let code: Workbench;

beforeAll(async () => {
  code = await Workbench.start();
});
afterAll(() => code.stop());

const head = () => code.list.getByRole('heading', { level: 2 }).locator('button[aria-expanded=true]');
const body = () => code.list.locator('.body').first();
const action = () =>
  body()
    .getByRole('button', { name: /^Apply/ })
    .first();

/** The verdict of the open row, when it shows this run and offers its next action. Null until then. */
async function verdictOf(run: number): Promise<string | null> {
  const text = `${await head().ariaSnapshot(BRIEFLY)}\n${await body().innerText(BRIEFLY)}`;
  const verdict = /button "(holds|fails|not known)/.exec(text)?.[1] ?? null;
  const isBusy = /Searching|Simulating/.test(text) || (await code.list.getByRole('progressbar').count()) > 0;
  if (isBusy || !(Number(/Run (\d+) ·/.exec(text)?.[1]) >= run)) return null;
  return verdict === 'holds' || (await action().isVisible()) ? verdict : null;
}

/** Follows the scenario of a design through its verdicts: the first one, and one after each action. */
async function expectJourney(name: string, verdicts: readonly string[]): Promise<void> {
  const file = `${name}.arch`;
  writeFileSync(path.join(code.folder, file), '');
  await code.open(file);
  try {
    await code.type(readFileSync(path.join(import.meta.dirname, 'journeys', file), 'utf8'));
    await code.text.locator('.codelens-decoration a', { hasText: 'Simulate' }).last().click();
    for (const [actions, verdict] of verdicts.entries()) {
      if (actions > 0) await action().click();
      await expect.poll(() => verdictOf(actions + 1), { timeout: 120_000, interval: 300 }).toBe(verdict);
    }
  } finally {
    // A saved file closes without a question.
    await code.command('File: Save All');
  }
}

test.each([
  'cache-outage',
  'dns-ttl',
  'double-charge',
  'flooding-clients',
  'hot-key',
  'liveness-probe',
  'slow-provider',
  'visibility-timeout',
])('%s: the first fix makes the scenario hold', async (name) => {
  await expectJourney(name, ['fails', 'holds']);
});

// replica-read: the fix sends the read after the write to the primary, and the other flow still reads from a replica.
// lambda-connections: the limit on errors needs the availability of the provider, which the design does not state.
test.each(['replica-read', 'lambda-connections'])('%s: a second action decides the verdict that the fix leaves open', async (name) => {
  await expectJourney(name, ['fails', 'not known', 'holds']);
});
