import { signal } from '@preact/signals';
import { SHARED_DATA } from '../../../../features/report/share-page.js';
import type { FromReport, ReportState } from '../../../../protocol/reports.js';
import { hasEditor } from '../../abilities.js';

interface VsCode {
  postMessage(message: FromReport): void;
  setState(state: ReportState): void;
}
declare const acquireVsCodeApi: (() => VsCode) | undefined;

const vscode = typeof acquireVsCodeApi === 'undefined' ? null : acquireVsCodeApi();

/** True for a shared file: the page shows its own report, without actions and links. */
export const isStandalone = vscode === null;

/** True when a link can lead to the text. */
export const hasSource = hasEditor && !isStandalone;

/** The last state that the extension sent, or the state in a shared file. */
export const state = signal<ReportState | null>(null);

export function send(message: FromReport): void {
  vscode?.postMessage(message);
}

if (vscode) {
  window.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    if (!isState(data)) return;
    // Progress changes nothing that a later session needs.
    if (data.ratio === null || state.value === null) vscode.setState(data);
    state.value = data;
  });
} else {
  const data: unknown = JSON.parse(document.getElementById(SHARED_DATA)?.textContent ?? 'null');
  if (isState(data)) state.value = data;
}

function isState(data: unknown): data is ReportState {
  return typeof data === 'object' && data !== null && 'type' in data && data.type === 'report';
}
