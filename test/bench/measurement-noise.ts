// Prints how often the intervals of measured values contain the true values of an M/M/1 queue.
//
//   npx --no-install tsx test/bench/measurement-noise.ts
import { Timeline } from '../../src/features/calibrate/read/periods/timeline.js';
import { randomOf, START } from '../features/calibrate/read/support.js';
import { sized } from './size.mjs';

const RUNS = sized(200, 2);
const SERVICE_RATE = 100;
/** Requests before the recording, which bring the queue to its steady state. */
const WARM_UP = 2000;

for (const [utilisation, requests] of [
  [0.3, 2000],
  [0.6, 3000],
  [0.8, 3000],
  [0.8, 20_000],
  [0.9, 20_000],
] as const) {
  const rate = utilisation * SERVICE_RATE;
  const mean = 1 / (SERVICE_RATE - rate);
  const truths = [rate, mean, mean * Math.LN2, mean * Math.log(100)];
  const hits = truths.map(() => 0);
  for (let run = 1; run <= RUNS; run++) {
    const random = randomOf(run * 104_729);
    const timeline = new Timeline({ resolution: 0 });
    let [now, free] = [0, 0];
    for (let index = -WARM_UP; index < requests; index++) {
      now -= Math.log(random()) / rate;
      free = Math.max(free, now) - Math.log(random()) / SERVICE_RATE;
      if (index < 0) continue;
      timeline.arrive({ time: START + now, tick: 0.001, hasZone: true }, 0);
      timeline.record(timeline.total, { latency: free - now, failed: false });
    }
    const period = timeline.finish().series[0]?.periods[0];
    [period?.rate, period?.latency?.mean, period?.latency?.p50, period?.latency?.p99].forEach((figure, index) => {
      if (figure && Math.abs(figure.value - truths[index]!) <= (figure.noise ?? 0)) hits[index]!++;
    });
  }
  const shares = hits.map((count) => `${Math.floor((100 * count) / RUNS)}%`);
  console.log(`| ${utilisation * 100}% | ${requests.toLocaleString('en')} | ${shares.join(' | ')} |`);
}
