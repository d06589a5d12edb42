import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compiledOf } from '../../../../src/analysis/compile/compile.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import type { Architecture } from '../../../../src/model/index.js';
import { Workspace } from '../../../language/workspace/workspace.js';
import { freshModuleLoader } from '../../../support/fresh-module.js';

const loadAnalysis = await freshModuleLoader<{ solveArchitecture: typeof solveArchitecture }>('src/analysis/judge/solve.ts');

const FILE = 'main.arch';

/** Successive edits of the example: values, unused properties, parts of flows, names. Some undo earlier ones. */
const EDITS: readonly (readonly [from: string, to: string])[] = [
  ['replicas: 20', 'replicas: 21'],
  ['  invalid: 1%\n', ''],
  ['time: 2ms', 'time: 3ms  mttr: 5m'],
  ['    on miss -> orders: read // cache-aside\n', ''],
  ['replicas: 21', 'replicas: 20'],
  ['  30% { api -> product_cache: write } // the last item is sold: invalidate its page in the cache\n', ''],
  ['  api -> orders: write\n', ''],
  ['ttl: 30m', 'ttl: 10m'],
  ['shoppers -> names -> balancer -> web -> api\n  api -> product_cache: read\n', 'shoppers -> names -> balancer -> web -> api\n'],
  ['time: 3ms  mttr: 5m', 'time: 2ms'],
  ['cache product_cache', 'function resize { in: virginia  provisioned: 4 }\ncache product_cache'],
  ['  parallel {\n', '  api -> resize\n  parallel {\n'],
  ['rate: 12k/s', 'rate: 9k/s'],
  ['expect cost() < $38k/mo', 'expect cost() < $9k/mo'],
  ['  api -> resize\n', ''],
];

/** Solves a text in a new workspace and with a freshly loaded solver, which share no state with earlier runs. */
async function anew(text: string): Promise<RunResults> {
  const workspace = await Workspace.create();
  await workspace.reset({ [FILE]: text });
  return loadAnalysis().solveArchitecture(read(workspace));
}

function read(workspace: Workspace): Architecture {
  const { architecture } = workspace.read(FILE);
  if (!architecture) throw new Error('The design is not accepted');
  return architecture;
}

async function replace(workspace: Workspace, from: string, to: string): Promise<void> {
  const offset = workspace.text(FILE).indexOf(from);
  if (offset < 0) throw new Error(`There is no ${from}`);
  await workspace.edit({ file: FILE, offset, length: from.length, text: to });
}

async function shop(): Promise<Workspace> {
  const workspace = await Workspace.create();
  await workspace.reset({ [FILE]: readFileSync('examples/shop.arch', 'utf8') });
  return workspace;
}

test('the solver gives exactly the same results after a series of edits as for a newly loaded design', { tags: 'release' }, async () => {
  const workspace = await shop();
  solveArchitecture(read(workspace));
  let kept = 0;
  for (const [index, [from, to]] of EDITS.entries()) {
    const before = new Set(read(workspace).components);
    await replace(workspace, from, to);
    const design = read(workspace);
    kept += design.components.filter((component) => before.has(component)).length;
    const results = solveArchitecture(design);
    if (index % 4 === 2) expect(results, `${from} → ${to}`).toEqual(await anew(workspace.text(FILE)));
  }
  // Most components must be reused between edits. Otherwise this test does not cover incremental results.
  expect(kept).toBeGreaterThan(7 * EDITS.length);
});

test('two designs with common components get separate notes about unused properties', { tags: 'release' }, async () => {
  const workspace = await shop();
  await replace(workspace, 'time: 2ms', 'time: 2ms  mttr: 5m');
  const [first, text] = [read(workspace), workspace.text(FILE)];
  compiledOf(first);
  await replace(workspace, 'rate: 12k/s', 'rate: 9k/s');
  const second = read(workspace);
  compiledOf(second);
  // Some properties, such as the storage of the database, are read only when the metrics are computed.
  const results = solveArchitecture(first);
  expect(results).toEqual(await anew(text));
  expect(results.notes.join('\n')).toContain('web (`mttr`)');
  expect(solveArchitecture(second)).toEqual(await anew(workspace.text(FILE)));
});

test('an edit of the callee of a queue consumer changes the lag of the queue', async () => {
  const workspace = await Workspace.create();
  await workspace.reset({
    [FILE]: `users u { rate: 500/s } message_queue q { partitions: 6 } worker w { replicas: 6  time: 5ms }
    app_server mail { replicas: 20  time: 20ms } flow f { u -> q: publish  q ~> w -> mail }`,
  });
  const slope = (): number => solveArchitecture(read(workspace)).components.q?.metrics.lag_slope?.value ?? NaN;
  expect(slope()).toBeCloseTo(260, 6);
  await replace(workspace, 'time: 20ms', 'time: 25ms');
  expect(slope()).toBeCloseTo(300, 6);
});
