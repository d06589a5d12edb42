// The one table of an answer: the flows and the components that matter, and the total cost.
import { shortList } from '../../base/index.js';
import { shownSaturationOf, resourceWord, shownMetrics } from '../../analysis/measure/index.js';
import type { MetricValues, RunResults } from '../../catalogue/contracts/metrics/results.js';
import { idleText, isShown, shortValue } from './metric-text.js';
import type { Section } from './sections.js';
import { shortenedName } from './shortened-name.js';
import { plain } from './text.js';
import { componentName, nameText, type TitledResults } from './titles.js';

const COLUMNS = ['throughput', 'saturation', 'p99', 'errors', 'cost'] as const;
const FLOW_COLUMNS: readonly string[] = ['throughput', 'p99', 'errors'];
const MOST_FLOWS = 6;
const MOST_COMPONENTS = 12;
const MOST_NAMED = 3;
/** Spaces between two columns. */
const GAP = 2;
/** A name keeps so many characters. A narrower terminal continues the table below. */
const SHORTEST_NAME = 16;

type Subject = readonly [id: string, metrics: MetricValues];

/** The table for a `width`. Long names lose their middle. */
export function overviewSection(results: TitledResults, width: number): Section {
  const flows = mainSubjects(flowsOf(results), MOST_FLOWS, results).map(([id, metrics]) =>
    rowOf(`flow ${nameText(results.titles?.flows, id)}`, shownMetrics(id, metrics, results), FLOW_COLUMNS),
  );
  const components = mainSubjects(componentsOf(results), MOST_COMPONENTS, results).map(([id, metrics]) =>
    rowOf(componentName(results, id), shownMetrics(id, metrics, results)),
  );
  const rows = [...flows, ...components, ...(components.length > 0 && isShown(results.whole.cost) ? [rowOf('total', results.whole)] : [])];
  const columns = COLUMNS.flatMap((head, at) => {
    const longest = Math.max(0, ...rows.map(({ cells }) => cells[at]?.length ?? 0));
    return longest > 0 ? { head, at, width: Math.max(head.length, longest) } : [];
  });
  const room = columns.reduce((left, column) => left - column.width - GAP, width);
  return {
    title: 'Metrics',
    head: ['', ...columns.map(({ head }) => head)],
    align: ['left', ...columns.map(() => 'right' as const)],
    rows: rows.map(({ name, cells }) => [shortenedName(name, Math.max(SHORTEST_NAME, room)), ...columns.map(({ at }) => cells[at] ?? '')]),
  };
}

/** Names the saturations that are those of a schedule's run, in rows whose throughput is that of normal load. */
export function runSaturationNotes(results: TitledResults): string[] {
  const mixed = mainSubjects(componentsOf(results), MOST_COMPONENTS, results).flatMap(([id, { saturation, throughput }]) =>
    saturation?.during !== undefined && throughput?.value && throughput.during === undefined ? { id, run: saturation.during } : [],
  );
  return [...Map.groupBy(mixed, ({ run }) => run)].map(([run, own]) => {
    const names = own.map(({ id }) => componentName(results, id));
    return `The saturation of ${shortList(names, MOST_NAMED)} is that while ${run} runs`;
  });
}

/** The number of flows and components that the table has no room for. */
export function omittedRows(results: RunResults): number {
  return Math.max(0, flowsOf(results).length - MOST_FLOWS) + Math.max(0, componentsOf(results).length - MOST_COMPONENTS);
}

function flowsOf({ flows }: RunResults): Subject[] {
  return Object.entries(flows).filter(([, metrics]) => FLOW_COLUMNS.some((column) => isShown(metrics[column])));
}

/** Users have only the metrics of their flows, so they get no row. */
function componentsOf({ components }: RunResults): Subject[] {
  return Object.entries(components)
    .map(([id, { metrics }]) => [id, metrics] as const)
    .filter(([, metrics]) => isShown(metrics.throughput) || isShown(metrics.saturation) || isShown(metrics.cost));
}

/**
 * At most `most` subjects, in the order of the design. Those of verdicts that do not hold are chosen first. The targets of faults and the
 * most expensive one follow, and then the fullest ones and those with the most errors.
 */
function mainSubjects(subjects: readonly Subject[], most: number, { expectations, faults }: RunResults): readonly Subject[] {
  if (subjects.length <= most) return subjects;
  const failing = new Set(expectations.filter(({ passed }) => passed !== true).map(({ subject }) => subject));
  const faulty = new Set(faults.map(({ component }) => component));
  const costOf = ({ cost }: MetricValues): number => cost?.value ?? cost?.atLeast ?? 0;
  const dearest = subjects.reduce((highest, [, metrics]) => Math.max(highest, costOf(metrics)), 0);
  const dearestId = subjects.find(([, metrics]) => dearest > 0 && costOf(metrics) === dearest)?.[0];
  const ranked = subjects
    .map((subject) => {
      const [id, metrics] = subject;
      return {
        subject,
        tier: failing.has(id) ? 2 : Number(faulty.has(id) || id === dearestId),
        strain: Math.max(shownSaturationOf(metrics)?.ratio ?? 0, metrics.errors?.value ?? 0),
        rate: metrics.throughput?.value ?? 0,
      };
    })
    .sort((a, b) => b.tier - a.tier || b.strain - a.strain || b.rate - a.rate);
  const chosen = new Set(ranked.slice(0, most).map(({ subject }) => subject));
  return subjects.filter((subject) => chosen.has(subject));
}

function rowOf(
  name: string,
  metrics: MetricValues,
  columns: readonly string[] = COLUMNS,
): { readonly name: string; readonly cells: string[] } {
  const cells = COLUMNS.map((column) => {
    const own = columns.includes(column) ? metrics[column] : undefined;
    // A latency includes the timeouts, as in a verdict.
    const figure = own?.withTimeouts?.value == null ? own : { ...own, ...own.withTimeouts };
    if (!figure || !isShown(figure)) return '';
    const value = idleText(column, figure.likely ? figure.likely[1] : figure.value) ?? shortValue(figure, column);
    return `${resourceWord(figure.resource ?? '')} ${value}`.trimStart();
  });
  return { name: plain(name), cells };
}
