import { expect, test } from 'vitest';
import { findObstacles, obstacleEdits } from '../../../src/api/obstacles.js';
import { open } from '../../../src/api/open.js';
import { applyEdits } from '../../../language/index.js';

const disk = { read: () => undefined, list: () => [] };
const USERS = 'users u { rate: 5/s }\n';
const API = 'app_server api { replicas: 2  time: 5ms }\n';
const SITE = `${USERS}${API}load_balancer lb { engine: alb  tls: terminate }\nflow page { u -> lb -> api }\n`;

/** The first obstacle of a text, with its edits and their texts. */
async function first(text: string) {
  const source = { uri: 'file:///main.arch', text };
  const all = await findObstacles((await open(source)).architecture!, { targets: ['terraform'] });
  const edits = await obstacleEdits(source, disk, all[0], all, { targets: ['terraform'], most: 2 });
  return { ...all[0], all, edits: edits.map((each) => ({ ...each, text: applyEdits(text, each.fix.replacements) })) };
}

const QUEUED = `${USERS}api_gateway g\nfunction f\nmessage_queue t { engine: sqs }\n`;
const TWO_FLOWS = 'flow one { u -> g -> f ~> t ~> a }\nflow two { u -> g -> f ~> t ~> b }';

const CASES: readonly (readonly [title: string, design: string, written: string, needsDecision?: true])[] = [
  [
    '`t` cannot reach `a`: AWS does not connect these kinds',
    `${QUEUED}external_service a\nexternal_service b\nflow order { u -> g -> f ~> t  60% { t ~> a } else { t ~> b } }`,
    '60% { t ~> from_t -> a { timeout: 10s } } else { t ~> from_t -> b { timeout: 10s } }',
  ],
  ["The consumers of `t` take each other's messages", `${QUEUED}function a\nfunction b\n${TWO_FLOWS}`, 'f ~> t_b ~> b'],
  [
    'Users cannot reach `api`: it has no load balancer',
    `${USERS}${API}u -> api "buys" { timeout: 2s }`,
    'u -> entry "buys" { timeout: 2s } -> api',
  ],
  [
    'Users cannot reach `admin`: it has no load balancer',
    `${SITE}app_server admin { replicas: 2  health_path: "/up" }\nflow edit { u -> admin }`,
    'u -> lb -> admin',
  ],
  ['Users cannot reach `f`: it has no API gateway', `${USERS}function f\nu -> f`, 'u -> gateway -> f'],
  [
    '`u` cannot reach `b`: no program signs its URLs',
    `${SITE}object_storage b\nflow put { u -> b: write }`,
    'u -> b: write { signed_by: api }',
  ],
  [
    '`u` cannot reach `q`: it has no AWS credentials',
    `${USERS}message_queue q { engine: sqs }\nfunction f\nflow send { u -> q: publish  q ~> f }`,
    'u -> gateway -> to_q -> q: publish',
  ],
  [
    'The export cannot build `s`',
    `${SITE}search_engine s { engine: solr }\nflow find { u -> lb -> api -> s: query }`,
    'engine: opensearch',
  ],
  [
    '`db` needs another `version` on AWS',
    `${SITE}sql_database db { version: "8.1" }\nflow get { u -> lb -> api -> db: read }`,
    'sql_database db\n',
  ],
  ['`s` cannot reach `api` on AWS', `${SITE}schedule s { every: 1h }\nflow purge { s -> api }`, 'flow purge { s -> s_task }'],
  [
    '`s` does not start `g`: a schedule has one target',
    'schedule s { every: 1h }\nfunction f\nfunction g\nflow run { s -> f  s -> g }',
    'flow run { s -> f  f -> g }',
  ],
  ['`s` sends `f` only one request in each run', 'schedule s { every: 1h  count: 5 }\nfunction f\nflow run { s -> f }', 's -> s_task -> f'],
  [
    '`lb` cannot tell its flows apart',
    `${USERS}${API}app_server b { replicas: 2 }\nload_balancer lb\nflow one { route: "/a"  u -> lb -> api }\nflow two { route: "/a"  u -> lb -> b }`,
    'flow two { route: "/two/*"',
    true,
  ],
  [
    '`s` cannot reach `q` on AWS',
    `${SITE}schedule s { every: 1h }\nmessage_queue q { engine: rabbitmq }\nworker w { replicas: 2 }
      flow edit { u -> lb -> api -> q: publish ~> w }\nflow clean { repeat 200 { s -> q: publish ~> w } }`,
    's -> to_q -> q: publish',
  ],
  [
    '`g` cannot carry the protocol of `move`',
    `${USERS}api_gateway g\nfunction f\nflow move { u -> g { protocol: "websocket" } -> f }`,
    'flow move { u -> g -> f }',
    true,
  ],
  [
    'The export lacks `rate_limit` of `g`',
    `${USERS}api_gateway g { rate_limit: 20/s per client }\nfunction f\nu -> g -> f`,
    'api_gateway g\n',
    true,
  ],
  [
    'The export lacks the filter of `w`',
    // A program calls the origin too, so it cannot admit only the CDN.
    `${SITE.replace('u -> lb', 'u -> w -> edge: read -> lb')}waf w\ncdn edge\nschedule tick { every: 1h }\nfunction sync\nflow refresh { tick -> sync -> lb -> api }\n`,
    'edge: read -> lb_waf -> lb -> api',
  ],
  [
    'The export cannot build `w`',
    `${USERS}waf w\napi_gateway g\nfunction f\nu -> w { timeout: 5s } -> g -> f`,
    'u -> g { timeout: 5s } -> f',
    true,
  ],
  [
    '`availability(pay) >= 99%` is not known',
    `${SITE}external_service bank { time: 50ms }\nflow pay { u -> lb -> api -> bank { timeout: 5s } }\nexpect availability(pay) >= 99%`,
    'availability: 99.9%',
    true,
  ],
];

