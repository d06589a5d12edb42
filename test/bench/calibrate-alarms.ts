// Prints the verdicts of `calibrate --check` for random healthy systems, and for those with an incident.
//
//   npx --no-install tsx test/bench/calibrate-alarms.ts [FIRST-SEED] [RUNS]
import { read } from '../features/calibrate/read/support.js';
import { INCIDENTS, recording } from '../features/calibrate/recordings.js';
import { calibrated } from '../features/calibrate/support.js';
import { args, sized } from './size.mjs';

const [first = 20_000, runs = sized(40, 1)] = args.map(Number);

let seed = first;
const incidents = { all: 0, noticed: 0 };
for (const incident of [undefined, ...INCIDENTS.slice(0, sized(Infinity, 1))]) {
  const verdicts = { agrees: 0, unknown: 0, drifted: 0 };
  let days = 0;
  const wrong: number[] = [];
  for (const last = seed + (incident ? runs : sized(5, 1) * runs); seed < last; seed++) {
    const { design, source, seconds } = recording(seed, incident);
    const { verdict } = (await calibrated(design, await read(source), { fits: false })).calibration;
    verdicts[verdict]++;
    if (seconds === 86_400) days++;
    if ((verdict === 'agrees') !== (incident === undefined)) wrong.push(seed);
  }
  console.log(`${incident ?? 'healthy'}: ${JSON.stringify(verdicts)}; ${days} whole days; wrong seeds: ${wrong.join(' ') || 'none'}`);
  if (!incident) continue;
  incidents.all += runs;
  incidents.noticed += runs - verdicts.agrees;
}
console.log(`noticed: ${incidents.noticed} of ${incidents.all} incidents`);
