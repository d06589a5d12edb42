// OTLP over HTTP, in its JSON encoding.
import { hostname } from 'node:os';
import type { Variables } from './settings.js';

export type Attributes = Readonly<Record<string, string | number | undefined>>;

export function encoded(attributes: Attributes): object[] {
  return Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : { key, value: typeof value === 'number' ? { intValue: value } : { stringValue: value } },
  );
}

export function resourceOf(service: string, variables: Variables): object {
  const name = variables.OTEL_SERVICE_NAME ?? service;
  return { attributes: encoded({ 'service.name': name, 'service.instance.id': `${hostname()}-${process.pid}`, component: service }) };
}

/** Nanoseconds since 1970 for a time of `now`. */
export function timestamp(seconds: number): string {
  return `${Math.round(1000 * performance.timeOrigin + 1e6 * seconds)}000`;
}

/** The receiver of a signal. There is no default. */
export function receiverOf(signal: 'traces' | 'metrics', variables: Variables): string | undefined {
  const name = signal.toUpperCase();
  if (variables[`OTEL_${name}_EXPORTER`]?.includes('otlp') === false) return undefined;
  const base = variables.OTEL_EXPORTER_OTLP_ENDPOINT?.replace(/\/$/, '');
  return variables[`OTEL_EXPORTER_OTLP_${name}_ENDPOINT`] ?? (base ? `${base}/v1/${signal}` : undefined);
}

export async function post(url: string, body: string): Promise<void> {
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body,
    signal: AbortSignal.timeout(3000),
  });
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`The receiver answered with ${response.status}`);
}
