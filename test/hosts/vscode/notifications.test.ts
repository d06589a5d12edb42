import path from 'node:path';
import { compileFunction } from 'node:vm';
import { build } from 'esbuild';
import { expect, test, vi } from 'vitest';
import type * as Notifications from '../../../src/hosts/vscode/notifications.js';

const progress = { report: vi.fn() };
const window = {
  showInformationMessage: vi.fn(),
  showWarningMessage: vi.fn(),
  showErrorMessage: vi.fn(),
  withProgress: vi.fn((_, task) => task(progress)),
};
const { outputFiles } = await build({
  entryPoints: [path.resolve(import.meta.dirname, '../../../src/hosts/vscode/notifications.ts')],
  external: ['vscode'],
  bundle: true,
  platform: 'node',
  write: false,
});
const bundle = { exports: {} as typeof Notifications };
Reflect.apply(compileFunction(outputFiles[0].text, ['module', 'require']), null, [bundle, () => ({ window })]);

const [LINK, TEXT] = ['[Open](command:arch.showSource)', '[Open] (command:arch.showSource)'];

test.each([
  ['showInformation', 'showInformationMessage'],
  ['showWarning', 'showWarningMessage'],
  ['showError', 'showErrorMessage'],
] as const)('%s shows a link as text, and keeps the options and the buttons', async (show, method) => {
  await bundle.exports[show](LINK, { modal: true }, 'Yes');
  expect(window[method]).toHaveBeenCalledExactlyOnceWith(TEXT, { modal: true }, 'Yes');
});

test('the title and the steps of a progress show a link as text', async () => {
  await bundle.exports.showProgress({ location: 15, title: LINK }, (own) => Promise.resolve(own.report({ message: LINK })));
  expect(window.withProgress.mock.calls[0][0]).toEqual({ location: 15, title: TEXT });
  expect(progress.report).toHaveBeenCalledExactlyOnceWith({ message: TEXT });
});
