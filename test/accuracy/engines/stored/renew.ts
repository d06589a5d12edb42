// Simulates the designs whose text has changed, stores their values, and lists the misses of the solver again. After a change to the
// simulator or to a kind, pass `--all`.
//   npx --no-install tsx test/accuracy/engines/stored/renew.ts [--all]
import { writeFileSync } from 'node:fs';
import { createArchServices } from '../../../../language/index.js';
import { LIBRARY } from '../../../../src/catalogue/contracts/generated/library.js';
import { architectureOf } from '../design-difference.js';
import { simulatedValues } from '../simulated-values.js';
import { compareStored, listOf } from './comparison.js';
import { fileOf, hashOf, readStored, SETS, type Stored } from './designs.js';

/** Events of each design, over all replications. */
const EVENTS = 2_000_000;

const services = createArchServices({ library: LIBRARY });
for (const [set, texts] of Object.entries(SETS)) {
  const before = process.argv.includes('--all') ? null : readStored(set);
  const all: Stored[] = [];
  for (const [id, text] of texts) {
    const [hash, known] = [hashOf(text), before?.get(id)];
    // Each design has its own seed, so that their errors are independent.
    const seed = Number.parseInt(hash.slice(0, 7), 16);
    all.push(known?.hash === hash ? known : { id, hash, ...simulatedValues(await architectureOf(services, id, text), seed, EVENTS) });
  }
  writeFileSync(fileOf(set), all.map((stored) => `${JSON.stringify(stored)}\n`).join(''));
  const { lines } = await compareStored(services, set as keyof typeof SETS);
  writeFileSync(listOf(set), `${lines.join('\n')}\n`);
  process.stdout.write(`${set}: ${all.filter((stored) => stored !== before?.get(stored.id)).length} of ${all.length} designs simulated\n`);
}
