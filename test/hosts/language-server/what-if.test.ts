import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { applyEdits, createArchServices, loadArchitecture } from '../../../language/index.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { graphOf } from '../../../src/features/diagram/index.js';
import type { Architecture, Variant } from '../../../src/model/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { scaled } from '../../../src/features/what-if/controls.js';
import { summaryOf } from '../../../src/features/what-if/summary.js';
import { FACTORS, NO_CHANGES, type Outcome, type WhatIf, type WhatIfAnswer } from '../../../src/features/what-if/values.js';
import { CHOOSE_ENVIRONMENT } from '../../../src/protocol/environments.js';
import { DIAGRAM, WHAT_IF, WHAT_IF_EDIT, type DiagramResult, type EditResult } from '../../../src/protocol/designs.js';
import { serverInProcess } from './in-process.js';

const DESIGN = `let peak = 2x
let work = 10ms
let base = 5/s * peak
region home "us-east-1" {
  zones: 2
  app_server api "API" { replicas: 2  time: work  concurrency: 1 }
  sql_database db { time: 2ms }
}
users buyers { rate: base + 10/s }
users staff { count: 3  think: 5s }
flow buy { buyers -> api -> db: read }
flow audit { staff -> db: read }
expect utilisation(api) < 32%
expect p99(buy) < 50 * work
expect availability(buy) >= 99%
expect cost() < $90k/mo
environment staging {
  work = 20ms
}
`;

const SHOP = readFileSync('examples/shop.arch', 'utf8');

let server: Awaited<ReturnType<typeof serverInProcess>>;
let files = 0;
beforeAll(async () => {
  server = await serverInProcess({});
  await server.configure({ background: false });
});
afterAll(() => server.connection.sendRequest('shutdown'));

async function open(text: string) {
  const uri = `file:///what-if-${++files}/main.arch`;
  await server.write(uri, text);
  const ask = (values: Partial<WhatIf>, refines = false): Promise<WhatIfAnswer> =>
    server.connection.sendRequest(WHAT_IF, { uri, values: { ...NO_CHANGES, ...values }, revision: null, refines });
  const edit = (values: Partial<WhatIf>, target: string): Promise<EditResult> =>
    server.connection.sendRequest(WHAT_IF_EDIT, { uri, values: { ...NO_CHANGES, ...values }, target });
  return {
    uri,
    ask,
    edit,
    /** The outcome after all work that changes it. */
    settle: async (values: Partial<WhatIf>): Promise<Outcome> => {
      for (;;) {
        const { outcome, error } = await ask(values, true);
        if (!outcome) throw new Error(error ?? '');
        if (outcome.pending === null || outcome.pending === 'positions') return outcome;
      }
    },
    written: async (values: Partial<WhatIf>, target: string): Promise<string> => {
      const result = await edit(values, target);
      if (!result.ok) throw new Error(result.error);
      return applyEdits(text, result.edit.changes?.[uri] ?? []);
    },
  };
}

const services = createArchServices({ library: LIBRARY });
async function read(uri: string, text: string, variant: Variant = {}): Promise<Architecture> {
  const { architecture, findings } = await loadArchitecture(services, { uri, text, variant });
  if (!architecture) throw new Error(findings.map(({ message }) => message).join('\n'));
  return architecture;
}

const FAIL_DB = { component: 'db', zone: null, slowdown: null };

