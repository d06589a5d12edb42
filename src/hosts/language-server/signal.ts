import type { CancellationToken } from 'vscode-languageserver';

/** Converts the cancellation of a request to an abort signal. */
export function signalOf(token: CancellationToken): AbortSignal {
  const abort = new AbortController();
  token.onCancellationRequested(() => {
    abort.abort();
  });
  if (token.isCancellationRequested) abort.abort();
  return abort.signal;
}
