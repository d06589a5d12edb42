#!/usr/bin/env node
// Compares the solver with the simulator on random designs with all features. Prints the ratio of metrics outside of the limit of their
// label, by label and by metric, the ratio of rough flow metrics, expectations with different verdicts, and the smallest wrong designs.
//   node test/bench/random-designs.mjs [--designs 200] [--seed 1000] [--events 1000000] [--examples 3] [--json FILE] [--cache FOLDER]
// `--events` limits the work of each simulation. 200 designs take one to two minutes of processor time.
// `--cache` stores the simulations, so that a run after a change to the solver takes seconds. Delete the folder after other changes.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { bundled } from './bundle.mjs';
import { args, sized } from './size.mjs';

const { values } = parseArgs({
  args,
  options: {
    designs: { type: 'string', default: sized('200', '3') },
    seed: { type: 'string', default: '1000' },
    events: { type: 'string', default: sized('1000000', '20000') },
    examples: { type: 'string', default: '3' },
    cache: { type: 'string' },
    json: { type: 'string' },
  },
});

const { createArchServices, LIBRARY, randomDesign, compareDesign, describeDesigns } = await bundled(`
  export { createArchServices } from './language/index.ts'; export { LIBRARY } from './src/catalogue/contracts/generated/library.ts';
  export { randomDesign } from './test/accuracy/engines/random-design.ts';
  export { compareDesign } from './test/accuracy/engines/design-difference.ts';
  export { describeDesigns } from './test/accuracy/engines/design-summary.ts';`);

const services = createArchServices({ library: LIBRARY });
const first = Number(values.seed);
const designs = [];
for (let seed = first; seed < first + Number(values.designs); seed++) {
  designs.push(await compareDesign(services, seed, randomDesign(seed), Number(values.events), (simulate) => cached(seed, simulate)));
  if (process.stderr.isTTY) process.stderr.write(`\r${designs.length}`);
}
if (process.stderr.isTTY) process.stderr.write('\r');
process.stdout.write(describeDesigns(designs, Number(values.examples)));
if (values.json) writeFileSync(values.json, JSON.stringify(designs));

function cached(seed, simulate) {
  if (!values.cache) return simulate();
  const file = path.join(values.cache, `${seed}-${values.events}.bin`);
  if (existsSync(file)) return deserialize(readFileSync(file));
  const results = simulate();
  mkdirSync(values.cache, { recursive: true });
  writeFileSync(file, serialize(results));
  return results;
}
