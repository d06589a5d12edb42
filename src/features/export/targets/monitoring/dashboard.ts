import { withVariant, type Architecture } from '../../../../model/index.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import type { DataSource } from '../../programs/telemetry/grafana.js';
import { duration, SERVICE_FIELD } from '../../programs/telemetry/site.js';
import { SERIES } from './rules.js';

const WIDTH = 24;
const HEIGHT = 8;

/** The panel for each type of data source. */
const SOURCE_PANELS: Readonly<Record<string, { readonly type: string; readonly title: string; readonly query: object }>> = {
  loki: { type: 'logs', title: 'Logs', query: { expr: `{${SERVICE_FIELD}=~".+"}` } },
  tempo: { type: 'table', title: 'Traces', query: { queryType: 'traceql', query: '{}', filters: [], limit: 20 } },
};

/** A dashboard for Grafana 11 and later: one row per flow with requests, latency and failures, one for utilisation and queues, and one per Loki and Tempo. */
export function dashboard(architecture: Architecture, view?: ComponentView<'grafana'>, sources: readonly DataSource[] = []): unknown {
  const source = { type: 'prometheus', uid: '${source}' };
  const panels: unknown[] = [];
  const add = (
    title: string,
    unit: string,
    queries: readonly (readonly [legend: string, expr: string])[],
    width: number,
    column: number,
  ): void => {
    panels.push({
      id: panels.length + 1,
      type: 'timeseries',
      // Grafana expands `$` in titles as a variable, so it is replaced by a similar character.
      title: title.replaceAll('$', '＄'),
      datasource: source,
      gridPos: { x: column, y: Math.floor(panels.length / 3) * HEIGHT, w: width, h: HEIGHT },
      fieldConfig: { defaults: { unit }, overrides: [] },
      targets: queries.map(([legendFormat, expr], index) => ({
        refId: String.fromCharCode(65 + index),
        datasource: source,
        expr,
        legendFormat,
      })),
    });
  };
  for (const { name, title } of architecture.flows) {
    const flow = `flow=${JSON.stringify(name)}`;
    const rate = (more: string): string => `sum(rate(${SERIES.requests}{${flow}${more}}[$__rate_interval]))`;
    const label = title ?? name;
    add(`${label}: requests`, 'reqps', [['all', rate('')], ['failed', rate(',outcome="error"')]], WIDTH / 3, 0); // prettier-ignore
    add(
      `${label}: latency`,
      's',
      [0.5, 0.95, 0.99].map((quantile) => [
        `p${quantile * 100}`,
        `histogram_quantile(${quantile}, sum by (le) (rate(${SERIES.durations}_bucket{${flow}}[$__rate_interval])))`,
      ]),
      WIDTH / 3,
      WIDTH / 3,
    );
    add(`${label}: failures`, 'percentunit', [['share', `${rate(',outcome="error"')} / ${rate('')}`]], WIDTH / 3, (WIDTH / 3) * 2);
  }
  add('Utilisation', 'percentunit', [['{{component}}', `avg by (component) (${SERIES.utilisation})`]], WIDTH / 2, 0);
  add('Queue length', 'short', [['{{component}}', `sum by (component) (${SERIES.waiting})`]], WIDTH / 2, WIDTH / 2);
  for (const { type, uid, name } of sources) {
    const panel = SOURCE_PANELS[type];
    if (!panel) continue;
    panels.push({
      id: panels.length + 1,
      type: panel.type,
      title: `${panel.title} in ${name}`,
      datasource: { type, uid },
      gridPos: { x: 0, y: panels.length * HEIGHT, w: WIDTH, h: HEIGHT },
      targets: [{ refId: 'A', datasource: { type, uid }, ...panel.query }],
    });
  }
  return {
    title: withVariant(architecture.title, architecture).replaceAll('$', '＄'),
    tags: ['spandrel'],
    timezone: 'browser',
    schemaVersion: 39,
    refresh: duration(view?.refresh ?? 30),
    time: { from: 'now-6h', to: 'now' },
    annotations: { list: [] },
    templating: {
      list: [{ name: 'source', type: 'datasource', query: 'prometheus', label: 'Source', hide: 0 }],
    },
    panels,
  };
}
