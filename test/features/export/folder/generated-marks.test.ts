import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { exportOver } from '../../../compatibility/upgrades/folders.js';
import { design } from '../design.js';

const SHOP = 'app_server api { image: "shop/api:1" }\nsql_database db\napi -> db\n';
const OWN = '* text=auto eol=lf\n';

/** The paths that Git reads as generated. */
function folded(files: ReadonlyMap<string, string>): string[] {
  const cwd = mkdtempSync(path.join(os.tmpdir(), 'marks-'));
  writeFileSync(path.join(cwd, '.gitattributes'), files.get('.gitattributes')!);
  execFileSync('git', ['init', '-q'], { cwd });
  const lines = execFileSync('git', ['check-attr', 'linguist-generated', '--', ...files.keys()], { cwd, encoding: 'utf8' });
  return lines.match(/^\S+(?=: linguist-generated: set$)/gm) ?? [];
}

describe.each([
  ['terraform', 'modules/audit/main.tf'],
  ['cdk', 'lib/constructs/audit.ts'],
] as const)('A folder of %s', (tool, own) => {
  test('folds its library and its manifest, and no file of the design', async () => {
    const files = new Map<string, string>();
    const { exported } = await exportOver(files, await design(SHOP), tool);
    const library = exported.files.flatMap((file) => (file.isLibrary ? file.path : []));
    expect(library.length).toBeGreaterThan(10);
    expect(folded(files).sort()).toEqual([...library, ...(tool === 'terraform' ? ['unexposed.tf'] : []), '.spandrel.json'].sort());
  });

  test('folds no file of its owner beside the library', async () => {
    const files = new Map<string, string>([[own, '# Mine\n']]);
    await exportOver(files, await design(SHOP), tool);
    expect(files.get(own)).toBe('# Mine\n');
    expect(folded(files)).not.toContain(own);
  });

  test.each([false, true])('leaves the `.gitattributes` of its owner alone (force: %s)', async (force) => {
    const files = new Map([['.gitattributes', OWN]]);
    const first = await exportOver(files, await design(SHOP), tool, { force });
    expect([first.isWritten, files.get('.gitattributes')]).toEqual([true, OWN]);
    expect(first.exported.notes.join()).toContain('.gitattributes: This file is yours');
    files.set('.gitattributes', `${OWN}/.spandrel.json linguist-generated\n`);
    const second = await exportOver(files, await design(SHOP), tool, { force });
    expect([second.comparison.write, second.exported.notes.join().includes('.gitattributes')]).toEqual([[], false]);
  });

  test('merges the lines that its owner adds', async () => {
    const files = new Map<string, string>();
    await exportOver(files, await design(SHOP), tool);
    files.set('.gitattributes', `${OWN}${files.get('.gitattributes')}*.png binary\n`);
    const { comparison } = await exportOver(files, await design(`${SHOP}block_storage disk\nmessage_queue jobs { engine: sqs }`), tool);
    expect(comparison.merged).toEqual(['.gitattributes']);
    expect(files.get('.gitattributes')).toMatch(/^\* text=auto[\s\S]*queue[\s\S]*\*\.png binary\n$/);
  });
});
