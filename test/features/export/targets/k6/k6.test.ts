import { describe, expect, test } from 'vitest';
import { specificity } from '../../../../../src/features/calibrate/match/routes.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { parseRoute } from '../../../../../src/model/index.js';
import { design } from '../../design.js';
import { archString, HOSTILE } from '../../output/hostile.js';
import { loadScript } from './k6-runtime.js';

const BASE_URL = 'http://127.0.0.1:1/';

async function exported(text: string) {
  const architecture = await design(text);
  const { files, notes } = exportArchitecture(architecture, 'k6');
  const load = (env: Record<string, string> = {}, answer?: () => object) => loadScript(files[0].text, { BASE_URL, ...env }, answer);
  return { load, notes, readme: files[1].text, routes: architecture.flows.map(({ properties }) => properties.route as string) };
}

const shop = await exported(`
  users shoppers { rate: 40/s }
  app_server api {}
  flow browse { share: 75%  route: "/products/:id/*"  shoppers -> api { timeout: 2s } }
  flow order { route: "POST /orders"  shoppers -> api }
  expect p99(browse) < 250ms
  expect apdex(browse) > 0.9
  expect availability(order) >= 99.9%
  expect goodput(shoppers) > 35/s
  expect utilisation(api) < 80%
  expect cost() < $100/mo
  scenario slowly { at 1s: slow api by 2x  expect errors(order) < 1% }`);

describe('the load', () => {
  test('has the rate and the shares of the design, with Poisson arrivals after a warm-up', async () => {
    const { run, sent } = shop.load({ STEPS: '50', WARMUP: '20', DURATION: '200' });
    await run('step_50');
    expect(sent.every(({ time, tags }) => tags.step === (time < 20 ? 'warmup' : '50'))).toBe(true);
    expect(sent.length / 220 / 20).toBeCloseTo(1, 1);
    expect(sent.filter(({ tags }) => tags.flow === 'browse').length / sent.length).toBeCloseTo(0.75, 1);
    // Exponential gaps have a squared coefficient of variation of 1, and even ones of 0.
    const gaps = sent.slice(1).map(({ time }, index) => 20 * (time - sent[index].time));
    expect(gaps.reduce((sum, gap) => sum + (gap - 1) ** 2, 0) / gaps.length / 2).toBeCloseTo(0.5, 1);
    expect(sent.find(({ method }) => method === 'GET')).toMatchObject({
      url: expect.stringMatching(/^http:\/\/127\.0\.0\.1:1\/products\/\d+\/\d+$/),
      timeout: 2000,
      tags: { name: 'browse', flow: 'browse', users: 'shoppers' },
    });
  });

  test('has steps in a row, with VUs for two seconds of latency', () => {
    expect(Object.values(shop.load().options.scenarios)).toMatchObject(
      [10, 20, 30, 40].map((rate, index) => ({ rate, startTime: `${150 * index}s`, duration: '150s', preAllocatedVUs: 2 * rate + 10 })),
    );
  });

  test('keeps its rate above 200 iterations per second, and with a part of the flows', async () => {
    const { run, sent, options } = shop.load({ STEPS: '10000', WARMUP: '0', DURATION: '2', FLOWS: 'order' });
    await run('step_10000');
    expect(options.scenarios.step_10000.rate).toBe(200);
    expect(new Set(sent.map(({ tags }) => tags.flow))).toEqual(new Set(['order']));
    expect(sent.length / 2000).toBeCloseTo(1, 1);
  });

  test('is the peak of a shape, has VUs for counted users, and leaves out attackers and schedules', async () => {
    const { load, notes } = await exported(`
      users day { rate: 10/s  shape: diurnal(peak: 12:00, ratio: 3)  arrivals: constant }
      users staff { count: 8  think: 2s }
      users bots { rate: 1k/s  malicious: on }
      app_server api {}
      flow look { route: "/"  day -> api }
      flow edit { route: "/edit"  staff -> api }
      flow attack { bots -> api }
      expect errors(attack) > 50%`);
    const { options, run, sent } = load({ STEPS: '50,100', WARMUP: '0', DURATION: '4000' });
    expect(options.scenarios).toMatchObject({ step_100: { rate: 15 }, step_50_users_1: { executor: 'constant-vus', vus: 4 } });
    await run('step_50_users_1');
    expect(sent.length / 2000).toBeCloseTo(1, 1);
    expect(notes).toEqual([
      'day: The test has steps in place of its `shape`. 100% is the highest load that lasts, 15/s.',
      'day: The arrivals of the test are Poisson. Remove `arrivals` while you calibrate with its results.',
      'attack: The test leaves it out, because no users that are not `malicious` send it.',
      'attack: k6 cannot check `errors(attack) > 50%`: the test does not send all of its requests.',
    ]);
  });
});

