import { homedir } from 'node:os';
import path from 'node:path';
import * as v from 'valibot';
import * as vscode from 'vscode';
import { nodeThread } from '../../../platform/workers/node-thread.js';
import { RehearsalClient, type RehearsalHost } from '../../../ui/controllers/rehearsal-client.js';
import { fileName } from '../documents/documents.js';
import { shownDesign } from '../documents/shown-design.js';
import type { Activation } from '../main.js';
import { settingsOf, type Runs } from '../results/runs.js';
import { storeVariables } from '../store-setting.js';
import { playInThread } from './play.js';
import { showInformation, showWarning } from '../notifications.js';

/** No other field is read, because links, tasks and other extensions can pass an argument. */
const Argument = v.object({ scenario: v.string() });

/** Rehearses a scenario, and opens its row. */
export async function rehearseScenario(uri: vscode.Uri, argument: unknown, activation: Activation): Promise<void> {
  if (!v.is(Argument, argument)) return void showInformation('Hover over the name of a scenario, and click Rehearse.');
  const { runs } = activation.panels.of(uri);
  runs.rehearsal ??= new RehearsalClient(activation.services, uri.toString(), hostOf(runs, activation));
  await runs.rehearsal.start(argument.scenario);
}

function hostOf(runs: Runs, { context, panels, server }: Activation): RehearsalHost {
  const { uri } = runs;
  const status = vscode.window.createStatusBarItem(vscode.StatusBarAlignment.Left);
  status.name = 'Spandrel rehearsal';
  status.command = 'arch.stopSimulation';
  context.subscriptions.push(status);
  return {
    mayStart: () => {
      const { isTrusted } = vscode.workspace;
      const { rehearsing } = panels;
      if (!isTrusted) void askForTrust();
      else if (rehearsing) void offerStop(rehearsing);
      return isTrusted && !rehearsing;
    },
    play: async (request, onUpdate, signal) => {
      await panels.showRow(uri, { row: 'rehearsal' });
      const document = await vscode.workspace.openTextDocument(uri);
      const design = await shownDesign(document, server);
      const dist = context.asAbsolutePath('dist');
      const workingFolder = uri.scheme === 'file' ? path.dirname(uri.fsPath) : (design.folders[0] ?? homedir());
      return playInThread(
        () => nodeThread(path.join(dist, 'rehearsal-thread.cjs'), { background: true, variables: storeVariables() }),
        { ...design, options: { ...request, subject: fileName(uri), seed: settingsOf(document).seed }, site: { dist, workingFolder } },
        onUpdate,
        signal,
      );
    },
    show: (state) => {
      const { progress, scenario } = state;
      status.text = `$(pulse) Rehearsing${progress?.timeLeft ? `, ${progress.timeLeft} left` : ''}`;
      status.tooltip = `Rehearsing ${scenario} of ${fileName(uri)}. Click to stop.`;
      if (progress) status.show();
      else status.hide();
      runs.showRehearsal(state);
    },
  };
}

async function askForTrust(): Promise<void> {
  const message = 'A rehearsal starts processes on this computer, so it needs a trusted workspace.';
  if (await showWarning(message, 'Manage Workspace Trust')) await vscode.commands.executeCommand('workbench.trust.manage');
}

async function offerStop({ uri, rehearsal }: Runs): Promise<void> {
  const message = `A rehearsal of ${fileName(uri)} is running. A second one would disturb its measurements.`;
  if (await showInformation(message, 'Stop It')) rehearsal?.stop();
}
