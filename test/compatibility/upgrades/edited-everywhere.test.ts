// The folders of each release, with edits in every file: in the root, in the library and in the README.
import { describe, expect, test } from 'vitest';
import { README } from '../../../src/features/export/output/files.js';
import { design } from '../../features/export/design.js';
import { exportOver, recordOf, RELEASES } from './folders.js';
import { weakenings } from './weakenings.js';

const ATTRIBUTES = '* text=auto eol=lf\n';
const EDIT = /Edit \d+\./g;

const FOLDERS = RELEASES.flatMap((release) =>
  (['terraform', 'modules', 'cdk'] as const).flatMap((name) => (recordOf(release)[name] ? { release, name } : [])),
);

/** Adds a numbered comment after the chosen lines of each file that can have one. The owner also has a `.gitattributes`. */
async function edited({ release, name }: (typeof FOLDERS)[number], isChosen: (line: number, lines: number, file: string) => boolean) {
  const record = recordOf(release);
  const files = new Map(Object.entries(record[name]!));
  let count = 0;
  for (const [file, text] of files) {
    if (file.endsWith('.json')) continue;
    const lines = text.trimEnd().split('\n');
    const comment = (): string => `${file.endsWith('.ts') ? '//' : '#'} Edit ${++count}.`;
    files.set(file, `${lines.flatMap((line, index) => (isChosen(index + 1, lines.length, file) ? [line, comment()] : line)).join('\n')}\n`);
  }
  files.set('.gitattributes', (files.get('.gitattributes') ?? '') + ATTRIBUTES);
  const before = new Map(files);
  const architecture = await design(record.design, 'library.arch');
  const lost = (): string[] =>
    [...before].flatMap(([file, text]) => (text.match(EDIT) ?? []).filter((edit) => !files.get(file)?.includes(edit)));
  return { files, before, count, lost, exportAgain: (markers = false) => exportOver(files, architecture, name, { markers }) };
}

/** An own file stays as it is, and an exported one keeps the own line. */
function attributesOf(before: ReadonlyMap<string, string>): unknown {
  return before.get('.gitattributes') === ATTRIBUTES ? ATTRIBUTES : expect.stringContaining(ATTRIBUTES);
}

describe.each(FOLDERS)('The folder $name of $release', (folder) => {
  test('keeps an edit at the end of each file', async () => {
    // These exports are not judged, so their README lacks its last section.
    const { files, before, count, lost, exportAgain } = await edited(folder, (line, lines, file) => line === (file === README ? 1 : lines));
    const { exported, comparison, isWritten } = await exportAgain(true);
    expect(count).toBeGreaterThan(10);
    expect(isWritten).toBe(true);
    expect([comparison.conflicts, exported.losses, lost()]).toEqual([[], [], []]);
    // That release sent `/NAME/*` to each target, also to one whose routes name other paths.
    const closed = folder.release === '0.2' ? ['/loans has no route', '/scans has no route'] : [];
    expect([weakenings(before, files).sort(), files.get('.gitattributes')]).toEqual([closed, attributesOf(before)]);
    // Owners append their resources, so new blocks of the library belong above its last one.
    if (folder.release === RELEASES.at(-1)) expect(comparison.marked.map(({ path }) => path)).toEqual([]);
  });

  test('loses no edit where the export changes the same lines', async () => {
    // Version 0.1 stored no texts. The search for one ends at its limit in each file with many edits, so only two files get them.
    const isEdited = (file: string): boolean => folder.release !== '0.1' || /^(?:README\.md|data\.tf|lib\/data-stack\.ts)$/.test(file);
    const { files, before, lost, exportAgain } = await edited(folder, (line, _, file) => line % 7 === 0 && isEdited(file));
    expect((await exportAgain()).comparison.conflicts).not.toEqual([]);
    expect(files).toEqual(before);
    const { exported, isWritten } = await exportAgain(true);
    expect([isWritten, exported.losses, lost(), files.get('.gitattributes')]).toEqual([true, [], [], attributesOf(before)]);
  });
});
