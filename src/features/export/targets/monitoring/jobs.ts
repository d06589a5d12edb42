import { sharesProcesses, isKind, type Architecture, type Component } from '../../../../model/index.js';
import { sharedBrokers } from '../../../../catalogue/kinds/messaging/message_queue/brokers.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { emitsMetrics, isApplication, METRICS_PORT, partHost, softwareOf } from '../../programs/software.js';
import { PORTS } from '../../programs/telemetry/site.js';

/** Returns the host name of a component. */
type HostOf = (component: Component) => string;

/** A scrape job. Each address of its host is a target. */
export interface Job {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** The program that serves the metrics. */
  readonly servedBy: string;
  /** True for a collector, whose series have the labels of their senders. */
  readonly forwards: boolean;
}

/** The job of an OpenTelemetry Collector. */
export function collectorJob(name: string, host: string): Job {
  return { name, host, port: PORTS.collectedMetrics, servedBy: 'the collector', forwards: true };
}

/** A job for each collector, and for each component that emits metrics. */
export function jobsOf(architecture: Architecture, hostOf: HostOf, note: (id: string, message: string) => void): Job[] {
  return architecture.components.flatMap((component): Job[] => {
    const job = { name: component.id, host: hostOf(component), forwards: false };
    if (isKind(component, 'otel_collector')) return [collectorJob(job.name, job.host)];
    if (!emitsMetrics(component) || sharesProcesses(component) || sharedBrokers(component, (id) => componentAt(architecture, id)))
      return [];
    if (isApplication(component)) return [{ ...job, port: METRICS_PORT, servedBy: 'your program' }];
    const metrics = softwareOf(component, job.host.replaceAll('-', '_'))?.metrics;
    if (typeof metrics === 'number') return [{ ...job, port: metrics, servedBy: 'the software itself' }];
    if (metrics) return [{ ...job, host: partHost(job.host, 'exporter'), port: metrics.port, servedBy: `\`${metrics.image}\`` }];
    note(
      component.id,
      `It is not scraped, because the export knows no metrics endpoint for it. Send its metrics to the collector, or add a job.`,
    );
    return [];
  });
}

/** Service discovery by DNS. A static target would reach another replica with each scrape. */
export function discovery(names: readonly string[], port: number): object {
  return { dns_sd_configs: [{ names, type: 'A', port }] };
}

export function scrapeConfig({ name, host, port, forwards }: Job): object {
  return {
    job_name: name,
    ...discovery([host], port),
    ...(forwards ? {} : { relabel_configs: [{ target_label: 'component', replacement: name }] }),
  };
}