describe('expectations', () => {
  test('are thresholds at the full load, which fail without an answer', () => {
    expect(shop.load({ STEPS: '100' }).options.thresholds).toEqual({
      dropped_iterations: ['count==0'],
      'http_req_duration{step:100,expected_response:true}': [],
      'http_req_failed{step:100}': [],
      'http_req_failed{flow:browse}': ['rate<1'],
      'http_req_failed{flow:order}': ['rate<1'],
      'latency{step:100,flow:browse}': ['p(99)<250'],
      'apdex{step:100,flow:browse}': ['avg>0.9'],
      'throughput{step:100,flow:browse}': ['count>0'],
      'availability{step:100,flow:order}': ['rate>=0.999'],
      'throughput{step:100,flow:order}': ['count>0'],
      'throughput{step:100,users:shoppers}': ['count>35', 'count>0'],
    });
  });

  test('that k6 cannot check are named', () => {
    expect(shop.notes.filter((note) => note.includes('cannot check')).map((note) => note.split('`')[1])).toEqual([
      'utilisation(api) < 80%',
      'cost() < $100/mo',
      'errors(order) < 1%',
    ]);
    expect(shop.readme).toContain('- api: k6 cannot check `utilisation(api) < 80%`');
  });

  test.each([
    [{ STEPS: '50' }, '4 of 4'],
    [{ FLOWS: 'browse' }, '2 of 4'],
  ])('that the settings %j leave out get a warning', (env, count) => {
    const { setup, warnings } = shop.load(env);
    setup();
    expect(warnings).toEqual([
      expect.stringContaining('utilisation(api)'),
      expect.stringContaining('cost()'),
      expect.stringContaining(`${count} expectations are not checked`),
    ]);
  });

  test.each([
    ['an answer', { status: 200, timings: { duration: 600 } }, [600, 1, 0, 0.5]],
    ['an unchanged page', { status: 304, timings: { duration: 600 } }, [600, 1, 0, 0.5]],
    ['a redirect', { status: 302, timings: { duration: 1 } }, [undefined, 0, 0, 0]],
    ['a fast failure', { status: 503, timings: { duration: 1 } }, [undefined, 0, 0, 0]],
    ['a timeout', { status: 0, error_code: 1050, timings: { duration: 0 } }, [2000, 0, 1, 0]],
  ])('count %s as the design does', async (_, response, expected) => {
    const { run, samples } = shop.load({ STEPS: '100', WARMUP: '0', DURATION: '1', FLOWS: 'browse' }, () => response);
    await run('step_100');
    expect(['latency', 'availability', 'timed_out', 'apdex'].map((metric) => samples[metric]?.[0])).toEqual(expected);
  });
});

test('a declared status replaces the usual ones, also for `http_req_failed`', async () => {
  const { files } = exportArchitecture(await design('users u { rate: 9/s }\napp_server api\nflow f { route: "/a"  u -> api }'), 'k6');
  const outcomeOf = async (text: string, status: number): Promise<unknown[]> => {
    const env = { BASE_URL, STEPS: '100', WARMUP: '0', DURATION: '1' };
    const { run, samples, sent } = loadScript(text, env, () => ({ status, timings: { duration: 1 } }));
    await run('step_100');
    return [samples.availability[0], JSON.stringify(sent[0].responseCallback)];
  };
  const edited = files[0].text.replace('status: null', 'status: 302');
  expect(await outcomeOf(files[0].text, 302)).toEqual([0, '[{"min":200,"max":299},{"min":304,"max":304}]']);
  expect(await outcomeOf(edited, 302)).toEqual([1, '[{"min":302,"max":302}]']);
  expect(await outcomeOf(edited, 200)).toEqual([0, '[{"min":302,"max":302}]']);
});

describe('the script refuses to run', () => {
  test.each([
    [{ BASE_URL: '' }, 'Set BASE_URL'],
    [{ BASE_URL: 'http://' }, 'Set BASE_URL'],
    [{ BASE_URL: '127.0.0.1:1' }, 'Set BASE_URL'],
    [{ DURATION: '2m' }, 'DURATION needs a positive number'],
    [{ STEPS: '0,50' }, 'STEPS needs a positive number'],
    [{ STEPS: '50,50' }, 'same load twice'],
    [{ FLOWS: 'brwose' }, 'unknown flows: brwose'],
  ])('with %j', (env, message) => {
    expect(() => shop.load(env)).toThrow(message);
  });

  test.each([
    ['users u { rate: 1/s } app_server a {} flow f { route: "Home page"  u -> a }', 'These flows have no path: f'],
    ['app_server a {}', 'no flow that users send'],
  ])('for %s', async (text, message) => {
    const { load, notes } = await exported(text);
    expect(() => load()).toThrow(message);
    expect(notes).toHaveLength(1);
  });
});

test.each([
  ...[':id', '{id}', '${id}', '<int:id>', '[id]', '{id:[0-9]+}'].map((form) => [`/orders/${form}/lines`, '/orders/N/lines']),
  ['/files/*?all', '/files/N?all'],
  ['/files/*/a*', '/files/*/a*'],
  ['/search?in=/:all&q=*', '/search?in=/:all&q=*'],
])('the route %s is sent as %s, which a calibration matches with it', async (route, expected) => {
  const { load, notes } = await exported(`users u { rate: 20/s } app_server a {} flow f { route: "${route}"  u -> a }`);
  const { run, sent } = load({ STEPS: '100', WARMUP: '0', DURATION: '1' });
  await run('step_100');
  const path = sent[0].url.slice(BASE_URL.length - 1);
  expect(path.replace(/\d+/, 'N')).toBe(expected);
  expect(specificity(parseRoute(route), parseRoute(path))).toBeGreaterThan(0);
  expect(notes.join().includes('random numbers')).toBe(expected !== route);
});

test('the text of a route stays text', async () => {
  const paths = HOSTILE.filter((text) => text.length < 300).map((text) => `/x${text.replaceAll('/', '/x')}.`);
  const flows = paths.map((path, index) => `flow f${index} { route: ${archString(path)}  __proto__ -> a }`);
  const { load, readme, routes } = await exported(`users __proto__ { rate: ${15 * paths.length}/s } app_server a {} ${flows.join('\n')}`);
  const { run, sent } = load({ STEPS: '100', WARMUP: '0', DURATION: '1' });
  await run('step_100');
  expect(new Set(sent.map(({ url }) => url))).toEqual(new Set(routes.map((path) => `http://127.0.0.1:1${path}`)));
  expect(readme).not.toMatch(/<[a-z/!]/i);
});
