import { viewOf } from '../../../../../catalogue/contracts/view.js';
import { dashboard } from '../../monitoring/dashboard.js';
import { dataSources } from '../../../programs/telemetry/grafana.js';
import { embedded, json } from '../../../output/text.js';
import { resources, selector } from '../objects.js';
import { spreadOut } from '../stores/store.js';
import { release } from './charts.js';
import type { ToolContext, ToolParts } from './tool.js';

export const GRAFANA_PORT = 3000;

export function grafana({ component, named, site, replicas, size, note }: ToolContext): ToolParts {
  const view = viewOf<'grafana'>(component);
  const datasources = dataSources(view, site);
  note('It has no database, so users and dashboards that you add in its pages are lost with their pod.');
  const provider = { name: 'design', type: 'file', options: { path: '/var/lib/grafana/dashboards/design' } };
  const values = {
    replicas,
    resources: resources(size),
    topologySpreadConstraints: spreadOut(selector(named)),
    // Each replica has its own sessions.
    service: { port: GRAFANA_PORT, sessionAffinity: 'ClientIP' },
    rbac: { create: false },
    'grafana.ini': { analytics: { reporting_enabled: false, check_for_updates: false } },
    datasources: { 'datasources.yaml': { apiVersion: 1, datasources } },
    dashboardProviders: { 'dashboardproviders.yaml': { apiVersion: 1, providers: [provider] } },
    dashboards: { design: { overview: { json: embedded(json(dashboard(site.architecture, view, datasources))) } } },
  };
  return { release: release(named, 'grafana', values), port: GRAFANA_PORT, settings: datasources };
}
