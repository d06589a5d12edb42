import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkUnsolved, checkWithSuppressed } from '../../../src/features/checks/index.js';
import { resultsOfMeasurements } from '../../../src/analysis/judge/results-of.js';
import { compileDesign, compiledOf } from '../../../src/analysis/compile/compile.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { BASELINE_EXPERIMENT } from '../../../src/analysis/measure/scenarios/experiment.js';
import { removePrototypes, type Architecture } from '../../../src/model/index.js';
import { solve } from '../../../src/queueing/solver/index.js';
import { deltaEncoder, deltaDecoder } from '../../../src/platform/workers/architecture-delta.js';
import { CASES } from '../../features/checks/cases.js';
import { Workspace } from '../../language/workspace/workspace.js';
import { runs } from '../../support/campaign.js';

const FILE = 'main.arch';

/** Both ends of a connection to a thread, with the number of transmitted bytes. */
function line() {
  const [pack, unpack] = [deltaEncoder(), deltaDecoder()];
  return (architecture: Architecture) => {
    const delta = pack(architecture);
    const sent = [...delta.components, ...delta.flows, ...delta.kinds].filter((each) => typeof each !== 'number').length;
    return { sent, received: unpack(structuredClone(delta)) };
  };
}

const copied = (architecture: Architecture): Architecture => removePrototypes(structuredClone(architecture));

/** All results for a design, computed in the thread. */
function said(architecture: Architecture) {
  const early = checkUnsolved(architecture);
  const results = solveArchitecture(architecture);
  return { early, results, whole: checkWithSuppressed(architecture, results) };
}

/** All results for a design, computed without earlier state. */
function saidAnew(architecture: Architecture) {
  const early = checkUnsolved(architecture);
  const compiled = compileDesign(architecture);
  const results = resultsOfMeasurements(compiled, solve(compiled.network, BASELINE_EXPERIMENT), {
    scenario: null,
    experiment: BASELINE_EXPERIMENT,
    seed: null,
    notes: [],
  });
  return { early, results, whole: checkWithSuppressed(architecture, results) };
}

test('unchanged parts of a design are sent once and stay the same objects', async () => {
  const servers = Array.from({ length: 50 }, (_, index) => `app_server a${index} { replicas: 2 }\nflow f${index} { u -> a${index} }`);
  const workspace = await Workspace.create();
  await workspace.reset({ [FILE]: ['users u { rate: 1/s }', ...servers].join('\n') });
  const send = line();
  const design = (): Architecture => workspace.read(FILE).architecture ?? expect.fail('The text has errors');
  const first = send(design());
  expect(first.sent).toBe(101 + design().catalogue.kinds.length);
  const offset = workspace.text(FILE).indexOf('a25 { replicas: 2') + 'a25 { replicas: '.length;
  await workspace.edit({ file: FILE, offset, length: 1, text: '3' });
  const second = send(design());
  // The statement itself, and its neighbours, which are parsed together with it.
  expect(second.sent).toBeLessThan(10);
  expect(second.received).toEqual(copied(design()));
  expect(second.received.components[1]).toBe(first.received.components[1]);
  expect(second.received.catalogue).toBe(first.received.catalogue);
  const same = send(design());
  expect(same.sent).toBe(0);
  expect(same.received.components).toBe(second.received.components);
});

test('an edited property recomputes only the results that depend on it', async () => {
  const servers = Array.from({ length: 50 }, (_, index) => `app_server a${index} { replicas: 2 }\nflow f${index} { u -> a${index} }`);
  const workspace = await Workspace.create();
  await workspace.reset({ [FILE]: ['users u { rate: 1000/s }', ...servers].join('\n') });
  const send = line();
  const solved = () => {
    const design = send(workspace.read(FILE).architecture ?? expect.fail('The text has errors')).received;
    return { programs: compiledOf(design).network.flows, results: solveArchitecture(design) };
  };
  const first = solved();
  const offset = workspace.text(FILE).indexOf('a25 { replicas: 2') + 'a25 { replicas: '.length;
  await workspace.edit({ file: FILE, offset, length: 1, text: '3' });
  const second = solved();
  const others = Object.entries(second.results.components).filter(([id, { metrics }]) => first.results.components[id]?.metrics !== metrics);
  expect(others.map(([id]) => id)).toEqual(['u', 'a25']);
  expect(second.programs.filter((program, index) => first.programs[index] !== program).length).toBeLessThan(2);
  expect(second.results.components.a25?.metrics.utilisation?.value).toBeLessThan(
    first.results.components.a25?.metrics.utilisation?.value ?? 0,
  );
});

