import * as vscode from 'vscode';
import { DEFAULT_HEADROOM } from '../../../api/defaults.js';
import { randomId } from '../../../ui/controllers/names.js';
import { OPTIMIZE, SIZES, type OptimizeResult } from '../../../protocol/designs.js';
import { showCheapest } from './cheapest-panel.js';
import type { PanelServices } from '../connection/client-services.js';
import { fileName } from '../documents/documents.js';
import type { Server } from '../connection/server.js';
import { showError, showProgress } from '../notifications.js';

const TITLE = 'Find the Cheapest Design';

const HEADROOMS = [
  { factor: DEFAULT_HEADROOM, description: 'default' },
  { factor: 1, description: 'no room for growth' },
  { factor: 1.2, description: '' },
  { factor: 2, description: '' },
  { factor: 3, description: '' },
];

/** Asks which sizes may change and how much headroom the design needs, searches, and shows the answer. */
export async function findCheapest(document: vscode.TextDocument, server: Server, services: PanelServices): Promise<void> {
  const keep = await keptSizes(document, server);
  if (!keep) return;
  const headroom = await vscode.window.showQuickPick(
    HEADROOMS.map((each) => ({ ...each, label: each.factor === 1 ? 'The load as written' : `${each.factor} times the load` })),
    { title: TITLE, placeHolder: 'Load at which the expectations must still hold' },
  );
  const result = headroom && (await search(document, server, headroom.factor, keep));
  if (result?.ok) showCheapest(document, result, services);
  else if (result) void showError(result.error);
}

/** The sizes that the user has deselected. Undefined when the command ends here. */
async function keptSizes(document: vscode.TextDocument, server: Server): Promise<string[] | undefined> {
  const found = await server.request(SIZES, { uri: document.uri.toString() });
  if (!found.ok) {
    void showError(found.error);
    return undefined;
  }
  // The answer then names the obstacles, such as missing prices.
  if (found.sizes.length === 0) return [];
  const chosen = await vscode.window.showQuickPick(
    found.sizes.map(({ id, value }) => ({ label: id, description: value, picked: true })),
    { title: TITLE, placeHolder: 'Sizes that may change; the others stay as written', canPickMany: true },
  );
  return chosen && found.sizes.map(({ id }) => id).filter((id) => !chosen.some(({ label }) => label === id));
}

/** Runs the search with a notification that can cancel it. Undefined when it was cancelled. */
function search(
  document: vscode.TextDocument,
  server: Server,
  headroom: number,
  keep: readonly string[],
): Thenable<OptimizeResult | undefined> {
  const title = `Finding the cheapest design for ${fileName(document.uri)}`;
  return showProgress({ location: vscode.ProgressLocation.Notification, title, cancellable: true }, async (progress, token) => {
    const run = randomId();
    // The number of simulations is not known in advance, so there is no bar.
    const listener = server.onProgress((event) => {
      if (event.run === run) progress.report({ message: `${event.step ?? ''}, ${Math.floor(event.ratio * 100)} %` });
    });
    const seed = vscode.workspace.getConfiguration('arch.simulation', document).get('seed', 1);
    const unsaved = vscode.workspace.textDocuments
      .filter(({ isDirty, languageId }) => isDirty && languageId === 'arch')
      .map((each) => ({ uri: each.uri.toString(), text: each.getText() }));
    try {
      const result = await server.request(OPTIMIZE, { uri: document.uri.toString(), run, headroom, keep, seed, unsaved }, token);
      return token.isCancellationRequested ? undefined : result;
    } catch (error) {
      // A cancelled request is rejected, but it is not an error.
      if (token.isCancellationRequested) return undefined;
      throw error;
    } finally {
      listener.dispose();
    }
  });
}
