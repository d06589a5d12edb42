import { variableName } from '../../programs/application/contract.js';

/** A Kubernetes object. */
export interface KubernetesObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Metadata;
  readonly [field: string]: unknown;
}

export interface Metadata {
  readonly name: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** The identity of a component, for the labels and annotations of its objects. */
export interface Named {
  /** A DNS label, at most 40 characters. */
  readonly name: string;
  readonly kind: string;
  /** `shop.arch` */
  readonly source: string;
}

/** The label that pods are selected by (kubernetes.io/docs/concepts/overview/working-with-objects/common-labels). */
export function selector({ name }: Pick<Named, 'name'>): Readonly<Record<string, string>> {
  return { 'app.kubernetes.io/name': name };
}

export function metadata(of: Named, name = of.name): Metadata {
  return {
    name,
    labels: { ...selector(of), 'app.kubernetes.io/component': of.kind },
    annotations: { 'kubernetes.io/description': of.source },
  };
}

/** Metadata of an object whose deletion deletes data. Argo CD and Flux keep it when it leaves the manifests. */
export function protectedFromPruning(of: Metadata): Metadata {
  const keep = { 'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false', 'kustomize.toolkit.fluxcd.io/prune': 'disabled' };
  return { ...of, annotations: { ...of.annotations, ...keep } };
}

/** Requests and limits of a container. */
export function resources({ cpu, memory, limitsCpu }: PodSize): object {
  return { requests: { cpu: `${cpu}m`, memory: `${memory}Mi` }, limits: { ...(limitsCpu && { cpu: `${cpu}m` }), memory: `${memory}Mi` } };
}

/** Millicores, and MiB. */
export interface PodSize {
  readonly cpu: number;
  readonly memory: number;
  /** True when `cpu` is also the limit. */
  readonly limitsCpu?: boolean;
}

export type Labels = Readonly<Record<string, string>>;

/** Environment variables: texts, and keys of a Secret. `of` names the Secret of an operator; the user sets the others. */
export type Variables = Readonly<Record<string, string | { readonly secret: string; readonly of?: string }>>;

/** Variables with the name of a component before each. */
export function variablesOf({ name }: Pick<Named, 'name'>, variables: Variables): Variables {
  return Object.fromEntries(Object.entries(variables).map(([key, value]) => [variableName(name, key), value]));
}

/** A component that runs as pods. */
export interface Running extends Named, PodSize {
  readonly id: string;
  /** The labels of its pods. */
  readonly pods: Labels;
  readonly replicas: number;
  readonly port: number;
  readonly metricsPorts: readonly number[];
  /** The name of its metrics port, if some of its pods use that number for something else. */
  readonly metricsPortName?: string;
  /** The pattern `POD/CONTAINER` of its logs on a node, unless its container has its name. */
  readonly logFolder?: string;
  /** Its address and its login, for its callers. */
  readonly account: Variables;
}

/** The volumes of one program, as the parts of its pods. */
export interface Mounts {
  readonly volumes: readonly object[];
  readonly volumeMounts: readonly object[];
  readonly variables: Variables;
  /** True if a second pod cannot start beside the first. */
  readonly isExclusive: boolean;
}
