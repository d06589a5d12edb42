import { expect, test } from 'vitest';
import { ADDED_PROPERTIES } from '../../language/references/added-properties.js';
import { design, solved, value } from '../catalogue/kinds/design.js';
import firstProperties from './first-properties.json' with { type: 'json' };

test('the properties that released kinds have got since are listed as added', async () => {
  // The file has the properties of each kind in the later build of 0.1.0.
  const released: Partial<Record<string, string>> = firstProperties;
  const unlisted = (await design('')).catalogue.kinds.flatMap(({ name: kind, properties }) => {
    const before = released[kind]?.split(' ');
    const added = properties.filter(({ name }) => before && !before.includes(name));
    return added.flatMap(({ name, declaredBy }) => (ADDED_PROPERTIES[declaredBy]?.includes(name) ? [] : `${declaredBy}.${name}`));
  });
  expect([...new Set(unlisted)]).toEqual([]);
});

test.each(['integer = 4', 'text = "four"'])('a kind of a design keeps its own property workers: %s', async (type) => {
  // M/M/1 at 50 % has a mean of 20 ms. Four workers would take about 10 ms.
  const results = await solved(`kind rails extends app_server { property workers: ${type} }
    users u { rate: 50/s } rails s { time: 10ms } flow f { u -> s }`);
  expect(value(results, 'flows.f.mean')).toBeCloseTo(0.02, 6);
});

test('a composite passes its own property of such a name to its parts', async () => {
  const results = await solved(`kind tier extends app_server { property workers: integer = 2  app_server inner { replicas: workers } }
    tier t { workers: 3 }`);
  expect(value(results, 'components.t.inner.instances')).toBe(3);
});
