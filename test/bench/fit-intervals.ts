// Fits designs to data that the simulator wrote, and counts the runs in which all true values lie within the stated intervals.
//   npx --no-install tsx test/bench/fit-intervals.ts [FIRST_SEED]
import { STUDIES, trial } from '../features/calibrate/fit/simulated.js';
import { args, sized } from './size.mjs';

const [first, count] = [Number(args[0] ?? 1), sized(100, 1)];
const rows = STUDIES.map((study) => ({ study, runs: 0, covered: 0, predicted: 0, widths: [] as number[] }));
for (let seed = first; seed < first + count; seed++) {
  const row = rows[seed % rows.length]!;
  const { fit, misses, missedPredictions } = await trial(row.study, seed);
  row.runs++;
  if (misses.length === 0) row.covered++;
  else console.log(`Seed ${seed}, ${row.study.name}: ${misses.join('; ')}`);
  if (missedPredictions.length === 0) row.predicted++;
  const times = fit.values.filter(({ name, changed }) => name === 'time' && changed);
  row.widths.push(...times.map(({ interval: [low, high] }) => Math.sqrt(high / low) - 1));
}
for (const { study, runs, covered, predicted, widths } of rows.filter((row) => row.runs > 0)) {
  const median = widths.sort((a, b) => a - b)[Math.floor(widths.length / 2)] ?? 0;
  console.log(
    `${study.name}: values ${covered} of ${runs}, predictions ${predicted} of ${runs}, median interval of a time ${median < 1 ? `±${(100 * median).toFixed(1)} %` : `a factor of ${(1 + median).toFixed(0)}`}`,
  );
}
const total = (name: 'covered' | 'predicted'): number => rows.reduce((sum, row) => sum + row[name], 0);
console.log(
  `All true values within their intervals: ${total('covered')} of ${count}. All predictions within their ranges: ${total('predicted')} of ${count}.`,
);
