import { styleText } from 'node:util';
import { NO_STYLE, type Style } from '../../../features/report/text.js';
import type { Host } from '../host.js';

const ESC = String.fromCharCode(27);
// `isColoured` decides for the streams of the host, which need not be those of the process.
const paint = (format: Parameters<typeof styleText>[0]) => (text: string) => styleText(format, text, { validateStream: false });

const COLOURED: Style = {
  heading: paint('bold'),
  detail: paint('dim'),
  name: paint('cyan'),
  good: paint('green'),
  warning: paint('yellow'),
  bad: paint('red'),
};

/** The output of a verb. Control characters are removed from all text, because titles and messages contain text of users. */
export interface Terminal {
  readonly style: Style;
  /** Maximum width of tables and paragraphs. Infinite when standard output is not a terminal. */
  readonly width: number;
  /** Prints a line of the result on standard output. */
  line(text?: string): void;
  lines(texts: readonly string[]): void;
  /** Prints the result unchanged on standard output, such as JSON or a formatted file. Adds no newline. */
  raw(text: string | Iterable<string>): void;
  /** Prints a note on standard error, except with `--quiet`. */
  readonly note: (text: string) => void;
  /** Prints an error on standard error. */
  readonly error: (text: string) => void;
  /** Shows a progress bar, on a terminal only, and as much of `more` as fits on the line. Null removes it. */
  readonly progress: (label: string | null, ratio?: number, more?: string) => void;
}

/** Runs a verb. Returns the exit code; undefined is 0. */
export type Work = (terminal: Terminal, host: Host) => Promise<number | undefined>;

export interface TerminalSettings {
  readonly quiet: boolean;
  /** False with `--no-color`. */
  readonly color: boolean;
}

/** `--no-color` comes first, then NO_COLOR (no-color.org), then FORCE_COLOR (0 and false disable colours, all else enables them), then the terminal. */
function isColoured({ env, terminal }: Host, { color }: TerminalSettings): boolean {
  if (!color || (env.NO_COLOR ?? '') !== '') return false;
  const forced = env.FORCE_COLOR ?? '';
  return forced === '' ? terminal.out && env.TERM !== 'dumb' : forced !== '0' && forced !== 'false';
}

export function openTerminal(host: Host, options: TerminalSettings): Terminal {
  const coloured = isColoured(host, options);
  let shown = 0;
  const clear = (): void => {
    if (shown === 0) return;
    host.err(`\r${' '.repeat(shown)}\r`);
    host.onProgress?.(0);
    shown = 0;
  };
  const line = (text = ''): void => {
    clear();
    host.out(`${withoutControls(text, coloured)}\n`);
  };
  return {
    style: coloured ? COLOURED : NO_STYLE,
    width: host.terminal.out ? host.columns : Infinity,
    line,
    lines: (texts) => {
      for (const text of texts) line(text);
    },
    raw: (text) => {
      clear();
      if (typeof text === 'string') host.out(text);
      else for (const piece of text) host.out(piece);
    },
    note: (text) => {
      if (options.quiet) return;
      clear();
      host.err(`${withoutControls(text, false)}\n`);
    },
    error: (text) => {
      clear();
      host.err(`${withoutControls(text, false)}\n`);
    },
    progress: (label, ratio, more = '') => {
      if (label !== null) host.onProgress?.(shown);
      if (!host.terminal.err || options.quiet) return;
      clear();
      if (label === null) return;
      const text = withoutControls(
        `${label} ${bar(ratio ?? 0)} ${Math.floor((ratio ?? 0) * 100)} %${more === '' ? '' : `  ${more}`}`,
        false,
      ).slice(0, Math.max(host.columns - 1, 20));
      host.onProgress?.(text.length);
      host.err(text);
      shown = text.length;
    },
  };
}

function bar(ratio: number): string {
  const full = Math.round(Math.min(Math.max(ratio, 0), 1) * 24);
  return '█'.repeat(full) + '░'.repeat(24 - full);
}

// The codes of `COLOURED`. Others are removed, so that text of users cannot be hidden or blink.
const SGR = new RegExp(`${ESC}\\[(?:1|2|22|31|32|33|36|39)m`, 'g');
// All control characters except newline and tab. A terminal would obey them, for example move the cursor or change the window title.
// eslint-disable-next-line no-control-regex
const CONTROL = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]/g;

/** Removes control characters from a text. The codes of `COLOURED` stay when `colours` is true. */
export function withoutControls(text: string, colours: boolean): string {
  if (!colours) return text.replace(CONTROL, '');
  let out = '';
  let from = 0;
  for (const match of text.matchAll(SGR)) {
    out += text.slice(from, match.index).replace(CONTROL, '') + match[0];
    from = match.index + match[0].length;
  }
  return out + text.slice(from).replace(CONTROL, '');
}
