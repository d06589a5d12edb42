import { describe, expect, test } from 'vitest';
import { propertyGuesses } from '../../../../src/analysis/probe/guesses/properties/source.js';
import { withConditions } from '../../../../src/analysis/probe/guesses/conditions.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { guessesDeclaredFor } from '../../../../src/analysis/probe/guesses/declared.js';
import { componentAt } from '../../../../src/catalogue/contracts/view.js';
import { sampled } from '../../../support/sample.js';
import { design, repaired, solved } from '../../../catalogue/kinds/design.js';
import { PROPERTY_DESIGNS } from './property-designs.js';

const nameOf = ({ component, property }) => `${component}.${property}`;
const listed = async (text) => propertyGuesses(await design(text)).map(nameOf);

function keyOf(architecture, { component, property }) {
  const { kind } = guessesDeclaredFor(componentAt(architecture, component)).find((each) => each.property === property);
  return `${kind}.${property}`;
}

function metricsOf(architecture) {
  const { components, flows, expectations } = solveArchitecture(architecture);
  const tables = [...Object.entries(components).map(([id, { metrics }]) => [id, metrics]), ...Object.entries(flows)];
  const expected = expectations.map(({ value }, index) => ({
    isYearly: architecture.expectations[index].isYearly,
    metric: 'availability',
    value,
  }));
  return expected.concat(
    ...tables.map(([id, table]) =>
      Object.entries(table).map(([name, { value }]) => ({ metric: name, subject: id, value: value?.toPrecision(6) })),
    ),
  );
}

/** The last design that has each guess. */
const cases = new Map();
for (const text of Object.values(PROPERTY_DESIGNS)) {
  const architecture = await design(text);
  for (const guess of propertyGuesses(architecture)) cases.set(keyOf(architecture, guess), { text, architecture, guess });
}

/** Only a simulation has the delay of an autoscaler. */
const SOLVED = [...cases.keys()].filter((key) => key !== 'placed.scaling.delay');

test.each(sampled('property guesses', SOLVED, 6))('%s moves a metric, and its answers write the tried values', async (key) => {
  const { text, architecture, guess } = cases.get(key);
  const end = guess.unfavourable === guess.assumed ? guess.favourable : guess.unfavourable;
  const [asAssumed, atEnd] = guess.answers(end);
  const before = metricsOf(architecture);
  const tried = metricsOf(guess.applied(architecture, end));
  const moved = tried.filter(({ value }, index) => value !== before[index].value);
  expect(moved.some((expectation) => guess.mayTurn(expectation, { passed: true }, { scenario: null }))).toBe(true);
  expect(metricsOf(await design(await repaired(text, () => atEnd)))).toEqual(tried);
  const confirmed = await repaired(text, () => asAssumed);
  expect(await listed(confirmed)).not.toContain(nameOf(guess));
  if (Number.isFinite(guess.assumed)) expect(metricsOf(await design(confirmed))).toEqual(before);
});

test('writing the assumed memory of a hosted store keeps its machine', async () => {
  const text = PROPERTY_DESIGNS.redis.replace('r { provider: on_premises', 'r "us-east-1" {');
  const architecture = await design(text);
  const guess = propertyGuesses(architecture).find(({ property }) => property === 'storage');
  const confirmed = await design(await repaired(text, () => guess.answers(null)[0]));
  expect(solveArchitecture(confirmed).whole.cost.value).toBe(solveArchitecture(architecture).whole.cost.value);
});

describe('a guess is left out', () => {
  const around = (store, options = '') => `users u { rate: 5/s }  ${store}  flow f { u -> x: write ${options} }`;

  test.each([
    ['when every call has a size', around('app_server x', '{ size: 1KB }'), 'u.payload'],
    ['without a copy to fail over to', around('sql_database x'), 'x.failover'],
    ['with one shard', around('sql_database x'), 'x.key_skew'],
    ['for a synchronous standby', around('region r "us-east-1" { sql_database x { replication_factor: 2 } }'), 'x.lag'],
    ['for an engine that documents it', around('graph_database x { engine: neptune  replication_factor: 2 }'), 'x.failover'],
    ['when no process restarts', around('app_server x'), 'x.startup'],
    ['for a file system that is billed as elastic', around('region r "us-east-1" { file_storage x }'), 'x.bandwidth'],
    ['for a service without such a limit', around('object_storage x'), 'x.iops'],
    [
      'when a kind of the design states it',
      around('kind bus extends message_queue { message_size: 1KiB }  bus x').replace(': write', ''),
      'x.message_size',
    ],
  ])('%s', async (_, text, name) => {
    expect(await listed(text)).not.toContain(name);
  });
});

test.each([
  ['', 2 ** 20],
  ['holds: d', 50 * 2 ** 20],
  ['managed: off', 125e6],
])('a file system { %s } transfers at least %d B/s', async (body, least) => {
  const architecture = await design(`users u { rate: 5/s }  dataset d { size: 1TiB }  file_storage x { ${body} }  flow f { u -> x: read }`);
  expect(propertyGuesses(architecture).find(({ property }) => property === 'bandwidth').unfavourable).toBe(least);
});

test('the delay of an autoscaler keeps the other fields of its record', async () => {
  const { text, architecture, guess } = cases.get('placed.scaling.delay');
  const answered = await repaired(text, () => guess.answers(120)[1]);
  for (const each of [await design(answered), guess.applied(architecture, 120)])
    expect(componentAt(each, 'x').properties.scaling).toMatchObject({ min: 2, max: 4, delay: 120 });
  expect(await listed(answered)).not.toContain('x.scaling.delay');
});

test.each([
  // 1,000 requests of 4,250 B fill 42.5 % of 10 MB/s.
  ['payload', 4250, 'app_server x { time: 0.1ms }  network_link l { between: [u, x]  bandwidth: 10MB/s }  expect utilisation(l) < 42.5%'],
  ['failover', 91, 'sql_database x { replication_factor: 2  time: 0.1ms }  expect failover_time(x) < 91s'],
])('a verdict names its largest `%s`, and holds with it', async (property, most, rest) => {
  const text = `users u { rate: 1000/s }  flow f { u -> x }  ${rest}`;
  const architecture = await design(text);
  const [{ conditions }] = withConditions(architecture, solveArchitecture(architecture)).expectations;
  expect(conditions).toMatchObject([{ property, bound: { side: 'at-most' } }]);
  const { value } = conditions[0].bound;
  expect(value).toBeLessThan(most);
  expect(value).toBeGreaterThan(0.9 * most);
  const guess = propertyGuesses(architecture).find((each) => each.property === property);
  expect((await solved(await repaired(text, () => guess.answers(value)[1]))).expectations[0].passed).toBe(true);
});

test('a failover with one written step varies only the other', async () => {
  const text = 'users u { rate: 5/s }  sql_database x { replication_factor: 2  failover: { detect: 10s } }  flow f { u -> x: write }';
  const architecture = await design(text);
  const guess = propertyGuesses(architecture).find(({ property }) => property === 'failover');
  expect(guess).toMatchObject({ favourable: 25, assumed: 40, unfavourable: 70 });
  const answered = await repaired(text, () => guess.answers(55)[1]);
  for (const each of [await design(answered), guess.applied(architecture, 55)])
    expect(componentAt(each, 'x').properties.failover).toEqual({ detect: 10, promote: 45 });
  expect(await listed(answered)).not.toContain('x.failover');
});
