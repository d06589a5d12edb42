import { isKind, withVariant, withoutStandbys, type Architecture, type Component } from '../../model/index.js';
import { withDerivedPairs, withWrittenCopies } from './store-copies.js';
import { withLeftOutCalls } from './left-out-calls.js';
import { ownPart } from './own-part.js';
import { Border } from './border.js';
import {
  homeOf,
  type AlarmPlan,
  type Origin,
  type PeeringPlan,
  type Placement,
  type Plan,
  type RegionPlan,
} from '../aws-resources/plan.js';
import { noteContent, type NoteText, type PlanNote } from '../plan-parts/note.js';
import { viewOf } from '../contracts/view.js';
import { accessRules } from './access-rules.js';
import { withCopyAlarms } from './copy-alarms.js';
import { alarmsOf, rpoConditions, type AlarmContext, type FalseAlarms } from './alarms.js';
import { runningPart, awsPart } from './aws-part.js';
import { budgetOf } from './budget.js';
import { connected, crossRegionCalls, peeringsOf, type CrossRegionCall } from './cross-region-calls.js';
import { withExternalCalls } from './external-calls.js';
import { withPlacedFirewalls } from './firewall-places.js';
import { fanOutPlacements, withFanOut } from './fan-out.js';
import { unlessScheduled } from '../aws-resources/scheduled-task.js';
import { FunctionOrder } from './function-order.js';
import { withoutUnusedHealthChecks } from './unused-health-checks.js';
import { cloudKindOf, phaseOf } from '../kinds/registry.js';
import { withEntries } from './gateway-entries.js';
import { NetworkNeeds, inGivenNetwork } from './network-needs.js';
import type { PlannedResource, PlanContext } from '../aws-resources/cloud-kind.js';
import { firstIdOf, namesToKeep, matchPreviousExport, type MatchedComponents } from '../plan/stable-names.js';
import { zonesToKeep } from './kept-zones.js';
import { NO_PREVIOUS_EXPORT, type PreviousExport } from '../plan-parts/previous-export.js';
import { withTelemetry } from './telemetry.js';
import type { FunctionPlan, ManagedPlan, UsePlan } from '../aws-resources/managed-services.js';
import { BASE_ENVIRONMENT } from '../plan-parts/environment-names.js';
import { kebab, Keys, PROJECT_LENGTH, shorten, fileName } from '../plan-parts/names.js';
import { CONCURRENT_EXECUTIONS } from '../kinds/compute/function/limits.js';
import { originOf } from '../aws-resources/origin.js';
import { addStandbyRegions, manualRecoveries } from './recovery.js';
import { sitesOf, type Sites } from '../aws-resources/regions.js';
import { trafficOf, type Traffic } from '../plan/traffic.js';
import { byCreationOrder } from './creation-order.js';
import { addEventSources } from './event-sources.js';
import { accessOf, mergePermissions, permissionsFor } from '../aws-resources/permissions.js';
import { noteService } from './service-notes.js';
import { withSharedGroups } from './shared-groups.js';
import { isSameStore } from '../plan-parts/exported-stores.js';
import { queuesOnBrokers } from '../kinds/messaging/message_queue/brokers.js';
import { RegionalTypes } from './regional-types.js';
import { overriddenCopies, withOverridesInPrimary } from './standby-overrides.js';
import { environmentName, projectName } from './name-prefixes.js';
import { withBucketEvents } from './bucket-events.js';
import { withHostNames } from './called-names.js';
import { placementOf } from './placement.js';
import { withVolumeReplicas } from './volume-replicas.js';
import { recordEntryRegions } from './entry-regions.js';
import { withRetiredRecords } from './retired-records.js';
import { homeKeyOf } from './home-region.js';
import { listMetricWrites } from './metric-writes.js';
import { listProxyCallNotes } from '../plan/proxy-call-support.js';
import { noteLackingProperties } from './property-notes.js';

/**
 * Plans the AWS resources of a design. Every design has a plan, with notes on unsupported parts. Resources of the previous export keep their names.
 */
export function plan(architecture: Architecture, kept: PreviousExport = NO_PREVIOUS_EXPORT, falseAlarms: FalseAlarms = new Map()): Plan {
  const planner = new Planner(architecture, kept, falseAlarms);
  return kept.system === undefined && !kept.hasGivenVpc ? planner.plan() : inGivenNetwork(planner.plan());
}

type Plans = { [B in NonNullable<PlannedResource> as B['as']]: B['plan'] };

