import type { Place } from '../../protocol/designs.js';
import type { Connection, TextEdits } from './connection.js';

/** The editor of the designs' text. */
export interface Editor {
  /** A text that changes with each edit of a design. */
  version(): string;
  /** Applies the edits as one step of the history. Returns false when they were not applied. */
  apply(edits: TextEdits): Promise<boolean>;
  textAt(place: Place): Promise<string>;
  /** Renames the declaration at a place everywhere. Returns false when that failed. */
  rename(place: Place, name: string): Promise<boolean>;
}

export interface Choice {
  readonly label: string;
  readonly description: string;
}

export interface Question {
  readonly title: string;
  readonly value: string;
  readonly prompt: string;
  /** Returns the message for a wrong answer. */
  readonly validateInput: (text: string) => string | undefined;
}

/** Questions to the user. The answer is undefined when the user cancels. */
export interface Dialogs {
  pick<T extends Choice>(
    choices: readonly T[],
    options: { readonly title: string; readonly placeHolder: string; readonly matchOnDescription?: boolean },
  ): PromiseLike<T | undefined>;
  ask(question: Question): PromiseLike<string | undefined>;
  showError(message: string): void;
}

export interface Log {
  warn(message: string): void;
  error(error: Error | string): void;
}

/** The services that VS Code or a page gives to the clients of all panels. */
export interface Services {
  readonly connection: Connection;
  readonly editor: Editor;
  readonly dialogs: Dialogs;
  readonly log: Log;
}

export function logError(log: Log, error: unknown): void {
  log.error(error instanceof Error ? error : String(error));
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
