// The telemetry containers of each export, as commands and files.
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { parse } from 'yaml';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { collectorLines } from '../../../src/features/export/programs/application/sidecars.js';
import type { ComposeService } from '../../../src/features/export/targets/compose/services.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import type { Architecture } from '../../../src/model/index.js';
import { clustersOf, listAt, objectsIn } from '../../features/export/targets/kubernetes/cluster-inventory.js';
import { at } from '../../features/export/targets/kubernetes/cluster.js';

export interface Container {
  readonly name: string;
  readonly image: string;
  readonly args: readonly string[];
  /** The paths of its volumes. */
  readonly mounts: readonly string[];
  readonly files: readonly (readonly [path: string, text: string])[];
}

export function inCompose(architecture: Architecture): Container[] {
  const { files } = exportArchitecture(architecture, 'compose');
  const services: Record<string, ComposeService> = parse(files.find((file) => file.path === 'docker-compose.yml')!.text).services;
  return Object.entries(services).map(([name, { image = '', command = [], volumes = [] }]) => {
    const pairs = volumes.map((volume) => volume.split(':'));
    const mounted = pairs.flatMap(([from, to]) =>
      files
        .filter((file) => `./${file.path}`.startsWith(`${from}/`))
        .map((file) => [`./${file.path}`.replace(from, to), file.text] as const),
    );
    return { name, image, args: command.filter((word) => word !== 'fluentd'), mounts: pairs.map(([, to]) => to), files: mounted };
  });
}

/** The containers as the charts in `folder` render them. */
export function inKubernetes(architecture: Architecture, folder: string): Container[] {
  const [objects] = clustersOf(exportArchitecture(architecture, 'kubernetes').files, ({ name, chart, namespace, values }) => {
    const command = ['template', name, `${folder}/charts/${chart}`, '-n', namespace, '--kube-version', '1.34.0', '-f', '-'];
    return objectsIn(execFileSync(`${folder}/bin/helm`, command, { input: values, encoding: 'utf8' }));
  });
  return objects.flatMap(({ metadata, spec }) =>
    listAt(spec, 'template.spec.containers').map(({ image, args, volumeMounts = [] }: any) => ({
      name: metadata.name,
      image,
      // The entry point of Fluentd's image adds this flag.
      args: args ?? ['--config=/etc/fluent/fluent.conf'],
      mounts: volumeMounts.map(({ mountPath, subPath }: any) => (subPath ? path.dirname(mountPath) : mountPath)),
      files: volumeMounts.flatMap(({ name, mountPath, subPath }: any) => {
        const volume = listAt(spec, 'template.spec.volumes').find((each) => at(each, 'name') === name);
        const sources = [volume, ...listAt(volume, 'projected.sources')].map(
          (each) => at(each, 'configMap.name') ?? at(each, 'secret.secretName') ?? at(each, 'secret.name'),
        );
        const data = objects.flatMap((each) =>
          sources.includes(each.metadata.name) ? Object.entries(each.data ?? each.stringData ?? {}) : [],
        );
        const renamed = Object.fromEntries(listAt(volume, 'configMap.items').map((item) => [at(item, 'key'), at(item, 'path')]));
        return data
          .filter(([key]) => key === (subPath ?? key))
          .map(([key, text]) => [subPath ? mountPath : path.join(mountPath, renamed[key] ?? key), text]);
      }),
    })),
  );
}

/** The ADOT sidecars, with and without the URL of a store. */
export function inTasks(architecture: Architecture, url: string): Container[] {
  const [region] = plan(architecture).regions;
  return region.services.flatMap(({ origin, telemetry }) =>
    (telemetry ? ['store', 'xray'] : []).map((output) => {
      const lines = collectorLines<string>(region, telemetry!, {
        join: (...parts) => parts.join(''),
        remoteWriteUrl: () => `${url}/remote_write`,
        byUrl: (_, given, otherwise) => (output === 'store' ? given(url) : otherwise),
      });
      const files = [['/conf/adot.yml', lines.join('\n')] as const];
      return { name: `${origin.key}-${output}`, image: 'aws-otel-collector', args: ['--config=/conf/adot.yml'], mounts: ['/conf'], files };
    }),
  );
}
