// Reads the outputs of load tools and servers. It runs in a browser too: the host gives the bytes.
import { shortList } from '../../../base/index.js';
import type { Measurements } from '../measurements.js';
import { decoded, refuseBinary, UnknownFormat, type Chunks } from './decode.js';
import { NOT_UTF8, ReadError, type Format, type Head, type Reader, type Sink } from './format.js';
import { FORMATS } from './formats/index.js';
import { isLocustList } from './formats/locust.js';
import { SourceTally, type Scope } from './tally.js';

export { ReadError } from './format.js';
export type { Scope } from './tally.js';

export interface MeasurementFile {
  /** The name for messages. Results have it without its folders. */
  readonly name: string;
  /** The bytes, not compressed. A generator that throws a `ReadError` reports a file that cannot be read. */
  readonly chunks: Chunks;
  /** The time of the last change, in seconds since 1970. It dates a reading of counters that has no time. */
  readonly modified?: number;
  /** True for a file that was found in a folder. It is skipped if it has no known format. */
  readonly optional?: boolean;
  /** Called when the file has a known format. */
  readonly onDetected?: () => void;
}

export interface MeasurementError {
  /** A sentence that begins with the name of the file. */
  readonly error: string;
}

interface Source {
  readonly format: Format;
  readonly reader: Reader;
  readonly tally: SourceTally;
  readonly names: string[];
}

/** A file that a pattern such as `results_*.csv` names together with the results. It is always skipped. */
class WithoutMeasurements extends Error {}

class EmptyFile extends UnknownFormat {}

const KNOWN =
  'results of k6, JMeter, Locust, Gatling and wrk2, logs of nginx, Apache, Envoy, Traefik, HAProxy and ALB, Prometheus, traces of OpenTelemetry, Jaeger and Zipkin 2, pg_stat_statements, Redis INFO, and a table with headings such as `rate`, `mean (ms)` and `p99 (ms)`';

function baseName(name: string): string {
  return name.slice(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
}

function headOf(start: string): Head {
  const text = start.slice(0, 65_536);
  return { text, lines: text.split(/[\r\n]+/, 200).filter((line) => line.trim() !== '') };
}

async function readFile(file: MeasurementFile, sources: Source[], signal: AbortSignal | undefined, scope: Scope): Promise<void> {
  let sink: Sink | undefined;
  for await (const text of decoded(file.chunks)) {
    signal?.throwIfAborted();
    if (!sink) {
      refuseBinary(text);
      const head = headOf(text);
      if (head.lines.length === 0) throw new EmptyFile('is empty');
      const format = FORMATS.find((each) => each.detects(head));
      if (!format && isLocustList(head)) throw new WithoutMeasurements();
      if (!format) throw new UnknownFormat(head.text.includes('\uFFFD') ? NOT_UTF8 : `has no known format; known are ${KNOWN}`);
      const joined = sources.find((each) => each.format === format && format.load === 'production');
      const tally = joined?.tally ?? new SourceTally(scope);
      const source = joined ?? { format, tally, reader: format.reader(tally), names: [] };
      sink = source.reader.open({ ...head, name: baseName(file.name), modified: file.modified });
      if (!joined) sources.push(source);
      source.names.push(file.name);
      file.onDetected?.();
    }
    sink.write(text);
  }
  sink?.end();
}

/** Reads files as streams, and detects their formats. Logs of one format are one source, and so are readings of counters. */
export async function readMeasurements(
  files: Iterable<MeasurementFile>,
  signal?: AbortSignal,
  scope: Scope = {},
): Promise<Measurements[] | MeasurementError> {
  const sources: Source[] = [];
  const skipped: string[] = [];
  const unread: string[] = [];
  let current = '';
  try {
    for (const file of files) {
      current = file.name;
      await readFile(file, sources, signal, scope).catch((error: unknown) => {
        if (!(error instanceof WithoutMeasurements || (error instanceof UnknownFormat && file.optional))) throw error;
        skipped.push(baseName(file.name));
        if (error instanceof UnknownFormat && !(error instanceof EmptyFile)) unread.push(baseName(file.name));
      });
    }
    if (sources.length === 0) return { error: `${shortList(skipped) || 'The input'}: no file has a known format; known are ${KNOWN}` };
    return sources.map(({ format, reader, tally, names }, index) => {
      current = shortList(names, 3);
      const source = shortList(names.map(baseName), 3);
      const { notes, ...content } = tally.finish(reader, source, format.load === 'test');
      const others =
        index === 0 && skipped.length > 0
          ? [{ code: 'skipped-files', message: `Files without measurements are left out: ${shortList(skipped)}.`, files: unread }]
          : [];
      return {
        source,
        format: format.name,
        load: format.load,
        ...content,
        notes: [...notes, ...others],
      };
    });
  } catch (error) {
    if (error instanceof ReadError) return { error: `${current} ${error.message}` };
    throw error;
  }
}
