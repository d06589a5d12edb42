// The entry point in a browser. VS Code loads a single file there, whose `require` knows only `vscode`.
import * as vscode from 'vscode';
import { webThread } from '../../platform/workers/web-thread.js';
import { activateOnDemand, type Exports, type Features } from './activation.js';
import { browserScript } from './connection/browser-script.js';

type Load = (require: () => typeof vscode) => Features;

export function activate(context: vscode.ExtensionContext): Promise<Exports> {
  let address: string | undefined;
  return activateOnDemand(context, {
    loadFeatures: () => loadFeatures(context),
    loadThread: async () => {
      address ??= URL.createObjectURL(
        new Blob([await browserScript(context.extensionUri, 'browser-markdown.cjs')], { type: 'text/javascript' }),
      );
      return () => webThread('markdown', address);
    },
  });
}

async function loadFeatures(context: vscode.ExtensionContext): Promise<Features> {
  const script = await browserScript(context.extensionUri, 'browser-extension.cjs');
  // VS Code loads this file in the same way. The address attributes errors to the extension.
  const address = vscode.Uri.joinPath(context.extensionUri, 'dist', 'browser-extension.cjs').toString();
  // oxlint-disable-next-line typescript/no-implied-eval
  const load = new Function('require', `return ${script}\n//# sourceURL=${address}`) as Load;
  return load(() => vscode);
}
