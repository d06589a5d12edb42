// Compares the processor time of simulations with and without their records: npx --no-install tsx test/bench/records.ts [DESIGN…]
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createArchServices, loadArchitecture } from '../../language/index.js';
import { simulateArchitecture } from '../../src/analysis/index.js';
import { LIBRARY } from '../../src/catalogue/contracts/generated/library.js';
import { args, isSmallest, sized } from './size.mjs';

/** Highest factor by which the records may slow a run down. */
const LIMIT = 2;

/** Every call after the first concerns a record that can be stale. */
const ONLY_DATA = `dataset rows { objects: 100k  record_size: 1KB } users u { rate: 1000/s } app_server api { replicas: 8 }
  sql_database db { holds: rows  replicas: 2  read_from: replicas  lag: 200ms }
  cache pages { content: rows  ttl: 10s  consistency: invalidate } message_queue jobs { engine: sqs } worker w { time: 1ms  replicas: 4 }
  flow look { share: 70%  u -> api -> pages: read on miss -> db: read }
  flow edit { share: 30%  u -> api -> db: read  api -> db: write  api -> pages: write  api -> jobs: publish ~> w -> db: read }`;

const files = args.length > 0 ? args : sized(['examples/shop.arch', 'examples/social_network.arch', 'examples/data.arch'], []);
const services = createArchServices({ library: LIBRARY });

console.log('Least milliseconds of processor time without and with records, their ratio, and a hash of the flows without records');
for (const [name = '', text = ''] of [['only data', ONLY_DATA], ...files.map((file) => [file, readFileSync(file, 'utf8')])]) {
  const { architecture } = await loadArchitecture(services, { uri: 'file:///design.arch', text });
  if (!architecture) throw new Error(`${name} has errors`);
  // An expectation could ask for the records.
  const design = { ...architecture, expectations: [] };
  let [plain, followed, flows] = [Infinity, Infinity, ''];
  for (let round = 0; round < sized(10, 2); round++) {
    const records = round % 2 === 1;
    const began = process.cpuUsage();
    const results = simulateArchitecture(design, { scenario: null, seed: 1, records, duration: sized(null, 1) });
    const { user, system } = process.cpuUsage(began);
    if (records) followed = Math.min(followed, (user + system) / 1000);
    else [plain, flows] = [Math.min(plain, (user + system) / 1000), JSON.stringify(results.flows)];
  }
  const hash = createHash('sha256').update(flows).digest('hex').slice(0, 8);
  console.log(name.padEnd(32), plain.toFixed(0).padStart(6), followed.toFixed(0).padStart(6), (followed / plain).toFixed(2), hash);
  if (followed > LIMIT * plain && !isSmallest) process.exitCode = 1;
}
