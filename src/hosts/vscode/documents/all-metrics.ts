import * as v from 'valibot';
import * as vscode from 'vscode';
import { METRICS } from '../../../protocol/designs.js';
import type { Server } from '../connection/server.js';

const Argument = v.object({ uri: v.string(), subject: v.string() });

/** Lists all metrics of a component or flow with their methods. The link in a hover passes the argument. */
export async function showAllMetrics(argument: unknown, server: Server): Promise<void> {
  const read = v.safeParse(Argument, argument);
  if (!read.success) return;
  const metrics = await server.request(METRICS, read.output);
  const items = metrics.map(({ name, text, from }) => ({ label: name, description: text, detail: from }));
  const picked = await vscode.window.showQuickPick(items, {
    title: `Metrics of ${read.output.subject}`,
    placeHolder: 'Type to filter. Select a metric to copy it.',
  });
  if (picked) await vscode.env.clipboard.writeText(`${picked.label}(${read.output.subject}) = ${picked.description}`);
}
