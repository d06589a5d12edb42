// Whole designs reach an export that `--strict` accepts, by the offered edits alone.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { START, TEMPLATES } from '../../../src/hosts/vscode/start/templates.js';
import { filesOf, type Template } from '../../../src/platform/files/templates.js';
import { workspace } from '../../hosts/cli/run.js';
import { build, CLI } from '../../support/built.js';

const folder = new URL('designs/', import.meta.url);
const ORDINARY = readdirSync(folder).map((file): Template => {
  return { name: file.replace('.arch', ''), title: '', text: readFileSync(new URL(file, folder), 'utf8') };
});
const OTHERS = [...TEMPLATES.filter(({ name }) => name !== START.name), ...ORDINARY];

beforeAll(build, 120_000);

for (const template of [START, ...OTHERS])
  test(`${template.name} is ready to export after its edits`, { tags: template === START ? [] : 'release' }, () => {
    const { cwd } = workspace(Object.fromEntries(filesOf(template)));
    for (const [target, ...flags] of [['terraform', '--fix-all'], ['cdk']]) {
      const args = [CLI, 'export', target, `${template.name}.arch`, '-o', target, '--strict', '--format', 'json', ...flags];
      const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
      expect(JSON.parse(stdout || '{}'), stderr).toMatchObject({ obstacles: [] });
      expect(status).toBe(0);
    }
  });
