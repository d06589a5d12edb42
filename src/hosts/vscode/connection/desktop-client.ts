import * as vscode from 'vscode';
import { LanguageClient, TransportKind, type LanguageClientOptions } from 'vscode-languageclient/node';
import type { PlatformClient } from '../platform.js';
import { storeVariables } from '../store-setting.js';
import { watchExit } from './server-exit.js';

export { CloseAction, ErrorAction, State } from 'vscode-languageclient/node';

/**
 * Limits each half of V8's young generation to 4 MB. With the default of 16 MB, a server with 10,000 lines uses 50 MB more memory and is no
 * faster.
 */
const HEAP_OPTION = '--max-semi-space-size=4';

class ProcessClient extends LanguageClient {
  watchExit(): (() => Promise<string>) | undefined {
    return this.serverProcess && watchExit(this.serverProcess);
  }
}

/** A client whose server is a process. */
export function createClient(extension: vscode.Uri, options: LanguageClientOptions): PlatformClient {
  const server = { module: vscode.Uri.joinPath(extension, 'dist', 'server.cjs').fsPath, transport: TransportKind.ipc };
  const env = storeVariables();
  return new ProcessClient(
    'arch',
    'Spandrel',
    {
      run: { ...server, options: { env, execArgv: [HEAP_OPTION] } },
      debug: { ...server, options: { env, execArgv: [HEAP_OPTION, '--nolazy', '--inspect=6009'] } },
    },
    options,
  );
}
