/** The judgement of an export: its progress, and its warnings. */
import * as vscode from 'vscode';
import { joinConsequences, type Consequence } from '../../../features/export/judgement/differences/consequence.js';
import type { Exported } from '../../../features/export/index.js';
import { EXPORT, type ExportParams } from '../../../protocol/designs.js';
import { randomId } from '../../../ui/controllers/names.js';
import type { Server } from '../connection/server.js';
import { showProgress, showWarning } from '../notifications.js';

/** The finished export. Undefined when the user cancels. */
export function judgeExport(server: Server, params: ExportParams, title: string): Thenable<Exported | undefined> {
  return showProgress({ location: vscode.ProgressLocation.Notification, title, cancellable: true }, async (progress, token) => {
    const run = randomId();
    const listener = server.onProgress((event) => {
      if (event.run === run) progress.report({ message: `${event.step ?? ''}, ${Math.floor(event.ratio * 100)} %` });
    });
    try {
      const result = await server.request(EXPORT, { ...params, run }, token);
      if (!result.ok) throw new Error(result.error);
      return result;
    } catch (error) {
      if (token.isCancellationRequested) return undefined;
      throw error;
    } finally {
      listener.dispose();
    }
  });
}

const SHOW = 'Show Obstacles';

/** Names the worst difference of a written export. Nearly every export adds some cost, which the summary names. */
export function warnAboutDeployment(consequences: readonly Consequence[], showObstacles: (() => unknown) | null): void {
  const [first, ...more] = joinConsequences(consequences).filter(({ about, isBlocking }) => isBlocking && about !== 'cost');
  if (!first) return;
  const rest = more.length > 0 ? ` The README of the export has ${more.length} more.` : '';
  const buttons = showObstacles && [first, ...more].some(({ cause }) => cause) ? [SHOW] : [];
  void showWarning(first.message.replaceAll('`', '') + rest, ...buttons).then((answer) => answer && showObstacles?.());
}
