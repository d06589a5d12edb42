import type { Exclusion, Measurements } from '../measurements.js';

/** A fault of a file. The message continues a sentence that begins with the name of the file, and quotes nothing from a log. */
export class ReadError extends Error {}

/** A source without a request to measure. It is no fault when its requests are excluded for a known reason. */
export class NoRequests extends ReadError {}

export const NOT_UTF8 = 'is not a text file in UTF-8; save it as UTF-8, in Excel with the type "CSV UTF-8"';

/** Refuses a text with a byte that was not UTF-8. It may have been the `µ` of a unit, or a letter of a name. */
export function refuseUndecoded(text: string): void {
  if (text.includes('\uFFFD')) throw new ReadError(NOT_UTF8);
}

/** The start of a file, from which its format is detected. */
export interface Head {
  readonly text: string;
  /** The first lines that are not empty. */
  readonly lines: readonly string[];
}

export interface SourceFile extends Head {
  /** The name without its folders. */
  readonly name: string;
  /** The time of the last change, in seconds since 1970. */
  readonly modified: number | undefined;
}

/** Receives the text of a file in pieces. */
export interface Sink {
  write(text: string): void;
  end(): void;
}

export type Content = Omit<Measurements, 'source' | 'format' | 'load'>;

/** Reads the files of one source. */
export interface Reader {
  open(file: SourceFile): Sink;
  finish(): Content;
}

/** Decides which requests of a source are the load of the design, and counts the others. */
export interface Tally {
  /** Each continues a sentence that begins with the name of the source. */
  readonly gaps: Set<string>;
  /** The requests that were admitted, for a reader that counts single ones. */
  admitted: number | undefined;
  /** True when the times of refused requests or of monitoring cannot be told from the others. */
  isBlended: boolean;
  exclude(reason: Exclusion, count?: number): void;
  isMonitoring(method: string, path: string, agent?: string): boolean;
  isIgnored(label: string, value: string): boolean;
  /** Records a label of an admitted request, which can show its environment. */
  label(label: string, value: string, service?: string): void;
}

export interface Format {
  readonly name: string;
  /** Each file of a load test is a source. All files of a server are one source, such as rotated logs or readings of counters. */
  readonly load: 'test' | 'production';
  detects(head: Head): boolean;
  reader(tally: Tally): Reader;
}

/** A longer line is cut off. */
const MAX_LINE = 2 ** 20;

/** Passes on each line that is not empty, with its number. A line ends with LF, CR or both. */
export function lineSink(file: Head, onLine: (line: string, number: number) => void, onEnd?: () => void): Sink {
  const lineEnd = file.text.includes('\n') || !file.text.includes('\r') ? '\n' : '\r';
  let rest = '';
  let number = 0;
  const emit = (line: string): void => {
    let end = line.length;
    while (line.charCodeAt(end - 1) === 13) end--;
    number++;
    const text = line.slice(0, end);
    if (text.includes('\r')) {
      for (const part of text.split('\r')) if (part.trim() !== '') onLine(part, number);
    } else if (text.trim() !== '') onLine(text, number);
  };
  return {
    write(text) {
      let from = 0;
      for (let to = text.indexOf(lineEnd); to >= 0; to = text.indexOf(lineEnd, from)) {
        emit(rest + text.slice(from, to));
        rest = '';
        from = to + 1;
      }
      if (rest.length < MAX_LINE) rest += text.slice(from);
    },
    end() {
      emit(rest);
      onEnd?.();
    },
  };
}

/** Passes on the whole text. */
export function textSink(limitMiB: number, onText: (text: string) => void): Sink {
  let all = '';
  return {
    write(text) {
      all += text;
      if (all.length > limitMiB * 2 ** 20) throw new ReadError(`is larger than ${limitMiB} MiB, the limit for its format`);
    },
    end() {
      onText(all);
    },
  };
}

/** The reader of a small file that is a source of its own. */
export function wholeFile(read: (text: string, tally: Tally) => Content): Format['reader'] {
  return (tally) => {
    let content: Content = { series: [], notes: [] };
    return { open: () => textSink(8, (text) => (content = read(text, tally))), finish: () => content };
  };
}

export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new ReadError('is not valid JSON, or ends too early; export it again');
  }
}

/** A copy of a part of a text. A slice would hold the whole piece of the file in memory. */
export function detached(text: string): string {
  return ` ${text}`.slice(1);
}

/** The fields that have a value. */
export function present<T extends object>(fields: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as {
    [K in keyof T]?: Exclude<T[K], undefined>;
  };
}