test.each(CASES)('%s', async (title, design, written, needsDecision) => {
  const { edits, ...obstacle } = await first(design);
  expect(obstacle.title).toBe(title);
  expect(edits[0].text).toContain(written);
  expect(edits[0].needsDecision).toBe(needsDecision ?? false);
});

test('users who read a bucket get a signer, or public objects as a decision', async () => {
  const { edits } = await first(`${SITE}object_storage b\nflow get { u -> b: read }`);
  expect(edits.slice(0, 2)).toMatchObject([
    { text: expect.stringContaining('signed_by: api') },
    { text: expect.stringContaining('public_read: on'), needsDecision: true },
  ]);
});

test('a budget that only the deployment exceeds is one obstacle, and a higher one needs a decision', async () => {
  const { all, edits } = await first(`${SITE}expect cost() < $150/mo`);
  expect(all.map(({ id }) => id)).toEqual(['cost']);
  expect(edits).toMatchObject([{ needsDecision: true, text: expect.stringMatching(/expect cost\(\) < \$2\d0\/mo$/) }]);
});

test('a lower limit on the cost accepts no added cost, and the edit adds a budget beside it', async () => {
  const { all, title, edits } = await first(`${SITE}expect cost() > $1/mo`);
  expect(all.map(({ id }) => id)).toEqual(['cost']);
  expect(title).toMatch(/that no budget covers$/);
  expect(edits).toMatchObject([{ text: expect.stringMatching(/expect cost\(\) > \$1\/mo\s+expect cost\(\) < \$2\d0\/mo/) }]);
});

test('a budget without a verdict is not called too low, also just above the known bill', async () => {
  const text = `${SITE}external_service bank\nflow pay { u -> lb -> api -> bank { timeout: 5s } }\n`;
  const bill = Number(/ is at least \$(\d+)\/mo/.exec((await first(text)).reason)![1]);
  for (const budget of [`cost() < $${bill + 2}/mo`, 'cost() < $9000/mo']) {
    const { title, advice } = await first(`${text}expect ${budget}`);
    expect(title).toMatch(/^The export adds \$\d+\/mo, and it is not known whether the budget holds$/);
    expect(advice).toBe(`State the fact that the row of \`${budget}\` names.`);
  }
});

test('a budget names the prices that it leaves out', async () => {
  const { edits } = await first(`${SITE}external_service bank\nflow pay { u -> lb -> api -> bank { timeout: 5s } }\n`);
  expect(edits).toMatchObject([{ needsDecision: true, fix: { conditions: ['the budget does not cover the fees of bank'] } }]);
});

test('an edit that breaks an expectation is not offered, and the obstacle says what to write', async () => {
  // A gateway adds several milliseconds.
  const text = `${USERS}function f { time: constant(1ms) }\nflow get { u -> f }\nexpect p99(get) < 2ms`;
  const { edits, advice } = await first(text);
  expect(edits).toEqual([]);
  expect(advice).toContain('Add an `api_gateway`');
  expect((await first(text.replace('2ms', '1s'))).edits).toHaveLength(1);
});

test('a client without a known signer is told where to name one', async () => {
  const { reason } = await first(`${USERS}object_storage b\nu -> b: write`);
  expect(reason).toContain('Write `{ signed_by: NAME }` on the call to `b`');
});

const BUDGET = '\nexpect cost() < $9000/mo';

