import type { Named } from '../objects.js';

const GRAFANA = 'https://grafana-community.github.io/helm-charts';
const FLUENT = 'https://fluent.github.io/helm-charts';

/** The repository and the version of each chart. test/bench/kubernetes-charts.ts checks the values with them. */
const CHARTS = {
  loki: [GRAFANA, '18.11.0'],
  tempo: [GRAFANA, '2.2.4'],
  grafana: [GRAFANA, '12.11.1'],
  'fluent-bit': [FLUENT, '0.58.1'],
  fluentd: [FLUENT, '0.6.0'],
  jaeger: ['https://jaegertracing.github.io/helm-charts', '4.11.1'],
  'opentelemetry-collector': ['https://open-telemetry.github.io/opentelemetry-helm-charts', '0.170.0'],
  thanos: ['https://thanos-community.github.io/helm-charts', '0.38.0'],
} as const;

export interface Release {
  readonly name: string;
  readonly chart: keyof typeof CHARTS;
  /** The path of its values in the folder of its cluster. */
  readonly path: string;
  readonly values: object;
}

/** A release whose Service and pods have the name of its component. */
export function release({ name }: Named, chart: Release['chart'], values: object): Release {
  return { name, chart, path: `helm/${name}.yml`, values: { nameOverride: name, fullnameOverride: name, ...values } };
}

export function installCommand({ name, chart, path }: Release, namespace: string, folder: string): string {
  const [repository, version] = CHARTS[chart];
  return `helm upgrade --install ${name} ${chart} --repo ${repository} --version ${version} -n ${namespace} -f ${folder}${path}`;
}
