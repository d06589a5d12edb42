// Every kind that a flow can call, with each engine and no other property, behaves like something that can exist.
import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { deploymentOf } from '../../../src/catalogue/contracts/deployment/index.js';
import { operatingModelOf } from '../../../src/catalogue/contracts/deployment/operating-model.js';
import { design, figure, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const { kinds } = await standardCatalogue(LIBRARY);
const callable = kinds
  .filter(({ abstract, properties }) => !abstract && properties.some(({ name }) => name === 'time'))
  .flatMap(({ name: kind, properties }) => {
    const engines = properties.find(({ name }) => name === 'engine')?.type.split(' | ');
    return engines?.map((engine) => [`${kind} ${engine}`, `${kind} x { engine: ${engine} }`] as const) ?? [[kind, `${kind} x`] as const];
  });

/** The components that may serve a million requests a second without a remark, with the reason. */
const ELASTIC: Readonly<Record<string, string>> = {
  dns: 'resolvers cache its answers',
  'load_balancer generic': 'it is billed and exported as a balancer of the provider',
  'load_balancer alb': 'the provider adds nodes',
  'load_balancer nlb': 'the provider adds nodes',
  'message_queue sqs': 'a standard queue has no quota on its rate',
};

const inRegion = (users: string, components: string, calls = 'u -> x'): string =>
  `users u { ${users} } region r "us-east-1" { ${components} } flow f { ${calls} } expect availability(f) >= 99%`;

describe.each(sampled('callable engines', callable, 20, ([name]) => name))('%s', (name, component) => {
  test('takes time, costs money, passes a write on and can fail', async () => {
    const architecture = await design(`${inRegion('rate: 1/s', `${component} sql_database t { zone: 3 }`, 'u -> x -> t: write')}
      scenario down { duration: 1m  at 0s: fail x }
      scenario zone { duration: 20s  at 0s: fail r.zone(1) }`);
    const results = solveArchitecture(architecture);
    const lacksTime = (await solved(`users u { rate: 1/s } ${component} flow f { u -> x } expect mean(f) < 1us`)).expectations[0]?.passed;
    expect(lacksTime, 'answers in no time').not.toBe(true);
    expect(figure(results, 'components.x.cost').value, 'cost').not.toBe(0);
    expect(value(results, 'components.t.throughput'), 'writes behind it').toBeCloseTo(1, 2);
    const errorsIn = (scenario: string): number =>
      value(simulateArchitecture(architecture, { scenario, seed: 1, replications: 1 }), 'flows.f.errors');
    expect(errorsIn('down'), 'errors while it is down').toBeGreaterThan(0.5);
    const isOneMachine = architecture.components.some(
      (each) => each.id === 'x' && !operatingModelOf(each).spansZones && deploymentOf(architecture, each).members === 1,
    );
    expect(isOneMachine && errorsIn('zone') < 0.5, 'its only machine survives its zone').toBe(false);
  });

  test('has a limit, names an assumption, or is listed as elastic', async () => {
    const [verdict] = (await solved(inRegion('rate: 1M/s', `${component} load_balancer b`, 'u -> x -> b'))).expectations;
    expect(verdict?.passed === true && !verdict.reason?.includes('assumed')).toBe(name in ELASTIC);
  });
});

const SOCKET = 'u -> x { protocol: "websocket" }';

test.each<[component: string, calls: string, below: string, above: string, passed: boolean | null, reason?: string]>([
  ['app_server x { replicas: 2 }', SOCKET, 'rate: 1/s  clients: 130k', 'rate: 1/s  clients: 132k', null, 'write `socket_limit`'],
  ['api_gateway x', SOCKET, 'rate: 1/s  clients: 3500k', 'rate: 1/s  clients: 3700k', true, 'assumed'],
  ['load_balancer x { engine: nginx }', 'u -> x', 'rate: 18k/s', 'rate: 19k/s', null, 'write `instance`'],
  ['cdn x', 'u -> x', 'rate: 240k/s', 'rate: 260k/s', false],
  ['file_storage x', 'u -> x: write', 'rate: 49k/s', 'rate: 51k/s', false],
  ['identity_provider x { replicas: 9  failures: 0% }', 'u -> x: login', 'rate: 110/s', 'rate: 130/s', false],
  ['api_gateway g function x', 'u -> g -> x', 'rate: 1/s  payload: 5MiB', 'rate: 1/s  payload: 7MiB', null, 'on payload is 6MiB'],
  ['api_gateway x', 'u -> x', 'rate: 1/s  payload: 9MiB', 'rate: 1/s  payload: 11MiB', null, 'on payload is 10MiB'],
])('`%s` with `%s` meets its real limit only beyond it', async (component, calls, below, above, passed, reason) => {
  expect((await solved(inRegion(below, component, calls))).expectations[0]).toMatchObject({ passed: true, reason: null });
  const [verdict] = (await solved(inRegion(above, component, calls))).expectations;
  expect(verdict?.passed).toBe(passed);
  expect(verdict?.reason ?? '').toEqual(reason === undefined ? expect.not.stringContaining('assumed') : expect.stringContaining(reason));
});

test.each([
  ['100KB', true],
  ['20MB', null],
])('a message of %s to SQS has the verdict %s', async (size, passed) => {
  const { expectations } = await solved(inRegion('rate: 1/s', 'message_queue x { engine: sqs }', `u -> x { size: ${size} }`));
  expect(expectations[0]?.passed).toBe(passed);
});

test('the calls of a cluster share the cores of its nodes', async () => {
  const results = await solved(inRegion('rate: 6/s', 'spark_cluster x { nodes: 3  cores: 8  time: 2s }'));
  expect(value(results, 'components.x.saturation')).toBeCloseTo((6 * 2) / 24, 6);
  expect(results.expectations[0]).toMatchObject({ passed: true, reason: null });
});

test('a verdict names the instant detection of a lost replica where 25 s would turn it', async () => {
  // A third of the requests of 25 s in 100 s are 8.3%.
  const { expectations } = await simulated(
    `${inRegion('rate: 20/s', 'app_server x { replicas: 3 }')} scenario z { duration: 100s  at 10s: fail r.zone(1)
      expect availability(f) >= 95%  expect availability(f) >= 90%  expect availability(f) >= 95% after 40s }`,
    { scenario: 'z' },
  );
  expect(expectations.map(({ passed }) => passed)).toEqual([true, true, true]);
  expect(expectations.map(({ reason }) => reason?.includes('at once') ?? false)).toEqual([true, false, false]);
});
