import * as v from 'valibot';
import * as vscode from 'vscode';
import type { About } from '../../../ui/controllers/report-client.js';
import type { ReportContent } from '../../../protocol/reports.js';
import { fileName, panelColumn } from '../documents/documents.js';
import { loadReport, type ReportPanel, type ReportServices } from './report-panel.js';
import { tabsOf } from '../panels/tabs.js';

const TITLES: Readonly<Record<About, string>> = { scorecard: 'Scorecard', recovery: 'Recovery', latency: 'Latency' };

/** Rises when the shape of `ReportContent` changes, so that a panel stored by an earlier build is measured again. */
export const REPORT_FORMAT = 2;

/** The argument of the command that explains the latency. Without a scenario, it is the steady state. */
const Choice = v.object({ flow: v.nullish(v.string(), null), scenario: v.nullish(v.string(), null) });

const StoredSource = v.object({ source: v.object({ uri: v.string() }), choice: v.optional(Choice) });
/** A measurement of the previous session. Its content came from this version of the extension, and only goes back to its panel. */
const storedMeasurement = (version: string) =>
  v.object({
    origin: v.string(),
    content: v.custom<ReportContent>((value) => typeof value === 'object' && value !== null),
    source: v.object({ version: v.literal(version), measured: v.object({ hash: v.string(), markdown: v.string() }) }),
  });

/** The panels of the scorecard, the recovery comparison and the latency. A file has at most one of each. They are restored with the window. */
export class Reports implements vscode.Disposable {
  readonly #panels = new Map<string, ReportPanel>();
  readonly #serializers: readonly vscode.Disposable[];

  constructor(private readonly services: ReportServices) {
    this.#serializers = (['scorecard', 'recovery', 'latency'] as const).map((about) =>
      vscode.window.registerWebviewPanelSerializer(viewOf(about), {
        deserializeWebviewPanel: (panel, state) => {
          this.#restore(panel, about, state);
          return Promise.resolve();
        },
      }),
    );
  }

  dispose(): void {
    for (const serializer of this.#serializers) serializer.dispose();
  }

  /** Opens a report beside the source and measures it. Returns it as Markdown; undefined when it was cancelled or failed. */
  show({ uri }: vscode.TextDocument, about: About): Promise<string | undefined> {
    return this.#open(uri, about).client.measure();
  }

  /** The same as `show`, for the latency of the flow and the scenario in the argument. */
  explain({ uri }: vscode.TextDocument, argument: unknown): Promise<string | undefined> {
    const read = v.safeParse(Choice, argument);
    const report = this.#open(uri, 'latency');
    report.client.choose(read.success ? read.output : { flow: null, scenario: null });
    return report.client.refresh();
  }

  #open(uri: vscode.Uri, about: About): ReportPanel {
    const open = this.#panels.get(keyOf(about, uri));
    open?.panel.reveal(undefined, true);
    return open ?? this.#create(uri, about);
  }

  #create(uri: vscode.Uri, about: About): ReportPanel {
    const title = `${TITLES[about]} ${fileName(uri)}`;
    // A tab in the background of a reloaded window has no panel until it is shown. The new panel replaces it.
    const isInUse = [...this.#panels.values()].some(({ panel }) => panel.title === title);
    const replaced = isInUse ? undefined : tabsOf(viewOf(about)).find(({ label }) => label === title);
    const panel = vscode.window.createWebviewPanel(
      viewOf(about),
      title,
      { viewColumn: replaced?.group.viewColumn ?? panelColumn(), preserveFocus: true },
      // Open details stay open while the tab is hidden.
      { retainContextWhenHidden: true, enableFindWidget: true },
    );
    if (replaced) void vscode.window.tabGroups.close(replaced, true);
    return this.#add(panel, uri, about);
  }

  #restore(panel: vscode.WebviewPanel, about: About, state: unknown): void {
    const stored = v.safeParse(StoredSource, state);
    const uri = stored.success ? vscode.Uri.parse(stored.output.source.uri) : null;
    if (!uri || this.#panels.has(keyOf(about, uri))) {
      panel.dispose();
      return;
    }
    const report = this.#add(panel, uri, about);
    if (stored.success && stored.output.choice) report.client.choose(stored.output.choice);
    const read = v.safeParse(storedMeasurement(this.services.version), state);
    if (read.success) report.client.show(read.output.content, read.output.origin, read.output.source.measured);
    else void report.client.measure();
  }

  #add(panel: vscode.WebviewPanel, uri: vscode.Uri, about: About): ReportPanel {
    const key = keyOf(about, uri);
    const report = loadReport(panel, uri, about, this.services);
    panel.onDidDispose(() => this.#panels.delete(key));
    this.#panels.set(key, report);
    return report;
  }
}

function viewOf(about: About): string {
  return `arch.${about}`;
}

function keyOf(about: About, uri: vscode.Uri): string {
  return `${about} ${uri.toString()}`;
}
