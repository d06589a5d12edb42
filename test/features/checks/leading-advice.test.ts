// Messages and fixes that lead a person on, where the first attempt to write something fails.
import { expect, test } from 'vitest';
import { applyEdits } from '../../../language/index.js';
import { open } from '../../../src/api/open.js';
import { suggest } from '../../../src/api/suggest.js';
import { knownNames } from '../../../src/catalogue/pricing/known-names.js';
import { findings } from '../../catalogue/kinds/design.js';

const PARTS = 'users u { rate: 5/s }  app_server api  message_queue q  worker w\n';

async function errorsOf(text: string): Promise<string[]> {
  const opened = await open({ uri: 'file:///main.arch', text });
  return opened.findings.filter(({ severity }) => severity === 'error').map(({ message }) => message);
}

test.each([
  ['flow a { u -> api { long_poll: 30s } }', 'write `time: { poll: 1ms }  wait: { poll: 30s }` there, and call it, `a -> b: poll`'],
  ['flow a { u -> api { wait: 30s } }', 'a long poll is a `wait` of the called server'],
  ['app_server p { long_poll: 30s }', '`wait`'],
  ['function p { long_poll: 2s }', '`wait`'],
  ['flow a { u -> api { time: 30ms } }', 'declare an endpoint there, `time: { search: 80ms }`, and call it, `a -> b: search`'],
  ['flow a { q ~> w }', 'Move these steps into the flow that publishes to it, after `-> q: publish`'],
  ['flow a { w -> api }', 'after a line `QUEUE ~> w`'],
  ['api_gateway g { api_type: websocket }', 'a WebSocket API is `{ protocol: "websocket" }` on the call to the gateway'],
  ['worker v { scaling: { max: 4  lag: 30s } }', '`lag` counts the unfinished messages for each replica'],
  ['region home  scenario s { at 1m: fail zone }', 'as in `fail home.zone(1)`'],
  ['message_queue r { consumers: 5 }', 'Expected `{ COMPONENT: … }`'],
])('the error of %s names the way to write it', async (text, advice) => {
  expect(await errorsOf(PARTS + text)).toEqual([expect.stringContaining(advice)]);
});

test('the advised forms are valid', async () => {
  const text = `${PARTS}app_server p { time: { poll: 1ms, search: 80ms }  wait: { poll: 30s } }
    flow a { u -> p: poll }  flow b { u -> p: search }  flow c { u -> q: publish  q ~> w }`;
  expect(await errorsOf(text)).toEqual([]);
});

test('a push behind a gateway is told to go through the gateway', async () => {
  const design = (option: string, push: string): string =>
    `users u { rate: 5/s  clients: 50 }  api_gateway g  function f\nflow a { u -> g ${option} -> f\n${push} }`;
  const messages = async (text: string): Promise<string[]> =>
    (await findings(text)).filter(({ severity }) => severity === 'error').map(({ message }) => message);
  const socket = '{ protocol: "websocket" }';
  expect(await messages(design('', 'f ~> u: push'))).toEqual([expect.stringContaining(`write \`${socket}\` on a call of u`)]);
  expect(await messages(design(socket, 'f ~> u: push'))).toEqual([expect.stringContaining('`f -> g ~> u: push`')]);
  expect(await messages(design(socket, 'f -> g ~> u: push'))).toEqual([]);
});

test.each([
  ['flow a { u -> api -> k: publish  api -> k: publish  k ~> w }', '5ms', 'w gets 1k/s from k and processes 800/s: its lag grows by 200/s'],
  ['flow a { u -> api -> k: publish  k ~> w }  flow b { u -> api -> k: publish }', '10ms', 'w gets 500/s from k and processes 400/s'],
  ['flow a { u -> api -> k: publish  k ~> w  w -> k: publish }', '5ms', 'w gets 1k/s from k and processes 79'],
])('the load of a consumer counts only the messages that it gets: %s', async (flows, time, message) => {
  // Four consumers process 4 / time.
  const found = await findings(`users u { rate: 1000/s }  app_server api { replicas: 10  time: 1ms }
    message_queue k { engine: kafka  partitions: 4 }  worker w { replicas: 4  time: ${time} }\n${flows}`);
  expect(found.find(({ code }) => code === 'queue/lag-grows')?.message).toContain(message);
});

