import { isKind, type Architecture, type Component } from '../../model/index.js';
import { withConnected } from '../aws-resources/connected.js';
import { descriptionText } from '../aws-resources/texts.js';
import type { Origin, RegionPlan, ServicePlan } from '../aws-resources/plan.js';
import type { ScrapePlan, TelemetryPlan, TelemetryStore, TracesPlan } from '../aws-resources/telemetry.js';
import { componentAt, viewAt, viewOf } from '../contracts/view.js';
import { exportsOf, receiversOf, scrapedBy } from '../kinds/observability/telemetry.js';
import { samplerVariables } from '../plan/sampler.js';

interface Design {
  readonly architecture: Architecture;
  /** The origins by the id of their component. */
  readonly origins: ReadonlyMap<string, Origin>;
  readonly note: (component: string, message: string) => void;
}

/** The push API of Loki, and OTLP over HTTP. */
const STORES = { logs: { kind: 'loki', port: 3100 }, traces: { kind: 'trace_store', port: 4318 } } as const;
type Signal = keyof typeof STORES;

/** Our choices. By default, Fluent Bit retries once and the collector has no memory limit. */
const LOG_RETRIES = 5;
const MEMORY_SHARE = 0.25;
/** The default `decision_wait` of the collector, in seconds. */
const DECISION_WAIT = 30;

/** Gives sidecars to the services whose telemetry has a receiver in the design, and a rule for the port of each store. */
export function withTelemetry(region: RegionPlan, design: Design): RegionPlan {
  const ids = new Map([...design.origins].map(([id, { variablePrefix }]) => [variablePrefix, id]));
  const access = [...region.access];
  const services = region.services.map((service) => {
    const { key, variablePrefix } = service.origin;
    const component = componentAt(design.architecture, ids.get(variablePrefix) ?? '');
    const telemetry = component && sidecarsOf(component, service, region, design);
    if (!telemetry) return service;
    for (const { origin, port } of [telemetry.logs, telemetry.traces].flatMap((each) => each?.store ?? [])) {
      if (access.some((rule) => rule.port === port && rule.to.party === 'internet' && 'key' in rule.from && rule.from.key === key))
        continue;
      const reason = descriptionText(`${component.id} sends telemetry to ${origin.component}`);
      access.push({ from: { party: 'component', key }, to: { party: 'internet' }, port, reason });
    }
    return { ...service, telemetry };
  });
  return { ...region, services, access };
}

function sidecarsOf(component: Component, service: ServicePlan, region: RegionPlan, design: Design): TelemetryPlan | null {
  if (!viewOf<'placed'>(component).instrument) return null;
  const lines = pipelineOf(component, 'logs', design);
  const logs = lines.length > 0 ? { store: storeOf(component, lines, 'logs', design), retries: LOG_RETRIES } : null;
  const traces = tracesOf(component, design);
  const scrapes = scrapesOf(component, withConnected(region), design).filter(({ workspace }) =>
    service.uses.some(({ key }) => key === workspace),
  );
  if (!logs && !traces && scrapes.length === 0) return null;
  return { name: component.id, logs, traces, scrapes, memory: Math.floor(service.memory * MEMORY_SHARE) };
}

/** The collectors, shippers and stores that a signal of a component reaches, the nearest first. */
function pipelineOf(component: Component, signal: Signal, { architecture }: Design): Component[] {
  if (!viewOf<'placed'>(component).instrument?.includes(signal)) return [];
  const reached = new Set(receiversOf(component, signal, architecture));
  // The loop also visits the components that it adds.
  for (const each of reached) for (const next of exportsOf(each).flatMap((id) => componentAt(architecture, id) ?? [])) reached.add(next);
  return [...reached];
}

function storeOf({ id }: Component, pipeline: readonly Component[], signal: Signal, { origins, note }: Design): TelemetryStore | null {
  const { kind, port } = STORES[signal];
  const [origin, ...others] = pipeline.flatMap((each) => (isKind(each, kind) ? (origins.get(each.id) ?? []) : []));
  if (!origin) return null;
  for (const other of others) note(id, `Its ${signal} go to one store: to \`${origin.component}\`, and not to \`${other.component}\`.`);
  return { origin, port };
}

function tracesOf(component: Component, design: Design): TracesPlan | null {
  const pipeline = pipelineOf(component, 'traces', design);
  if (pipeline.length === 0) return null;
  const [collector] = pipeline.flatMap(({ id }) => viewAt(design.architecture, id, 'otel_collector') ?? []);
  const isTail = viewOf<'placed'>(component).trace_sampling.call === 'tail';
  if (isTail)
    design.note(component.id, 'Each task decides on tail sampling alone, so it keeps a trace only when one of its own spans has failed.');
  return {
    store: storeOf(component, pipeline, 'traces', design),
    sampler: samplerVariables(component, design.architecture),
    decisionWait: isTail ? Math.max(1, collector?.decision_wait ?? DECISION_WAIT) : null,
    batch: collector ? { size: collector.batch, linger: collector.linger } : null,
  };
}

function scrapesOf(component: Component, { managed }: RegionPlan, { architecture }: Design): ScrapePlan[] {
  return managed.flatMap(({ origin }) => {
    const server = viewAt(architecture, origin.component, 'prometheus');
    const isTarget = server && scrapedBy(server, architecture).some(({ id }) => id === component.id);
    return isTarget ? [{ workspace: origin.key, interval: Math.max(1, Math.round(server.scrape_interval)) }] : [];
  });
}
