import * as vscode from 'vscode';
import type { NamedBase } from '../../ui/controllers/diagram-client.js';
import type { Services } from '../../ui/controllers/services.js';
import { EDITS_COMMAND, METRICS_COMMAND, REVEAL_COMMAND } from '../../protocol/designs.js';
import { showAllMetrics } from './documents/all-metrics.js';
import { ChangeLens } from './review/change-lens.js';
import { chooseBase, commitOf, LAST_COMMIT, mayUseGit, resourceOf } from './review/compare.js';
import { findCheapest } from './optimize/cheapest.js';
import { chooseOptions, selectedOptions } from './options/choose-options.js';
import { copyLink } from './sharing/copy-link.js';
import { panelServices } from './connection/client-services.js';
import { DesignPanels, PANEL_VIEW } from './panels/design-panels.js';
import { currentDocument } from './documents/documents.js';
import { designOf } from './documents/main-file.js';
import { EnvironmentChoice, storedEnvironment } from './documents/environment-choice.js';
import { exportArchitecture, pickFormat, type ExportServices } from './export/export.js';
import { registerLibrary } from './documents/library.js';
import { newArchitecture } from './start/new-architecture.js';
import { Checklist, CHECKLIST_COMMAND } from './testing/checklist.js';
import { ObjectiveStatus } from './testing/objective-status.js';
import { Proposals } from './documents/proposals.js';
import { revealStatement } from './documents/reveal.js';
import { createServer, type Server } from './connection/server.js';
import { readLatencyChoice } from './results/reports.js';
import { Simulations } from './results/simulation.js';
import { ExpectationTests } from './testing/tests.js';
import { reportVisibility } from './connection/visibility.js';
import { PREVIEW_COMMAND, type FixPreviewParams } from '../../protocol/fix-preview.js';
import { suggestEdits } from './optimize/suggest-edits.js';
import { showError, showInformation } from './notifications.js';

/** The parts of the active extension, for the features of one platform. */
export interface Activation {
  readonly context: vscode.ExtensionContext;
  readonly server: Server;
  readonly services: Services;
  readonly panels: DesignPanels;
  readonly proposals: Proposals;
  readonly output: vscode.LogOutputChannel;
  readonly command: (id: string, run: (argument: unknown, selection: unknown) => unknown) => void;
  readonly documentCommand: (id: string, run: (document: vscode.TextDocument, argument: unknown) => unknown) => void;
}

