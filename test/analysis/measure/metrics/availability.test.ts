import { expect, test } from 'vitest';
import { compileDesign } from '../../../../src/analysis/compile/compile.js';
import { uptimesOf } from '../../../../src/analysis/measure/metrics/availability.js';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { design, findings, simulated, solved, value } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

/** A machine that is down for a thousandth of the time. */
const RARE = 'time: 1ms  mtbf: 999h  mttr: 1h';
const Q = 1e-3;
/** The part of its downtime that lies within some seconds of the failure. */
const within = (seconds: number): number => 1 - Math.exp(-seconds / 3600);
const provider = (name: string, up: string): string => `external_service ${name} { time: 1ms  availability: ${up}  rate_limit: 9k/s }`;
const [A, B] = [`app_server a { ${RARE} }`, `app_server b { ${RARE} }`];
const FOUR = `app_server a { ${RARE}  replicas: 4 }`;
const CHECK = 'health_check: { interval: 10s, failures: 3 }';
const BUSY = 'replicas: 2  time: 120ms  mtbf: 999h  mttr: 1h';
const textOf = (components: string, steps: string): string =>
  `users u { rate: 10/s } app_server s { time: 1ms } ${components} flow f { ${steps} }`;

test.each([
  ['a branch', `${A} ${provider('x', '99.5%')}`, 'u -> a  90% { a -> x }', 1 - (1 - Q) * (1 - 0.9 * 0.005)],
  ['one machine that is called three times', A, 'u -> s  repeat 3 { s -> a }', Q],
  ['retries', A, 'u -> a { retries: 3 }', Q],
  ['a fallback', `${A} ${B}`, 'u -> s  s -> a { retries: 2 } on failure -> b { retries: 2 }', Q * Q],
  ['a machine behind a provider', `${A} ${provider('x', '99%')}`, 'u -> s  s -> x on failure -> a', 0.01 * Q],
  ['no health check', `load_balancer l ${FOUR}`, 'u -> l -> a', Q],
  ['a health check', `load_balancer l { ${CHECK} } ${FOUR}`, 'u -> l -> a', Q * within(25)],
  ['a retry before the health check', `load_balancer l { ${CHECK} } ${FOUR}`, 'u -> l -> a { retries: 1 }', (Q * within(25)) / 4],
  ['a managed standby', `sql_database d { ${RARE}  replicas: 1  replication: sync }`, 'u -> d: write', Q * within(60) + Q * Q],
  [
    'a self-hosted standby',
    `sql_database d { ${RARE}  replicas: 1  replication: sync  managed: off }`,
    'u -> d: write',
    Q * within(60) + Q,
  ],
  ['an instant failover', `sql_database d { ${RARE}  replicas: 1  failover: { detect: 0s, promote: 0s } }`, 'u -> d: write', Q * Q],
  ['repairs that outlast the run', 'load_balancer l  app_server a { replicas: 1000  mtbf: 1h  mttr: 1h }', 'u -> l -> a', 1 / 2],
  ['an overloaded survivor', `app_server a { ${BUSY} }`, 'u -> a', 2 * Q],
  ['a survivor that rejects its excess', `app_server a { ${BUSY}  queue: 500 }`, 'u -> a', (2 * Q) / 6],
  [
    'a second region',
    `region e "us-east-1"  region w "us-west-2"  app_server a { in: e  ${RARE} }  app_server b { in: w  ${RARE} }
     dns n { routing: failover  primary: a  secondary: b  ttl: 60s  ${CHECK} }`,
    'u -> n  n -> a  n -> b',
    Q * within(60) + Q * Q,
  ],
])('the solver, a short run and the uptime have the downtime of %s', async (_, components, steps, expected) => {
  const text = textOf(components, steps);
  const found = [
    value(await solved(text), 'flows.f.errors'),
    value(await simulated(text, { duration: 60, replications: 2 }), 'flows.f.errors'),
    1 - uptimesOf(compileDesign(await design(text)), () => 0)(0).availability,
  ];
  for (const each of found) expect(Math.abs(each / expected - 1)).toBeLessThan(0.01);
});

test.each(
  sampled(
    'simulated failures',
    [
      ['a health check', `load_balancer l { ${CHECK} }`, 3, 'u -> l -> a'],
      ['a health check of one machine', `load_balancer l { ${CHECK} }`, 1, 'u -> l -> a'],
      ['an ALB', 'load_balancer l { engine: alb }', 3, 'u -> l -> a'],
      ['the retries of nginx', 'load_balancer l { engine: nginx }', 2, 'u -> l -> a'],
      ['HAProxy', `load_balancer l { engine: haproxy  ${CHECK} }`, 3, 'u -> l -> a'],
      ['least connections', `load_balancer l { algorithm: least_connections  ${CHECK} }`, 3, 'u -> l -> a'],
      ['retries at random replicas', 'load_balancer l { algorithm: random }', 3, 'u -> l -> a { retries: 1 }'],
      ['retries that outlast a failure', '', 1, 'u -> a { retries: 3  backoff: 20s }'],
    ],
    3,
  ),
)('the formula agrees with a run that has thousands of failures: %s', async (_, balancer, replicas, steps) => {
  const text = `users u { rate: 0.1/s } ${balancer} app_server a { replicas: ${replicas}  time: 1ms  mtbf: 2000s  mttr: 100s } flow f { ${steps} }`;
  const run = await simulated(text, { duration: 1e6, warmup: 0, replications: 2 });
  expect(Math.abs(value(await solved(text), 'flows.f.errors') / value(run, 'flows.f.errors') - 1)).toBeLessThan(0.2);
});

test.each([
  ['99.999%', true],
  ['99.9995%', false],
])('failures that no run contains decide an availability of %s, and the rule agrees', async (limit, passed) => {
  const text = `${textOf(`load_balancer l { ${CHECK} } ${FOUR}`, 'u -> l -> a')} expect availability(f) >= ${limit}`;
  for (const simulate of ['never', 'all'] as const)
    expect(verdictsOf(await design(text), { simulate, events: 2e5 }).expectations[0]?.passed).toBe(passed);
  expect((await findings(text)).some(({ code }) => code === 'reliability/objective-unreachable')).toBe(!passed);
});

test('a survivor near its capacity leaves a strict expectation open', async () => {
  const text = `${textOf(`app_server a { ${BUSY.replace('120ms', '95ms')} }`, 'u -> a { timeout: 3s }')} expect availability(f) >= 99.99%`;
  expect(verdictsOf(await design(text), { simulate: 'undecided', events: 2e5 }).expectations[0]?.passed).toBeNull();
});
