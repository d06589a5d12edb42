// Measures the peak memory of `simulate` in MB for several simulated times. It must not grow with the simulated time.
//   node test/bench/simulation-memory.mjs [--file examples/shop.arch] [--replications 1] [--times 1m,10m,1h]
// The command is the bundled one (npm run build). Each line is a separate process; the system reports its peak memory at the end.
import { parseArgs } from 'node:util';
import { measureCommand } from './peak-memory.mjs';
import { args, sized } from './size.mjs';

const { values } = parseArgs({
  args,
  options: {
    file: { type: 'string', default: sized('examples/shop.arch', 'examples/first.arch') },
    replications: { type: 'string', default: '1' },
    times: { type: 'string', default: sized('1m,10m,1h', '10s') },
  },
});

console.log('simulated, peak MB, wall s, CPU s');
for (const time of values.times.split(',')) {
  const began = performance.now();
  const command = ['simulate', values.file, '--quiet', '--no-fail', '--duration', time, '--replications', values.replications];
  const { peak, seconds } = measureCommand(command);
  const wall = (performance.now() - began) / 1000;
  const figures = [peak.toFixed(0), wall.toFixed(1), seconds.toFixed(1)];
  console.log(time.padStart(9), ...figures.map((figure) => figure.padStart(8)));
}
