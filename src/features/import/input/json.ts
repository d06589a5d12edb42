import { JSONParser } from '@streamparser/json';
import { ImportError } from '../system.js';
import { compactBatch, compactSpan } from '../telemetry/spans.js';
import type { Disk } from './disk.js';

const MAX_DEPTH = 200;

/** The values of a JSON or JSON Lines file. The file is streamed, and each span is reduced to a few fields as soon as it is complete. */
export function parseJson(disk: Disk, path: string): unknown[] {
  const values: unknown[] = [];
  const parser = new JSONParser({ separator: '' });
  parser.onValue = ({ value, key, parent, stack }) => {
    if (stack.length === 0) values.push(value);
    else if (stack.length > MAX_DEPTH) throw new ImportError(`${path} is nested more than ${MAX_DEPTH} levels deep; leave it out`);
    else if (typeof key === 'number') {
      const name = stack.at(-1)?.key;
      if (name === 'spans') (parent as unknown[])[key] = compactSpan(value);
      else if (name === 'resourceSpans' || name === 'batches') (parent as unknown[])[key] = compactBatch(value);
    }
  };
  try {
    for (const chunk of disk.chunks(path)) parser.write(chunk);
    if (!parser.isEnded) parser.end();
  } catch (error) {
    throw error instanceof ImportError ? error : syntaxError(disk, path);
  }
  return values;
}

/** Reads an invalid file again, line by line, to find the position of the error. */
function syntaxError(disk: Disk, path: string): ImportError {
  const parser = new JSONParser({ separator: '', keepStack: false });
  parser.onValue = () => undefined;
  let line = 1;
  try {
    for (const chunk of disk.chunks(path)) {
      for (const piece of chunk.split(/(?<=\n)/)) {
        parser.write(piece);
        if (piece.endsWith('\n')) line++;
      }
    }
  } catch {
    return new ImportError(`${path}:${line}: invalid JSON; correct the line or export the file again`);
  }
  return new ImportError(`${path}:${line}: the JSON ends too early; export the file again`);
}
