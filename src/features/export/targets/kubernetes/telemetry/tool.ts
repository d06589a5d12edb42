import type { Component } from '../../../../../model/index.js';
import type { TelemetrySite } from '../../../programs/telemetry/site.js';
import {
  metadata,
  selector,
  type KubernetesObject,
  type Labels,
  type Named,
  type PodSize,
  type Running,
  type Variables,
} from '../objects.js';
import type { Context, Operator } from '../stores/store.js';
import type { Release } from './charts.js';

/** The inputs for the objects of a telemetry program. */
export interface ToolContext extends Context {
  readonly component: Component;
  readonly site: TelemetrySite;
  /** The namespace of the application. */
  readonly namespace: string;
  readonly replicas: number;
  readonly size: PodSize;
  /** The components that send it their logs. */
  readonly loggers: readonly Running[];
  /** The components with a PodMonitor. */
  readonly monitored: readonly Pick<Running, 'id' | 'name'>[];
  readonly nameOf: (component: Component) => string;
}

/** A telemetry program in the cluster. Its size, replicas and pod labels default to those of its context. */
export interface ToolParts {
  readonly release?: Release;
  readonly operator?: Operator;
  readonly objects?: readonly KubernetesObject[];
  readonly pods?: Labels;
  readonly size?: PodSize;
  readonly replicas?: number;
  /** The port for the calls of a flow. */
  readonly port: number;
  /** The settings with the addresses of other tools. Its network policy allows exactly these. */
  readonly settings?: unknown;
  /** IDs of the components that it scrapes. */
  readonly scrapes?: readonly string[];
  readonly hasPeers?: boolean;
  /** Ports that it connects to at any address. */
  readonly outsidePorts?: readonly number[];
  readonly inputs?: Variables;
}

export interface Tool extends Named, ToolParts {
  readonly id: string;
  readonly namespace: string;
  /** True for a log shipper on each node. */
  readonly isAgent: boolean;
  readonly pods: Labels;
  readonly size: PodSize;
  readonly replicas: number;
}

/** The name that resolves to each pod of a tool. */
export function peersOf(name: string): string {
  return `${name}--peers`;
}

export function service(named: Named, pods: Labels, port: number): KubernetesObject {
  return { apiVersion: 'v1', kind: 'Service', metadata: metadata(named), spec: { selector: pods, ports: [{ name: 'web', port }] } };
}

/** `includesStarting` is for pods that need each other to get ready. */
export function peerService(
  named: Named,
  ports: readonly number[],
  { pods = selector(named), includesStarting = false } = {},
): KubernetesObject {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata(named, peersOf(named.name)),
    spec: {
      clusterIP: 'None',
      publishNotReadyAddresses: includesStarting,
      selector: pods,
      ports: ports.map((port) => ({ name: `tcp-${port}`, port })),
    },
  };
}
