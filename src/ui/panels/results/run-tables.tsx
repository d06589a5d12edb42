import type { ComponentChildren, JSX } from 'preact';
import { shownSaturationSeries, latenciesWithTimeouts, endpointMetrics } from '../../../analysis/measure/index.js';
import { kindWords } from '../../../features/diagram/graph/graph.js';
import type { ExpectationResult, RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { measuredText, verdictWording } from '../../../analysis/judge/index.js';
import { provenanceOf, type TitledResults, type Titles } from '../../../features/report/index.js';
import { mark, toneOf } from '../../../features/report/metric-text.js';
import { MetricsTable, type Row } from './metrics-table.js';
import { MessageButton } from './message-button.js';
import { MessageTable } from './message-table.js';
import { Sparkline } from './line-chart.js';
import { Name, withCode } from './names.js';
import { hasSource } from './state.js';

export function RunTables({ results, base }: { readonly results: TitledResults; readonly base: RunResults | null }): JSX.Element {
  const table = (caption: string, columns: readonly string[], rows: readonly Row[]): JSX.Element | false =>
    rows.length > 0 && (
      <section aria-label={caption}>
        <MetricsTable caption={caption} columns={columns} rows={rows} />
      </section>
    );
  return (
    <>
      <Expectations expectations={results.expectations} base={base} />
      <p class="aside">The following values are means and percentiles of the whole run. The charts show the peaks.</p>
      {table('Flows', FLOW_COLUMNS, flowRows(results, base))}
      {table('Systems', SYSTEM_COLUMNS, systemRows(results, base))}
      {table('Components', componentColumns(results), componentRows(results, base))}
      <MessageTable results={results} />
      {table('Endpoints', ENDPOINT_COLUMNS, endpointRows(results, base))}
      <p class="occasion">{provenanceOf(results)}</p>
    </>
  );
}

/** Lets an expectation wrap before its parenthesis, instead of within a word. */
function withBreaks(text: string): ComponentChildren {
  return text.split(/(?=\()/).flatMap((part, index) => (index === 0 ? [part] : [<wbr key={index} />, part]));
}

function Expectations({
  expectations,
  base,
}: {
  readonly expectations: readonly ExpectationResult[];
  readonly base: RunResults | null;
}): JSX.Element | null {
  if (expectations.length === 0) return null;
  return (
    <table class="expectations">
      <caption>Expectations</caption>
      <thead>
        <tr>
          <th scope="col" class="first">
            expected
          </th>
          <th scope="col">measured</th>
          {base ? <th scope="col">before</th> : null}
          <th scope="col" class="verdict">
            verdict
          </th>
        </tr>
      </thead>
      <tbody>
        {expectations.map((expectation, index) => {
          const { text, passed, line, file } = expectation;
          const before = base?.expectations.find((each) => each.text === text);
          const { sentence, details } = verdictWording(expectation);
          return (
            <tr key={index}>
              <th scope="row">
                {!hasSource ? (
                  withBreaks(text)
                ) : (
                  <MessageButton kind="link" message={{ type: 'line', file, line }}>
                    {withBreaks(text)}
                  </MessageButton>
                )}
              </th>
              <td>{measuredText(expectation)}</td>
              {base ? <td>{before ? measuredText(before) : '–'}</td> : null}
              <td class={`verdict ${passed === null ? '' : toneOf(expectation)}`}>
                {mark(expectation)} {withCode(sentence)}
                {details.map((detail) => (
                  <div key={detail} class="kind">
                    {withCode(detail)}
                  </div>
                ))}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** The most important columns come first: a panel has room for three or four. */
const FLOW_COLUMNS = ['p99', 'errors', 'throughput', 'mean', 'p50', 'p95', 'p999', 'apdex'];
const ENDPOINT_COLUMNS = ['work_share', 'p99', 'errors', 'throughput', 'mean', 'p50', 'p95'];
const SYSTEM_COLUMNS = ['availability', 'p99', 'cost', 'throughput'];
const COMPONENT_COLUMNS = ['saturation', 'p99', 'errors', 'throughput', 'utilisation', 'queue_length', 'mean', 'cost'];

/** Without any saturation, the utilisation comes first. */
function componentColumns({ components }: RunResults): readonly string[] {
  const hasSaturation = Object.values(components).some(({ metrics }) => metrics.saturation);
  return hasSaturation ? COMPONENT_COLUMNS : [...new Set(['utilisation', ...COMPONENT_COLUMNS.slice(1)])];
}

function flowRows(results: TitledResults, base: RunResults | null): Row[] {
  return Object.entries(results.flows).flatMap(([name, metrics]) => {
    const head = <Name id={name} titles={results.titles?.flows} />;
    const before = base?.flows[name] ?? null;
    const row: Row = { name, head, metrics, base: before };
    const all = latenciesWithTimeouts(metrics);
    if (!all) return [row];
    const withTimeouts = (
      <>
        {head} <span class="kind">with timeouts</span>
      </>
    );
    return [
      row,
      { name: `${name} with timeouts`, head: withTimeouts, metrics: all, base: before && (latenciesWithTimeouts(before) ?? before) },
    ];
  });
}

/** Rows for components with traffic or cost. A region or a dataset has none. */
function componentRows({ components, timeline, titles }: TitledResults, base: RunResults | null): Row[] {
  return Object.entries(components)
    .filter(([, { metrics }]) => COMPONENT_COLUMNS.some((column) => (metrics[column]?.value ?? null) !== null))
    .map(([id, { kind, metrics }]) => {
      const course = shownSaturationSeries(timeline, id);
      return {
        name: id,
        head: (
          <>
            <ComponentLink id={id} titles={titles} /> <span class="kind">{kindWords(kind)}</span>
          </>
        ),
        metrics,
        base: base?.components[id]?.metrics ?? null,
        ...(course ? { beside: { [metrics.saturation ? 'saturation' : 'utilisation']: <Sparkline values={course} top={1} /> } } : {}),
      };
    });
}

function endpointRows(results: RunResults, base: RunResults | null): Row[] {
  const before = new Map(base && endpointMetrics(base));
  return endpointMetrics(results).map(([name, metrics]) => ({ name, head: name, metrics, base: before.get(name) ?? null }));
}

function systemRows({ systems = {}, titles }: TitledResults, base: RunResults | null): Row[] {
  return Object.entries(systems).map(([id, { owner, metrics }]) => ({
    name: id,
    head: (
      <>
        <ComponentLink id={id} titles={titles} /> <span class="kind">{owner}</span>
      </>
    ),
    metrics,
    base: base?.systems?.[id]?.metrics ?? null,
  }));
}

export function ComponentLink({ id, titles }: { readonly id: string; readonly titles: Titles | undefined }): JSX.Element {
  const name = <Name id={id} titles={titles?.components} />;
  return !hasSource ? (
    name
  ) : (
    <MessageButton kind="link" title="Go to Source" message={{ type: 'reveal', component: id }}>
      {name}
    </MessageButton>
  );
}
