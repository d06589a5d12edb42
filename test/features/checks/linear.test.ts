import { expect, test } from 'vitest';
import { contextOf } from '../../../src/features/checks/context.js';
import { RULES } from '../../../src/features/checks/index.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { componentsOf, viewOf } from '../../../src/catalogue/contracts/view.js';
import type { Architecture } from '../../../src/model/index.js';
import { design } from '../../catalogue/kinds/design.js';
import { CASES } from './cases.js';
import { canBeCopied, copies } from './copies.js';
import { sampled } from '../../support/sample.js';

/** The design with lists that count how often an entry is read. */
function counting(architecture: Architecture): { readonly counted: Architecture; readonly reads: () => number } {
  let count = 0;
  const ear = <T>(list: readonly T[]): readonly T[] =>
    new Proxy(list, {
      get: (target, name) => {
        if (/^\d+$/.test(String(name))) count++;
        return Reflect.get(target, name) as unknown;
      },
    });
  const { components, connections, flows, scenarios, expectations } = architecture;
  const lists = {
    components: ear(components),
    connections: ear(connections),
    flows: ear(flows),
    scenarios: ear(scenarios),
    expectations: ear(expectations),
  };
  return { counted: { ...architecture, ...lists }, reads: () => count };
}

/** Number of list entries that a rule reads, for a design with several copies of a text. */
async function readsOf(code: string, text: string, count: number): Promise<number> {
  const rule = RULES.find((each) => each.code === code);
  if (!rule) throw new Error(`There is no ${code}`);
  const architecture = await design(await copies(text, count));
  const { counted, reads } = counting(architecture);
  const context = contextOf(counted, rule.solved ? solveArchitecture(architecture) : null);
  // Indexes that all rules share are built before the count starts.
  context.callsOf('');
  if (rule.solved) context.demanded();
  const before = reads();
  if (rule.on === null) rule.check(null, context, () => undefined);
  else for (const component of componentsOf(architecture, rule.on)) rule.check(viewOf(component), context, () => undefined);
  return reads() - before;
}

const COPIED = CASES.filter(([, , wrong]) => canBeCopied(wrong));

// A rule that reads all components for each component does four times the work for a design twice as large, and takes minutes for thousands
// of components.
test.each(sampled('copied cases', COPIED, 20))('%s: %s: the work grows linearly with the size of the design', async (code, _, wrong) => {
  expect(await readsOf(code, wrong, 10)).toBeLessThanOrEqual(2.3 * (await readsOf(code, wrong, 5)) + 5);
});
