import * as vscode from 'vscode';
import { randomId } from '../../../ui/controllers/names.js';
import type { ResultsClient } from '../../../ui/controllers/results-client.js';
import type { Services } from '../../../ui/controllers/services.js';
import { DEFAULT_SETTINGS, SimulationClient, type RunProgress, type RunSettings } from '../../../ui/controllers/simulation-client.js';
import type { Results } from '../../../catalogue/contracts/metrics/results.js';
import { SIMULATE, type SimulateResult } from '../../../protocol/designs.js';
import type { DiagramPanels } from '../diagram/diagram-panels.js';
import type { Server } from '../connection/server.js';

export interface FinishedRun {
  readonly uri: vscode.Uri;
  readonly results: Results;
  /** The hash of the simulated design. */
  readonly hash: string;
}

/** Runs simulations for the commands, the results panel and the Testing view. */
export class Simulations implements vscode.Disposable {
  readonly #client: SimulationClient;
  readonly #finished = new vscode.EventEmitter<FinishedRun>();
  /** Fires after a simulation that a command or the results panel has started. */
  readonly onFinished = this.#finished.event;

  constructor(
    private readonly server: Server,
    services: Services,
    results: ResultsClient,
    diagrams: DiagramPanels,
  ) {
    this.#client = new SimulationClient(services, results, {
      diagrams,
      open: async (uri) => settingsOf(await vscode.workspace.openTextDocument(vscode.Uri.parse(uri))),
      refuse: async (message) => {
        if (await vscode.window.showWarningMessage(message, 'Show Problems'))
          await vscode.commands.executeCommand('workbench.actions.view.problems');
      },
      withProgress,
      finished: (run) => {
        this.#finished.fire({ uri: vscode.Uri.parse(run.uri), results: run.results, hash: run.design.hash });
        // Completes the step of the walkthrough. A code lens does not raise `onCommand`.
        void vscode.commands.executeCommand('setContext', 'arch.hasSimulated', true);
      },
    });
    diagrams.onComparisonEnded(results.endComparison.bind(results));
  }

  /** Asks for a scenario unless the argument names one, runs it and shows the results. Returns undefined when nothing was run. */
  run(document: vscode.TextDocument, argument: unknown): Promise<Results | undefined> {
    return this.#client.run(document.uri.toString(), argument);
  }

  /** Repeats the last simulation with the current source. Before the first one, asks for a scenario. */
  async runLast(): Promise<Results | undefined> {
    const { last } = this.#client;
    return last ? this.#client.run(last.uri, last.argument) : vscode.commands.executeCommand<Results | undefined>('arch.runSimulation');
  }

  stop(): void {
    this.#client.stop();
  }

  dispose(): void {
    this.stop();
    this.#finished.dispose();
  }

  /** Runs a simulation without questions and without showing results, for the Testing view. */
  async measure(document: vscode.TextDocument, scenario: string | null, token: vscode.CancellationToken): Promise<SimulateResult> {
    return this.server.request(SIMULATE, { uri: document.uri.toString(), scenario, ...settingsOf(document), run: randomId() }, token);
  }
}

function settingsOf(document: vscode.TextDocument): RunSettings {
  const settings = vscode.workspace.getConfiguration('arch.simulation', document);
  const read = <Key extends keyof RunSettings>(key: Key): RunSettings[Key] => settings.get(key, DEFAULT_SETTINGS[key]);
  return { seed: read('seed'), replications: read('replications'), duration: read('duration') };
}

/** Shows the progress of a run as a notification and in the status bar. */
async function withProgress<T>(
  title: string,
  cancel: () => void,
  task: (report: (progress: RunProgress) => void) => Promise<T>,
): Promise<T> {
  const status = vscode.window.createStatusBarItem('arch.simulation', vscode.StatusBarAlignment.Left);
  status.name = 'Spandrel simulation';
  status.text = '$(loading~spin) Simulating';
  status.tooltip = `Simulating ${title}. Click to stop.`;
  status.command = 'arch.stopSimulation';
  status.show();
  let shown = 0;
  try {
    return await vscode.window.withProgress(
      { location: vscode.ProgressLocation.Notification, title: `Simulating ${title}`, cancellable: true },
      (notification, token) => {
        token.onCancellationRequested(cancel);
        return task(({ percent, timeLeft, flows }) => {
          notification.report({
            increment: percent - shown,
            message: timeLeft === null ? `${percent} %` : `${percent} %, ${timeLeft} left`,
          });
          status.text = `$(loading~spin) Simulating ${percent} %`;
          status.tooltip = [`Simulating ${title}. Click to stop.`, ...flows].join('\n');
          shown = percent;
        });
      },
    );
  } finally {
    status.dispose();
  }
}
