import { once } from 'node:events';
import { afterEach, expect, test, vi } from 'vitest';
import { ask, plainAnswer, serveHttp } from '../../../../src/features/export/programs/stand-in/program/rehearsal/front/exchange.js';
import { Forwarder } from '../../../../src/features/export/programs/stand-in/program/rehearsal/front/forwarder.js';
import { startFront } from '../../../../src/features/export/programs/stand-in/program/rehearsal/front/index.js';
import { sleep } from '../../../../src/features/export/programs/stand-in/program/time.js';
import { faultsOf } from '../../../../src/features/rehearsal/faults/index.js';
import { frontOf } from '../../../../src/features/rehearsal/setup/front/index.js';
import { finished, startClock } from '../../export/programs/stand-in/clock.js';
import { addressOf, sceneFor, stop } from './planned.js';

const GET = { method: 'GET', url: '/flows/f', headers: {}, body: '' };
const PATIENT = { timeout: 10_000, interval: 5 };

afterEach(() => vi.unstubAllGlobals());

/** A replica that answers with its name. With the status 0, it never answers. */
async function replica(name: string) {
  const state = { status: 200, asked: [], checks: 0 };
  const server = await serveHttp(0, async (question, left) => {
    if ('x-health-check' in question.headers) state.checks++;
    else state.asked.push({ ...question, left });
    if (state.status === 0) await once(left, 'abort');
    return plainAnswer(state.status, name);
  });
  return Object.assign(state, { server, address: addressOf(server) });
}

/** Starts the component `x`. The replicas `a` and `b` are those of `web`, or components of their own. */
async function started(text: string) {
  const scene = await sceneFor(text);
  const [a, b] = [await replica('a'), await replica('b')];
  const { data } = frontOf(scene.find('x'), scene, (id) => ({ a: [a.address], b: [b.address] })[id] ?? [a.address, b.address]);
  const job = await startFront(JSON.parse(JSON.stringify(data)), 0);
  const address = addressOf(job.server);
  const get = async (count = 1, question = {}, signal?: AbortSignal) => {
    const answers = [];
    while (answers.length < count) answers.push(await ask(address, { ...GET, ...question }, signal));
    return answers.map(({ status, body }) => (status === 200 ? body : status)).join(' ');
  };
  return { a, b, job, address, get };
}

const balanced = (settings: string, call = '', web = '') =>
  started(`load_balancer x { ${settings} }\napp_server web { replicas: 2 ${web} }\nflow f { u -> x -> web ${call} }`);

async function checked(server: { checks: number }, times: number) {
  const wanted = server.checks + times;
  await vi.waitUntil(() => server.checks > wanted, PATIENT);
}

test.each([
  ['algorithm: round_robin', 'a b a b'],
  ['algorithm: weighted_round_robin  weights: [2, 1]', 'a b a a'],
])('%s chooses %s', async (settings, order) => {
  expect(await (await balanced(settings)).get(4)).toBe(order);
});

test.each([
  ['', '502 b 502 b'],
  ['retry: { times: 1, replica: next }', 'b b b b'],
  ['passive_check: { failures: 1, duration: 1m, max_ejected: 50% }', '502 b b b'],
])('a balancer with "%s" and a dead replica answers %s', async (settings, answers) => {
  const { a, get } = await balanced(settings);
  stop(a.server);
  expect(await get(4)).toBe(answers);
});

test('several targets take turns, until a health check removes one', async () => {
  const { a, get } = await started(`load_balancer x { targets: [a, b]  health_check: { interval: 10ms, failures: 2 } }
    app_server a  app_server b  flow f { u -> x  x -> a  x -> b }`);
  expect(await get(4)).toBe('a b a b');
  a.status = 500;
  await checked(a, 2);
  expect(await get(2)).toBe('b b');
});

test('a health check removes a replica, and returns it', async () => {
  const { a, get } = await balanced('health_check: { interval: 10ms, failures: 2, successes: 2 }');
  a.status = 500;
  await checked(a, 2);
  expect(await get(2)).toBe('b b');
  a.status = 200;
  await checked(a, 2);
  expect(await get(2)).toBe('a b');
});

test('callers without a balancer skip a dead replica, and get no answer without any', async () => {
  const { a, b, get, job } = await started('app_server x { replicas: 2  routing: round_robin }\nflow f { u -> x }');
  stop(a.server);
  expect(await get(4)).toBe('b b b b');
  stop(b.server);
  await expect(get()).rejects.toThrow('socket hang up');
  expect(job.report()).toEqual([]);
});

test('a request and an error of real programs pass unchanged', async () => {
  const { a, address } = await balanced('');
  a.status = 418;
  const question = { method: 'PUT', url: '/any?q=1', headers: { baggage: 'own=1', 'x-key': 'k' }, body: Buffer.from([0, 255]) };
  expect(await ask(address, question)).toMatchObject({ status: 418, body: Buffer.from('a') });
  expect(a.asked).toMatchObject([question]);
});

