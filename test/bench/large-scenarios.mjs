#!/usr/bin/env node
// The verdicts of a zone outage and of a day, from 100 to a million requests per second. Each has its own process, and is held against the limits.
//   npm run build && node test/bench/large-scenarios.mjs
import { execFileSync } from 'node:child_process';
import { args, sized } from './size.mjs';

const LIMITS = { seconds: 15, megabytes: 1000 };

if (args.length > 0) {
  const [text, scenario] = args;
  const { load, verdicts } = await import('../../dist/library/index.mjs');
  const [verdict] = verdicts(await load(text), { scenario }).expectations;
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  console.log(JSON.stringify({ ...verdict, seconds: (userCPUTime + systemCPUTime) / 1e6, megabytes: maxRSS / 1000 }));
} else {
  const { bundled } = await import('./bundle.mjs');
  const { largeDesign } = await bundled(`export * from './test/accuracy/shortcuts/large-design.ts';`);
  const rows = sized([100, 1000, 5000, 50_000, 200_000, 1_000_000], [100]).flatMap((rate) =>
    sized(['zone', 'day'], ['zone']).map((scenario) => {
      const output = execFileSync(process.execPath, [import.meta.filename, largeDesign(rate), scenario], { encoding: 'utf8' });
      const { passed, value, shortcut, seconds, megabytes } = JSON.parse(output);
      return {
        rate,
        scenario,
        passed,
        value: Number(value?.toPrecision(6)),
        scale: Math.round(shortcut?.scale ?? 1),
        time: Number((shortcut?.simulatedTime ?? 1).toPrecision(2)),
        seconds: Number(seconds.toFixed(1)),
        MB: Math.round(megabytes),
        'within the limits': passed !== null && seconds <= LIMITS.seconds && megabytes <= LIMITS.megabytes,
      };
    }),
  );
  console.table(rows);
}
