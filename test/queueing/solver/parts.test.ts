// The solver divides a large network into independent parts. Their joined measurements must be those of the whole network.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compileDesign } from '../../../src/analysis/compile/index.js';
import { work } from '../../../src/base/work.js';
import type { Network, NetworkMeasurements } from '../../../src/queueing/network/index.js';
import { solve } from '../../../src/queueing/solver/index.js';
import { divideNetwork } from '../../../src/queueing/solver/parts/division.js';
import { architecture, read } from '../../language/reading.js';
import { isExhaustive, seededSample } from '../../support/sample.js';

const STEADY = { load: [], disruptions: [] };
const inParts = (network: Network): NetworkMeasurements => solve(network, STEADY, { minOwners: 0 });
const asWhole = (network: Network): NetworkMeasurements => solve(network, STEADY, { minOwners: Infinity });
const networkOf = async (text: string): Promise<Network> => compileDesign(await architecture(text)).network;

/** A part with a primitive of most lists. In front of a design, it moves all indices of that design. */
function part(n: number, time = '8ms'): string {
  return `app_server xa${n} { replicas: 2  cores: 2  threads: 20  time: ${time} }
sql_database xd${n} { replicas: 2  time: 2ms }
cache xc${n} { ttl: 5min  capacity: 2GiB }
message_queue xq${n}
app_server xw${n} { replicas: 1  time: 1ms }
flow xf${n} {
  crowd -> xa${n} { timeout: 30s } -> xc${n}: read
    on miss -> xd${n}: read
  xa${n} ~> xq${n} ~> xw${n}
}
`;
}
const CROWD = 'users crowd { rate: 200/s }\n';

/** Two solutions stop after other rounds of the iteration, and invert their latencies on other lattices. */
const TOLERANCE = { relative: 0.01, absolute: 1e-5 };

/** The grade of a call that never fails depends on the number of rounds, which another part can raise in a whole solution. */
const GRADE_OF_SURE_CALL = /^\.owners\.\d+\.(?:failures|availability|apdex)\.accuracy: "exact"/;

function differences(one: unknown, other: unknown, path = ''): string[] {
  if (
    typeof one === 'number' &&
    typeof other === 'number' &&
    Math.abs(one - other) <= TOLERANCE.relative * Math.abs(other) + TOLERANCE.absolute
  )
    return [];
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other)
    return Object.is(one, other) ? [] : [`${path}: ${JSON.stringify(one)} instead of ${JSON.stringify(other)}`];
  return [...new Set([...Object.keys(one), ...Object.keys(other)])].flatMap((key) =>
    differences(Reflect.get(one, key), Reflect.get(other, key), `${path}.${key}`),
  );
}

function expectAsWhole(network: Network, name = ''): void {
  const sorted = (found: NetworkMeasurements): NetworkMeasurements => ({ ...found, notes: found.notes.toSorted() });
  const found = differences(sorted(inParts(network)), sorted(asWhole(network))).filter((each) => !GRADE_OF_SURE_CALL.test(each));
  expect.soft(found.slice(0, 4), name).toEqual([]);
}

const FOLDERS = ['examples', 'test/corpus/designs/systems'];
const FILES = FOLDERS.flatMap((folder) => readdirSync(folder).flatMap((name) => (name.endsWith('.arch') ? `${folder}/${name}` : [])));

test('behind another part, each design has the measurements of a whole solution', { tags: 'release' }, async () => {
  let divided = 0;
  const files = seededSample('solver parts', FILES, isExhaustive ? FILES.length : 8, (file) => file);
  for (const file of files) {
    // Imports must stay in front.
    const text = readFileSync(file, 'utf8').replace(/^(?=users )/m, `${CROWD}${part(0)}`);
    const { architecture: design } = await read(text);
    const network = design && compileDesign(design).network;
    if (!network || !divideNetwork(network)) continue;
    divided++;
    expectAsWhole(network, file);
  }
  expect(divided).toBeGreaterThan(files.length / 2);
});

const THREE = `${CROWD}${part(0)}${part(1, '100us')}${part(2, '20ms')}`;

test.each([
  ['shared users', THREE, 3],
  ['an overloaded part', THREE.replace('20ms', '2s'), 3],
  ['a system across parts', `system one { owner: "a" }\n${THREE.replace(/(?<=server xa[01] \{)/g, ' system: one')}`, 3],
  ['autoscaling in two parts', THREE.replace(/(?<=server xa[01] \{) replicas: 2/g, ' scaling: { min: 2, max: 8 }'), 3],
  ['a component without calls', `${THREE}app_server idle { replicas: 1 }`, 3],
  ['a shared database', THREE.replace('-> xd1', '-> xd0'), 2],
  ['a shared balancer', `load_balancer door\n${THREE.replaceAll('crowd ->', 'crowd -> door ->')}`, 1],
  ['users who wait for answers', THREE.replace('rate: 200/s', 'count: 20  think: 100ms'), 1],
])('with %s, the parts give the measurements of a whole solution', async (_, text, count) => {
  const network = await networkOf(text);
  expect(divideNetwork(network)?.parts.filter(({ flows }) => flows).length ?? 1).toBe(count);
  expectAsWhole(network);
});

test('only a changed part is solved again, also when the indices of the others move', async () => {
  const solvedFlows = async (text: string): Promise<number> => {
    const [network, before] = [await networkOf(text.replaceAll('xf', 'counted')), work.solvedFlows];
    inParts(network);
    return work.solvedFlows - before;
  };
  expect(await solvedFlows(THREE)).toBe(3);
  expect(await solvedFlows(THREE.replace('8ms', '9ms'))).toBe(1);
  expect(await solvedFlows(THREE)).toBe(0);
  const longer = THREE.replace('-> xd0: read', '-> xd0: read\n  xa0 -> extra');
  expect(await solvedFlows(`app_server extra { replicas: 3 }\n${longer}`)).toBe(1);
});

test('after each edit, the cached parts give exactly the measurements of a first solution', async () => {
  let text = `system one { owner: "a" }\n${THREE.replace(/(?<=server xa[01] \{)/g, ' system: one')}`;
  let state = 7;
  const below = (count: number): number => Math.floor(((state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32) * count);
  for (let step = 0; step < (isExhaustive ? 100 : 20); step++) {
    const numbers = [...text.matchAll(/(?<=: )\d+/g)];
    const { index, 0: old } = numbers[below(numbers.length)];
    text = `${text.slice(0, index)}${[1, 2, 3, 50][below(4)]}${text.slice(index + old.length)}`;
    if (step % 4 === 3) text = `app_server idle${step}\n${text}`;
    const network = await networkOf(text);
    // The cache finds a part by the name of its flow.
    const unseen = { ...network, flows: network.flows.map((flow) => ({ ...flow, name: `${flow.name} ${step}` })) };
    expect(inParts(network), text).toEqual(inParts(unseen));
  }
});
