/** True while the focus is in an input field or a menu. Redrawing must not take the focus away from there. */
export function isTyping(): boolean {
  return document.activeElement?.matches('input, select, textarea, [role^=menuitem], [role=dialog]') === true;
}
