// The entry point on Node. Only this file reaches the code that needs a process or a disk.
import type * as vscode from 'vscode';
import { LOCK_HOLDER } from '../files/lock-holder.js';
import { createFile, replaceFile } from '../files/write.js';
import { importSystem } from './import.js';
import { activateWith, type Activation } from './main.js';
import { registerMcpServer } from './mcp.js';
import { setPlatform } from './platform.js';

export function activate(context: vscode.ExtensionContext): ReturnType<typeof activateWith> {
  setPlatform({ loadClient: () => import('./desktop-client.js'), disk: { replaceFile, createFile }, lockHolder: LOCK_HOLDER });
  return activateWith(context, addDesktopFeatures);
}

function addDesktopFeatures({ context, command, proposals, output }: Activation): void {
  context.subscriptions.push(registerMcpServer(context));
  command('arch.import', (clicked, selection) =>
    importSystem(Array.isArray(selection) ? selection : clicked, {
      thread: context.asAbsolutePath('dist/import-thread.cjs'),
      proposals,
      output,
    }),
  );
}
