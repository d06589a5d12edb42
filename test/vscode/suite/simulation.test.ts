import assert from 'node:assert/strict';
import { afterEach, describe, it } from 'mocha';
import * as vscode from 'vscode';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { closeAll, open, openText, until } from './editor.js';

const labels = (): readonly string[] => vscode.window.tabGroups.all.flatMap((group) => group.tabs).map((tab) => tab.label);

describe('simulation commands', function () {
  this.timeout(180_000);
  afterEach(closeAll);

  it('simulate every component of the shop, evaluate the expectations of the scenario and show the results', async () => {
    await open('shop.arch');
    const results = await vscode.commands.executeCommand<RunResults | undefined>('arch.runSimulation', {
      scenario: 'zone_outage',
      replications: 1,
      duration: 90,
    });
    assert.ok(results);
    assert.equal(results.engine, 'simulator');
    assert.equal(results.scenario, 'zone_outage');
    for (const name of ['web', 'api', 'product_cache', 'orders'])
      assert.ok((results.components[name]?.metrics.throughput?.value ?? 0) > 0, name);
    assert.ok(results.expectations.length > 0);
    assert.ok(results.expectations.every((each) => each.passed !== null));
    await until('the panel', labels, (found) => found.includes('Spandrel shop.arch'));
  });

  it('find the risks beside the source', async () => {
    await open('first.arch');
    const report = await vscode.commands.executeCommand<string | undefined>('arch.showScorecard');
    assert.ok(report?.includes('machine lost'));
    await until('the panel', labels, (found) => found.includes('Spandrel first.arch'));
    // Closing the report asks for nothing.
    assert.deepEqual(
      vscode.workspace.textDocuments.filter(({ isUntitled, languageId }) => isUntitled && languageId === 'markdown'),
      [],
    );
  });

  it('explain the latency beside the source', async () => {
    await open('first.arch');
    const report = await vscode.commands.executeCommand<string | undefined>('arch.explainLatency');
    assert.ok(report?.includes('A slow request'));
    await until('the panel', labels, (found) => found.includes('Spandrel first.arch'));
  });

  it('compare the recovery strategies', async () => {
    await open('recovery.arch');
    const report = await vscode.commands.executeCommand<string | undefined>('arch.compareRecovery');
    for (const strategy of ['backup', 'pilot', 'warm', 'active']) assert.ok(report?.includes(strategy), strategy);
  });

  it('return the same results for the same seed', async () => {
    await open('first.arch');
    const run = () => vscode.commands.executeCommand<RunResults | undefined>('arch.runSimulation', { scenario: null, replications: 2 });
    const [one, two] = [await run(), await run()];
    assert.ok(one?.run && two?.run);
    assert.deepEqual({ ...one, run: { ...one.run, wallSeconds: 0 } }, { ...two, run: { ...two.run, wallSeconds: 0 } });
  });

  it('run no simulation while the file has errors', async () => {
    await openText('broken.arch', 'users u { rate: 1/s }\nweb_server web {\n');
    // The command waits until its message is closed.
    const run = vscode.commands.executeCommand('arch.runSimulation', { scenario: null, replications: 2 });
    let isDone = false;
    void run.then(() => (isDone = true));
    await until('the end of the command', () => vscode.commands.executeCommand('notifications.clearAll').then(() => isDone), Boolean);
    assert.equal(await run, undefined);
  });
});
