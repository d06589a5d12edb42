import assert from 'node:assert/strict';
import { after, afterEach, describe, it } from 'mocha';
import * as vscode from 'vscode';
import { closeAll, file, open, until } from './editor.js';

async function read(uri: vscode.Uri): Promise<string> {
  return new TextDecoder().decode(await vscode.workspace.fs.readFile(uri));
}

async function names(folder: vscode.Uri): Promise<readonly string[]> {
  const found: string[] = [];
  for (const [name, type] of await vscode.workspace.fs.readDirectory(folder)) {
    const uri = vscode.Uri.joinPath(folder, name);
    if (type === vscode.FileType.Directory) found.push(...(await names(uri)).map((each) => `${name}/${each}`));
    else found.push(name);
  }
  return found.sort();
}

const EXPORTS = [
  ['arch.exportTerraform', file('to-terraform'), '.tf'],
  ['arch.exportCdk', file('to-cdk'), '.ts'],
  ['arch.exportCompose', file('to-compose'), '.yml'],
  ['arch.exportKubernetes', file('to-kubernetes'), '.yaml'],
  ['arch.exportMonitoring', file('to-monitoring'), '.yml'],
  ['arch.exportK6', file('to-k6'), '.js'],
] as const;

describe('exports', function () {
  this.timeout(180_000);
  afterEach(closeAll);
  after(async () => {
    for (const [, folder] of EXPORTS) await vscode.workspace.fs.delete(folder, { recursive: true });
  });

  for (const [command, folder, ending] of EXPORTS) {
    it(`${command} writes a folder and opens its README; a second export changes nothing`, async () => {
      await open('first.arch');
      await vscode.commands.executeCommand(command, { folder });
      const files = await names(folder);
      assert.ok(
        files.some((name) => name.endsWith(ending)),
        files.join(' '),
      );
      assert.ok(files.includes('README.md'));
      await until(
        'the README',
        () => vscode.window.tabGroups.activeTabGroup.activeTab?.label ?? '',
        (label) => label.includes('README'),
      );
      const before = new Map(await Promise.all(files.map(async (name) => [name, await read(vscode.Uri.joinPath(folder, name))] as const)));
      await open('first.arch');
      await vscode.commands.executeCommand(command, { folder });
      assert.deepEqual(await names(folder), files);
      for (const [name, text] of before) assert.equal(await read(vscode.Uri.joinPath(folder, name)), text, name);
    });
  }

  it('an export never overwrites an edited file', async () => {
    const folder = file('to-terraform');
    const uri = vscode.Uri.joinPath(folder, 'main.tf');
    const changed = `${await read(uri)}\n// mine\n`;
    await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(changed));
    await open('first.arch');
    await vscode.commands.executeCommand('arch.exportTerraform', { folder });
    assert.equal(await read(uri), changed);
  });
});
