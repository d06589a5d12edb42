import * as vscode from 'vscode';
import { DESIGN_HASH } from '../server/protocol.js';
import type { Server } from './server.js';

/**
 * Reports whether a design differs from the one with `hash`, now and after each of its changes. An edit of an imported file counts, and an
 * edit of a comment does not.
 */
export function watchDesign(
  server: Server,
  output: vscode.LogOutputChannel,
  { uri, hash }: { readonly uri: string; readonly hash: string },
  report: (isOutdated: boolean) => void,
): vscode.Disposable {
  let latest = 0;
  const check = (): void => {
    const request = ++latest;
    server.request(DESIGN_HASH, { uri }).then(
      (current) => {
        if (request === latest && current !== null) report(current !== hash);
      },
      (error: unknown) => {
        output.warn(`The hash of ${uri} could not be read: ${error instanceof Error ? error.message : String(error)}`);
      },
    );
  };
  const listener = server.onChanged((changed) => {
    if (changed.uri === uri) check();
  });
  check();
  return new vscode.Disposable(() => {
    latest++;
    listener.dispose();
  });
}
