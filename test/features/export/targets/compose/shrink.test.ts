import { describe, expect, test } from 'vitest';
import { shrunkDesign } from '../../../../../src/analysis/probe/load/shrunk.js';
import { solveArchitecture } from '../../../../../src/analysis/judge/solve.js';
import { exportDesign, startExport } from '../../../../../src/api/export.js';
import type { Measurements } from '../../../../../src/features/calibrate/measurements.js';
import { readMeasurements } from '../../../../../src/features/calibrate/read/index.js';
import { exportArchitecture, reconcile } from '../../../../../src/features/export/index.js';
import { calibrated, production, route } from '../../../calibrate/support.js';
import { design } from '../../design.js';
import { loadScript } from '../k6/k6-runtime.js';

const shop = (api: string): string => `users buyers { rate: 200/s }
app_server api { time: 40ms  ${api} }
flow look { route: "GET /orders"  buyers -> api }
expect throughput(look) > 150/s
expect utilisation(api) < 90%
`;

describe('a shrunk design', () => {
  // 200/s × 40 ms keep 8 of 20 cores busy.
  test.each([
    ['replicas: 20', 2],
    ['replicas: 5  concurrency: 4', 1],
    ['replicas: 2  workers: 10', 1],
    ['replicas: 5  instance: "m7g.xlarge"', 1],
    ['scaling: { min: 20, max: 90, target: 10% }', 2],
  ])('keeps the utilisation of `%s`', async (api, replicas) => {
    const small = shrunkDesign(await design(shop(api)), 10);
    expect(small.components[1].properties.replicas).toBe(replicas);
    expect(solveArchitecture(small).components.api.metrics.utilisation.value).toBeCloseTo(0.4, 3);
  });

  test('keeps a hit ratio, and the share that a rate limit rejects', async () => {
    const full = await design(`users u { rate: 2k/s }
      load_balancer entry { rate_limit: 1k/s  burst: 500 }
      app_server api { replicas: 20 }
      cache pages { keys: 10k  popularity: uniform  ttl: 10s }
      flow f { u -> entry -> api -> pages: read }`);
    const { flows, components } = solveArchitecture(shrunkDesign(full, 10));
    expect(flows.f.errors.value).toBeCloseTo(0.5, 2);
    // Each key is read once in a TTL, after the read that missed.
    expect(components.pages.metrics.hit_ratio.value).toBeCloseTo(0.5, 2);
  });
});

test('Compose names the utilisation and the verdict that rounding changes', async () => {
  // 8 of 14 cores are busy, and then 0.8 of 1.
  const architecture = await design(`${shop('replicas: 14')} expect utilisation(api) < 70%`);
  const { notes, consequences } = await exportDesign({ architecture }, { target: 'compose', previous: null, decisions: { shrink: 10 } });
  expect(notes.join()).toContain('The utilisation of `api` is 80% here, and 57% as designed.');
  expect(notes.join()).toContain('`throughput(look) > 15/s` holds as deployed (20/s)');
  expect(consequences).toMatchObject([{ message: expect.stringMatching(/< 70%` holds as designed .* fails as deployed .*`replicas: 1`/) }]);
});

test('k6 sends the smaller load, tags it, and names an expectation that it cannot check', async () => {
  const { files } = exportArchitecture(await design(shop('replicas: 20')), 'k6', null, { shrink: 10 });
  const { options, setup, warnings } = loadScript(files[0].text, { BASE_URL: 'http://127.0.0.1:1' });
  setup();
  expect(options).toMatchObject({ scenarios: { step_100: { rate: 20 } }, tags: { shrink: '10' } });
  expect(options.thresholds['throughput{step:100,flow:look}']).toContain('count>15');
  expect(warnings.join()).toContain('utilisation(api) < 90%');
});

test.each([
  ['k6', { shrink: 10 }, { shrink: 1 }],
  ['kubernetes', { standIns: true }, { standIns: false }],
] as const)('a folder of %s remembers %j until it is reset', async (target, choices, reset) => {
  const architecture = await design(shop(''));
  const first = exportArchitecture(architecture, target, null, choices);
  const manifest = reconcile(first.files, null, new Map(), first).manifest.text;
  expect(exportArchitecture(architecture, target, manifest).choices).toEqual(choices);
  expect(exportArchitecture(architecture, target, manifest, reset).choices).toBeUndefined();
  await expect(startExport({ architecture }, { target: 'monitoring', previous: null, decisions: choices })).rejects.toThrow('compose');
});

describe('calibrate', () => {
  // M/M/1 with 30 ms, where the design has 40 ms.
  const periods = [10, 15, 20].flatMap(
    (rate) => route('', rate, { latency: { mean: { value: 0.03 / (1 - 0.03 * rate), noise: 0.001 } } }).periods,
  );
  const run: Measurements = { ...production({ subject: { type: 'route', name: 'look' }, periods }), load: 'test', shrink: 10 };

  test('fits the time of a shrunk run, and keeps the sizes', async () => {
    const { calibration, text } = await calibrated(shop('concurrency: 10'), run);
    expect(calibration.fit?.values.find(({ name }) => name === 'time')?.value).toBeCloseTo(0.03, 3);
    expect(text).toMatch(/rate: 200\/s[\s\S]*concurrency: 10\b/);
  });

  test('fits neither a flow without an answer, nor the time of an edge that did not run', async () => {
    const edge = `users buyers { rate: 300/s }
dns site { targets: [edge]  ttl: 0s }
cdn edge { time: 10ms }
object_storage assets
app_server api { time: 40ms  concurrency: 10 }
flow asset { share: 30%  route: "GET /assets/:file"  buyers -> site -> edge -> assets: read }
flow look { route: "GET /orders"  buyers -> site -> edge -> api }
`;
    const dead = [4, 6, 8].flatMap((rate) => route('', rate, { errors: { value: 1, noise: 0 }, failureTime: 0.001 }).periods);
    const series = [...run.series, { subject: { type: 'route', name: 'asset' }, periods: dead } as const];
    const { calibration, text } = await calibrated(edge, { ...run, series });
    expect(text).not.toContain('errors:');
    expect(calibration.notes).toContain('The fit leaves out asset, which never gets an answer in access.log.');
    expect(calibration.fit?.values.find(({ name }) => name === 'time')?.value).toBeCloseTo(0.03, 3);
    expect(new Set(calibration.edits.map(({ subject }) => subject))).toEqual(new Set(['api']));
    expect(calibration.verdict).toBe('drifted');
  });

  test('refuses runs of two sizes', async () => {
    await expect(calibrated(shop(''), [run, { ...production(...run.series), load: 'test' }])).rejects.toThrow('at full size');
  });

  test('reads the factor from the tags of k6', async () => {
    const rows = Array.from({ length: 200 }, (_, index) => `http_req_duration,${1_772_000_000 + index},5,flow=look&shrink=2.5&step=100\n`);
    const chunks = [new TextEncoder().encode(`metric_name,timestamp,metric_value,extra_tags\n${rows.join('')}`)];
    expect(await readMeasurements([{ name: 'results.csv', chunks }])).toMatchObject([{ shrink: 2.5 }]);
  });
});
