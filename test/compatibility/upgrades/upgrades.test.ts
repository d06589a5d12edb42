// The folders of each release for AWS, with the edits and the files of their owners. `test/export-tools/` plans and synthesises them.
import { describe, expect, test } from 'vitest';
import type { ExportedStore } from '../../../src/catalogue/plan-parts/exported-stores.js';
import { MANIFEST } from '../../../src/features/export/index.js';
import { exportOver, listFolders } from './folders.js';
import { openOwnedFolder, OWN_FILES, upgradeAsOwner } from './owner-edits.js';

/** The stores in the manifest of a folder, with the settings whose change replaces them. */
function storesIn(files: ReadonlyMap<string, string>): string[] {
  const { stores = [] } = JSON.parse(files.get(MANIFEST)!).kept as { stores?: ExportedStore[] };
  return stores.map(({ key, type, region, removed, settings }) => JSON.stringify([key, type, region, removed, settings.databaseName]));
}

describe.each(listFolders('terraform', 'modules', 'flat', 'cdk'))('The folder $name of $record', ({ record, name }) => {
  test('keeps its stores, the own files, and each edit in its place or in a conflict', async () => {
    const { files, edits, architecture } = await openOwnedFolder(record, name);
    const before = new Map(files);
    const { exported, comparison, isWritten } = await upgradeAsOwner(files, architecture, name);
    expect([exported.losses, comparison.conflicts, isWritten]).toEqual([[], [], true]);
    expect(storesIn(files)).toEqual(expect.arrayContaining(storesIn(before)));
    const written = new Map([...before, ...comparison.write.map(({ path, text }) => [path, text] as const)]);
    expect(edits.length).toBeGreaterThan(1);
    for (const [file, text] of edits) expect(written.get(file)).toContain(text);
    for (const [file, text] of Object.entries(OWN_FILES[name]!)) expect(files.get(file)).toBe(text);
    // A remaining file of the old export would declare a resource twice.
    expect(comparison.stale.filter(({ path }) => path.endsWith('.tf'))).toEqual([]);
    const second = await exportOver(files, architecture, name);
    expect(second.exported.migrated).toBeUndefined();
    expect(second.comparison).toMatchObject({ write: [], conflicts: [] });
  });
});
