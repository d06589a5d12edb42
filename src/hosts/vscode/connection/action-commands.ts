// Keeps the commands of code actions callable. VS Code stores the arguments of a command only as long as its list of actions. New findings
// replace that list, also between a click and its command, which then fails with "Actual command not found".
import type * as vscode from 'vscode';

type Action = vscode.CodeAction | vscode.Command;

/** The number of commands that stay from earlier lists. */
export const KEPT_COMMANDS = 256;

export class ActionCommands implements vscode.Disposable {
  /** The registered commands by the call that they make. The one that was offered last comes last. */
  readonly #registered = new Map<string, { readonly id: string; readonly registration: vscode.Disposable }>();
  #count = 0;

  constructor(private readonly commands: Pick<typeof vscode.commands, 'registerCommand' | 'executeCommand'>) {}

  /** Replaces each command that has arguments by one without. */
  bind(actions: readonly Action[]): void {
    this.#keep(KEPT_COMMANDS);
    for (const action of actions) if (typeof action.command === 'object') action.command = this.#bound(action.command);
  }

  dispose(): void {
    this.#keep(0);
  }

  #bound(call: vscode.Command): vscode.Command {
    const { arguments: given = [], ...rest } = call;
    if (given.length === 0) return call;
    const key = JSON.stringify([call.command, given]);
    const entry = this.#registered.get(key) ?? this.#register(call.command, given);
    this.#registered.delete(key);
    this.#registered.set(key, entry);
    return { ...rest, command: entry.id };
  }

  #register(command: string, given: readonly unknown[]): { readonly id: string; readonly registration: vscode.Disposable } {
    // The underscore hides a command from the list of keyboard shortcuts.
    const id = `_arch.codeAction.${this.#count++}`;
    return { id, registration: this.commands.registerCommand(id, () => this.commands.executeCommand(command, ...given)) };
  }

  #keep(count: number): void {
    for (const [key, { registration }] of this.#registered) {
      if (this.#registered.size <= count) return;
      registration.dispose();
      this.#registered.delete(key);
    }
  }
}
