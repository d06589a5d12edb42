import { createHash } from 'node:crypto';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { deflateSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { contentHash } from '../../../src/base/index.js';
import { LINK_PREFIX, linkedFiles, readLink, siteAddress, writeLink, type LinkedDesign } from '../../../src/features/report/design-link.js';
import { DESIGN_FILES, type DesignFilesResult } from '../../../src/protocol/designs.js';
import { workspace } from '../../hosts/cli/run.js';
import { serverInProcess } from '../../hosts/language-server/in-process.js';

const designOf = (text: string): LinkedDesign => ({ files: [{ path: 'a.arch', text }], environment: null });
const fragmentOf = async (design: LinkedDesign): Promise<string> => ((await writeLink(design)) as { fragment: string }).fragment;
const manyFiles = (count: number) => Array.from({ length: count }, (_, index) => ({ path: `${index}.arch`, text: '' }));

/** A link with a correct check around any content. */
function forged(content: unknown, packed = deflateSync(JSON.stringify(content))): string {
  const data = packed.toString('base64url');
  return `design=1.${data.length}.${data}.${contentHash(data).slice(0, 8)}`;
}

describe('the link of a design', () => {
  const DESIGN = designOf('architecture a "Größe 😀 \\" #.%"\r\n');

  test('has only characters that no program escapes, and restores the text', async () => {
    const fragment = await fragmentOf(DESIGN);
    expect(fragment).toMatch(/^design=1\.\d+\.[\w-]+\.[\da-f]{8}$/);
    for (const rest of ['', '.', ').']) expect(await readLink(fragment + rest)).toEqual(DESIGN);
  });

  test('is reported as cut at every length', async () => {
    const fragment = await fragmentOf(DESIGN);
    for (let length = LINK_PREFIX.length; length < fragment.length; length++)
      expect(await readLink(fragment.slice(0, length)), String(length)).toMatchObject({ reason: 'cut' });
  });

  test('is refused after a change of any character', async () => {
    const fragment = await fragmentOf(DESIGN);
    for (let at = LINK_PREFIX.length; at < fragment.length; at++) {
      const changed = `${fragment.slice(0, at)}${fragment[at] === '0' ? '1' : '0'}${fragment.slice(at + 1)}`;
      expect(await readLink(changed), changed).toHaveProperty('error');
    }
  });

  test('names a newer format, whatever follows its version', async () => {
    expect(await readLink('design=2.anything')).toEqual({
      reason: 'newer',
      error: 'The link was written by a newer version of Spandrel (format 2; this version reads up to 1).',
    });
  });

  test('is not written beyond its limits', async () => {
    const noise = createHash('shake256', { outputLength: 200_000 }).digest('base64');
    const errors = [
      designOf(noise),
      designOf('ä'.repeat(500_000)),
      { files: manyFiles(101), environment: null } as unknown as LinkedDesign,
    ];
    expect(await Promise.all(errors.map(writeLink))).toEqual(
      ['250,000 characters', '1,000,000 unpacked bytes', '100 files'].map((limit) => ({
        reason: 'limit',
        error: `The design exceeds the limit of a link, ${limit}.`,
      })),
    );
  });

  test('is not unpacked beyond its limits', async () => {
    // The damaged end shows that the reader stops before it.
    const bomb = deflateSync(Buffer.alloc(20_000_000)).subarray(0, -8);
    for (const fragment of [forged(null, bomb), forged({ files: manyFiles(101) }), 'design=1.250001.a.b'])
      expect(await readLink(fragment)).toMatchObject({ reason: 'limit' });
  });

  test.each([
    [null],
    [{ files: [] }],
    [{ files: [{ path: 'a.arch', text: 1 }] }],
    [{ files: [{ path: 'a.html', text: '' }] }],
    [{ files: [...manyFiles(1), ...manyFiles(1)] }],
    ...['../a.arch', '/a.arch', 'https://host/a.arch', 'a\\b.arch', '\ud800.arch'].map((name) => [{ files: [{ path: name, text: '' }] }]),
  ])('is refused with the content %j', async (content) => {
    expect(await readLink(forged(content))).toMatchObject({ reason: 'damaged' });
  });

  test('has the imported files, the measured values and the unsaved text, and no folder above them', async () => {
    const files = {
      'kinds/my api.arch': 'kind api extends app_server { time: empirical("times.csv") }',
      'kinds/times.csv': '10ms\n20ms\n',
    };
    const { cwd } = workspace({ ...files, 'other.arch': '', 'shop/a.arch': '' });
    const { connection } = await serverInProcess({ workspaceFolders: [{ uri: pathToFileURL(cwd).href, name: 'work' }] });
    const [uri, text] = [pathToFileURL(path.join(cwd, 'shop/a.arch')).href, 'import "../kinds"\napi orders { wrong: 1 }'];
    await connection.sendNotification('textDocument/didOpen', { textDocument: { uri, languageId: 'arch', version: 1, text } });
    const found: DesignFilesResult = await connection.sendRequest(DESIGN_FILES, { uri });
    expect(linkedFiles(found.files).map((file) => [file.path, file.text])).toEqual([['shop/a.arch', text], ...Object.entries(files)]);
    await connection.sendRequest('shutdown');
  });

  test('names a document that was never saved', () => {
    expect(linkedFiles([{ uri: 'untitled:Untitled-1', text: '' }])).toEqual([{ path: 'Untitled-1.arch', text: '' }]);
  });

  test('starts with the address of a page', () => {
    const texts = ['https://example.org/a/?b#c', 'file:///site/index.html', '', 'example.org', 'javascript:alert(1)'];
    expect(texts.map(siteAddress)).toEqual(['https://example.org/a/?b', 'file:///site/index.html', null, null, null]);
  });
});
