import { expect, test } from 'vitest';
import type { SensitiveSetting } from '../../../../src/catalogue/plan-parts/note.js';
import { exportArchitecture, type Decisions, type Exported } from '../../../../src/features/export/index.js';
import { withRefusals } from '../../../../src/features/export/judgement/refusals.js';
import { design } from '../design.js';
import { manifestOf } from '../manifest.js';

const LOCK: SensitiveSetting = { name: 'lock', value: 30, effect: 'lock' };
const EXPIRATION: SensitiveSetting = { name: 'expiration', value: 7, effect: 'deletion', harmlessIf: 'raised' };

/** Exports a design whose last component builds a setting, after an earlier export. */
async function exportWith(text: string, sensitive: SensitiveSetting | null, last?: Exported, decisions: Decisions = {}): Promise<Exported> {
  const architecture = await design(text);
  const previous = last ? manifestOf(last) : null;
  const notes = sensitive ? [{ component: architecture.components.at(-1)!.id, message: 'It changes.', sensitive }] : [];
  const exported = exportArchitecture(architecture, 'terraform', previous);
  return withRefusals(exported, { design: architecture, notes, protections: [], previous, decisions });
}

const FILES = 'object_storage files';
const askedIn = ({ refusals, losses }: Exported): string[] => [...refusals.map(({ type }) => type), ...losses.map(() => 'loss')];

test.each<[string, SensitiveSetting | null, SensitiveSetting, string[]]>([
  ['a new lock', null, LOCK, ['change']],
  ['the same lock', LOCK, LOCK, []],
  ['another lock', LOCK, { ...LOCK, value: 60 }, ['change']],
  ['a new expiration', null, EXPIRATION, ['loss']],
  ['a later expiration', EXPIRATION, { ...EXPIRATION, value: 30 }, []],
  ['an earlier expiration', EXPIRATION, { ...EXPIRATION, value: 1 }, ['loss']],
  ['the value of a folder without a record', null, { ...LOCK, unrecorded: 30 }, []],
])('A folder asks about %s', async (_, before, after, expected) => {
  expect(askedIn(await exportWith(FILES, after, await exportWith(FILES, before)))).toEqual(expected);
});

test('A new folder, a new component and one that was never deployed need no consent', async () => {
  const first = await exportWith(FILES, null);
  expect(askedIn(await exportWith(FILES, LOCK))).toEqual([]);
  expect(askedIn(await exportWith(`${FILES}\nobject_storage archive`, LOCK, first))).toEqual([]);
  expect(askedIn(await exportWith(FILES, LOCK, first, { notDeployed: ['files'] }))).toEqual([]);
});

test('Consent needs the option of its type, is shown once, and outlasts a rename', async () => {
  const first = await exportWith(FILES, null);
  expect(askedIn(await exportWith(FILES, EXPIRATION, first, { acceptChange: ['files'] }))).toEqual(['loss']);
  expect(askedIn(await exportWith(FILES, LOCK, first, { acceptLoss: ['files'] }))).toEqual(['change']);
  const accepted = await exportWith(FILES, LOCK, first, { acceptChange: ['files'] });
  const renamed = await exportWith('object_storage documents', LOCK, accepted);
  expect([askedIn(accepted), askedIn(renamed)]).toEqual([[], []]);
  expect([accepted, renamed].map(({ notes }) => notes.filter((note) => note.endsWith('is accepted.')).length)).toEqual([1, 0]);
});

test('A deletion that is written without consent stays a loss', async () => {
  const written = await exportWith(FILES, EXPIRATION, await exportWith(FILES, null));
  expect(askedIn(await exportWith(FILES, EXPIRATION, written))).toEqual(['loss']);
});
