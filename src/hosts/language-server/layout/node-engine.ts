import { compileFunction } from 'node:vm';

/** One side of the connection to a worker of a browser. */
interface End {
  onmessage?: (event: { readonly data: unknown }) => void;
  postMessage(data: unknown): void;
}

/** Runs the script of a browser's worker in this thread. */
export function startEngine(script: string): End {
  const end = (other: () => End): End => ({ postMessage: (data) => void setImmediate(() => other().onmessage?.({ data })) });
  const outer: End = end(() => inner);
  const inner: End = end(() => outer);
  (compileFunction(script, ['self']) as (self: End) => void)(inner);
  return outer;
}
