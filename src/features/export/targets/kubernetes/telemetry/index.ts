import { isKind, statedOperatorOf, type Component } from '../../../../../model/index.js';
import { machineSizeOf } from '../../../../../catalogue/contracts/deployment/machine.js';
import { replicaRange } from '../../../../../catalogue/contracts/deployment/scaling.js';
import { componentAt, componentsOf } from '../../../../../catalogue/contracts/view.js';
import { exportsOf } from '../../../../../catalogue/kinds/observability/telemetry.js';
import { ruleGroups } from '../../monitoring/alerting.js';
import { emitsMetrics, isApplication, MIB } from '../../../programs/software.js';
import { receiverOf } from '../../../programs/telemetry/routes.js';
import { PORTS, toolOf, type TelemetrySite, type Tool as ToolKind } from '../../../programs/telemetry/site.js';
import { otelVariables } from '../../../programs/telemetry/variables.js';
import { podMonitor, ruleObjects } from '../monitors.js';
import { selector, variablesOf, type KubernetesObject, type Running, type Variables } from '../objects.js';
import { storeSize } from '../stores/store.js';
import type { Surroundings } from '../surroundings.js';
import { collector } from './collector.js';
import { grafana, GRAFANA_PORT } from './grafana.js';
import { linkPolicies, linksIn, type LinkEnd } from './links.js';
import { alertmanager, prometheus } from './prometheus.js';
import { fluentBit, fluentd } from './shippers.js';
import { jaeger, loki, tempo } from './stores.js';
import { thanos, thanosPrefix } from './thanos.js';
import { peersOf, type Tool, type ToolContext, type ToolParts } from './tool.js';

const PROGRAMS: Readonly<Record<ToolKind, { readonly build: (context: ToolContext) => ToolParts; readonly metricsPort?: number }>> = {
  otel_collector: { build: collector, metricsPort: PORTS.collectedMetrics },
  fluent_bit: { build: fluentBit },
  fluentd: { build: fluentd },
  loki: { build: loki, metricsPort: PORTS.loki },
  tempo: { build: tempo, metricsPort: PORTS.tempo },
  jaeger: { build: jaeger },
  prometheus: { build: prometheus, metricsPort: PORTS.prometheus },
  thanos: { build: thanos, metricsPort: PORTS.thanosHttp },
  grafana: { build: grafana, metricsPort: GRAFANA_PORT },
  alertmanager: { build: alertmanager, metricsPort: PORTS.alertmanager },
};

/** The telemetry of one cluster. */
export interface Telemetry {
  readonly tools: readonly Tool[];
  /** The variables of each program, by its ID. */
  readonly variables: ReadonlyMap<string, Variables>;
  readonly monitors: readonly KubernetesObject[];
  readonly policiesIn: (namespace: string) => KubernetesObject[];
}

/** The tools of a cluster, connected to each other and to its programs and stores. */
export function telemetryOf(running: readonly Running[], around: Surroundings): Telemetry {
  const placement = new Placement(running, around);
  const { namespace } = placement;
  const metricsPorts = new Map(running.map(({ id, metricsPorts: ports }) => [id, ports]));
  for (const [component, kind] of placement.kinds) {
    const { metricsPort } = PROGRAMS[kind];
    if (metricsPort !== undefined && (emitsMetrics(component) || kind === 'otel_collector')) metricsPorts.set(component.id, [metricsPort]);
  }
  const monitored = around.architecture.components.filter(({ id }) => metricsPorts.has(id)).map((each) => around.contextOf(each).named);
  const tools = [...placement.kinds].map(([component, kind]) => placement.build(component, kind, monitored));
  const programs = running.flatMap(({ id }) => componentAt(around.architecture, id) ?? []).filter(isApplication);
  const variables = new Map(programs.map((each) => [each.id, placement.variablesOf(each, tools)]));
  const hosts = new Map<string, LinkEnd>(tools.flatMap((tool) => placement.hostsOf(tool).map((host) => [host, tool] as const)));
  const ends = [...running.map(({ id, name, pods }) => ({ id, name, pods, namespace, settings: variables.get(id) })), ...tools];
  const links = [
    ...ends.flatMap((end) => linksIn(end, end.settings, hosts)),
    ...tools.flatMap((from) =>
      ends.filter(({ id }) => from.scrapes?.includes(id)).map((to) => ({ from, to, ports: metricsPorts.get(to.id) ?? [] })),
    ),
  ];
  const monitors = tools.flatMap((tool) => {
    const ports = metricsPorts.get(tool.id);
    return ports ? [podMonitor({ ...tool, metricsPorts: ports }, ports.includes(PORTS.collectedMetrics))] : [];
  });
  return {
    tools,
    variables,
    monitors: [...monitors, ...(tools.some(({ scrapes }) => scrapes) ? [] : rulesForAnyServer(around))],
    policiesIn: (wanted) => ends.filter((end) => end.namespace === wanted).flatMap((end) => linkPolicies(end, links)),
  };
}

