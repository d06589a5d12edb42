import { expect, test } from 'vitest';
import { draftOf } from '../../../../src/features/export/index.js';
import { exportOver, recordOf } from '../../../compatibility/upgrades/folders.js';
import { design } from '../design.js';
import { manifestOf } from '../manifest.js';

async function flatProject() {
  const record = recordOf('portal/0.2');
  return { architecture: await design(record.design, 'portal.arch'), files: new Map(Object.entries(record.cdk!)) };
}

function edit(files: Map<string, string>, path: string, from: string, to: string): void {
  expect(files.get(path)).toContain(from);
  files.set(path, files.get(path)!.replace(from, to));
}

test('a flat project gets the calls, and keeps an edit of code that stays', async () => {
  const { architecture, files } = await flatProject();
  const start = '    super(scope, id, props);\n';
  edit(files, 'lib/data-stack.ts', start, `    // Ask the data team first.\n${start}`);
  const { exported, isWritten } = await exportOver(files, architecture, 'cdk');
  expect(isWritten).toBe(true);
  expect(files.get('lib/app-stack.ts')).toContain('new LoadBalancer(');
  expect(files.get('lib/data-stack.ts')).toMatch(/Ask the data team first[\s\S]*databaseBasics\(/);
  expect(exported.warnings.filter(({ message }) => message.startsWith('The stacks now call constructs'))).toHaveLength(1);
});

test('an edit of code that moves into a construct is a conflict, and nothing is written', async () => {
  const { architecture, files } = await flatProject();
  edit(files, 'lib/app-stack.ts', 'dropInvalidHeaderFields: true', 'dropInvalidHeaderFields: false');
  const before = new Map(files);
  const { comparison } = await exportOver(files, architecture, 'cdk');
  expect(comparison.conflicts).toMatchObject([{ path: 'lib/app-stack.ts', cause: 'overlap' }]);
  expect(files).toEqual(before);
});

test('the files show the own constructs of a manifest that does not list them', async () => {
  const architecture = await design('app_server web sql_database db cache hot { persistence: on } web -> db web -> hot');
  const own = { constructs: { sql_database: { source: '@acme/cdk/rds', version: '^2.0.0' } } };
  const manifest = JSON.parse(manifestOf(draftOf(architecture, 'cdk', null, { cdk: own }).exported));
  const old = JSON.stringify({ ...manifest, version: 1, kept: { ...manifest.kept, constructs: undefined, written: '0.6.0 0' } });
  const lost = [own, {}].map((cdk) => draftOf(architecture, 'cdk', old, { cdk }).exported.losses.map(({ component }) => component));
  expect(lost).toEqual([[], ['db']]);
});
