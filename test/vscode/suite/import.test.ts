import assert from 'node:assert/strict';
import { existsSync, rmSync } from 'node:fs';
import { afterEach, describe, it } from 'mocha';
import * as vscode from 'vscode';
import { closeAll, file, until } from './editor.js';

describe('Import Existing System', () => {
  const folder = file('running-system');
  afterEach(async () => {
    await closeAll();
    await vscode.workspace.fs.delete(folder, { recursive: true });
  });
  const deploy = (replicas: number): Thenable<void> =>
    vscode.workspace.fs.writeFile(
      vscode.Uri.joinPath(folder, 'compose.yaml'),
      new TextEncoder().encode(
        `services:\n  api: { image: api, scale: ${replicas}, environment: [DB_HOST=db] }\n  db: { image: postgres }\n`,
      ),
    );

  it('opens the design of a folder, and updates it after showing the difference', async () => {
    await deploy(2);
    await vscode.commands.executeCommand('arch.import', folder, [folder]);
    const { document } = vscode.window.activeTextEditor!;
    assert.match(document.getText(), /api \{ replicas: 2 \}[\s\S]*api -> db/);

    await deploy(5);
    const updated = vscode.commands.executeCommand('arch.import', document.uri);
    await until(
      'the difference',
      () => vscode.window.tabGroups.activeTabGroup.activeTab?.label ?? '',
      (label) => label.includes('Update of design.arch'),
    );
    assert.match(document.getText(), /replicas: 2/);
    await until(
      'the update',
      async () => {
        await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
        return document.getText();
      },
      (text) => text.includes('replicas: 5'),
    );
    await updated;
    assert.equal(document.isDirty, false);

    // Without the record, the update asks for the sources. The first choice is the workspace folder.
    const record = vscode.Uri.joinPath(folder, 'design.import.json').fsPath;
    rmSync(record);
    const repaired = vscode.commands.executeCommand('arch.import', document.uri);
    await until(
      'a new record',
      async () => {
        await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
        return existsSync(record);
      },
      (exists) => exists,
    );
    await repaired;
  });

  it('calibrates a design in a thread, and shows the result in a panel', async () => {
    const [design, table] = [vscode.Uri.joinPath(folder, 'queue.arch'), vscode.Uri.joinPath(folder, 'load.csv')];
    await vscode.workspace.fs.writeFile(design, new TextEncoder().encode('users u { rate: 9/s }\napp_server a\nu -> a\n'));
    await vscode.workspace.fs.writeFile(table, new TextEncoder().encode('rate,mean (ms)\n40,6.25\n100,10\n'));
    await vscode.commands.executeCommand('arch.calibrate', { uri: design.toString(), from: [table] });
    await until(
      'the panel',
      () => vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs.map(({ label }) => label)),
      (labels) => labels.includes('Calibration of queue.arch'),
    );
  });

  it('asks before it renders a Helm chart, and writes nothing when the question is closed', async () => {
    await deploy(2);
    const chart = new TextEncoder().encode('apiVersion: v2\nname: shop\nversion: 1.0.0\n');
    await vscode.workspace.fs.writeFile(vscode.Uri.joinPath(folder, 'chart', 'Chart.yaml'), chart);
    let isDone = false;
    void vscode.commands.executeCommand('arch.import', folder, [folder]).then(() => (isDone = true));
    await until(
      'the end of the import',
      async () => {
        await vscode.commands.executeCommand('workbench.action.closeQuickOpen');
        return isDone;
      },
      (done) => done,
    );
    assert.equal(existsSync(vscode.Uri.joinPath(folder, 'design.arch').fsPath), false);
  });
});