class Planner {
  private readonly keys = new Keys();
  private readonly notes: PlanNote[] = [];
  private readonly origins = new Map<string, Origin>();
  private readonly built = new Map<string, PlannedResource>();
  private readonly byId: ReadonlyMap<string, Component>;
  private readonly traffic: Traffic;
  private readonly sites: Sites;
  private readonly context: PlanContext;
  private readonly functions = new FunctionOrder((id) =>
    this.traffic.edges.flatMap(({ from, to }) => (from === id && this.isFunction(to) ? [to] : [])),
  );

  private readonly matched: MatchedComponents;
  private readonly types: RegionalTypes;
  private readonly border: Border;

  /** The design without its derived standbys, whose resources are made from those of their originals. */
  private readonly design: Architecture;
  private readonly architecture: Architecture;

  constructor(
    private readonly whole: Architecture,
    private readonly kept: PreviousExport,
    private readonly falseAlarms: FalseAlarms,
  ) {
    this.design = withoutStandbys(whole);
    const part = awsPart(this.design);
    const { architecture, traffic, entries } = withEntries(part.architecture, trafficOf(part.architecture));
    this.architecture = architecture;
    for (const { component, warning, ...content } of part.notes) this.noteAbout(component, content, warning);
    for (const [gateway, id] of entries)
      this.note(
        gateway,
        `API Gateway needs an internal load balancer to reach containers. The design has none, so the export adds \`${id}\`.`,
      );
    for (const note of listProxyCallNotes(architecture, 'aws')) this.noteAbout(note.component, note);
    this.matched = matchPreviousExport(architecture, kept, this.keys);
    this.types = new RegionalTypes(architecture, kept, this.noteAbout);
    this.byId = new Map(architecture.components.map((component) => [component.id, component]));
    this.traffic = withPlacedFirewalls(traffic, this.byId, this.note);
    for (const { component, message } of this.traffic.impossible) if (!isKind(component, 'object_storage')) this.note(component, message);
    this.sites = sitesOf(architecture, this.keys, this.matched.known, this.note);
    for (const component of architecture.components) this.origins.set(component.id, this.makeOrigin(component));
    this.context = this.makeContext();
    this.border = new Border(architecture, kept.system, traffic.edges, entries, this.note);
  }

  private alarmContext(): AlarmContext {
    return {
      built: (id) => unlessScheduled(this.built.get(id) ?? null),
      origin: (component) => this.context.originOf(component),
      find: (id) => this.byId.get(id) ?? null,
      take: (name) => this.keys.take(name),
      note: this.noteAbout,
      falseAlarms: this.falseAlarms,
    };
  }

  private writtenRegions(): { readonly planned: readonly RegionPlan[]; readonly calls: readonly CrossRegionCall[] } {
    const { architecture } = this;
    for (const component of architecture.components.toSorted((a, b) => phaseOf(a) - phaseOf(b))) this.build(component);
    this.noteRenamedComponents();
    const alarms = alarmsOf(architecture, this.alarmContext());
    const calls = crossRegionCalls(this.traffic.edges, {
      find: (id) => this.byId.get(id) ?? null,
      built: (id) => this.built.get(id) ?? null,
      regionOf: (component) => (isKind(component, 'cdn') ? this.regionOf(component) : this.sites.of(component).key),
      note: this.note,
    });
    const planned = this.sites.all.map((site) => connected(withFanOut(this.region(site, alarms), architecture, this.context), calls));
    return { planned, calls };
  }

