import { isKind, type Architecture, type Component } from '../../../../model/index.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { softwareOf, type ContainerSoftware } from '../software.js';
import type { NoteText } from '../../../../catalogue/plan-parts/note.js';

/** The kinds whose programs handle telemetry. */
const TOOLS = [
  'otel_collector',
  'fluent_bit',
  'fluentd',
  'loki',
  'tempo',
  'jaeger',
  'prometheus',
  'thanos',
  'grafana',
  'alertmanager',
] as const;
export type Tool = (typeof TOOLS)[number];

export function toolOf(component: Component): Tool | undefined {
  return TOOLS.find((kind) => isKind(component, kind));
}

export const PORTS = {
  otlpGrpc: 4317,
  otlpHttp: 4318,
  forward: 24224,
  collectedMetrics: 8889,
  loki: 3100,
  tempo: 3200,
  jaeger: 16686,
  prometheus: 9090,
  alertmanager: 9093,
  thanosGrpc: 10901,
  thanosHttp: 10902,
  thanosReceive: 19291,
} as const;

export const OTLP_RECEIVER = {
  protocols: { grpc: { endpoint: `0.0.0.0:${PORTS.otlpGrpc}` }, http: { endpoint: `0.0.0.0:${PORTS.otlpHttp}` } },
};

/** The field of a log record with the ID of its component. It is also the label in Loki. */
export const SERVICE_FIELD = 'service_name';

/** The configuration file of a program, as data. */
export type Configuration = Record<string, unknown>;

/** The place where an export runs the programs. */
export interface TelemetrySite {
  readonly architecture: Architecture;
  /** Null for a component that is not reachable without a login. Thanos has a second host, which receives samples. */
  readonly hostOf: (component: Component, role?: 'receive') => string | null;
  readonly note: (id: string, message: NoteText) => void;
}

/** An S3 bucket. The programs read its keys from `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`. */
export interface Bucket {
  readonly name: string;
  /** Host and port. */
  readonly endpoint: string;
  readonly region: string;
  readonly insecure: boolean;
}

/** A component that a program connects to. */
export interface Peer {
  readonly component: Component;
  readonly api: Tool | NonNullable<ContainerSoftware['api']>;
  readonly host: string;
  /** The port of a database or a broker. Tools have `PORTS`. */
  readonly port: number;
}

/** Null for a component that the site lacks, or that no tool can connect to. */
export function peerAt(id: string, site: TelemetrySite, role?: 'receive'): Peer | null {
  const component = componentAt(site.architecture, id);
  if (!component) return null;
  const software = softwareOf(component, 'peer');
  const api = toolOf(component) ?? software?.api;
  const host = site.hostOf(component, api === 'thanos' ? role : undefined);
  return api === undefined || host === null ? null : { component, api, host, port: software?.port ?? 0 };
}

/** A duration that Go and Prometheus both read. */
export function duration(seconds: number): string {
  const whole = Math.max(1, Math.round(seconds));
  return whole % 3600 === 0 ? `${whole / 3600}h` : `${whole}s`;
}
