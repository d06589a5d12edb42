import { expect, test } from 'vitest';
import { findings } from '../../../catalogue/kinds/design.js';
import { accepted, DESIGN, labels } from './offers.js';

test.each([
  ['puma', 'workers: 1 threads: 5'],
  ['gunicorn', 'workers: 1'],
  ['php_fpm', 'cores: assumed 2 workers: 5'],
  ['tomcat', 'threads: 200'],
  ['nodejs', 'event_loop: on'],
  ['go', 'cores: assumed 2 event_loop: on threads: assumed 2'],
])('%s inserts a server with `%s`, which can use its cores', async (word, properties) => {
  const text = await accepted(`${word}<|>`, word);
  expect(text.replaceAll(/\s+/g, ' ')).toBe(`app_server name { replicas: 1 ${properties} }`);
  expect((await labels(`${word}<|>`)).filter((label) => label === word)).toHaveLength(1);
  const found = await findings(`${text} users u { rate: 20/s } flow f { u -> name }`);
  expect(found.filter(({ code }) => /^(?:app|component)\//.test(code))).toEqual([]);
});

test('a runtime is offered only where a component can stand', async () => {
  expect(await labels('pu<|>')).toContain('puma');
  expect(await labels(`${DESIGN}flow f { pu<|> }`)).not.toContain('puma');
});
