import { kebab, shorten } from '../../../../../catalogue/plan-parts/names.js';
import { viewOf, viewsOf } from '../../../../../catalogue/contracts/view.js';
import { connections } from '../../../programs/telemetry/routes.js';
import { PORTS } from '../../../programs/telemetry/site.js';
import { objectStoreConfig, thanosSettings } from '../../../programs/telemetry/thanos.js';
import { embedded, yaml } from '../../../output/text.js';
import { metadata, resources, selector } from '../objects.js';
import { podSecurity } from '../security.js';
import { spreadOut } from '../stores/store.js';
import { bucketAccess, bucketEnv, bucketWith } from './buckets.js';
import { release } from './charts.js';
import { peersOf, type ToolContext, type ToolParts } from './tool.js';

/** The version in the chart. */
const VERSION = 'v0.42.4';
const KEY = 'objstore.yml';

/** The start of the names of its parts. That of a StatefulSet has at most 52 characters. */
export function thanosPrefix(name: string): string {
  return kebab(shorten(name, 39));
}

/** Query, store gateway, compactor and, for remote writes, Receive. */
export function thanos({ component, named, site, replicas, size, note }: ToolContext): ToolParts {
  const { sidecars, receives, retention, downsampling, replicaLabels } = thanosSettings(viewOf<'thanos'>(component), site.architecture);
  const stores = connections(
    named.id,
    sidecars.map(({ id }) => id),
    site,
    ({ host }) => `dns+${peersOf(host)}:${PORTS.thanosGrpc}`,
  );
  const part = (name: string, replicaCount: number, more: object): object => ({
    [name]: {
      replicaCount,
      resources: resources(size),
      podSecurityContext: podSecurity(1001),
      topologySpreadConstraints: spreadOut({ ...selector(named), 'app.kubernetes.io/component': name }),
      ...more,
    },
  });
  const extraEnv = bucketEnv(named.name);
  note(`It runs as ${receives ? 'receiver, ' : ''}querier and store gateway, each with its replicas and size, and as one compactor.`);
  const values = {
    fullnameOverride: thanosPrefix(named.name),
    global: { objstore: { secretName: secretOf(named.name), secretKey: KEY }, thanosRules: { enabled: false } },
    ...part('query', replicas, { service: { httpPort: PORTS.thanosHttp }, stores, replicaLabels: [...replicaLabels, 'receive_replica'] }),
    ...part('storegateway', replicas, { extraEnv }),
    ...part('compactor', 1, {
      extraEnv,
      persistence: { size: '100Gi' },
      retention: { resolutionRaw: retention, resolution5m: retention, resolution1h: retention },
      extraArgs: downsampling ? [] : ['--downsampling.disable'],
    }),
    ...(receives
      ? part('receive', replicas, { extraEnv, service: { remoteWritePort: PORTS.thanosReceive } })
      : { receive: { enabled: false } }),
  };
  const stringData = { [KEY]: embedded(yaml(objectStoreConfig(bucketWith((variable) => `$(${variable})`)))) };
  return {
    release: release(named, 'thanos', values),
    objects: [{ apiVersion: 'v1', kind: 'Secret', metadata: metadata(named, secretOf(named.name)), stringData }],
    port: PORTS.thanosHttp,
    settings: stores,
    hasPeers: true,
    ...bucketAccess(named.name),
  };
}

function secretOf(name: string): string {
  return `${name}--bucket`;
}

/** The fields that give a Prometheus the sidecar of the first Thanos that reads it. Undefined without one. */
export function sidecarFields({ named, site, nameOf, note }: ToolContext): object | undefined {
  const { architecture } = site;
  const [first, ...others] = viewsOf(architecture, 'thanos').filter(
    (view) => site.hostOf(view.component) !== null && thanosSettings(view, architecture).sidecars.some(({ id }) => id === named.id),
  );
  if (!first) return undefined;
  for (const { id } of others) note(`It uploads its blocks only to the bucket of \`${first.id}\`, not to that of \`${id}\`.`);
  const owner = nameOf(first.component);
  return {
    thanos: { version: VERSION, image: `quay.io/thanos/thanos:${VERSION}`, objectStorageConfig: { name: secretOf(owner), key: KEY } },
    containers: [{ name: 'thanos-sidecar', env: bucketEnv(owner) }],
  };
}
