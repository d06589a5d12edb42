import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Times } from './predict.js';

export interface Measured {
  readonly exit: number;
  /** The metrics of the summary. A threshold is true when it has failed. */
  readonly metrics: Record<string, { thresholds?: Record<string, boolean>; count?: number }>;
  readonly valueOf: (flow: string, metric: 'p50' | 'p99' | 'errors') => number;
}

/** Runs an exported test at its full load, and writes `NAME.csv`. `onStart` is called when k6 has prepared its users. */
export async function loadTest(
  folder: string,
  name: string,
  address: string,
  { warmup, duration }: Times,
  onStart = (): void => undefined,
): Promise<Measured> {
  const settings = { BASE_URL: address, STEPS: 100, WARMUP: warmup, DURATION: duration, STAND_INS: true };
  const args = [
    ...Object.entries(settings).flatMap(([key, value]) => ['-e', `${key}=${value}`]),
    '--out',
    `csv=${name}.csv`,
    '--summary-export',
    `${name}.json`,
  ];
  const k6 = spawn('k6', ['run', '--no-usage-report', '--address', '', '--quiet', '--verbose', ...args, 'load-test.js'], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let log = '';
  k6.stderr.on('data', (data) => {
    const hasStarted = (): boolean => log.includes('Starting executor run');
    const before = hasStarted();
    log += data;
    if (!before && hasStarted()) onStart();
  });
  const [exit] = await once(k6, 'close');
  if (exit !== 0 && exit !== 99) throw new Error(`k6 ended with ${exit}: ${log.slice(-2000)}`);
  const read = (extension: string): string => readFileSync(path.join(folder, `${name}.${extension}`), 'utf8');
  const rows = read('csv')
    .split('\n')
    .map((line) => line.split(/[,&]/));
  const samples = (metric: string, flow: string): number[] =>
    rows.filter((row) => row[0] === metric && row.includes(`flow=${flow}`)).map((row) => Number(row[2]));
  return {
    exit,
    metrics: JSON.parse(read('json')).metrics,
    valueOf: (flow, metric) => {
      if (metric !== 'errors') return quantile(samples('latency', flow), metric === 'p50' ? 0.5 : 0.99) / 1000;
      const answers = samples('availability', flow);
      return answers.filter((each) => each === 0).length / answers.length;
    },
  };
}

function quantile(values: readonly number[], share: number): number {
  return values.toSorted((a, b) => a - b)[Math.round(share * (values.length - 1))] ?? NaN;
}
