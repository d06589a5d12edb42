#!/usr/bin/env node
// Holds the verdicts of `solve --no-simulate`, `solve` and `solve --confirm` against a simulation that is ten times longer, on random designs
// with all features. Prints the number of verdicts, of wrong ones and of simulated designs.
//   node test/bench/verdicts.mjs [--designs 100] [--seed 1000] [--results FOLDER]
// A design takes about 13 s. `--results` keeps the result of each seed, so that several processes can share a range of seeds and a run
// can be continued. Delete the folder after a change.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { bundled } from './bundle.mjs';
import { args, sized } from './size.mjs';

const { values } = parseArgs({
  args,
  options: {
    designs: { type: 'string', default: sized('100', '1') },
    seed: { type: 'string', default: '1000' },
    results: { type: 'string' },
  },
});

const { createArchServices, LIBRARY, randomDesignWithAdditions, compareVerdicts, describeVerdicts } = await bundled(`
  export { createArchServices } from './language/index.ts'; export { LIBRARY } from './src/catalogue/contracts/generated/library.ts';
  export { randomDesignWithAdditions } from './test/accuracy/engines/added-features.ts';
  export { compareVerdicts, describeVerdicts } from './test/accuracy/engines/verdict-difference.ts';`);

const services = createArchServices({ library: LIBRARY });
const first = Number(values.seed);
const designs = [];
for (let seed = first; seed < first + Number(values.designs); seed++) {
  const text = sized(randomDesignWithAdditions(seed), readFileSync(new URL('smallest.arch', import.meta.url), 'utf8'));
  designs.push(await kept(seed, () => compareVerdicts(services, seed, text)));
  if (process.stderr.isTTY) process.stderr.write(`\r${designs.length}`);
}
if (process.stderr.isTTY) process.stderr.write('\r');
process.stdout.write(describeVerdicts(designs));

async function kept(seed, compare) {
  if (!values.results) return compare();
  const file = path.join(values.results, `${seed}.json`);
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8'));
  const result = await compare();
  mkdirSync(values.results, { recursive: true });
  writeFileSync(file, JSON.stringify(result));
  return result;
}
