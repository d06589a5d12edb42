import { expect, test } from 'vitest';
import { ADDED_PROPERTIES } from '../../language/references/added-properties.js';
import { design, solved, value } from '../catalogue/kinds/design.js';
import { RELEASES } from './releases.js';

test('the properties that released kinds have got since are listed as added', async () => {
  const released = RELEASES.find(({ release }) => release === '0.1-e3e60a75')!.surface.kinds;
  const unlisted = (await design('')).catalogue.kinds.flatMap(({ name: kind, properties }) => {
    const before = released.find(({ name }) => name === kind)?.properties;
    const added = properties.filter(({ name }) => before && !(name in before));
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