/** The alerts of the design, for the Prometheus that the cluster has already. */
function rulesForAnyServer({ architecture, contextOf }: Surroundings): KubernetesObject[] {
  const [alert] = componentsOf(architecture, 'alert');
  return alert
    ? ruleObjects(
        { name: 'design' },
        ruleGroups(architecture, undefined, [], (id, message) => {
          contextOf(alert).note(`${id}: ${message}`);
        }),
      )
    : [];
}

/** The namespaces and the host names of the tools in a cluster. */
class Placement {
  readonly namespace: string;
  readonly kinds = new Map<Component, ToolKind>();
  /** The components whose log files each shipper reads, by its ID. */
  private readonly loggers = new Map<string, Running[]>();

  constructor(
    running: readonly Running[],
    private readonly around: Surroundings,
  ) {
    const { architecture, contextOf } = around;
    this.namespace = around.namespace;
    const here = architecture.components.filter(({ id }) => around.isHere(id));
    for (const component of here) {
      const kind = toolOf(component);
      if (kind === undefined) continue;
      if (statedOperatorOf(component) === 'provider') contextOf(component).note('It is managed, so it is not installed.');
      else this.kinds.set(component, kind);
    }
    for (const component of here)
      this.addSender(
        component,
        running.find(({ id }) => id === component.id),
      );
  }

  build(component: Component, kind: ToolKind, monitored: ToolContext['monitored']): Tool {
    const context = this.around.contextOf(component);
    const namespace = this.namespaceOf(component);
    const loggers = this.loggers.get(component.id) ?? [];
    const { memory } = machineSizeOf(component);
    const size = { ...storeSize(component), ...(memory !== null && { memory: Math.ceil(memory / MIB) }) };
    const replicas = Math.max(1, replicaRange({ component }).initial);
    const nameOf = (other: Component): string => this.around.contextOf(other).named.name;
    const site = this.siteIn(namespace);
    this.warnOfMissingReceivers(component);
    const parts = PROGRAMS[kind].build({
      ...context,
      component,
      site,
      namespace: this.namespace,
      replicas,
      size,
      loggers,
      monitored,
      nameOf,
    });
    return { ...context.named, namespace, isAgent: loggers.length > 0, pods: selector(context.named), size, replicas, ...parts };
  }

  /** The settings of a program's SDK, and the addresses of the tools that its flows call. */
  variablesOf(program: Component, tools: readonly Tool[]): Variables {
    const site = this.siteIn(this.namespace);
    const addresses = this.around.traffic.edges.flatMap(({ from, to, flows }) => {
      const callee = from === program.id && flows.length > 0 ? componentAt(site.architecture, to) : null;
      if (!callee || toolOf(callee) === undefined) return [];
      const tool = tools.find(({ id }) => id === to);
      if (tool) return Object.entries(variablesOf(tool, { ADDRESS: `${site.hostOf(callee) ?? ''}:${tool.port}` }));
      this.around.contextOf(program).note(`It gets no address of \`${to}\`, which is not in its cluster.`, 'broken');
      return [];
    });
    return { ...otelVariables(program, site), ...Object.fromEntries(addresses) };
  }

  /** The names of the Services of a tool. */
  hostsOf({ name, release }: Tool): string[] {
    return release?.chart === 'thanos' ? ['query', 'receive'].map((role) => `${thanosPrefix(name)}-${role}`) : [name, peersOf(name)];
  }

  /** A shipper reads the logs of any pod. Only programs send telemetry themselves. */
  private addSender(component: Component, pods: Running | undefined): void {
    const site = this.siteIn(this.namespace);
    for (const signal of ['logs', 'traces'] as const) {
      const receiver = receiverOf(component, signal, site)?.component;
      if (!receiver) continue;
      if (pods && isKind(receiver, 'log_shipper')) this.loggers.set(receiver.id, [...(this.loggers.get(receiver.id) ?? []), pods]);
      else if (!pods || !isApplication(component)) site.note(component.id, `The export does not send its ${signal} to \`${receiver.id}\`.`);
    }
  }

  private warnOfMissingReceivers(component: Component): void {
    const { store, remote_write: remote } = component.properties;
    for (const id of [...exportsOf(component), remote, isKind(component, 'jaeger') ? store : undefined])
      if (typeof id === 'string' && ![...this.kinds.keys()].some((each) => each.id === id))
        this.around
          .contextOf(component)
          .note(`\`${id}\` gets no data from it until you add the address, the login and a network policy.`, 'action');
  }

  /** Pods that mount folders of their node need a namespace without a Pod Security Standard. */
  private namespaceOf({ id }: Component): string {
    return this.loggers.has(id) ? `${this.namespace}--logs` : this.namespace;
  }

  private siteIn(namespace: string): TelemetrySite {
    const { architecture, contextOf } = this.around;
    return {
      architecture,
      hostOf: (component, role) => {
        if (!this.kinds.has(component)) return null;
        const { name } = contextOf(component).named;
        const host = isKind(component, 'thanos') ? `${thanosPrefix(name)}-${role ?? 'query'}` : name;
        return this.namespaceOf(component) === namespace ? host : `${host}.${this.namespaceOf(component)}`;
      },
      note: (id, message) => {
        const component = componentAt(architecture, id);
        if (component) contextOf(component).note(message);
      },
    };
  }
}
