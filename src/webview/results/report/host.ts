import { signal } from '@preact/signals';
import type { FromReport, ReportState } from '../../../server/report-protocol.js';

declare const acquireVsCodeApi: () => { postMessage(message: FromReport): void };

const vscode = acquireVsCodeApi();

/** The last state that the extension sent. The panel stores none of its own. */
export const state = signal<ReportState | null>(null);

export function send(message: FromReport): void {
  vscode.postMessage(message);
}

window.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
  if (isState(data)) state.value = data;
});

function isState(data: unknown): data is ReportState {
  return typeof data === 'object' && data !== null && 'type' in data && data.type === 'report';
}