describe('what-if', () => {
  test('Apply writes a file with the metrics of the what-if, and keeps its calculations', async () => {
    const { uri, ask, written } = await open(DESIGN);
    const values = { load: 1.5, constants: [['peak', '4x']], sizes: [['api.replicas', '3']] } as const;
    const { outcome } = await ask(values);
    const text = await written(values, 'design');
    expect(text).toBe(
      DESIGN.replace('peak = 2x', 'peak = 4x')
        .replace('replicas: 2', 'replicas: 3')
        .replace('base + 10/s', '(base + 10/s) * 1.5')
        .replace('count: 3', 'count: 5'),
    );
    const architecture = await read(uri, text);
    const results = solveArchitecture(architecture);
    expect(outcome?.changed).toEqual(summaryOf(architecture, results));
    expect(outcome?.graph).toEqual(graphOf(architecture, { results, findings: [], view: null }));
    // 45 requests a second of 10 ms on three replicas, and 20 on two.
    expect([outcome?.file, outcome?.changed].map((each) => each?.objectives[0]?.value)).toEqual(['10%', '15%']);
    expect(outcome?.changed.constants).toEqual([['base', '20/s']]);
  });

  test('Apply in an environment changes only that environment', async () => {
    const { uri, ask, written } = await open(DESIGN);
    await server.connection.sendRequest(CHOOSE_ENVIRONMENT, { environment: 'staging' });
    const values = {
      load: 2,
      constants: [
        ['peak', '4x'],
        ['work', '5ms'],
      ],
      sizes: [['api.replicas', '3']],
    } as const;
    const [{ outcome }, text] = [await ask(values), await written(values, 'design')];
    await server.connection.sendRequest(CHOOSE_ENVIRONMENT, { environment: null });
    expect(text.split('environment')[0]).toBe(DESIGN.split('environment')[0]);
    const architecture = await read(uri, text, { environment: 'staging' });
    expect(outcome?.changed).toEqual(summaryOf(architecture, solveArchitecture(architecture)));
    expect(outcome?.changed.objectives[0]?.value).toBe('10%');
  });

  test('reads and changes the unsaved text of an imported file', async () => {
    const part = `file:///what-if-${files + 1}/part.arch`;
    await server.write(part, 'let work = 10ms\napp_server api { replicas: 2  time: work  concurrency: 1 }');
    const { ask, edit } = await open('import "./part.arch"\nusers u { rate: 20/s }\nu -> api\nexpect utilisation(api) < 50%');
    const values = { constants: [['work', '40ms']], sizes: [['api.replicas', '4']] } as const;
    expect((await ask(values)).outcome?.changed.objectives[0]?.value).toBe('20%');
    const result = await edit(values, 'design');
    expect(result.ok && Object.keys(result.edit.changes ?? {})).toEqual([part]);
  });

  test('the saved scenario parses, and its run gives the verdicts of the what-if', async () => {
    const { uri, ask, settle, written } = await open(DESIGN);
    const values = { load: 0.5, faults: [FAIL_DB, { component: 'home', zone: 2, slowdown: 3 }] };
    // The solver ignores faults, so it judges only the cost.
    expect((await ask(values)).outcome?.changed.objectives.map(({ verdict }) => verdict)).toEqual([
      'unknown',
      'unknown',
      'unknown',
      'holds',
    ]);
    const { changed, graph, origin } = await settle(values);
    const text = await written(values, 'scenario');
    expect(text.slice(DESIGN.length)).toBe(`
scenario db_fails "db fails, zone 2 of us-east-1 is 3x slower and the load is 0.5x" {
  load: buyers * 0.5
  duration: 60s
  at 0s: surge staff to 0.5x
  at 0s: fail db
  at 0s: slow home.zone(2) by 3x
  expect utilisation(api) < 32%
  expect p99(buy) < 50 * work
  expect availability(buy) >= 99%
}
`);
    const run = verdictsOf(await read(uri, text), { simulate: 'all', scenario: 'db_fails' });
    expect(run.notes.filter((note) => note.includes('no effect'))).toEqual([]);
    expect(changed.objectives.slice(0, 3).map(({ verdict }) => verdict)).toEqual(
      run.expectations.map(({ passed }) => (passed === null ? 'unknown' : passed ? 'holds' : 'fails')),
    );
    expect(changed.objectives[2]).toMatchObject({ verdict: 'fails', accuracy: 'simulated' });
    expect(graph?.nodes.find(({ id }) => id === 'api')?.measured.utilisation).toBe(run.components.api?.metrics.utilisation?.value);
    expect(graph?.nodes.find(({ id }) => id === 'db')?.badges[0]?.text).toBe('down');
    expect(origin).toMatch(/^Simulated/);
  });

  test('a slow zone slows its machines, and a slow region all of them', async () => {
    const { settle } = await open(DESIGN.replace(/^expect.*\n/gm, ''));
    const busy = async (zone: number | null): Promise<number> =>
      (await settle({ faults: [{ component: 'home', zone, slowdown: 3 }] })).graph?.nodes.find(({ id }) => id === 'api')?.heat ?? 0;
    const [one, all] = [await busy(1), await busy(null)];
    expect(all).toBeCloseTo(0.3, 1);
    expect(one).toBeGreaterThan(0.14);
    expect(one).toBeLessThan(0.24);
  });

  test('a slow network link multiplies the time of a transfer', async () => {
    const { settle } = await open(`users u { rate: 5/s  payload: 100KB }
app_server api { time: constant(1ms)  concurrency: 50 }
network_link line { between: [u, api]  bandwidth: 100Mbps }
flow f { u -> api }
expect mean(f) < 18ms
`);
    const verdicts = async (faults: WhatIf['faults']): Promise<unknown> =>
      (await settle({ faults })).changed.objectives.map(({ verdict }) => verdict);
    // A transfer takes 8 ms.
    expect(await verdicts([])).toEqual(['holds']);
    expect(await verdicts([{ component: 'line', zone: null, slowdown: 3 }])).toEqual(['fails']);
  });

  test('the limit is the first position of the slider at which an expectation fails', async () => {
    const { ask, settle } = await open(DESIGN);
    // The utilisation is 10 % at the written load.
    expect((await settle({})).limit).toEqual({ load: 3.5, text: 'From 3.5x, utilisation(api) < 32% fails (solved).' });
    const verdict = async (load = 0): Promise<unknown> => (await ask({ load })).outcome?.changed.objectives[0]?.verdict;
    expect([await verdict(FACTORS[FACTORS.indexOf(3.5) - 1]), await verdict(3.5)]).toEqual(['holds', 'fails']);
    expect((await settle({ sizes: [['api.replicas', '4']] })).limit?.load).toBe(7);
  });

  test('a verdict that formulas do not settle is unknown until it is simulated', { tags: 'release' }, async () => {
    await server.configure({ background: true });
    const { ask, settle } = await open(
      'users u { rate: 10/s  shape: steps(every: 10s, factors: [1x, 3x]) }\napp_server a { time: 10ms  concurrency: 1 }\nu -> a\nexpect mean(default) < 20ms',
    );
    const [before, after] = [(await ask({ load: 2 })).outcome, await settle({ load: 2 })];
    const last = (await ask({ load: 2 }, true)).outcome;
    await server.configure({ background: false });
    expect(before?.changed.objectives[0]?.verdict).toBe('unknown');
    expect(after.changed.objectives[0]?.accuracy).toBe('simulated');
    expect([after.pending, last?.pending]).toEqual(['positions', null]);
  });

  test('a value with an error is named and never written', async () => {
    const { ask, edit } = await open(DESIGN);
    const values = { constants: [['work', '3 apples']] } as const;
    expect(await ask(values)).toMatchObject({
      outcome: null,
      values,
      error: expect.stringMatching(/^These values give an error in line 2: /) as string,
    });
    expect(await edit(values, 'design')).toMatchObject({ ok: false });
  });

  test('follows an edit of the file: it names the values that do not apply, and waits during errors', async () => {
    const { uri, ask } = await open(DESIGN);
    const values = {
      load: 2,
      constants: [['peak', '4x']],
      sizes: [['api.replicas', '3']],
      faults: [{ ...FAIL_DB, component: 'buyers', slowdown: 2 }],
    } as const;
    const before = await ask(values);
    expect(before.dropped).toEqual(['“slow buyers by 2x” has no effect in the model.']);
    await server.write(uri, `${DESIGN} {`);
    expect(await ask(before.values)).toMatchObject({ outcome: null, values: before.values, revision: null });
    await server.write(uri, DESIGN.replaceAll('peak', 'top').replace('replicas: 2', 'replicas: 3'));
    const after = await ask(before.values);
    expect(after).toMatchObject({ values: { ...NO_CHANGES, load: 2 }, dropped: ['The file has no constant peak any more.'] });
    expect(after.revision).not.toBe(before.revision);
  });

  test('the bill adds up to the total of the diagram', async () => {
    const { uri, ask } = await open(SHOP);
    const { bill = [], cost } = (await ask({})).outcome?.file ?? {};
    expect(bill.reduce((sum, item) => sum + (item.cost.value ?? NaN), 0)).toBeCloseTo(cost?.value ?? NaN, 2);
    expect(bill[0]?.lines.length).toBeGreaterThan(1);
    expect((await server.connection.sendRequest<DiagramResult>(DIAGRAM, { uri, view: null })).cost).toBe(cost?.text);
  });

  test('a total that rests on assumptions has a question mark', async () => {
    const { uri, ask } = await open(`defaults: assumed\n${DESIGN}`);
    const { cost } = await server.connection.sendRequest<DiagramResult>(DIAGRAM, { uri, view: null });
    expect([cost, (await ask({})).outcome?.file.cost.text]).toEqual([expect.stringMatching(/^\$[\d,.]+\/mo\?$/), cost]);
  });

  test('steppers offer sizes that the search for the cheapest design leaves out', async () => {
    const sizes = [
      ['api.scaling.min', '9'],
      ['product_cache.capacity', '1GiB'],
      ['orders.replication_factor', '1'],
    ] as const;
    const text = await (await open(SHOP)).written({ sizes }, 'design');
    expect(text.split('\n').filter((line, index) => line !== SHOP.split('\n')[index])).toEqual([
      '  scaling: { min: 9, max: 60, target: 60%, delay: 90s }',
      '  capacity: 1GiB',
      '  replication_factor: 1',
    ]);
  });

  test('each position of a constant is a valid value', async () => {
    const lets = ['1.0x', '99.9%', '40%', '2', '10M', '$0.09 per GB', '2 per user', '2 * 400k', '20:00', 'exponential(5ms)', '0'];
    const { uri, ask } = await open(`${lets.map((value, index) => `let c${index} = ${value}\n`).join('')}app_server api`);
    const constants = (await ask({})).controls?.constants ?? [];
    expect(constants.map(({ stops }) => [stops[0], stops.at(-1)])).toEqual([
      ['0.1x', '10x'],
      ['99%', '99.99%'],
      ['4%', '100%'],
      ['1', '20'],
      ['1M', '100M'],
      ['$0.009 per GB', '$0.9 per GB'],
      ['0.2 per user', '20 per user'],
      ['ceil((2 * 400k) * 0.1)', 'ceil((2 * 400k) * 10)'],
      ...Array.from({ length: 3 }, () => [undefined, undefined]),
    ]);
    for (const { written, stops } of constants.slice(0, 8)) expect(stops).toContain(written);
    await read(
      uri,
      constants
        .flatMap(({ stops }) => stops)
        .map((value, index) => `let c${index} = ${value}\n`)
        .join(''),
    );
    expect(scaled('12k/s', 1.1, false)).toBe('13.2k/s');
  });
});
