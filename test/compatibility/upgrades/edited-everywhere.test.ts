// The folders of each release, with edits in every file: in the root, in the library and in the README.
import { expect, test } from 'vitest';
import { design } from '../../features/export/design.js';
import { exportOver, listFolders, recordOf } from './folders.js';

const EDIT = /Edit \d+\./g;

const FOLDERS = listFolders('terraform', 'modules', 'flat', 'cdk').filter(({ record }) => !record.startsWith('portal/'));

/** Adds a numbered comment after every seventh line of a file, and after its last one. */
function withComments(file: string, text: string): string {
  const lines = text.trimEnd().split('\n');
  const isChosen = (index: number): boolean => index % 7 === 6 || index === lines.length - 1;
  const mark = file.endsWith('.ts') ? '//' : '#';
  return `${lines.flatMap((line, index) => (isChosen(index) ? [line, `${mark} Edit ${index}.`] : line)).join('\n')}\n`;
}

test.each(FOLDERS)('The folder $name of $record loses no edit where the export changes the same lines', async ({ record, name }) => {
  const stored = recordOf(record);
  // Version 0.1 stored no texts. The search for one ends at its limit in each file with many edits, so only two files get them.
  const edited = record === '0.1' ? /^(?:README\.md|data\.tf|lib\/data-stack\.ts)$/ : /(?<!\.json)$/;
  const before = new Map(Object.entries(stored[name]!).map(([file, text]) => [file, edited.test(file) ? withComments(file, text) : text]));
  const files = new Map(before);
  const architecture = await design(stored.design, 'library.arch');
  expect((await exportOver(files, architecture, name)).comparison.conflicts).not.toEqual([]);
  expect(files).toEqual(before);
  const { exported, isWritten } = await exportOver(files, architecture, name, { markers: true });
  const lost = [...before].flatMap(([file, text]) => (text.match(EDIT) ?? []).filter((edit) => !files.get(file)?.includes(edit)));
  expect([isWritten, exported.losses, lost]).toEqual([true, [], []]);
});
