/** Keeps a key of a control away from the shortcuts of the diagram. Function keys and keys with Ctrl or Cmd pass on to VS Code. */
export function consumeKey(event: KeyboardEvent): void {
  if (!event.ctrlKey && !event.metaKey && !/^F\d+$/.test(event.key)) event.stopPropagation();
}

/** The command of an undo or a redo key; null for other keys. */
export function historyCommand({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): 'undo' | 'redo' | null {
  const letter = key.toLowerCase();
  if (!(ctrlKey || metaKey) || altKey || (letter !== 'z' && letter !== 'y')) return null;
  return letter === 'y' || shiftKey ? 'redo' : 'undo';
}