/** Solves a text before and after a replacement, and compares the second results with those of a newly loaded design. */
async function edited(text: string, from: string, to: string) {
  const workspace = await Workspace.create();
  await workspace.reset({ [FILE]: text });
  const send = line();
  const design = (): Architecture => workspace.read(FILE).architecture ?? expect.fail('The text has errors');
  const before = said(send(design()).received);
  await workspace.edit({ file: FILE, offset: text.indexOf(from), length: from.length, text: to });
  const after = said(send(design()).received);
  expect(after).toEqual(saidAnew(copied(design())));
  return [before.results, after.results] as const;
}

const SMALL = `region r "us-east-1" { zones: 3 }
users u { rate: 100/s }
app_server a "Shop" { in: r  replicas: 2 }
key_value_store k { in: r  engine: dynamodb }
app_server other { in: r }
flow f { u -> a -> k: read }
flow g { u -> other }
expect p99(f) < 1ms`;

test.each([
  ['a title', 'Shop', 'Store'],
  ['a new line', 'region', '\nregion'],
  ['a property on a new line', 'replicas: 2', 'replicas: 2\n  time: 3ms'],
  ['a written default', 'dynamodb', 'dynamodb  partitions: 1'],
])('the metrics of other components are reused after %s', async (_, from, to) => {
  const [before, after] = await edited(SMALL, from, to);
  expect(after.components.other?.metrics).toBe(before.components.other?.metrics);
});

test('the title of a region changes the distance to its components', async () => {
  const text = `${SMALL}\nregion far "us-east-2"\napp_server remote { in: far }\nflow h { u -> other -> remote }`;
  const [before, after] = await edited(text, 'us-east-2', 'eu-west-1');
  expect(after.flows.h?.mean?.value).toBeGreaterThan(before.flows.h?.mean?.value ?? Infinity);
});

test('a delta is rejected when its base differs from the last design', () => {
  const [one, other] = [deltaEncoder(), deltaDecoder()];
  const design = { components: [{ id: 'a' }], flows: [], catalogue: { kinds: [] } } as unknown as Architecture;
  one(design);
  expect(() => other(one(design))).toThrow('A delta');
});

/** Edits that change the design, or only positions in the text: the new text, the number of replaced characters, and the place. */
const CHANGES = [
  ...['\n', '// A remark.\n', 'app_server added { replicas: 2 }\n', 'region second { zones: 2 }\n'].map((text) => ({
    text,
    length: 0,
    where: /^/gm,
  })),
  ...['1', '2', '9'].map((text) => ({ text, length: 1, where: /\d/g })),
  { text: '', length: 2, where: /\b/g },
];

test('after any edit, the results equal those of a newly loaded design', async () => {
  const workspace = await Workspace.create();
  const texts = [readFileSync('examples/shop.arch', 'utf8'), ...CASES.flatMap(([, , wrong, right]) => [wrong, right])];
  const edit = fc.record({ at: fc.double({ min: 0, max: 0.999, noNaN: true }), change: fc.constantFrom(...CHANGES) });
  let compared = 0;
  await fc.assert(
    fc.property(fc.constantFrom(...texts), fc.array(edit, { minLength: 2, maxLength: 8 }), async (text, edits) => {
      await workspace.reset({ [FILE]: text });
      const send = line();
      for (const { at, change } of edits) {
        const now = workspace.text(FILE);
        const places = [...now.matchAll(change.where)].map(({ index }) => index);
        const offset = places[Math.floor(at * places.length)] ?? 0;
        const length = Math.min(change.length, now.length - offset);
        await workspace.edit({ file: FILE, offset, length, text: change.text });
        const { architecture } = workspace.read(FILE);
        if (!architecture) {
          await workspace.edit({ file: FILE, offset, length: change.text.length, text: now.slice(offset, offset + length) });
          continue;
        }
        const { received } = send(architecture);
        expect(received).toEqual(copied(architecture));
        expect(said(received)).toEqual(saidAnew(copied(architecture)));
        compared++;
      }
    }),
    { numRuns: runs(6, 100), seed: 6 },
  );
  expect(compared).toBeGreaterThan(2.5 * runs(6, 100));
});
