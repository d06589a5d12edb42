import type * as vscode from 'vscode';
import type { BaseLanguageClient, CloseAction, ErrorAction, LanguageClientOptions, State } from 'vscode-languageclient';
import type { Holder } from '../../features/export/index.js';

/** The client library of a platform. It is loaded on first use, because it is most of the extension's code. */
export interface ClientLibrary {
  readonly CloseAction: typeof CloseAction;
  readonly ErrorAction: typeof ErrorAction;
  readonly State: typeof State;
  readonly createClient: (extension: vscode.Uri, options: LanguageClientOptions) => PlatformClient;
}

export interface PlatformClient extends BaseLanguageClient {
  restart(): Promise<void>;
  /** Watches the running server. The returned function tells why it ended. */
  watchExit?(): (() => Promise<string>) | undefined;
}

/** The differences between the extension on Node and the extension in a browser. */
export interface Platform {
  readonly loadClient: () => Promise<ClientLibrary>;
  /** Writes to the paths of `file:` URIs. Null in a browser, where VS Code provides that scheme like any other, and Git is not available. */
  readonly disk: {
    readonly writeOutput: (path: string, content: string | Uint8Array, inputs: readonly string[]) => Promise<void>;
    readonly createFile: (path: string, content: string) => Promise<void>;
  } | null;
  readonly lockHolder: Holder;
}

let current: Platform | undefined;

/** The entry point of the extension calls this first. */
export function setPlatform(chosen: Platform): void {
  current = chosen;
}

export function platform(): Platform {
  if (!current) throw new Error('The extension is not active.');
  return current;
}
