import type { ExportFile } from '../../output/files.js';
import { missingDataRules } from '../monitoring/missing-data.js';
import { yaml } from '../../output/text.js';
import { entryObjects, GATEWAY_CLASS, type Entry } from './entry.js';
import { inputsOf } from './env.js';
import { podMonitor, ruleObjects } from './monitors.js';
import { protectedFromPruning, type KubernetesObject } from './objects.js';
import { imageEntries } from './images.js';
import { callersOf, networkPolicies, type Party } from './policies.js';
import { SECRET_KEYS, separateSecrets, withSeparateSecrets } from './secrets.js';
import { SPARK_FIELDS, type SparkApplication } from './spark.js';
import type { ExternalStore } from './stores/external.js';
import type { OperatedStore, Operator } from './stores/store.js';
import { TELEMETRY_INPUTS } from './telemetry/buckets.js';
import { telemetryFiles } from './telemetry/files.js';
import type { Telemetry } from './telemetry/index.js';
import type { Volume } from './volumes.js';
import { objectsOf, type Workload } from './workload.js';
import { classGuards, providerPatches } from './authentication.js';

/** The contents of the cluster of one region. */
export interface Site {
  readonly region: string;
  /** Its folder with a slash; empty when there is only one site. */
  readonly folder: string;
  readonly workloads: readonly Workload[];
  readonly stores: readonly OperatedStore[];
  /** The external stores that its workloads call. */
  readonly external: readonly ExternalStore[];
  readonly entries: readonly Entry[];
  readonly jobs: readonly KubernetesObject[];
  readonly volumes: readonly Volume[];
  readonly spark: readonly SparkApplication[];
  readonly telemetry: Telemetry;
  readonly parties: readonly Party[];
  /** False for a design without monitoring, whose cluster needs no Prometheus Operator. */
  readonly isMonitored: boolean;
  /** IDs of the components whose missing metrics raise an alert. */
  readonly watched: readonly string[];
}

/** The name of the file with the objects of the Prometheus Operator. */
export const MONITORS = 'pod-monitors';
const FIELDS = 'kustomize-fields.yml';

/** The keys that the user sets in `secrets.env`. */
export function secretsOf(site: Site): string[] {
  return [...new Set([...podSecretsOf(site), ...inputsOf(site.telemetry.tools.map(({ inputs = {} }) => inputs))])];
}

/** The keys that the pods of the kustomization read. */
function podSecretsOf({ workloads, stores, spark }: Site): string[] {
  return inputsOf([...[...workloads, ...spark].map(({ environment }) => environment), ...stores.map(({ account }) => account)]);
}

export function operatorsOf({ stores, spark, telemetry }: Site): Operator[] {
  return [...stores, ...spark, ...telemetry.tools].flatMap(({ operator }) => operator ?? []);
}

/** The manifests of a site, with their kustomization. */
export function siteFiles(site: Site, namespace: string): ExportFile[] {
  const { workloads, stores, entries, parties, spark, telemetry } = site;
  const alerts = ruleObjects({ name: 'missing-data' }, [['missing-data', missingDataRules(site.watched, [])]]);
  const monitored = [...workloads, ...stores].filter(({ metricsPorts }) => metricsPorts.length > 0);
  const manifests = new Map<string, readonly KubernetesObject[]>([
    [
      'namespace',
      [
        namespaceObject(
          namespace,
          operatorsOf(site).every(({ restricted }) => restricted),
        ),
      ],
    ],
    ...workloads.map((workload) => [workload.name, objectsOf(workload)] as const),
    ...stores.map((store) => [store.name, store.objects(callersOf(store, parties).map(({ pods }) => pods))] as const),
    ...entries.map((entry) => [entry.name, entryObjects(entry)] as const),
    ...site.jobs.map((job) => [job.metadata.name, [job]] as const),
    ...site.volumes.flatMap(({ name, claim }) => (claim ? [[name, [claim]] as const] : [])),
    ...spark.map(({ name, objects }) => [name, objects] as const),
    ...telemetry.tools.map(({ name, objects = [] }) => [name, objects] as const),
    ['network-policies', [...networkPolicies(parties, entries, site.external), ...telemetry.policiesIn(namespace)]],
    [MONITORS, site.isMonitored ? [...monitored.map((each) => podMonitor(each)), ...alerts, ...telemetry.monitors] : []],
  ]);
  for (const [name, objects] of manifests) if (objects.length === 0) manifests.delete(name);
  const forCharts = telemetry.tools.some(({ inputs }) => inputs)
    ? [{ name: TELEMETRY_INPUTS, envs: ['secrets.env'], options: { disableNameSuffixHash: true } }]
    : [];
  const secrets = secretsOf(site);
  const { generators, replacements } = separateSecrets(podSecretsOf(site).sort());
  const print = (object: KubernetesObject): string => yaml(replacements.length > 0 ? withSeparateSecrets(object) : object);
  const gatewayClass = { target: { kind: 'Gateway' }, patch: `- { op: replace, path: /spec/gatewayClassName, value: ${GATEWAY_CLASS} }` };
  const providers = entries.flatMap(providerPatches);
  const kustomization = {
    apiVersion: 'kustomize.config.k8s.io/v1beta1',
    kind: 'Kustomization',
    namespace,
    labels: [{ pairs: { 'app.kubernetes.io/part-of': namespace }, includeSelectors: false }],
    resources: [...manifests.keys()].map((name) => `${name}.yaml`),
    images: imageEntries(workloads, spark),
    ...(entries.some(({ layer }) => layer === 'l7') && {
      patches: [gatewayClass, ...classGuards(entries, GATEWAY_CLASS), ...providers.map(({ path }) => ({ path }))],
    }),
    ...(secrets.length > 0 && { secretGenerator: [...generators, ...forCharts] }),
    ...(replacements.length > 0 && { replacements: [{ path: SECRET_KEYS }] }),
    ...(spark.length > 0 && { configurations: [FIELDS] }),
  };
  return [
    { path: 'kustomization.yaml', text: yaml(kustomization) },
    ...[...manifests].map(([name, objects]) => ({ path: `${name}.yaml`, text: objects.map(print).join('---\n') })),
    ...(replacements.length > 0 ? [{ path: SECRET_KEYS, text: yaml(replacements) }] : []),
    ...providers.map(({ path, text }) => ({ path: `${path}.example`, text })),
    ...telemetryFiles(telemetry),
    ...(spark.length > 0 ? [{ path: FIELDS, text: yaml(SPARK_FIELDS) }] : []),
    ...(secrets.length > 0
      ? [
          { path: 'secrets.env.example', text: secrets.map((name) => `${name}=\n`).join('') },
          { path: '.gitignore', text: 'secrets.env\n' },
        ]
      : []),
  ].map(({ path, text }) => ({ path: site.folder + path, text }));
}

/** The namespace, with the strictest Pod Security Standard that its pods meet. */
function namespaceObject(name: string, restricted: boolean): KubernetesObject {
  const labels = {
    'pod-security.kubernetes.io/enforce': restricted ? 'restricted' : 'baseline',
    ...(restricted ? {} : { 'pod-security.kubernetes.io/warn': 'restricted' }),
  };
  return { apiVersion: 'v1', kind: 'Namespace', metadata: protectedFromPruning({ name, labels }) };
}
