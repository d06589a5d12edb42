// The states of a folder in which a loss of data could go unnoticed.
import { describe, expect, test } from 'vitest';
import { UnreadableFolder } from '../../../../src/api/refusal.js';
import { MANIFEST, readManifest } from '../../../../src/features/export/folder/manifest.js';
import { exportOver, recordOf, RELEASES, type FolderName } from '../../../compatibility/upgrades/folders.js';
import { design } from '../design.js';

const shop = (engine: string) => design(`users u  app_server web  sql_database orders { engine: ${engine} }  u -> web -> orders`);
const [postgres, mysql] = [await shop('postgres'), await shop('mysql')];

async function exportedFolder(name: FolderName): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  await exportOver(files, postgres, name);
  return files;
}

const terraform = await exportedFolder('modules');
const manifest = terraform.get(MANIFEST)!;
const withManifest = (text: string): Map<string, string> => new Map(terraform).set(MANIFEST, text);

describe('A manifest', () => {
  test.each([
    ['has conflict markers', manifest.replace('  "kept"', '<<<<<<< HEAD\n=======\n>>>>>>> main\n$&')],
    ['is incomplete', manifest.slice(0, 500)],
    ['is empty', ''],
    ['is not a manifest', '[]'],
    ['is not a manifest', '{}'],
    ['`files`', '{ "version": 1, "files": {} }'],
    ['`files`', manifest.replace('"sha256"', '"hash"')],
    ['`next`', manifest.replace('"kept"', '"next": 1, $&')],
    ['`kept`', manifest.replace('"kept"', '"kept": 1, "other"')],
    ['`kept.project`', manifest.replace(/"project": ".*"/, '"project": 7')],
    ['`kept.components`', manifest.replace('"key": "web"', '"key": "orders"')],
    ['`kept.components`', manifest.replace('"labels"', '"names"')],
    ['`kept.stores`', manifest.replace('"type": "postgres"', '"type": "postgresql"')],
    ['`kept.stores`', manifest.replace('"shards": 1', '"shards": "1"')],
    ['`kept.stores`', manifest.replace('"stores": [', '$& null,')],
    ['`kept.history`', manifest.replace('"stores"', '"history": [[{ "key": "orders", "stores": [{}] }]], $&')],
    ['`kept.retained`', manifest.replace('"retained"', '"retained": "", "other"')],
  ])('with damage refuses the export, also when it is forced: %s (%#)', async (damage, text) => {
    const files = withManifest(text);
    const attempt = exportOver(files, mysql, 'modules', { force: true });
    await expect(attempt).rejects.toThrow(UnreadableFolder);
    await expect(attempt).rejects.toThrow(new RegExp(`${damage}.*Restore it from version control`));
    expect(files).toEqual(withManifest(text));
  });

  test.each([
    ['a byte order mark', `\uFEFF${manifest}`],
    ['the line ends of Windows', manifest.replaceAll('\n', '\r\n')],
    ['one line', JSON.stringify(JSON.parse(manifest))],
    ['tabs', JSON.stringify(JSON.parse(manifest), null, '\t')],
    ['a comma where a line was deleted', manifest.replace(/("retained": \[[^\]]*?),\n.*(?=\n\s*\])/, '$1,')],
    ['a field of a later version', manifest.replace('"stores"', '"later": 1, $&')],
  ])('with %s still protects its stores', async (_, text) => {
    expect(text).not.toBe(manifest);
    const { isWritten, exported } = await exportOver(withManifest(text), mysql, 'modules', { force: true });
    expect([isWritten, exported.losses]).toMatchObject([false, [{ component: 'orders' }]]);
  });

  test('of each release is intact', () => {
    const folders = RELEASES.flatMap((release) => [release, `portal/${release}`]).flatMap((name) => Object.values(recordOf(name)));
    const versions = folders.flatMap((files) => (typeof files === 'string' ? [] : readManifest(files[MANIFEST]!).version));
    expect(new Set(versions)).toEqual(new Set([1]));
  });
});

describe.each(['modules', 'cdk', 'compose', 'kubernetes'] as const)('A folder of %s', (name) => {
  test('without its manifest takes only the same export', async () => {
    const files = await exportedFolder(name);
    files.delete(MANIFEST);
    await expect(exportOver(files, mysql, name, { force: true })).rejects.toThrow(`without their ${MANIFEST}`);
    const withoutReadme = new Map([...files].filter(([path]) => path !== 'README.md'));
    await expect(exportOver(withoutReadme, mysql, name, { force: true })).rejects.toThrow(UnreadableFolder);
    expect((await exportOver(files, postgres, name)).isWritten).toBe(true);
  });

  test('takes no other target, which would forget its stores', async () => {
    const other = name === 'compose' ? 'cdk' : 'compose';
    await expect(exportOver(await exportedFolder(name), postgres, other, { force: true })).rejects.toThrow('choose another folder');
  });
});

describe.each(['terraform', 'cdk'] as const)('A folder of 0.1 for %s, which lists no stores,', (name) => {
  const record = recordOf('portal/0.1');
  const exportEdited = async (from: string | RegExp, to: string) => {
    const files = new Map(Object.entries(record[name]!));
    const edited = await design(record.design.replace(from, to), 'portal.arch');
    const { exported, isWritten } = await exportOver(files, edited, name, { force: true });
    return { isWritten, lost: exported.losses.map(({ component }) => component), step: exported.losses[0]?.migration };
  };

  test('refuses another engine, and names the step', async () => {
    expect(await exportEdited('sql_database store {', '$& engine: mysql ')).toEqual({
      isWritten: false,
      lost: ['store'],
      step: expect.stringContaining('Export the design as it is deployed first'),
    });
  });

  test('refuses another region, and a store that has left', async () => {
    // That version built no broker for `jobs`.
    expect((await exportEdited('eu-west-1', 'eu-west-2')).lost).toEqual(['accounts', 'assets', 'store']);
    expect((await exportEdited('sql_database store { in: eu', 'region us "us-east-2"  sql_database store { in: us')).lost).toEqual([
      'store',
    ]);
    expect((await exportEdited(/^sql_database store .*|(?:on miss )?-> store: \w+/gm, '')).lost).toEqual(['store']);
  });

  test('takes the edit of a program', async () => {
    expect((await exportEdited('replicas: 4', 'replicas: 6')).lost).toEqual([]);
  });
});
