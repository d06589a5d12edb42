// Reads generated logs of 1 GB, and prints the processor time and the peak memory of each.
//
//   npx --no-install tsx test/bench/measurements.ts [NAME…]
import { execFileSync } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buildSync } from 'esbuild';
import { haproxyLine, nginxLine, type Request } from '../features/calibrate/read/samples.js';
import { randomOf, START } from '../features/calibrate/read/support.js';
import { args, sized } from './size.mjs';

const BYTES = sized(1e9, 1e6);
const MAX_SECONDS = 60;
const MAX_MB = 500;

const random = randomOf(1);
const below = (count: number): number => Math.floor(random() * count);
const word = (index: number): string => index.toString(20).replace(/\d/g, (digit) => 'klmnopqrst'.charAt(Number(digit)));
const shopPath = (): string => `/api/${word(below(20))}/${below(1e6)}?page=${below(9)}`;

const LOGS: Record<string, { line: (request: Request) => string; path: () => string }> = {
  nginx: { line: nginxLine, path: shopPath },
  haproxy: { line: haproxyLine, path: shopPath },
  // Nearly every path is new, and no segment looks like an id.
  'distinct-paths': { line: nginxLine, path: () => `/${word(below(30))}/${word(below(30))}/${word(below(1e9))}/NEW` },
  // The most routes that are read, each with a wide distribution in every bin of time.
  'many-routes': { line: haproxyLine, path: () => `/${word(below(10))}/${word(below(10))}` },
};

const READER = `
import { readMeasurementFiles } from '../../src/platform/files/measurement-files.js';
readMeasurementFiles([process.argv[2]]).then((result) => {
  if (result.error) throw new Error(result.error);
  const { series } = result[0];
  console.log(JSON.stringify({ ...process.resourceUsage(), series: series.length, requests: series[0].periods.reduce((sum, each) => sum + each.requests, 0) }));
});`;

/** Writes a log with a daily rhythm and latencies over four orders of magnitude. Returns its number of lines. */
function writeLog(file: string, { line, path: pathOf }: (typeof LOGS)[string]): number {
  // Lines come from patterns, whose time and whose `NEW` are replaced.
  const patterns = Array.from({ length: sized(50_000, 1000) }, () =>
    line({ at: 0, ms: Math.ceil(10 ** (4 * random())), path: pathOf(), status: random() < 0.01 ? 503 : 200, server: below(8) }).split(
      /(?<=\[)[^ .]+|NEW/,
    ),
  );
  const words = Array.from({ length: 8000 }, (_, index) => word(index));
  const handle = openSync(file, 'w');
  let [size, count] = [0, 0];
  for (let second = 0; size < BYTES; second++) {
    const time = new Date((START + second) * 1000).toISOString().replace(/^2026-03-(\d\d)T(.{8}).*/, '$1/Mar/2026:$2');
    const lines = Array.from({ length: Math.round(45 + below(10) - 35 * Math.cos((2 * Math.PI * second) / 86_400)) }, () => {
      const [start, middle, end] = patterns[below(patterns.length)]!;
      return `${start}${time}${middle}${end === undefined ? '' : `${words[below(8000)]}${words[below(8000)]}${end}`}\n`;
    });
    size += writeSync(handle, lines.join(''));
    count += lines.length;
  }
  closeSync(handle);
  return count;
}

const folder = mkdtempSync(path.join(tmpdir(), 'spandrel-measurements-'));
try {
  const [program, file] = [path.join(folder, 'read.cjs'), path.join(folder, 'access.log')];
  buildSync({
    stdin: { contents: READER, resolveDir: path.dirname(process.argv[1] ?? '') },
    bundle: true,
    platform: 'node',
    outfile: program,
  });
  for (const [name, log] of Object.entries(LOGS).filter(([each]) => args.length === 0 || args.includes(each))) {
    const lines = writeLog(file, log);
    const { userCPUTime, systemCPUTime, maxRSS, series, requests } = JSON.parse(
      execFileSync(process.execPath, [program, file], { encoding: 'utf8' }),
    );
    const [seconds, megabytes] = [(userCPUTime + systemCPUTime) / 1e6, (maxRSS * 1024) / 1e6];
    console.log(
      `${name}: ${lines} lines, ${requests} requests in ${series} series, ${seconds.toFixed(1)} s of processor time, ${megabytes.toFixed(0)} MB`,
    );
    if (seconds > MAX_SECONDS || megabytes > MAX_MB) process.exitCode = 1;
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