  plan(): Plan {
    const { architecture } = this;
    const { planned, calls } = this.writtenRegions();
    recordEntryRegions(planned, this.kept, this.context);
    const around = { design: this.whole, border: this.border, context: this.context, earlier: this.kept };
    const copied = withWrittenCopies(planned, around);
    const { replicas, calls: forwarded, ...withStandbys } = this.withStandbyRegions({ regions: copied, domains: this.all('domain') });
    const { regions: named, domains: allDomains } = withHostNames(withStandbys, this.border, this.context);
    const whole = withDerivedPairs(named, around).map((region) =>
      withBucketEvents(withVolumeReplicas(region, this.context, this.kept), this.border, this.context),
    );
    const own = ownPart(whole, this.border, this.keys, this.noteAbout);
    const watched = withCopyAlarms(own, this.whole, rpoConditions(architecture, this.alarmContext()), this.alarmContext());
    const regions = withLeftOutCalls(watched, {
      architecture: this.design,
      edges: (this.design === architecture ? this.traffic : trafficOf(runningPart(this.design))).edges,
      isPlanned: (id) => Boolean(this.built.get(id)),
      originOf: (component) => this.origins.get(component.id) ?? this.makeOrigin(component),
    });
    for (const region of regions)
      for (const service of region.services.filter(({ origin }) => this.byId.has(origin.component)))
        noteService(region, service, this.noteAbout);
    const domains = withoutUnusedHealthChecks({ regions, domains: allDomains }, this.noteAbout);
    const peerings = peeringsOf([...calls, ...forwarded]);
    const home = homeKeyOf(regions, this.kept.home, this.sites, this.matched);
    const project = projectName(architecture, this.kept, this.noteAbout);
    const environment = environmentName(architecture, this.kept, this.noteAbout);
    const budget = budgetOf(architecture, homeOf({ home, regions }), this.kept.system);
    if (budget)
      this.noteAbout(
        architecture.name,
        `\`${budget.text}\` is a budget for the resources with the tag \`Project\`. The owner of the billing account has to activate this tag for cost allocation.`,
      );
    const names = namesToKeep(architecture, this.matched, this.keys, {
      project,
      home,
      keyOf: (id) => this.origins.get(id)?.key ?? '',
      networkOf: (id) => this.sites.all.find(({ component }) => component?.id === id)?.number ?? null,
      zonesOf: (id) => regions.filter(({ origin }) => origin?.component === id).map(zonesToKeep)[0] ?? null,
    });
    const design = { architecture, edges: this.traffic.edges, origins: this.origins, keys: this.keys, home, note: this.noteAbout };
    const networks = new NetworkNeeds(this.kept, {
      name: architecture.name,
      leftOutCallees: this.leftOutCallees,
      note: this.noteAbout,
    });
    const complete = regions.map((region) =>
      withSharedGroups(networks.of(withTelemetry(withExternalCalls(region, design), design)), this.keys),
    );
    return this.border.described({
      home,
      kept: {
        ...names,
        ...(environment !== null && { environment }),
        networks: networks.finish(),
        types: this.types.entries(),
      },
      name: architecture.name,
      title: withVariant(architecture.title, architecture),
      source: fileName(architecture.file),
      project,
      short: kebab(shorten(project, PROJECT_LENGTH.short)),
      environment: environment ?? BASE_ENVIRONMENT,
      projectTag: environment === null ? project : `${project}-${environment}`,
      ...withRetiredRecords({ regions: complete, domains: domains.filter(({ origin }) => !this.border.outside(origin)) }),
      recoveries: manualRecoveries(awsPart(this.whole).architecture),
      peerings,
      budget,
      placements: [
        ...architecture.components.map((component) => this.placement(component, peerings, complete)),
        ...planned.flatMap(fanOutPlacements),
        ...replicas,
      ],
      notes: this.sortedNotes(),
    });
  }

  private readonly leftOutCallees = ({ variablePrefix }: Origin): Component[] =>
    this.traffic.edges
      .filter(({ from, to }) => this.origins.get(from ?? '')?.key === variablePrefix && !this.built.get(to))
      .flatMap(({ to }) => this.byId.get(to) ?? []);

  /** Adds the replicas in standby regions, after the components of each region are known. */
  private withStandbyRegions(
    planned: Pick<Plan, 'regions' | 'domains'>,
  ): Pick<Plan, 'regions' | 'domains'> & { replicas: Placement[]; calls: readonly CrossRegionCall[] } {
    const recovery = addStandbyRegions(
      awsPart(this.whole).architecture,
      { ...planned, overridden: this.overriddenRegions() },
      this.traffic.edges,
      this.keys,
      this.types,
      this.noteAbout,
    );
    const replicas = recovery.replicas.map(({ of, origin, built }): Placement => {
      const component = this.byId.get(of);
      return { origin, built: (component && cloudKindOf(component)?.describe(built)) ?? null };
    });
    return { ...recovery, replicas };
  }

  /** The regions with the overrides of their standbys. Empty without overrides. */
  private overriddenRegions(): readonly RegionPlan[] {
    const copies = overriddenCopies(this.whole);
    if (copies.size === 0) return [];
    const other = new Planner(withOverridesInPrimary(this.whole), this.kept, this.falseAlarms);
    const { planned } = other.writtenRegions();
    for (const { component, message, properties, isOmission, hazard, sensitive, warning } of other.notes) {
      const copy = copies.get(component);
      if (copy && !this.notes.some((each) => each.component === component && each.message === message))
        this.noteAbout(
          copy.id,
          {
            message,
            ...(properties && { properties }),
            ...(isOmission && { isOmission }),
            ...(hazard && { hazard }),
            ...(sensitive && { sensitive }),
          },
          warning,
        );
    }
    return planned;
  }

