import * as vscode from 'vscode';
import { ReportClient, type About } from '../../../ui/controllers/report-client.js';
import type { PanelServices } from '../connection/client-services.js';
import { LineTracker } from '../documents/line-tracker.js';
import { reportPage } from '../panels/page.js';
import { pickTarget, setUpPanel, showComponent, showLine } from '../panels/panel-support.js';
import { inputsOf } from '../documents/save.js';
import { saveSharedPage } from '../sharing/share.js';

export interface ReportServices extends PanelServices {
  /** The version of the extension. */
  readonly version: string;
}

export interface ReportPanel {
  readonly panel: vscode.WebviewPanel;
  readonly client: ReportClient;
}

/** Loads the scorecard, the recovery comparison or the latency of one file into a panel. */
export function loadReport(panel: vscode.WebviewPanel, uri: vscode.Uri, about: About, services: ReportServices): ReportPanel {
  const client = new ReportClient(uri.toString(), about, services, {
    version: services.version,
    post: (state) => void panel.webview.postMessage(state),
    seed: () => vscode.workspace.getConfiguration('arch.simulation', { uri, languageId: 'arch' }).get('seed', 1),
    openDocument: async () => {
      await vscode.workspace.openTextDocument(uri);
    },
    trackLines: () => new LineTracker(),
    showComponent: (component) => showComponent(services.connection, uri.toString(), component),
    showLine,
    copy: async (markdown) => vscode.env.clipboard.writeText(markdown),
    share: async (name, data) => {
      const target = await pickTarget(name, 'html', { 'Web page': ['html'] }, 'Share Report');
      if (target)
        await saveSharedPage(
          services.extension,
          target,
          { title: panel.title, panel: 'report', data },
          await inputsOf(uri, services.connection),
        );
    },
  });
  panel.onDidDispose(client.close.bind(client));
  panel.webview.onDidReceiveMessage(client.receive.bind(client));
  setUpPanel(panel, services.extension, 'report', reportPage);
  return { panel, client };
}
