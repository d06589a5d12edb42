// What the steps of the tests need beside the packages and the generated code.
import { ensureBuilt } from '../fresh.mjs';
import { ensureBrowser } from '../vscode/browser.mjs';
import { ensureHost, hostIsAvailable } from '../vscode/install.mjs';
import { ensureFirefox } from './firefox.mjs';

/** Each function provides a need. It returns the name of a tool that this machine lacks. */
const PROVIDERS = {
  async build() {
    await ensureBuilt();
  },
  async host() {
    if (!hostIsAvailable) return 'Node 24 for VS Code';
    await ensureHost();
    return undefined;
  },
  browser: async () => ((await ensureBrowser()) ? undefined : 'Chromium, Chrome or Edge (or CHROMIUM_PATH)'),
  firefox: async () => ((await ensureFirefox()) ? undefined : 'Firefox (or FIREFOX_PATH)'),
};

/** Provides the needs of some steps, and returns the missing tool of each need that cannot be met. */
export async function provideNeeds(steps) {
  const needs = new Set(steps.flatMap((step) => step.needs ?? []));
  const lacking = new Map();
  const provideInTurn = async (names) => {
    for (const name of names) if (needs.has(name)) lacking.set(name, await PROVIDERS[name]());
  };
  // Both browsers come from `apt-get`, which runs only once at a time. All lanes end before an error is reported.
  const lanes = await Promise.allSettled([['build'], ['host'], ['browser', 'firefox']].map(provideInTurn));
  for (const { status, reason } of lanes) if (status === 'rejected') throw reason;
  return lacking;
}
