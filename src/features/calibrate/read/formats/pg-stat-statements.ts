import { percent, sum, sumBy } from '../../../../base/index.js';
import type { Exclusion, Period, Series, SourceNote } from '../../measurements.js';
import { cellsOf, countOf, headingKey, numberOf, rowSink, separatorOf, type Row } from '../csv.js';
import { figure, rateOf } from '../figures.js';
import {
  lineSink,
  NoRequests,
  present,
  ReadError,
  type Content,
  type Format,
  type Head,
  type Reader,
  type Sink,
  type Tally,
} from '../format.js';
import { instantOf } from '../instant.js';
import { COUNTER_RESET, FILE_TIMES, ONE_READING, skippedNotes } from '../notes.js';

const MAX_STATEMENTS = 100_000;
/** The share of the calls that may be of unknown statements. */
const FEW_UNKNOWN = 0.05;
/** The names before PostgreSQL 13 lack `exec`. */
const LAYOUTS = ['totalexectime', 'meanexectime', 'totaltime', 'meantime'].map((time) => ['query', 'calls', time]);

/** The counters of a statement. Its text is only classified, because it can have literals. */
interface Statement {
  readonly operation: 'read' | 'write' | Exclusion;
  readonly calls: number;
  readonly time: number;
  readonly squares: number;
}

interface Snapshot {
  readonly statements: Map<string, Statement>;
  time: number | undefined;
  hasClock: boolean;
  since: number;
}

