#!/usr/bin/env node
// `npm run generate`: writes the folders `generated/`. The kernel needs none of the other files, so it is compiled at the same time.
import { main, run, say, Stop } from './say.mjs';

const script = (name) => ['--import', 'tsx', `.config/generate-${name}.ts`];
const PARSER = ['--import', './.config/group-by.mjs', 'node_modules/langium-cli/bin/langium.js', 'generate'];
const CHAINS = [[PARSER, ...['kinds', 'snippets', 'constructs', 'examples'].map(script)], [script('kernel')]];

async function runInOrder(commands) {
  for (const args of commands) {
    const { code, output } = await run(process.execPath, args, { timeout: 30 * 60_000 });
    if (code !== 0) throw new Stop(output.trimEnd());
    if (output.trim() !== '') say(output.trimEnd());
  }
}

await main(async () => {
  // Both finish before an error is reported, so that no compiler is left running.
  for (const { status, reason } of await Promise.allSettled(CHAINS.map(runInOrder))) if (status === 'rejected') throw reason;
});