test('a goal that fails with the sizes of the export gets an edit that keeps it', { tags: 'release' }, async () => {
  const text = `users u { rate: 100/s }\n${API}load_balancer lb { tls: terminate }\nmessage_queue q { engine: sqs }
    worker w { replicas: 2  concurrency: 40  time: 500ms }\nflow job { u -> lb -> api -> q: publish  q ~> w }
    expect completion_p95(job) < 5s${BUDGET}`;
  const source = { uri: 'file:///main.arch', text };
  const { all } = await first(text);
  const goal = all.find(({ id }) => id === 'verdict  0')!;
  const [edit] = await obstacleEdits(source, disk, goal, all, { targets: ['terraform'], most: 1 });
  // 50 messages are in progress, and a task has 16 vCPUs, so it takes at least four.
  expect(edit).toMatchObject({ needsDecision: false, fix: { title: expect.stringMatching(/^Set `replicas: [4-6]` on w$/) } });
});

test('requests that fail only without the pooler get an edit, also without an expectation', async () => {
  const text = `users u { rate: 100/s }\napi_gateway g\nfunction f { time: 200ms }
    sql_database db { pooler: on  connections: 20  time: 3ms }\nflow page { u -> g -> f -> db: read }${BUDGET}`;
  const { all } = await first(text);
  const lost = all.find(({ id }) => id === 'lost requests page')!;
  const [edit] = await obstacleEdits({ uri: 'file:///main.arch', text }, disk, lost, all, { targets: ['terraform'], most: 1 });
  expect(edit.fix.title).toMatch(/^Set `connections: \d+` on db$/);
});

test('a limit that is a constant gets a literal', async () => {
  const { edits } = await first(`let most = $150/mo\n${SITE}expect cost() < most`);
  expect(edits[0].text).toMatch(/^let most = \$150\/mo\n.*expect cost\(\) < \$2\d0\/mo$/s);
});

test('a budget also holds for the design with the components that the export leaves out', async () => {
  const { edits, reason } = await first(`${SITE}key_value_store zk { engine: zookeeper  replicas: 3 }`);
  const designed = Number(/With it, the design costs \$(\d+)\/mo/.exec(reason)?.[1]);
  expect(Number(/cost\(\) < \$(\d+)/.exec(edits[0].text)?.[1])).toBeGreaterThan(designed);
  expect(edits[0].fix.breaks).toEqual([]);
});

test.each([
  // Half of 5 requests a second are 6.57 million a month.
  ['$0.00002', 300, /cost\(\) < \$360\/mo/, 'it would fail with the deployed bill of $332/mo'],
  ['$0.01', 500, /cost\(\) < \$73000\/mo/, 'it would fail on assumptions'],
])('an assumed price of %s is confirmed together with a budget that covers it', async (price, limit, budget, words) => {
  const { edits, reason } = await first(`${SITE}external_service bank { time: 50ms  price: assumed ${price} per request }
    flow pay { u -> lb -> api -> bank { timeout: 5s } }\nexpect cost() < $${limit}/mo`);
  expect(reason).toContain(words);
  expect(edits[0]).toMatchObject({ needsDecision: true, text: expect.stringMatching(budget) });
  expect(edits[0].text).toContain(`price: ${price} per request`);
});

test('a function that writes to the bucket that starts it needs a filter, as a decision', async () => {
  const { title, edits } = await first(`${SITE}object_storage b\nfunction f\nflow put { u -> lb -> api -> b: write  b ~> f -> b: write }`);
  expect(title).toBe('`b` would start `f` with its own results');
  expect(edits).toMatchObject([
    { text: expect.stringContaining('key_prefix: "incoming/"'), needsDecision: true },
    { text: expect.stringContaining('key_prefix: ""'), needsDecision: true },
  ]);
});

test.each([
  ['api', `${USERS}${API}`, 'api_lb -> api'],
  [
    'lb -> api',
    SITE.replace('tls: terminate', 'tls: terminate  authentication: oidc').replace('page {', 'page { route: "/*" '),
    'lb_private -> api',
  ],
])('a second caller of %s shares the balancer of the first', async (callee, rest, way) => {
  const text = `${rest}api_gateway g\nfunction a\nfunction b
    flow one { route: "/one"  u -> g -> a -> ${callee} }\nflow two { route: "/two"  u -> g -> b -> ${callee} }`;
  const once = (await first(text)).edits[0].text;
  const twice = (await first(once)).edits[0].text;
  expect(twice).toContain(`a -> ${way} }`);
  expect(twice).toContain(`b -> ${way} }`);
});

test('a budget asks for the `cost` of a broker without a price, and holds with it', async () => {
  const text = `region r "us-east-1"\n${SITE}message_queue q { engine: rabbitmq }\nworker w
    flow send { u -> lb -> api ~> q ~> w }\nexpect cost() < $9000/mo`;
  const obstaclesOf = async (source: string) =>
    findObstacles((await open({ uri: 'file:///main.arch', text: source })).architecture!, { targets: ['terraform'] });
  expect(await obstaclesOf(text)).toMatchObject([{ advice: expect.stringContaining('`cost` in `q`') }]);
  expect(await obstaclesOf(text.replace('rabbitmq', 'rabbitmq  cost: $600/mo'))).toEqual([]);
});
