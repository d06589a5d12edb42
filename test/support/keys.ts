// The shortcuts that differ on macOS by more than `ControlOrMeta`.
const isMac = process.platform === 'darwin';

export const START_OF_TEXT = isMac ? 'Meta+ArrowUp' : 'Control+Home';
export const END_OF_TEXT = isMac ? 'Meta+ArrowDown' : 'Control+End';
export const REDO = isMac ? 'Meta+Shift+z' : 'Control+y';
