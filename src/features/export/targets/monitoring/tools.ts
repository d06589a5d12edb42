// The configuration files of each tool of a design.
import { isKind, type Architecture, type Component } from '../../../../model/index.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { componentAt, componentsOf, viewOf } from '../../../../catalogue/contracts/view.js';
import type { ExportFile } from '../../output/files.js';
import { bucketName, softwareOf } from '../../programs/software.js';
import { collectorConfig } from '../../programs/telemetry/collector.js';
import { dataSources } from '../../programs/telemetry/grafana.js';
import { fluentBitConfig, fluentdConfig } from '../../programs/telemetry/shippers.js';
import { toolOf, type Bucket, type Configuration, type TelemetrySite, type Tool } from '../../programs/telemetry/site.js';
import { jaegerConfig, lokiConfig, tempoConfig } from '../../programs/telemetry/stores.js';
import { objectStoreConfig } from '../../programs/telemetry/thanos.js';
import { json, yaml } from '../../output/text.js';
import { alertmanagerConfig } from './alerting.js';
import { dashboard } from './dashboard.js';

export interface MonitoringSite extends TelemetrySite {
  /** IDs of the components that Docker sends logs to. */
  readonly readForward: ReadonlySet<string>;
  /** True if an Alertmanager and a collector run even when the design has none. */
  readonly assumesTools: boolean;
}

/** The folder of the blocks of a Thanos without a `store`. */
export const THANOS_BLOCKS = '/blocks';

const AT_ROOT: readonly Tool[] = ['prometheus', 'alertmanager', 'otel_collector'];

/** The folder with the files of a tool: `loki`, `loki-2` and so on. Empty for the root. */
export function folderOf(component: Component, architecture: Architecture): string {
  const tool = toolOf(component);
  if (tool === undefined) throw new Error(`${component.id} has no configuration files`);
  const index = componentsOf(architecture, tool).findIndex(({ id }) => id === component.id);
  if (index > 0) return `${kebab(tool)}-${index + 1}`;
  return AT_ROOT.includes(tool) ? '' : kebab(tool);
}

/** The `store` of a tool, if the site has it. */
export function storeOf({ properties: { store } }: Component, site: MonitoringSite): Component | null {
  const component = typeof store === 'string' ? componentAt(site.architecture, store) : null;
  return component && site.hostOf(component) !== null ? component : null;
}

/** Each tool has its own bucket, because Tempo and Thanos read all folders of one. */
function bucketOf(component: Component, site: MonitoringSite): Bucket | null {
  const store = storeOf(component, site);
  if (!store || !isKind(store, 'object_storage')) return null;
  const endpoint = `${site.hostOf(store) ?? ''}:${softwareOf(store, 'store')?.port ?? 0}`;
  return { name: bucketName(site.hostOf(component) ?? ''), endpoint, region: 'us-east-1', insecure: true };
}

/** The paths are relative to the folder of the tool. */
export function toolFiles(tool: Exclude<Tool, 'prometheus'>, component: Component, site: MonitoringSite): ExportFile[] {
  const { architecture } = site;
  const software = softwareOf(component, 'tool');
  const data = software?.data ?? '';
  const bucket = bucketOf(component, site);
  const file = (configuration: Configuration): ExportFile[] => [{ path: `${kebab(tool)}.yml`, text: yaml(configuration) }];
  switch (tool) {
    case 'otel_collector':
      return file(collectorConfig(viewOf<typeof tool>(component), site, site.readForward.has(component.id)));
    case 'fluent_bit':
      return file(fluentBitConfig(viewOf<typeof tool>(component), site, data));
    case 'fluentd':
      return file(fluentdConfig(viewOf<typeof tool>(component), site, data));
    case 'loki':
      return file(lokiConfig(viewOf<typeof tool>(component), site, data, bucket));
    case 'tempo':
      return file(tempoConfig(viewOf<typeof tool>(component), data, bucket));
    case 'jaeger':
      return file(jaegerConfig(viewOf<typeof tool>(component), site, data));
    case 'thanos':
      return file(objectStoreConfig(bucket ?? THANOS_BLOCKS));
    case 'alertmanager':
      return file(alertmanagerConfig(architecture, viewOf<typeof tool>(component), site.note));
    case 'grafana': {
      const view = viewOf<typeof tool>(component);
      const datasources = dataSources(view, site);
      const providers = [{ name: 'spandrel', type: 'file', options: { path: software?.configuredAt } }];
      return [
        { path: 'dashboard.json', text: json(dashboard(architecture, view, datasources)) },
        { path: 'dashboards/provider.yml', text: yaml({ apiVersion: 1, providers }) },
        { path: 'datasources/sources.yml', text: yaml({ apiVersion: 1, datasources }) },
      ];
    }
  }
}
