import { effect } from '@preact/signals';
import type { Editing } from '../editing/editing.js';
import { isTyping } from '../controls/focus.js';
import type { Host } from '../host.js';
import { shownReview } from '../details/review.js';
import type { Session } from '../session.js';
import { WhatIfState } from './state.js';

/** Creates the what-if of the panel. It shares the diagram with flows, runs and comparisons, and its side with the details. */
export function connectWhatIf(host: Host, session: Session, editing: Editing): WhatIfState {
  const isInFlow = (): boolean => session.part.value?.expanded.flow !== undefined;
  const whatIf = new WhatIfState(host.send.bind(host), () => {
    if (session.comparison.value ?? shownReview.value) host.send({ type: 'endComparison' });
    session.point.value = null;
    if (isInFlow()) session.chooseFlow(null);
  });
  effect(() => {
    whatIf.isHidden.value = isInFlow() || (session.point.value ?? session.comparison.value ?? shownReview.value) !== null;
  });
  effect(() => {
    session.overlay.value = whatIf.overlay.value;
  });
  whatIf.page.subscribe((page) => {
    if (page !== null && editing.showsDetails.value) editing.toggleDetails(null);
  });
  editing.showsDetails.subscribe((isOpen) => {
    if (isOpen) whatIf.page.value = null;
  });
  document.addEventListener('keydown', (event) => {
    if (event.key !== 'w' || event.ctrlKey || event.metaKey || event.altKey || isTyping()) return;
    event.preventDefault();
    whatIf.open('controls');
  });
  return whatIf;
}