/** Activates the features of all platforms, when the first `.arch` document or diagram opens, or a command runs. */
export function activateWith(context: vscode.ExtensionContext, addPlatformFeatures: (activation: Activation) => void): void {
  const output = vscode.window.createOutputChannel('Spandrel', { log: true });
  const server = createServer(context.extensionUri, output, () => storedEnvironment(context.workspaceState));
  const services = panelServices(context.extensionUri, server, output);
  const { version } = context.extension.packageJSON as { readonly version: string };
  const panels = new DesignPanels({ ...services, version }, server);
  const simulations = new Simulations(server, panels);
  const proposals = new Proposals();
  context.subscriptions.push(output, server, panels, simulations, proposals, registerLibrary(server));
  context.subscriptions.push(vscode.window.registerWebviewPanelSerializer(PANEL_VIEW, panels));
  context.subscriptions.push(reportVisibility(server, panels));
  const environments = new EnvironmentChoice(server, context.workspaceState, panels, output);
  context.subscriptions.push(environments, new ExpectationTests(server, simulations, output), new ObjectiveStatus(server, output));
  context.subscriptions.push(new ChangeLens(server, output, panels.refresh.bind(panels)));
  // The menu of Source Control cannot ask for the type of its file, so its entry appears once a design was opened.
  void vscode.commands.executeCommand('setContext', 'arch.isActive', true);

  /** Registers a command that shows errors as messages and logs them to the output. */
  const command = (id: string, run: (argument: unknown, selection: unknown) => unknown): void => {
    context.subscriptions.push(
      vscode.commands.registerCommand(id, async (argument: unknown, selection: unknown) => {
        try {
          return await run(argument, selection);
        } catch (error) {
          output.error(error instanceof Error ? error : String(error));
          await showFailure(error, output);
          return undefined;
        }
      }),
    );
  };
  /** Registers a command for a file: the one in the editor, or the one in the active diagram. */
  const fileCommand = (id: string, run: (document: vscode.TextDocument, argument: unknown) => unknown): void => {
    command(id, async (argument) => {
      const document = await currentDocument(argument, panels.active);
      if (document) return run(document, argument);
      void showInformation('Open an .arch file first.');
      return undefined;
    });
  };
  /** The same for the main file of its design. */
  const documentCommand: typeof fileCommand = (id, run) => {
    fileCommand(id, async ({ uri }, argument) => run(await vscode.workspace.openTextDocument(await designOf(uri, server)), argument));
  };

  fileCommand('arch.showDiagramToSide', (document) => panels.showFile(document.uri));
  documentCommand('arch.openAnotherDiagram', (document) => {
    panels.open(document.uri);
  });
  command('arch.toggleDiagramLock', () => {
    panels.current?.toggleLock();
  });
  command('arch.openDiagramInNewWindow', () => panels.moveToNewWindow());
  command('arch.presentDiagram', () => panels.current?.diagram.present());
  documentCommand('arch.runSimulation', (document, argument) => simulations.run(document, argument));
  documentCommand('arch.chooseEnvironment', (document, argument) => environments.choose(document, argument));
  /** Opens the row of a report, and returns its measurement as Markdown. */
  const report = async ({ uri }: vscode.TextDocument, row: 'scorecard' | 'recovery'): Promise<string | undefined> => {
    const [markdown] = await Promise.all([panels.of(uri).runs.reports.client(row).measure(), panels.showRow(uri, { row })]);
    return markdown;
  };
  documentCommand('arch.showScorecard', (document) => report(document, 'scorecard'));
  documentCommand('arch.compareRecovery', (document) => report(document, 'recovery'));
  documentCommand('arch.explainLatency', async ({ uri }, argument) => {
    const choice = readLatencyChoice(argument);
    const latency = panels.of(uri).runs.reports.client('latency');
    latency.choose(choice);
    const [markdown] = await Promise.all([latency.refresh(), panels.showRow(uri, { row: 'latency', ...choice })]);
    return markdown;
  });
  const compare = async (
    resource: unknown,
    choose: (uri: vscode.Uri) => Promise<NamedBase | undefined> | NamedBase | undefined,
  ): Promise<void> => {
    const document = await currentDocument(resourceOf(resource), panels.active);
    if (!document) return void showInformation('Only an .arch file can be compared.');
    const design = await designOf(document.uri, server);
    const chosen = await choose(design);
    if (chosen && 'commit' in chosen.base && !mayUseGit(design))
      void showInformation('Only a file on a disk, in a trusted workspace, can be compared with a commit.');
    else if (chosen) await panels.show(design, chosen);
  };
  command('arch.compareWith', (resource) => compare(resource, (uri) => chooseBase(uri, server)));
  command('arch.compareWithLastCommit', (resource) => compare(resource, () => LAST_COMMIT));
  command('arch.compareWithCommit', (item, resource) => compare(resource, () => commitOf(item)));
  command('arch.compareDesigns', async (resource, selection) => {
    const chosen = selectedOptions(selection) ?? (await chooseOptions(await currentDocument(resource, panels.active), server));
    if (chosen) await (await import('./options/options-panel.js')).showOptions(chosen, server, services);
  });
  documentCommand('arch.findCheapest', (document) => findCheapest(document, server, services));
  const exporting: ExportServices = { server, proposals, showObstacles: (uri) => panels.showRow(uri, { row: 'obstacles' }) };
  documentCommand('arch.exportTerraform', (document, argument) => exportArchitecture(document, 'terraform', argument, exporting));
  documentCommand('arch.exportCdk', (document, argument) => exportArchitecture(document, 'cdk', argument, exporting));
  documentCommand('arch.export', async (document, argument) => {
    const target = await pickFormat();
    return target && exportArchitecture(document, target, argument, exporting);
  });
  documentCommand('arch.exportCompose', (document, argument) => exportArchitecture(document, 'compose', argument, exporting));
  documentCommand('arch.exportKubernetes', (document, argument) => exportArchitecture(document, 'kubernetes', argument, exporting));
  documentCommand('arch.exportMonitoring', (document, argument) => exportArchitecture(document, 'monitoring', argument, exporting));
  documentCommand('arch.exportK6', (document, argument) => exportArchitecture(document, 'k6', argument, exporting));
  documentCommand('arch.copyLink', (document) => copyLink(document, server));
  command('arch.showSource', () => panels.current?.diagram.showSource(null, false));
  command('arch.runLastSimulation', () => simulations.runLast());
  command('arch.stopSimulation', () => {
    simulations.stop();
  });
  documentCommand('arch.showResults', ({ uri }) => {
    const { shown } = panels.of(uri).runs.results;
    if (!shown) return panels.show(uri);
    return panels.showRow(uri, shown.uri === '' ? { row: 'saved', id: shown.id } : { row: 'run', scenario: shown.results.scenario });
  });
  command('arch.openResults', (resource) => simulations.openFile(resource));
  command(METRICS_COMMAND, (argument) => showAllMetrics(argument, server));
  context.subscriptions.push(new Checklist(server));
  documentCommand(CHECKLIST_COMMAND, ({ uri }) => panels.showRow(uri, { row: 'checklist' }));
  command(REVEAL_COMMAND, revealStatement);
  command(PREVIEW_COMMAND, async (params, next) =>
    (await import('./optimize/preview-fix.js')).previewFix(
      params as FixPreviewParams,
      next as vscode.Command | undefined,
      services,
      proposals,
    ),
  );
  command(EDITS_COMMAND, (argument) => suggestEdits(argument, services));
  command('arch.new', (name, origin) => newArchitecture(name, origin, (uri) => panels.show(uri)));
  command('arch.restartServer', () => server.restart());
  command('arch.showOutput', () => {
    output.show();
  });
  addPlatformFeatures({ context, server, services, panels, proposals, output, command, documentCommand });

  // The activation does not wait for the server.
  if (vscode.workspace.textDocuments.some((document) => document.languageId === 'arch')) void server.start();
  else {
    const opened = vscode.workspace.onDidOpenTextDocument((document) => {
      if (document.languageId !== 'arch') return;
      opened.dispose();
      void server.start();
    });
    context.subscriptions.push(opened);
  }
}

async function showFailure(error: unknown, output: vscode.LogOutputChannel): Promise<void> {
  const message = error instanceof Error ? error.message : String(error);
  const chosen = await showError(message, 'Show Output');
  if (chosen) output.show();
}
