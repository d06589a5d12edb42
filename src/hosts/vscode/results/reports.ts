import * as v from 'valibot';
import * as vscode from 'vscode';
import { ReportClient, type About } from '../../../ui/controllers/report-client.js';
import { logError } from '../../../ui/controllers/services.js';
import { TABS, type TabsState, type ToTabs } from '../../../ui/controllers/tabs.js';
import type { ReportContent } from '../../../protocol/reports.js';
import type { PanelServices } from '../connection/client-services.js';
import { fileName } from '../documents/documents.js';
import { LineTracker } from '../documents/line-tracker.js';
import { inputsOf } from '../documents/save.js';
import { pickTarget, showComponent, showLine } from '../panels/panel-support.js';
import { saveSharedPage } from '../sharing/share.js';

export interface ReportServices extends PanelServices {
  /** The version of the extension. */
  readonly version: string;
}

/** Rises when the shape of `ReportContent` changes, so that a panel stored by an earlier build is measured again. */
const REPORT_FORMAT = 4;

/** The argument of the command that explains the latency. Without a scenario, it is the steady state. */
const Choice = v.object({ flow: v.nullish(v.string(), null), scenario: v.nullish(v.string(), null) });

/** A measurement of the previous session. Its content came from this version of the extension, and only goes back to its panel. */
const storedMeasurement = (version: string) =>
  v.object({
    origin: v.string(),
    choice: v.optional(Choice),
    content: v.custom<ReportContent>((value) => typeof value === 'object' && value !== null),
    source: v.object({
      version: v.literal(version),
      measured: v.object({ hash: v.string(), markdown: v.string() }),
      searched: v.optional(v.object({ uri: v.string(), text: v.string() })),
    }),
  });

/** The scorecard, the recovery comparison and the latency of one document. Each is measured at its first use. */
export class Reports {
  readonly #clients = new Map<About, ReportClient>();
  readonly #version: string;

  constructor(
    private readonly uri: vscode.Uri,
    private readonly services: ReportServices,
    private readonly post: (message: ToTabs) => void,
    private readonly simulate: (scenario: string | null) => Promise<void>,
  ) {
    this.#version = `${services.version}/${REPORT_FORMAT}`;
  }

  has(about: About): boolean {
    return this.#clients.has(about);
  }

  /** Measures a report. Returns it as Markdown; undefined when it was cancelled or failed. */
  measure(about: About): Promise<string | undefined> {
    return this.#client(about).measure();
  }

  /** The same as `measure`, for the latency of the flow and the scenario in the argument. */
  explain(argument: unknown): Promise<string | undefined> {
    const read = v.safeParse(Choice, argument);
    const client = this.#client('latency');
    client.choose(read.success ? read.output : { flow: null, scenario: null });
    return client.refresh();
  }

  /** Measures a shown latency again if the design has changed. */
  async updateLatency(): Promise<void> {
    const client = this.#clients.get('latency');
    if (client && !client.isMeasuring) await client.refresh();
  }

  /** Handles a message of a report's page. */
  receive(about: About, message: unknown): void {
    if (!this.has(about))
      (about === 'latency' ? this.explain(undefined) : this.measure(about)).catch(logError.bind(null, this.services.log));
    this.#client(about).receive(message);
  }

  /** Takes the measurements in the stored states of the pages. */
  restore(pages: TabsState['pages']): void {
    for (const about of ['scorecard', 'recovery', 'latency'] as const) {
      const read = v.safeParse(storedMeasurement(this.#version), pages[about]);
      if (!read.success || this.has(about)) continue;
      const { choice, content, origin, source } = read.output;
      if (choice) this.#client(about).choose(choice);
      this.#client(about).show(content, origin, source.measured, source.searched);
    }
  }

  /** Cancels and forgets all measurements. */
  close(): void {
    for (const client of this.#clients.values()) client.close();
    this.#clients.clear();
  }

  #client(about: About): ReportClient {
    const client = this.#clients.get(about) ?? this.#create(about);
    this.#clients.set(about, client);
    return client;
  }

  #create(about: About): ReportClient {
    const { uri, services } = this;
    return new ReportClient(uri.toString(), about, services, {
      version: this.#version,
      post: (message) => {
        this.post({ type: 'page', tab: about, message });
      },
      seed: () => vscode.workspace.getConfiguration('arch.simulation', { uri, languageId: 'arch' }).get('seed', 1),
      openDocument: async () => {
        await vscode.workspace.openTextDocument(uri);
      },
      trackLines: () => new LineTracker(),
      showComponent: (component) => showComponent(services.connection, uri.toString(), component),
      showLine,
      simulate: this.simulate,
      copy: async (markdown) => vscode.env.clipboard.writeText(markdown),
      share: async (name, data) => {
        const target = await pickTarget(name, 'html', { 'Web page': ['html'] }, 'Share Report');
        const page = { title: `${TABS[about].label} ${fileName(uri)}`, panel: 'report', data } as const;
        if (target) await saveSharedPage(services.extension, target, page, await inputsOf(uri, services.connection));
      },
    });
  }
}
