// The entry point on Node.
import type * as vscode from 'vscode';
import { activateOnDemand, type Exports } from './activation.js';
import { registerMcpServer } from './mcp.js';

export function activate(context: vscode.ExtensionContext): Promise<Exports> {
  context.subscriptions.push(registerMcpServer(context));
  return activateOnDemand(context, {
    loadFeatures: () => import('./desktop.js'),
    loadThread: async () => {
      const { nodeThread } = await import('../../platform/workers/node-thread.js');
      return () =>
        nodeThread(context.asAbsolutePath('dist/markdown-thread.cjs'), { background: true, variables: { SPANDREL_STORE: 'off' } });
    },
  });
}