test('a call has its retries and its timeout', async () => {
  const retrying = await balanced('', '{ retries: 1 }');
  retrying.a.status = 500;
  expect(await retrying.get()).toBe('b');
  const { a, get, job } = await balanced('', '{ timeout: 10ms }');
  a.status = 0;
  expect(await get()).toBe('504');
  expect(job.report()[0].flows).toMatchObject([{ flow: 'f', failed: 1, succeeded: 0 }]);
});

test('a caller that leaves frees its connection, and cancels the work behind', async () => {
  const { a, get } = await balanced('connection_limit: 1', '', 'drop_cancelled: on');
  a.status = 0;
  const caller = new AbortController();
  void get(1, {}, caller.signal).catch(() => undefined);
  await vi.waitUntil(() => a.asked.length, PATIENT);
  expect(await get()).toBe('503');
  caller.abort();
  await once(a.asked[0].left, 'abort');
  expect(await get()).toBe('b');
});

test('a CDN sends each flow to its next hop, by its name or its route', async () => {
  const { b, get } = await started(`cdn x { hit_ratio: 0% }\napp_server a\nobject_storage b
    flow f { u -> x -> a }\nflow g { route: "GET /img/:id"  u -> x -> b: read }`);
  expect(await get(1, { headers: { baggage: 'stand_in=g.0:1:2:1' } })).toBe('b');
  expect(b.asked[0].headers.baggage).toBe('stand_in=g.1:1:2:1');
  expect([await get(), await get(1, { url: '/img/7' }), await get(1, { url: '/other' })]).toEqual(['a', 'b', '404']);
});

test('a name leads to its secondary after the primary has failed its checks', async () => {
  const { a, get } = await started(`app_server a\napp_server b
    dns x { routing: failover  primary: a  secondary: b  ttl: 1ms  time: 0ms  health_check: { interval: 10ms, failures: 1 } }
    flow f {\nu -> x\nx -> a\nx -> b\n}`);
  expect(await get(2)).toBe('a a');
  a.status = 500;
  await checked(a, 3);
  expect(await get(2)).toBe('b b');
});

test('the failure of a name is not played, because its imitation carries every request', async () => {
  const { architecture } = await sceneFor('dns x\napp_server a\nflow f { u -> x -> a }\nscenario s { at 1s: fail x for 5s }');
  const roles = [{ component: 'x', playedBy: 'imitation', processes: ['x'], unplayed: [] }];
  expect(faultsOf(architecture, architecture.scenarios[0], roles, { canPause: true })).toMatchObject({
    actions: [],
    unplayedFaults: [{ reason: 'the clients of x cache no answers in a rehearsal' }],
  });
});

/** The report after 1000 requests in 10 virtual seconds. */
async function played(text: string, factor = 1) {
  const scene = await sceneFor(`${text}\nflow f { u -> x }`);
  const forwarder = Object.assign(new Forwarder(frontOf(scene.find('x'), scene, () => []).data, new Map()), { factor });
  startClock();
  const send = (_, index) => sleep(index / 100).then(() => forwarder.answer(GET, new AbortController().signal));
  await finished(Promise.all(Array.from({ length: 1000 }, send)));
  return forwarder.report();
}

test('a rate limit passes its burst and its rate, and `slow` multiplies the time', async () => {
  const { flows, busy } = await played('api_gateway x { rate_limit: 20/s  burst: 30  time: constant(10ms) }', 3);
  expect(flows[0].succeeded).toBe(30 + Math.floor(20 * 9.99));
  expect(busy).toBeCloseTo(229 * 0.03);
  expect(flows[0].latencies[0]).toBeCloseTo(0.03);
});

test('hits and false positives have their designed shares, within six standard deviations', async () => {
  expect(Math.abs((await played('cdn x { hit_ratio: 80%  time: 0ms }')).hits - 800)).toBeLessThan(76);
  vi.unstubAllGlobals();
  expect(Math.abs((await played('waf x { false_positives: 20% }')).flows[0].failed - 200)).toBeLessThan(76);
});

test('the plan names the facts that it does not play', async () => {
  const scene = await sceneFor(`load_balancer x { shed: 80%  sticky: on }\napp_server web\nsql_database db
    flow f { u -> x -> web { keep_alive: off  timeout: 1s } }\nflow g { u -> x -> db }`);
  expect(frontOf(scene.find('x'), scene, (id) => (id === 'web' ? ['127.0.0.1:1'] : [])).unplayed).toEqual([
    'shed',
    'keep_alive',
    'x -> db',
  ]);
});
