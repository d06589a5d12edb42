// The entry point in a browser. VS Code loads a single file there, whose `require` knows only `vscode`.
import * as vscode from 'vscode';
import { browserScript } from './browser-script.js';

type Load = (require: () => typeof vscode) => { readonly activate: (context: vscode.ExtensionContext) => unknown };

export async function activate(context: vscode.ExtensionContext): Promise<unknown> {
  const script = await browserScript(context.extensionUri, 'browser-extension.cjs');
  // VS Code loads this file in the same way. The address attributes errors to the extension.
  const address = vscode.Uri.joinPath(context.extensionUri, 'dist', 'browser-extension.cjs').toString();
  // oxlint-disable-next-line typescript/no-implied-eval
  const load = new Function('require', `return ${script}\n//# sourceURL=${address}`) as Load;
  return load(() => vscode).activate(context);
}