function operationOf(query: string): Statement['operation'] {
  const sql = query
    .slice(0, 4000)
    .replace(/'[^']*'|--[^\n]*|\/\*[^*]*\*\//g, ' ')
    .toLowerCase();
  if (/\bpg_(?:stat|catalog)/.test(sql)) return 'monitoring';
  if (/^\s*(?:begin|start|commit|end|rollback|savepoint|release|set|reset|show|discard|deallocate|close|(?:un)?listen)\b/.test(sql))
    return 'set-up';
  if (!/^[\s(]*(?:select|with|insert|update|delete|merge|copy|call|values|table)\b/.test(sql)) return 'statement';
  return /\b(?:insert|(?<!for |key )update|delete|merge)\b|^\s*(?:copy|call)\b/.test(sql) ? 'write' : 'read';
}

/** The aligned table of psql. A query can have `|` and several lines. */
function alignedSink(file: Head, layout: readonly string[], onRow: (row: Row) => void): Sink {
  let keys: string[] = [];
  let open: string[] | undefined;
  const flush = (): void => {
    const cells = open;
    if (cells) onRow((key) => cells[keys.indexOf(key)]?.trim() ?? '');
    open = undefined;
  };
  const onLine = (line: string): void => {
    const cells = line.split('|');
    if (keys.length === 0) {
      const found = cellsOf(line, '|').map(headingKey);
      if (layout.every((key) => found.includes(key))) keys = found;
      return;
    }
    if (cells.length < keys.length) return;
    const at = keys.indexOf('query');
    const query = cells.splice(at, cells.length - keys.length + 1).join('|');
    cells.splice(at, 0, query.replace(/\+$/, '').trim());
    if (cells[keys.indexOf('calls')]?.trim() !== '') {
      flush();
      open = cells;
    } else if (open) open[at] = `${open[at] ?? ''}\n${cells[at] ?? ''}`.slice(0, 8000);
  };
  return lineSink(file, onLine, flush);
}

function periodOf(statements: readonly Statement[], start: number | undefined, seconds: number | undefined): Period {
  const requests = sum(statements.map(({ calls }) => calls));
  const mean = sum(statements.map(({ time }) => time)) / requests;
  const deviation = Math.sqrt(Math.max(0, sum(statements.map(({ squares }) => squares)) / requests - mean ** 2));
  const times = present({ mean: figure(mean, (1.96 * deviation) / Math.sqrt(requests)), deviation: figure(deviation) });
  return present({ start, duration: seconds, requests, rate: rateOf(requests, seconds), withoutQueue: times.mean && times });
}

function growthOf(
  before: Snapshot | undefined,
  after: Snapshot,
  notes: Set<SourceNote>,
): { statements: Statement[]; start: number | undefined; seconds: number | undefined } {
  const pairs = [...after.statements].map(([key, now]) => ({ now, old: before?.statements.get(key) }));
  // Single statements start again when they are evicted.
  const fallen = sum(pairs.map(({ now, old }) => (old && now.calls < old.calls ? old.calls : 0)));
  const isReset =
    before !== undefined &&
    (fallen > sum(pairs.map(({ old }) => old?.calls ?? 0)) / 2 ||
      (after.since < Infinity && after.since > (before.time ?? Infinity) && before.since < after.since));
  if (isReset) notes.add(COUNTER_RESET);
  const start = before && !isReset ? before.time : after.since;
  const seconds = (after.time ?? NaN) - (start ?? NaN);
  const statements = pairs.map(({ now, old }) =>
    !old || isReset || now.calls < old.calls
      ? now
      : { ...now, calls: now.calls - old.calls, time: now.time - old.time, squares: now.squares - old.squares },
  );
  // The time of a copied file is not that of its content. Two copies have the same time, but a single one does not show it.
  if (!(seconds >= 1) || ((!before || isReset) && !after.hasClock)) {
    notes.add(NO_INTERVAL);
    return { statements, start: undefined, seconds: undefined };
  }
  if (!after.hasClock) notes.add(FILE_TIMES);
  return { statements, start, seconds };
}

const NO_INTERVAL: SourceNote = {
  code: 'no-interval',
  message: 'The time of the counts is unknown, so there are no rates. Export `SELECT now(), * FROM pg_stat_statements` twice.',
};
const EXECUTION: SourceNote = {
  code: 'execution-time',
  message: 'The times are those of executing statements, without the commit, the network and the wait for a connection.',
};

function contentOf(snapshots: readonly Snapshot[], skipped: readonly SourceNote[], tally: Tally): Content {
  const total = ({ statements }: Snapshot): number => sum([...statements.values()].map(({ calls }) => calls));
  const sorted = snapshots.toSorted((a, b) => Math.round((a.time ?? 0) - (b.time ?? 0)) || total(a) - total(b));
  const notes = new Set(sorted.length === 1 ? [ONE_READING] : []);
  const growths = sorted
    .slice(sorted.length > 1 ? 1 : 0)
    .map((after, index) => growthOf(sorted.length > 1 ? sorted[index] : undefined, after, notes));
  const all = growths.flatMap(({ statements }) => statements);
  for (const { operation, calls } of all) if (operation !== 'read' && operation !== 'write') tally.exclude(operation, calls);
  const callsOf = (...operations: string[]): number => sumBy(all, ({ operation, calls }) => (operations.includes(operation) ? calls : 0));
  const unknown = callsOf('statement') / callsOf('statement', 'read', 'write');
  if (unknown > FEW_UNKNOWN)
    tally.gaps.add(`has ${percent(unknown)} of its calls in statements that are left out, such as \`DO\` blocks or hidden texts.`);
  const series = [undefined, 'read', 'write'].flatMap((operation): Series[] => {
    const periods = growths.map(({ statements, start, seconds }) =>
      periodOf(
        statements.filter((each) => (operation ? [operation] : ['read', 'write']).includes(each.operation)),
        start,
        seconds,
      ),
    );
    return periods.some(({ requests }) => requests)
      ? [{ subject: { type: 'component', software: 'postgresql', ...(operation && { operation }) }, periods }]
      : [];
  });
  if (series.length === 0) throw new NoRequests('has no calls of statements that read or write');
  return { series, notes: [...notes, EXECUTION, ...skipped] };
}

/** A row of a file. `now` is the time of its reading. */
interface Entry extends Statement {
  readonly key: string;
  readonly now: number | undefined;
  readonly since: number;
}

/** Splits readings that were appended to one file: by their clock, or else where statements repeat with counters that grow. */
function readingsIn(entries: readonly Entry[]): (readonly Entry[])[] {
  if (entries.some(({ now }) => now !== undefined)) return [...Map.groupBy(entries, ({ now }) => now).values()];
  const readings = [new Map<string, Entry>()];
  let [grown, fallen] = [0, 0];
  for (const entry of entries) {
    if (readings.at(-1)?.has(entry.key)) readings.push(new Map());
    readings.at(-1)?.set(entry.key, entry);
    const before = readings.at(-2)?.get(entry.key);
    if (before && entry.calls >= before.calls) grown++;
    else if (before) fallen++;
  }
  // Some statements also repeat within a reading, for several users or databases.
  return 3 * grown > entries.length && grown > 5 * fallen ? readings.map((reading) => [...reading.values()]) : [entries];
}

function snapshotOf(entries: readonly Entry[], modified: number | undefined): Snapshot {
  const now = entries[0]?.now;
  const snapshot: Snapshot = { statements: new Map(), time: now ?? modified, hasClock: now !== undefined, since: Infinity };
  for (const { key, operation, calls, time, squares, since } of entries) {
    const old = snapshot.statements.get(key) ?? { calls: 0, time: 0, squares: 0 };
    snapshot.statements.set(key, { operation, calls: old.calls + calls, time: old.time + time, squares: old.squares + squares });
    if (operation === 'read' || operation === 'write') snapshot.since = Math.min(snapshot.since, since);
  }
  return snapshot;
}

function reader(tally: Tally): Reader {
  const files: { readonly entries: Entry[]; readonly modified: number | undefined }[] = [];
  let [rows, skipped] = [0, 0];
  return {
    open(file) {
      const entries: Entry[] = [];
      files.push({ entries, modified: file.modified });
      const onRow = (row: Row): void => {
        if (++rows > MAX_STATEMENTS) throw new ReadError(`has more than ${MAX_STATEMENTS} statements, the limit`);
        // The time of a nested statement is part of that of its caller.
        const operation = /^f/i.test(row('toplevel')) ? 'duplicate' : operationOf(row('query'));
        const seconds = (name: string): number => numberOf(row(`${name}exectime`) || row(`${name}time`)) / 1000;
        const calls = countOf(row('calls'));
        const time = seconds('total') >= 0 ? seconds('total') : seconds('mean') * calls;
        if (!(calls >= 0 && time >= 0) && (operation === 'read' || operation === 'write')) {
          skipped++;
          tally.exclude('unreadable', calls);
        }
        if (!(calls > 0 && time >= 0)) return;
        const key = `${operation} ${row('userid')} ${row('dbid')} ${row('queryid')} ${row('query').slice(0, 1000)}`;
        const squares = calls * seconds('stddev') ** 2 + time ** 2 / calls;
        entries.push({
          key,
          operation,
          calls,
          time,
          squares,
          now: instantOf(row('now'))?.time,
          since: instantOf(row('statssince'))?.time ?? Infinity,
        });
      };
      const layout = LAYOUTS.find((each) => separatorOf(file, each) !== undefined) ?? [];
      return separatorOf(file, layout) === '|' ? alignedSink(file, layout, onRow) : rowSink(file, layout, onRow);
    },
    finish() {
      const snapshots = files.flatMap(({ entries, modified }) => readingsIn(entries).map((reading) => snapshotOf(reading, modified)));
      return contentOf(snapshots, skippedNotes(skipped, rows - skipped), tally);
    },
  };
}

export const PG_STAT_STATEMENTS: Format = {
  name: 'pg_stat_statements',
  load: 'production',
  detects: (head) => LAYOUTS.some((layout) => separatorOf(head, layout) !== undefined),
  reader,
};