  private build(component: Component): void {
    const kind = cloudKindOf(component);
    if (!kind) {
      const parts = this.architecture.components.some(({ parent }) => parent === component.id);
      if (!parts) this.note(component, `The kind \`${component.kind}\` has no counterpart on AWS, so it is not exported.`);
      return;
    }
    const built = kind.plan(viewOf(component), this.border.contextFor(component, this.context));
    this.built.set(component.id, this.types.resource(built, this.sites.of(component).code));
    noteLackingProperties(this.whole, component, built !== null, this.note);
  }

  private region(site: Sites['all'][number], alarms: readonly AlarmPlan[]): RegionPlan {
    const resources = {
      services: this.all('service')
        .filter(({ origin }) => this.isInRegion(origin, site.key))
        .map((service) => ({ ...service, uses: this.usesOf(service.origin) })),
      balancers: this.all('balancer').filter(({ origin }) => this.isInRegion(origin, site.key)),
      caches: this.all('cache').filter(({ origin }) => this.isInRegion(origin, site.key)),
      databases: this.all('database').filter(({ origin }) => this.isInRegion(origin, site.key)),
      managed: this.all('managed')
        .filter(({ origin }) => this.isInRegion(origin, site.key))
        .map((each): ManagedPlan => (each.is === 'function' ? this.withEventSources(each) : each))
        .sort(byCreationOrder(this.all('managed'), this.functions)),
    };
    const keys = new Set(Object.values(resources).flatMap((all) => all.map(({ origin: { key } }) => key)));
    const access = accessRules({ ...resources, key: site.key }, this.traffic.edges, (id) => {
      const component = this.byId.get(id);
      return component && this.built.get(id) && this.sites.of(component).key === site.key ? (this.origins.get(id)?.key ?? null) : null;
    });
    return {
      key: site.key,
      origin: site.component ? (this.origins.get(site.component.id) ?? null) : null,
      code: site.code,
      functionQuota: site.component ? viewOf<'region'>(site.component).concurrent_executions : CONCURRENT_EXECUTIONS.formula,
      network: site.network,
      vpc: 'optional',
      hasNat: true,
      ...resources,
      distant: [],
      alarms: alarms.filter(({ watches }) => keys.has(watches)),
      access,
    };
  }

  /** The permissions of a caller on the managed services in its region. */
  private usesOf(caller: Origin): UsePlan[] {
    const from = this.byId.get(caller.component);
    const permissions = this.traffic.edges
      .filter((edge) => edge.from === caller.component)
      .flatMap((edge) => {
        const to = this.byId.get(edge.to);
        const built = this.built.get(edge.to);
        if (!from || !to || built?.as !== 'managed' || this.regionOf(from) !== this.regionOf(to)) return [];
        if (isKind(from, 'function') && built.plan.is === 'function' && this.functions.isCircular(from.id, to.id)) {
          this.note(
            from,
            `It and \`${to.id}\` call each other. Neither can be created first, so it gets no permission and no address for \`${to.id}\`.`,
          );
          return [];
        }
        return [permissionsFor(built.plan, accessOf(edge))];
      })
      .concat(from ? listMetricWrites(from, this.architecture, this.context) : []);
    return mergePermissions(permissions);
  }

  /** Adds the event sources of a function: queues, streams and topics. */
  private withEventSources(plan: FunctionPlan): FunctionPlan {
    const feeds = this.traffic.feeds.get(plan.origin.component) ?? [];
    return addEventSources(plan, this.usesOf(plan.origin), feeds, this.all('managed'), this.context);
  }

  private isFunction(id: string): boolean {
    const built = this.built.get(id);
    return built?.as === 'managed' && built.plan.is === 'function';
  }

  private noteRenamedComponents(): void {
    for (const { component, message } of this.matched.notes) if (this.built.get(component)) this.noteAbout(component, message);
    for (const { component, message } of this.matched.warnings)
      if (['database', 'managed'].includes(this.built.get(component)?.as ?? '')) this.noteAbout(component, message);
  }

  private isInRegion(origin: Origin, site: string): boolean {
    const component = this.byId.get(origin.component);
    return component !== undefined && this.regionOf(component) === site;
  }

  private regionOf(component: Component): string {
    // Services without a region of their own are in the region of their target.
    const built = this.built.get(component.id);
    const home = built?.as === 'managed' && 'home' in built.plan ? built.plan.home : null;
    const at = home === null ? component : ([...this.byId.values()].find(({ id }) => this.origins.get(id)?.key === home) ?? component);
    return this.sites.of(at).key;
  }

  private all<A extends keyof Plans>(as: A): Plans[A][] {
    return this.architecture.components.flatMap(({ id }) => {
      const built = this.built.get(id);
      return built?.as === as ? [built.plan as Plans[A]] : [];
    });
  }

