import { expect, test } from 'vitest';
import { open } from '../../../src/api/open.js';
import { scorecard } from '../../../src/api/scorecard.js';
import { solve } from '../../../src/api/solve.js';
import { verdictsOfRuns } from '../../../src/api/verdicts-of-runs.js';
import { withStore } from '../../support/store.js';
import { compared, row } from './compared.js';
import { DECISIONS } from './decisions.js';

const ORDERS = {
  compute: { expectation: { best: [0] }, cost: { reason: 'overloaded' } },
  // The first option writes to a disk, with operations of an unstated size.
  capture: {
    expectation: { ahead: 0, measure: { property: 'operation_size' } },
    'load-limit': { best: [2] },
    scenario: { ahead: 0, measure: { property: 'operation_size' } },
    completion: { best: [2, 3] },
  },
  sync: { latency: { reason: 'defers' }, completion: { type: 'same' }, cost: { type: 'same' } },
  workflow: { latency: { type: 'depends' }, 'load-limit': { type: 'depends' }, cost: { best: [0] }, 'error-budget': { best: [0] } },
  disks: { cost: { best: [3] } },
};

for (const decision of Object.keys(ORDERS) as (keyof typeof ORDERS)[])
  test(`the cells of ${decision} are those of solve and report`, { tags: decision === 'workflow' ? [] : 'release' }, () =>
    withStore(async () => {
      const comparison = await compared(DECISIONS[decision], {}, {});
      expect(Object.fromEntries(comparison.rows.map(({ type, order }) => [type, order]))).toMatchObject(ORDERS[decision]);
      for (const [option, [name, text]] of Object.entries(DECISIONS[decision]).entries()) {
        const { architecture } = await open({ uri: `file:///${name}.arch`, text });
        if (!architecture) throw new Error(`${name} has errors`);
        const solved = solve(architecture);
        const [steady] = await verdictsOfRuns(solved, { simulate: 'undecided' });
        const card = await scorecard(solved);
        const cells = (type: string) => comparison.rows.filter((each) => each.type === type).map((each) => each.cells[option]);
        expect(cells('expectation')).toMatchObject(steady?.expectations.map((result) => ({ result })) ?? []);
        expect(cells('scenario')).toMatchObject(card.scenarios.flatMap(({ expectations }) => expectations.map((result) => ({ result }))));
        expect(cells('cost')).toMatchObject([{ metric: steady?.whole.cost }]);
        for (const cell of cells('latency')) expect(cell).toMatchObject({ metric: Object.values(steady?.flows ?? {})[0]?.p99 });
        expect(cells('error-budget')).toMatchObject(card.errorBudget.map((budget) => ({ budget })));
        expect(row(comparison, 'load-limit').cells[option]).toMatchObject({ limit: { load: card.lines[0]?.figures[0]?.figure.value } });
      }
    }),
  );

test('sizing adds machines until a simulation agrees', { tags: 'release', timeout: 180_000 }, async () => {
  const comparison = await withStore(() => compared(DECISIONS.compute, { size: true }, {}));
  expect(comparison.options[1]).toMatchObject({ overloads: [], edits: [{ property: 'replicas', from: '4' }] });
  expect(row(comparison, 'expectation', 1).cells[1]).toMatchObject({ result: { passed: true, engine: 'simulator' } });
  expect(row(comparison, 'cost').order).toEqual({ type: 'leads', best: [1] });
});
