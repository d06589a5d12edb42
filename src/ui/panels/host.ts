import type { FromPanel, ToPanel } from '../../protocol/designs.js';
import { readMessage, readState, type State } from './messages.js';

interface VsCode {
  postMessage(message: FromPanel): void;
  getState(): unknown;
  setState(state: State): void;
}
declare function acquireVsCodeApi(): VsCode;

/** Connection to the extension. */
export interface Host {
  send(message: FromPanel): void;
  listen(listener: (message: ToPanel) => void): void;
  loadState(): State | null;
  saveState(state: State): void;
}

/** Connects to the extension. `acquireVsCodeApi` can be called only once in a page. */
export function connect(): Host {
  const vscode = acquireVsCodeApi();
  return {
    send: (message) => {
      vscode.postMessage(message);
    },
    listen: (listener) => {
      window.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
        const message = readMessage(data);
        if (message) listener(message);
      });
    },
    loadState: () => readState(vscode.getState()),
    saveState: (state) => {
      vscode.setState(state);
    },
  };
}
