/** Checks the Compose export with Docker Compose. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { composeTool } from './debian.js';
import { containerDesigns } from './container-designs.js';
import type { Ran } from './terraform/run.js';
import { exportArchitecture, type ExportFile } from '../../src/features/export/index.js';
import { has } from '../support/platform.js';

const PROJECT = 'docker-compose.yml';
const exported = new Map(
  (await containerDesigns('compose')).map(({ name, architecture }) => [name, exportArchitecture(architecture, 'compose').files]),
);

const compose = await composeTool();

if (has({ what: 'Docker Compose', isMet: compose !== null })) {
  const root = mkdtempSync(path.join(os.tmpdir(), 'compose-'));
  afterAll(() => {
    rmSync(root, { recursive: true, force: true });
  });
  /** Validates a project with Docker Compose, with example passwords. */
  const read = (name: string, files: readonly ExportFile[]): Promise<Ran> => {
    const folder = path.join(root, name);
    const chosen = files
      .filter((file) => file.path === '.env.example')
      .map(({ text }) => ({ path: '.env', text: text.replace(/=$/gm, '=secret') }));
    for (const file of [...files, ...chosen]) {
      mkdirSync(path.dirname(path.join(folder, file.path)), { recursive: true });
      writeFileSync(path.join(folder, file.path), file.text);
    }
    return compose(['config', '-q'], folder);
  };

  test.each([...exported])('%s is accepted by Docker Compose', async (name, files) => {
    expect(await read(name, files)).toEqual({ code: 0, stdout: '', stderr: '' });
  });

  describe('Docker Compose detects', () => {
    test.each<[string, string | RegExp, string]>([
      ['a dependency on an unknown service', 'depends_on:\n      web:', 'depends_on:\n      wep:'],
      ['a circular dependency', /^( {2}product-cache:\n)/m, '$1    depends_on:\n      - api\n'],
      ['an undeclared volume', /^ {2}orders: null$/m, '  others: null'],
      ['an invalid port', '127.0.0.1:8080:8080', '127.0.0.1:8080:http'],
      ['a missing password', 'ORDERS_PASSWORD:?', 'OTHER_PASSWORD:?'],
    ])('%s', async (name, from, to) => {
      const files = exported.get('shop')!.map((file) => (file.path === PROJECT ? { ...file, text: file.text.replace(from, to) } : file));
      expect(files).not.toEqual(exported.get('shop'));
      expect((await read(name, files)).code).not.toBe(0);
    });
  });
}
