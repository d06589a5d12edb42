import * as vscode from 'vscode';
import { storeVariables } from './store-setting.js';

/** The id in `contributes.mcpServerDefinitionProviders`. */
const PROVIDER = 'spandrel.mcp';

/** Offers the MCP server to the agents of VS Code. VS Code starts it when an agent needs it, and stops it with the window. */
export function registerMcpServer(context: vscode.ExtensionContext): vscode.Disposable {
  const { version } = context.extension.packageJSON as { readonly version: string };
  const changed = new vscode.EventEmitter<void>();
  return vscode.Disposable.from(
    changed,
    vscode.workspace.onDidChangeWorkspaceFolders(() => {
      changed.fire();
    }),
    vscode.lm.registerMcpServerDefinitionProvider(PROVIDER, {
      onDidChangeMcpServerDefinitions: changed.event,
      provideMcpServerDefinitions: () => {
        const folders = (vscode.workspace.workspaceFolders ?? []).filter(({ uri }) => uri.scheme === 'file').map(({ uri }) => uri.fsPath);
        const args = [context.asAbsolutePath('dist/mcp.cjs'), ...folders];
        // On the desktop, the program of the extension host is Electron.
        return [
          new vscode.McpStdioServerDefinition(
            'Spandrel',
            process.execPath,
            args,
            { ELECTRON_RUN_AS_NODE: '1', ...storeVariables() },
            version,
          ),
        ];
      },
    }),
  );
}
