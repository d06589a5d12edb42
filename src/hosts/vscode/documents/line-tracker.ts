import * as vscode from 'vscode';
import { lineAfter, type TextChange } from './line-shift.js';

/** Follows the lines of designs through the edits since its creation, so that the links of a report stay right. */
export class LineTracker implements vscode.Disposable {
  readonly #changes = new Map<string, TextChange[]>();
  readonly #listener = vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
    if (document.languageId !== 'arch') return;
    const changes = this.#changes.get(document.uri.toString()) ?? [];
    this.#changes.set(document.uri.toString(), changes);
    for (const change of contentChanges) changes.push(change);
  });

  /** Both lines count from 1. */
  current(file: string, line: number): number {
    return lineAfter(line - 1, this.#changes.get(file) ?? []) + 1;
  }

  dispose(): void {
    this.#listener.dispose();
  }
}
