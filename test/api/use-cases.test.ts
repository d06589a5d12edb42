import { expect, test } from 'vitest';
import { withoutInternalFields } from '../../src/model/index.js';
import { calibrate } from '../../src/api/calibrate.js';
import { checkEnvironments } from '../../src/api/check-environments.js';
import { compare, versionOf } from '../../src/api/compare/index.js';
import { importDesign } from '../../src/api/import.js';
import { open } from '../../src/api/open.js';
import { optimize } from '../../src/api/optimize.js';
import { InvalidDesign } from '../../src/api/refusal.js';
import { sweep } from '../../src/api/sweep.js';
import { reviewsJson } from '../../src/features/review/index.js';
import { withoutThreads } from '../features/optimize/threads.js';
import { workspace } from '../hosts/cli/run.js';

const DESIGN = `architecture shop
users u { rate: 5/s }
app_server api { time: 10ms  replicas: 6 }
flow f { u -> api }
expect mean(f) < 100ms
scenario peak {
  duration: 20s
  load: u * 2
  expect mean(f) < 100ms
}
`;
const SLOW = DESIGN.replace('10ms', '200ms');
const NO_FILES = { read: () => undefined, list: () => [] };
const sourceOf = (text: string, name = 'a.arch') => ({ uri: `file:///${name}`, text });
const plain = (value: object): object => JSON.parse(JSON.stringify(value)) as object;

async function printed(line: string): Promise<unknown> {
  return (await withoutThreads(() => workspace({ 'a.arch': DESIGN, 'b.arch': SLOW }).spandrel(`${line} --format json`))).json;
}

test('optimize without options gives the answer of the command', async () => {
  const { answer, text } = await optimize(sourceOf(DESIGN), NO_FILES);
  expect([answer.verdict, text]).toEqual(['cheaper', expect.not.stringContaining('replicas: 6')]);
  expect(await printed('optimize a.arch')).toMatchObject(plain(answer));
});

test('sweep in one thread gives the points of the command', async () => {
  const swept = await sweep(sourceOf(DESIGN), NO_FILES, { vary: ['api.replicas=1,2'], scenario: 'peak' });
  expect(swept.points).toHaveLength(2);
  expect(await printed('sweep a.arch --vary api.replicas=1,2 --scenario peak')).toMatchObject(plain(swept));
});

test('compare in one thread gives the review of the command', { tags: 'release' }, async () => {
  const [before, after] = [versionOf(await open(sourceOf(DESIGN))), versionOf(await open(sourceOf(SLOW, 'b.arch')))];
  const { review } = await compare(before, after, { scenarios: true, file: 'b.arch', label: (uri) => uri.slice('file:///'.length) });
  expect(review.comparison?.simulated).toEqual(['peak']);
  expect(await printed('diff a.arch b.arch --simulate')).toEqual(plain(withoutInternalFields(reviewsJson([review]))));
});

test('a wrong request is refused before the work starts', async () => {
  const measurements = () => expect.unreachable();
  await expect(calibrate(sourceOf(DESIGN), NO_FILES, { keep: ['apo'], measurements })).rejects.toMatchObject({ option: 'keep' });
  await expect(optimize(sourceOf(DESIGN), NO_FILES, { keep: ['apo'] })).rejects.toThrow('did you mean api?');
  await expect(optimize(sourceOf(DESIGN), NO_FILES, { headroom: NaN })).rejects.toMatchObject({ option: 'headroom' });
  await expect(optimize(sourceOf('app_server {'), NO_FILES)).rejects.toThrow(InvalidDesign);
});

test('an unknown environment is refused, unless the request is about several designs', async () => {
  const source = { ...sourceOf(DESIGN), variant: { environment: 'staging' } };
  await expect(checkEnvironments(source, NO_FILES, {}, () => null)).rejects.toThrow('staging');
  expect(await checkEnvironments(source, NO_FILES, { skipsUnknownNames: true }, () => null)).toMatchObject({ environments: [] });
});

test('an import needs no file system', () => {
  const kind = (path: string) => (path === 'compose.yaml' ? 'file' : null);
  const disk = { kind, list: () => [], chunks: () => ['services:\n  c:\n    image: redis\n'] };
  expect(importDesign({ paths: ['compose.yaml'], design: '-' }, { disk })).toMatchObject({ text: expect.stringContaining('cache c') });
});
