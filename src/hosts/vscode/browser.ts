// The extension in a browser, as on vscode.dev. `browser-loader.ts` starts it.
import type * as vscode from 'vscode';
import { activateWith, type Activation } from './main.js';
import { setPlatform } from './platform.js';
import { showInformation } from './notifications.js';

export function activate(context: vscode.ExtensionContext): void {
  setPlatform({
    loadClient: () => import('./connection/browser-client.js'),
    disk: null,
    // No other holder has this name, so the lock of a closed tab ends with its lease.
    lockHolder: { machine: `browser ${crypto.randomUUID()}`, process: 0, isRunning: () => true },
  });
  activateWith(context, explainDesktopCommands);
}

/** Menus hide these commands. A link in the walkthrough or a key binding can still run them. */
function explainDesktopCommands({ command }: Activation): void {
  const explain = (subject: string) => (): void =>
    void showInformation(`${subject} needs VS Code on a desktop or a remote machine, or the command spandrel.`);
  command('arch.import', explain('The import'));
  command('arch.calibrate', explain('Calibration'));
}
