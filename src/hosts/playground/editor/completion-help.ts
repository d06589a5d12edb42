import type { EditorView, Rect } from '@codemirror/view';

/** Sizes in pixels. */
const MARGIN = 8;
const BESIDE = { minWidth: 260, maxWidth: 400, maxHeight: 360 };
const STACKED = { minHeight: 48, maxHeight: 110 };

/** Places the help of a completion within the window: beside the list, or else as a low strip on the side away from the cursor. */
export function placeHelp(view: EditorView, list: Rect, option: Rect, help: Rect, space: Rect): { style: string } {
  const [left, right] = [list.left - space.left - MARGIN, space.right - list.right - MARGIN];
  if (Math.max(left, right) >= BESIDE.minWidth) {
    const [edge, width] = right >= BESIDE.minWidth ? ['left', right] : ['right', left];
    const top = Math.max(space.top + MARGIN, Math.min(option.top, space.bottom - MARGIN - (help.bottom - help.top)));
    const height = Math.min(BESIDE.maxHeight, space.bottom - MARGIN - top);
    return { style: `${edge}: 100%; top: ${top - list.top}px; max-width: ${Math.min(BESIDE.maxWidth, width)}px; max-height: ${height}px` };
  }
  const isAbove = list.top < (view.coordsAtPos(view.state.selection.main.head)?.top ?? 0);
  const height = Math.min(STACKED.maxHeight, (isAbove ? list.top - space.top : space.bottom - list.bottom) - MARGIN);
  if (height < STACKED.minHeight) return { style: 'display: none' };
  return {
    style: `${isAbove ? 'bottom' : 'top'}: 100%; left: ${-left}px; max-width: ${list.right + right - space.left - MARGIN}px; max-height: ${height}px`,
  };
}
