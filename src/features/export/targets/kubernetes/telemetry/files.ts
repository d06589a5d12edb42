import type { ExportFile } from '../../../output/files.js';
import { yaml } from '../../../output/text.js';
import { networkPolicies } from '../policies.js';
import { installCommand } from './charts.js';
import type { Telemetry } from './index.js';

/** The folder with the namespace of the log shippers that run on each node. */
const AGENTS = 'log-agents';

/** The files outside the kustomization of a cluster: the values of the charts, and the namespace of the log shippers. */
export function telemetryFiles({ tools, policiesIn }: Telemetry): ExportFile[] {
  const values = tools.flatMap(({ release }) => (release ? [{ path: release.path, text: yaml(release.values) }] : []));
  const namespace = tools.find(({ isAgent }) => isAgent)?.namespace;
  if (namespace === undefined) return values;
  const manifests = {
    'namespace.yaml': [
      {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: namespace, labels: { 'pod-security.kubernetes.io/enforce': 'privileged' } },
      },
    ],
    'network-policies.yaml': [...networkPolicies([], [], []), ...policiesIn(namespace)],
  };
  const kustomization = {
    apiVersion: 'kustomize.config.k8s.io/v1beta1',
    kind: 'Kustomization',
    namespace,
    resources: Object.keys(manifests),
  };
  return [
    ...values,
    { path: `${AGENTS}/kustomization.yaml`, text: yaml(kustomization) },
    ...Object.entries(manifests).map(([name, objects]) => ({ path: `${AGENTS}/${name}`, text: objects.map(yaml).join('---\n') })),
  ];
}

/** The commands that deploy these files. */
export function telemetryCommands({ tools }: Telemetry, folder: string): string[] {
  return [
    ...(tools.some(({ isAgent }) => isAgent) ? [`kubectl apply -k ${folder}${AGENTS}`] : []),
    ...tools.flatMap(({ release, namespace }) => (release ? [installCommand(release, namespace, folder)] : [])),
  ];
}