  private placement(component: Component, peerings: readonly PeeringPlan[], regions: readonly RegionPlan[]): Placement {
    const origin = this.origins.get(component.id) ?? this.makeOrigin(component);
    return placementOf(component, origin, this.built.get(component.id) ?? null, this.sites, { peerings, regions });
  }

  private makeOrigin(component: Component): Origin {
    const site = this.sites.all.find((each) => each.component === component);
    const { holds } = component.properties;
    const data = typeof holds === 'string' ? (this.byId.get(holds) ?? null) : null;
    const former = this.matched.known.get(component.id);
    const origin = originOf(this.architecture, component, site?.key ?? former?.key ?? this.keys.take(component.id), data, (message) => {
      this.note(component, message);
    });
    return { ...origin, ...firstIdOf(former, component.id) };
  }

  private makeContext(): PlanContext {
    const { edges, names, called } = this.traffic;
    const originOf = (component: Component): Origin => {
      const origin = this.origins.get(component.id);
      if (!origin) throw new Error(`no origin for ${component.id}`);
      return origin;
    };
    return {
      originOf,
      placeOf: (component) => {
        const { key, code, network, usedZones } = this.sites.of(component);
        const { zones, zone } = component.properties;
        const pinned = typeof zone === 'number' ? network.zones[zone - 1] : undefined;
        const spread = typeof zones === 'number' ? usedZones.slice(0, Math.max(1, zones)) : usedZones;
        return { key, code, network: network.zones, zones: pinned === undefined ? spread : [pinned] };
      },
      design: this.design,
      queuesOn: ({ id }) =>
        (queuesOnBrokers(this.architecture).get(id) ?? []).flatMap((queue) => (queue.id === id ? [] : originOf(queue.component).key)),
      newKey: (name) => this.keys.take(name),
      note: this.note,
      previous: (component, type) => {
        const store = { key: originOf(component).key, type, region: this.sites.of(component).code };
        return this.kept.stores?.find((each) => isSameStore(each, store))?.settings ?? {};
      },
      hadStore: (component, type) => {
        const store = { key: originOf(component).key, type, region: this.sites.of(component).code };
        return this.kept.stores?.some((each) => isSameStore(each, store)) ?? false;
      },
      find: (id) => (id === undefined ? null : (this.byId.get(id) ?? null)),
      callsTo: (id) => edges.filter((edge) => edge.to === id),
      callsFrom: (id) => edges.filter((edge) => edge.from === id),
      isCalled: (id) => called.has(id),
      isPrivate: (id) => this.traffic.private.has(id),
      domainsOf: (id) =>
        [...names].flatMap(([domain, targets]) => {
          const component = this.byId.get(domain);
          return component && targets.includes(id) && !this.traffic.private.has(domain) ? [originOf(component).key] : [];
        }),
      targetsOfDomain: (domain) => names.get(domain) ?? [],
      managed: (component) => {
        const built = this.built.get(component.id);
        return built?.as === 'managed' ? built.plan : null;
      },
      balancer: (component) => {
        const built = this.built.get(component.id);
        return built?.as === 'balancer' ? built.plan : null;
      },
      components: this.architecture.components,
      regionCode: (region) => this.sites.codeOf(region),
      wafsBefore: (id) => [...this.traffic.guards].flatMap(([guard, before]) => (before.includes(id) ? [guard] : [])),
      targetsOfWaf: (id) => this.traffic.guards.get(id) ?? [],
      originsOfCdn: (id) => this.traffic.fetches.get(id) ?? [],
      outsideCallersOf: (id) => this.traffic.outsideCallers.get(id) ?? [],
      isInExport: (id) => !this.border.outside({ component: id }),
      isBuilt: (component, as) => this.built.get(component.id)?.as === as,
    };
  }

  private readonly note: PlanContext['note'] = (component, message, warning, harm) => {
    this.noteAbout(component.id, message, warning, harm);
  };

  private readonly noteAbout = (component: string, text: NoteText, warning?: PlanNote['warning'], harm?: PlanNote['harm']): void => {
    const content = noteContent(text);
    if (!this.notes.some((note) => note.component === component && note.message === content.message))
      this.notes.push({ component, ...content, ...(warning && { warning }), ...(harm && { harm }) });
  };

  /** The notes in the order of the design, so that the same design gives the same export. */
  private sortedNotes(): PlanNote[] {
    const order = new Map(this.architecture.components.map(({ id }, index) => [id, index]));
    return [...this.notes].sort((a, b) => (order.get(a.component) ?? 0) - (order.get(b.component) ?? 0));
  }
}
