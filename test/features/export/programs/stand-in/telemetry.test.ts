import { expect, test, vi } from 'vitest';
import { calibrate } from '../../../../../src/api/calibrate.js';
import { importDesign } from '../../../../../src/api/import.js';
import { readMeasurements } from '../../../../../src/features/calibrate/read/index.js';
import { dashboard } from '../../../../../src/features/export/targets/monitoring/dashboard.js';
import { SERIES } from '../../../../../src/features/export/targets/monitoring/rules.js';
import { startReplica } from '../../../../../src/features/export/programs/stand-in/program/replica.js';
import { sleep } from '../../../../../src/features/export/programs/stand-in/program/time.js';
import { stage, useSeed } from './stage.js';

useSeed();

const SHOP = `app_server api { time: 20ms }
  app_server prices { time: 10ms }
  sql_database db
  message_queue q { engine: rabbitmq  time: 10ms }
  worker mailer
  flow buy {
    route: "GET /buy/:id"
    people -> api -> prices -> db: write
    api -> q: publish ~> mailer
  }
  expect p99(buy) < 250ms`;

async function observed(requests: number, variables = {}) {
  const posts = { traces: [], metrics: [] };

  const consume = async ({ take, stopped }) => {
    for (; !stopped.aborted; await sleep(0.1)) for (const body of shop.messages.splice(0)) void take(body, () => null);
  };
  const all = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:1', ...variables };
  const shop = await stage(SHOP, { q: { consume, backlog: async () => 7 } }, all);
  vi.stubGlobal('fetch', async (url, { body }) => posts[url.split('/').at(-1)].push(body) && { ok: true, arrayBuffer: () => null });
  const players = Object.values(shop.players).flat();
  const stop = new AbortController();
  for (const player of players) startReplica(player, all, stop.signal);
  setTimeout(() => stop.abort(), 10_000 + 120 * requests);
  await shop.load(requests);
  vi.unstubAllGlobals();
  return { ...shop, ...posts, text: players.map(({ metrics }) => metrics.text()).join('') };
}

test('A stand-in emits the series that the dashboard and the rules query', async () => {
  const { text, metrics, architecture } = await observed(20);
  const queries = dashboard(architecture).panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));
  const selectors = [...queries.join(' ').matchAll(/\(([a-z]+_\w+)(?:\{([^}]*)\})?/g)];
  const samples = (name: string, labels = '') =>
    text.split('\n').filter((line) => line.startsWith(`${name}{`) && labels.split(',').every((label) => line.includes(label)));
  expect(selectors.length).toBeGreaterThanOrEqual(queries.length);
  for (const [selector, name, labels] of selectors) expect(samples(name, labels), selector).not.toEqual([]);
  for (const name of Object.values(SERIES)) {
    expect(text).toContain(`# TYPE ${name} `);
    expect(metrics.join('')).toContain(`"name":"${name}"`);
  }
  // Each request counts once, and a bucket ends at the limit of the expectation.
  expect(samples(`${SERIES.durations}_bucket`, 'flow="buy",outcome="success",le="0.25"')).toEqual([expect.stringMatching(/ 20$/)]);
  expect(text).toContain(`${SERIES.lag}{component="q"} 7`);
});

test('Its sampled traces give the design back to the import and the calibration', { tags: 'release' }, async () => {
  const traces = (await observed(600, { OTEL_TRACES_SAMPLER_ARG: '0.5' })).traces.join('\n');
  const disk = { kind: (path) => (path === 'traces.jsonl' ? 'file' : null), list: () => [], chunks: () => [traces], read: () => undefined };
  const { text } = importDesign({ paths: ['traces.jsonl'], design: '-' }, { disk });

  for (const part of ['sql_database db', 'engine: rabbitmq', 'route: "GET /buy/:id"', '-> prices', '-> db: write', '~> mailer'])
    expect(text).toContain(part);
  // Four standard errors of 300 traces.
  expect(Math.abs(Number(/rate: ([\d.]+)\/s/.exec(text)[1]) - 10)).toBeLessThan(2.3);

  const measurements = (scope) => readMeasurements([{ name: 'traces.jsonl', chunks: [Buffer.from(traces)] }], undefined, scope);
  const design = { uri: 'file:///shop.arch', text: `users people { rate: 10/s }\n${SHOP}` };
  const { calibration } = await calibrate(design, disk, { measurements, fits: false });
  expect(calibration.matches.map(({ name }) => name)).toEqual(['buy', 'api', 'prices', 'db', 'q', 'mailer']);
  expect(calibration.comparisons.filter(({ verdict }) => !['agrees', 'noisy'].includes(verdict))).toEqual([]);
});
