import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { folderOf, THANOS_BLOCKS } from '../monitoring/tools.js';
import { partHost } from '../../programs/software.js';
import { PORTS } from '../../programs/telemetry/site.js';
import { thanosSettings } from '../../programs/telemetry/thanos.js';
import { after, amend, type Project } from './project.js';
import type { ComposeService } from './services.js';

/** Adds the parts behind the querier, which is the service of the component. `bucket` has the settings for its object storage, if it has one. */
export function addThanos(project: Project, view: ComponentView<'thanos'>, bucket: Partial<ComposeService> | null): void {
  const { architecture, services, volumes, hostOf } = project;
  const { sidecars, receives, retention, downsampling, replicaLabels } = thanosSettings(view, architecture);
  const querier = hostOf(view.id);
  if (!bucket) volumes[querier] = null;
  const add = (part: string, command: readonly string[], volume: string = partHost(querier, part)): string => {
    const host = partHost(querier, part);
    volumes[volume] = null;
    services[host] = {
      image: services[querier]?.image ?? '',
      // The user of the image can write neither to a new volume nor to that of Prometheus.
      user: 'root',
      command: [...command, '--objstore.config-file=/etc/thanos/thanos.yml'],
      volumes: [
        `./monitoring/${folderOf(view.component, architecture)}:/etc/thanos:ro`,
        `${volume}:/data`,
        ...(bucket ? [] : [`${querier}:${THANOS_BLOCKS}`]),
      ],
      restart: 'on-failure',
      ...bucket,
    };
    return host;
  };
  const endpoints = sidecars.map(({ id }, index) => {
    const server = hostOf(id);
    const flags = [`--prometheus.url=http://${server}:${PORTS.prometheus}`, `--shipper.meta-file-name=${querier}.shipper.json`];
    const host = add(`sidecar-${index + 1}`, ['sidecar', '--tsdb.path=/data', ...flags], server);
    amend(project, host, after(server));
    return host;
  });
  if (receives) endpoints.push(add('receive', ['receive', '--tsdb.path=/data', `--label=receive="${querier}"`]));
  endpoints.push(add('store', ['store', '--data-dir=/data']));
  const retentions = ['raw', '5m', '1h'].map((resolution) => `--retention.resolution-${resolution}=${retention}`);
  add('compactor', ['compact', '--wait', '--data-dir=/data', ...retentions, ...(downsampling ? [] : ['--downsampling.disable'])]);
  amend(project, querier, {
    command: [
      ...endpoints.map((host) => `--endpoint=${host}:${PORTS.thanosGrpc}`),
      ...replicaLabels.map((label) => `--query.replica-label=${label}`),
    ],
  });
}
