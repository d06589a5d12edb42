import { fstatSync, writeFileSync } from 'node:fs';

/** Returns a function that writes to standard output or standard error. `onFailure` is called once, and nothing is written after it. */
export function standardStream(
  stream: NodeJS.WriteStream & { readonly fd: number },
  onFailure: (error: unknown) => void,
): (text: string) => void {
  let hasFailed = false;
  const fail = (error: unknown): void => {
    // `spandrel solve shop.arch | head` closes the pipe early. The exit code still counts, as a shell with `pipefail` reads it.
    if (hasFailed || (error instanceof Error && 'code' in error && error.code === 'EPIPE')) return;
    hasFailed = true;
    onFailure(error);
  };
  stream.on('error', fail);
  // Node's stream for a file reports no error when only a part of a text fits.
  const isFile = fstatSync(stream.fd).isFile();
  return (text) => {
    if (hasFailed) return;
    try {
      if (isFile) writeFileSync(stream.fd, text);
      else stream.write(text);
      // The event of a failed write comes later.
      if (stream.errored) fail(stream.errored);
    } catch (error) {
      fail(error);
    }
  };
}
