import * as vscode from 'vscode';

/** Gives the whole window to the active editor, with the Zen Mode of VS Code, and restores the window afterwards. */
export class PresentationWindow {
  #isOn = false;
  #queue: Promise<void> = Promise.resolve();

  set(isOn: boolean): Promise<void> {
    if (isOn === this.#isOn) return Promise.resolve();
    this.#isOn = isOn;
    const done = this.#queue.then(async () => {
      for (const command of isOn ? startCommands() : END_COMMANDS) await vscode.commands.executeCommand(`workbench.action.${command}`);
    });
    this.#queue = done.catch(() => undefined);
    return done;
  }
}

/** An extension cannot read the layout. Each toggle therefore follows a command that leads to a known state. */
function startCommands(): readonly string[] {
  const isCentred = vscode.workspace.getConfiguration('zenMode').get<boolean>('centerLayout') === true;
  return ['exitZenMode', 'toggleZenMode', ...(isCentred ? ['toggleCenteredLayout'] : []), 'maximizeEditorHideSidebar'];
}

const END_COMMANDS = ['maximizeEditorHideSidebar', 'toggleMaximizeEditorGroup', 'exitZenMode'] as const;