test.each([
  ['constant(10m)', 'f runs for 10m on average and times out after 3s', 1],
  ['20m', 'its longest `timeout` is 15m, so split the job, or give it to a `worker`', 0],
])('a function of %s gets the longest timeout, or another place', async (time, message, fixes) => {
  const found = await findings(`schedule s { every: 1h }  function f { time: ${time} }  flow a { s -> f }`);
  const own = found.find(({ code }) => code === 'function/timeout-too-short');
  expect(own?.message).toContain(message);
  expect(own?.fixes).toHaveLength(fixes);
});

// An exponential time exceeds five times its mean for 0.7% of the jobs.
test.each([
  [
    'a load balancer',
    'load_balancer lb { engine: alb }  app_server api { wait: 100s  threads: 500  replicas: 2 }\nflow job { u -> lb { timeout: 30m } -> api }',
    'errors(job) < 5%',
    /api \{ timeout: (?:5[01]0s|8\.\d+m) \}/,
  ],
  [
    'a gateway',
    'api_gateway g { timeout: 5s }  function f { time: 4s  timeout: 60s }\nflow job { u -> g -> f }',
    'errors(job) < 1%',
    /g \{ timeout: 2[01]s \}/,
  ],
  [
    'a queue',
    `app_server api  message_queue q { engine: sqs  visibility_timeout: 30s  max_receives: 3 }  function f { time: 2m  timeout: 15m }
      flow job { u -> api -> q: publish  q ~> f }`,
    'completion_p95(job) < 20m',
    /visibility_timeout: [12]\dm/,
  ],
])('a job that outlasts the timeout of %s gets a longer one first', { tags: 'release' }, async (_name, design, expectation, written) => {
  const text = `users u { rate: 1/min }\n${design}\nexpect ${expectation}`;
  const { problems } = await suggest({ uri: 'file:///main.arch', text }, { read: () => undefined, list: () => [] }, { events: 3e6 });
  const [fix] = problems[0]?.fixes ?? [];
  expect(fix?.effect).toBe('cures');
  expect(applyEdits(text, fix?.replacements ?? [])).toMatch(written);
});

test('a budget that the default processors of a server exceed gets fewer of them', async () => {
  const text = 'users u { rate: 5/s }  web_server site { replicas: 2 }  flow page { u -> site }  expect cost() < $120/mo';
  const { problems } = await suggest({ uri: 'file:///main.arch', text }, { read: () => undefined, list: () => [] }, { events: 1e6 });
  // Two tasks with one vCPU cost $72 a month, and two with two vCPUs twice as much.
  expect(problems[0]?.fixes[0]).toMatchObject({ effect: 'cures', title: 'Set `cores: 1` on site' });
});

test.each([
  ['sql_database db { engine: aurora_postgres }', 'db.t4g.medium', 'db.m7g.large'],
  ['sql_database db { engine: postgres }', 'db.t4g.micro', 'c4.large'],
  ['message_queue q { engine: kafka }', 'kafka.m7g.large', 'm7g.large'],
  ['app_server api', 'c4.large', 'db.m7g.large'],
])('completion of `instance` in %s has %s and not %s', async (text, offered, absent) => {
  const component = (await open({ uri: 'file:///main.arch', text })).architecture!.components[0];
  const names = knownNames(component.lineage, 'instance', component).map((each) => each.text);
  expect(names).toContain(offered);
  expect(names).not.toContain(absent);
});

test('a fix edits no call of another flow in place of that of the failing one', { tags: 'release' }, async () => {
  const text = `users u { rate: 20/s }  object_storage files  function work  external_service ocr { time: 1.5s  availability: 99.9% }
    flow licence { u -> files: write  files ~> work -> ocr }
    flow damage { u -> files: write  files ~> work -> ocr }
    expect completion_p99(damage) < 60s`;
  const { problems } = await suggest({ uri: 'file:///main.arch', text }, { read: () => undefined, list: () => [] }, { events: 6e6 });
  const texts = problems[0].fixes.map(({ replacements }) => applyEdits(text, replacements));
  expect(texts[0]).toMatch(/function work \{ timeout/);
  expect(texts.filter((each) => /ocr \{[^\n]*\n\s*flow damage [^\n]*ocr \}/.test(each))).toEqual([]);
});
