import { createReadStream, type Stats } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import path from 'node:path';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import type { Measurements } from '../../features/calibrate/measurements.js';
import {
  ReadError,
  readMeasurements,
  type MeasurementError,
  type MeasurementFile,
  type Scope,
} from '../../features/calibrate/read/index.js';
import { errorText } from './error-text.js';

/** A load balancer writes a file every 5 minutes on each of its nodes. */
const MAX_FILES = 20_000;

export interface MeasurementOptions {
  /** The bytes of the path `-`. Without them, `-` is the name of a file. */
  readonly stdin?: AsyncIterable<Uint8Array>;
  readonly signal?: AbortSignal;
  readonly scope?: Scope;
  /** Receives the share of the bytes that was read, from 0 to 1. Pipes do not count. */
  readonly onProgress?: (share: number) => void;
  /** Receives the path of each named file, and of each file with measurements in a named folder. */
  readonly onRead?: ((path: string) => void) | undefined;
}

/** The bytes of a stream. Content in the format of gzip is unpacked. */
async function* unpacked(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const source = bytes[Symbol.asyncIterator]();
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

interface FoundFile {
  readonly name: string;
  readonly optional: boolean;
  /** Undefined for a pipe. */
  readonly stats?: Stats;
}

/** Adds a file, or the files below a folder. `seen` has real paths, so that no request counts twice. */
async function collect(name: string, optional: boolean, seen: Set<string>, files: FoundFile[]): Promise<MeasurementError | undefined> {
  let inner: string[] = [];
  try {
    const stats = await stat(name);
    const real = stats.isFile() || stats.isDirectory() ? await realpath(name) : name;
    if (seen.has(real)) return undefined;
    seen.add(real);
    if (stats.isDirectory()) inner = (await readdir(name)).filter((each) => !each.startsWith('.') && each !== 'node_modules').sort();
    else if (stats.isFile()) files.push({ name, optional, stats });
    else if (!optional) files.push({ name, optional });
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
  { stdin, signal, scope, onProgress, onRead }: MeasurementOptions = {},
): Promise<Measurements[] | MeasurementError> {
  const found: FoundFile[] = [];
  const seen = new Set<string>();
  for (const name of paths.filter((each) => each !== '-' || !stdin)) {
    onRead?.(name);
    const failure = await collect(name, false, seen, found);
    if (failure) return failure;
  }
  const size = found.reduce((sum, { stats }) => sum + (stats?.size ?? 0), 0);
  let done = 0;
  async function* bytesOf({ name, stats }: FoundFile): AsyncGenerator<Uint8Array> {
    for await (const chunk of createReadStream(name) as AsyncIterable<Uint8Array>) {
      if (stats) onProgress?.(Math.min(1, (done += chunk.length) / size));
      yield chunk;
    }
  }
  const files = found.map((file): MeasurementFile => ({
    name: file.name,
    optional: file.optional,
    onDetected: () => onRead?.(file.name),
    ...(file.stats && { modified: file.stats.mtimeMs / 1000 }),
    chunks: unpacked(bytesOf(file)),
  }));
  if (stdin && paths.includes('-')) files.push({ name: 'standard input', chunks: unpacked(stdin) });
  if (files.length === 0 && paths.length > 0) return { error: `${paths.join(', ')} has no files` };
  return readMeasurements(files, signal, scope);
}
