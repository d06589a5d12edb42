import { expect, test } from 'vitest';
import { draw, load, verdicts } from '../../src/hosts/library/index.js';
import { workspace } from '../hosts/cli/run.js';

const QUEUE = 'architecture queue\nusers u { rate: 50/s }\napp_server a { time: 10ms }\nflow f { u -> a }\nexpect mean(f) < 40ms\n';

test.each([
  ['', {}],
  [' --flow f --sequence', { flow: 'f', sequence: true }],
])('diagram --theme dark%s draws the picture of the library', async (flags, options) => {
  const design = await load(QUEUE);
  const { out } = await workspace({ 'a.arch': QUEUE }).spandrel(`diagram a.arch -o - --no-source --theme dark${flags}`);
  expect(out).toBe(await draw(design, { ...options, theme: 'dark' }));
  expect(out).not.toBe(await draw(design, options));
});

test('solve --seed gives the verdicts of the library', async () => {
  const design = await load(QUEUE);
  const meanWith = (seed: number) => verdicts(design, { simulate: 'all', seed }).expectations[0]?.value;
  const { json } = await workspace({ 'a.arch': QUEUE }).spandrel('solve a.arch --confirm --seed 7 --format json');
  expect(json).toMatchObject({ expectations: [{ value: meanWith(7) }] });
  expect(meanWith(7)).not.toBe(meanWith(1));
});
