import * as vscode from 'vscode';

/** The environment variables that pass `arch.simulation.store` to a process or a thread. */
export function storeVariables(): Record<string, string> {
  return vscode.workspace.getConfiguration('arch.simulation').get('store') === false ? { SPANDREL_STORE: 'off' } : {};
}
