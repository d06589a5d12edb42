import { createReadStream } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import path from 'node:path';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import type { Measurements } from '../calibrate/measurements.js';
import { ReadError, readMeasurements, type MeasurementError, type MeasurementFile } from '../calibrate/read/index.js';
import { errorText } from './error-text.js';

/** A load balancer writes a file every 5 minutes on each of its nodes. */
const MAX_FILES = 20_000;

export interface MeasurementOptions {
  /** The bytes of the path `-`. Without them, `-` is the name of a file. */
  readonly stdin?: AsyncIterable<Uint8Array>;
  readonly signal?: AbortSignal;
}

/** The bytes of a stream. Content in the format of gzip is unpacked. */
async function* unpacked(open: () => AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const source = open()[Symbol.asyncIterator]();
  try {
    const first = await source.next();
    if (first.done) return;
    const all = (async function* (): AsyncGenerator<Uint8Array> {
      yield first.value;
      yield* { [Symbol.asyncIterator]: () => source };
    })();
    if (first.value[0] !== 0x1f || (first.value[1] ?? 0x8b) !== 0x8b) yield* all;
    // An error destroys the last stream, whose iterator throws it.
    else yield* pipeline(Readable.from(all), createGunzip({ chunkSize: 65_536 }), () => undefined) as AsyncIterable<Uint8Array>;
  } catch (error) {
    const isDamaged = error instanceof Error && 'code' in error && String(error.code).startsWith('Z_');
    throw new ReadError(isDamaged ? 'is a damaged or incomplete gzip file' : errorText(error));
  } finally {
    await source.return?.();
  }
}

/** Adds a file, or the files below a folder. `seen` has real paths, so that no request counts twice. */
async function collect(
  name: string,
  optional: boolean,
  seen: Set<string>,
  files: MeasurementFile[],
): Promise<MeasurementError | undefined> {
  let inner: string[] = [];
  try {
    const stats = await stat(name);
    const real = stats.isFile() || stats.isDirectory() ? await realpath(name) : name;
    if (seen.has(real)) return undefined;
    seen.add(real);
    if (stats.isDirectory()) inner = (await readdir(name)).filter((each) => !each.startsWith('.') && each !== 'node_modules').sort();
    else if (stats.isFile()) files.push({ name, optional, modified: stats.mtimeMs / 1000, chunks: unpacked(() => createReadStream(name)) });
    else if (!optional) files.push({ name, chunks: unpacked(() => createReadStream(name)) });
  } catch (error) {
    return { error: `${name} ${errorText(error)}` };
  }
  if (seen.size > MAX_FILES) return { error: `${path.dirname(name)} has more than ${MAX_FILES} files, the most that are read` };
  for (const each of inner) {
    const failure = await collect(path.join(name, each), true, seen, files);
    if (failure) return failure;
  }
  return undefined;
}

/** Reads measurements from files, folders, pipes and standard input, as streams. */
export async function readMeasurementFiles(
  paths: readonly string[],
  { stdin, signal }: MeasurementOptions = {},
): Promise<Measurements[] | MeasurementError> {
  const files: MeasurementFile[] = [];
  const seen = new Set<string>();
  for (const name of new Set(paths)) {
    if (name === '-' && stdin) files.push({ name: 'standard input', chunks: unpacked(() => stdin) });
    else {
      const failure = await collect(name, false, seen, files);
      if (failure) return failure;
    }
  }
  if (files.length === 0 && paths.length > 0) return { error: `${paths.join(', ')} has no files` };
  return readMeasurements(files, signal);
}
