import type { Component } from '../../../../model/index.js';
import { regionOf } from '../../../../catalogue/contracts/primitives/network-distance.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import type { NeutralPlan, Part } from '../../../../catalogue/plan/types.js';
import { fileName } from '../../../../catalogue/plan-parts/names.js';
import { Notes } from '../../output/notes.js';
import { isStandIn } from '../../programs/stand-in/workloads.js';
import type { EarlierFolder } from './earlier-folder.js';
import type { Entry } from './entry.js';
import type { KubernetesObject, Named } from './objects.js';
import { encryptsVolumes } from './storage-class.js';
import type { ExternalStore } from './stores/external.js';
import type { Context, OperatedStore } from './stores/store.js';
import type { Workload } from './workload.js';

/** The parts of a plan in Kubernetes, by ID, before they are divided into regions. */
export class Clusters extends Notes {
  readonly workloads = new Map<string, Workload>();
  readonly stores = new Map<string, OperatedStore>();
  readonly external = new Map<string, ExternalStore>();
  readonly entries = new Map<string, Entry>();
  /** The schedules that call servers. */
  readonly callers: { readonly named: Named; readonly starts: readonly Workload[]; readonly object: KubernetesObject }[] = [];
  /** The pods that users call from inside the network. */
  readonly withPrivateUsers = new Set<string>();
  readonly leftOut: string[] = [];

  constructor(
    readonly plan: NeutralPlan,
    readonly earlier: EarlierFolder,
    private readonly hasStandIns: boolean,
  ) {
    super();
  }

  isStandIn({ component }: Part): boolean {
    return this.hasStandIns && isStandIn(component);
  }

  nameOf(id: string): string {
    return this.plan.parts.get(id)?.name ?? '';
  }

  contextOf(component: Component): Context {
    const { id, kind, nameSource } = component;
    const name = this.nameOf(id);
    const region = this.regionOf(id);
    const earlier = this.earlier.objectsOf(id, name);
    return {
      named: { id, kind, name, source: fileName(nameSource.file) },
      earlier,
      encrypts: encryptsVolumes(component, earlier),
      zones: region ? viewOf<'region'>(region).zones : null,
      note: (message, warning, harm) => {
        this.note(id, message, warning, harm);
      },
    };
  }

  calleeAt(id: string): Workload | OperatedStore | ExternalStore | undefined {
    return this.workloads.get(id) ?? this.stores.get(id) ?? this.external.get(id);
  }

  /** The programs and stores among `targets` that a caller in a region reaches. */
  callees(id: string, targets: readonly string[], region: Component | null): Pick<Workload, 'id' | 'name' | 'account'>[] {
    return targets.flatMap((to) => {
      const callee = this.calleeAt(to);
      if (!callee || this.external.has(to) || this.regionOf(to) === region) return callee ?? [];
      this.noteGap(id, to, `It calls \`${to}\` in another region, which is another cluster. No connection between them is exported.`);
      return [];
    });
  }

  /** Notes a missing connection. It is a broken flow if one leads to the callee. */
  noteGap(id: string, to: string, message: string): void {
    const isInFlow = this.plan.parts.get(to)?.incoming.some(({ flows }) => flows.length > 0);
    this.note(id, message, isInFlow ? 'broken' : undefined);
  }

  /** The components that one connects to: those behind load balancers, instead of the load balancers. */
  behind(id: string, seen = new Set<string>()): string[] {
    const found = (this.plan.parts.get(id)?.outgoing ?? []).flatMap(({ to }) => {
      if (seen.has(to)) return [];
      return this.plan.entries.get(to)?.isExisting === false ? this.behind(to, seen.add(to)) : to;
    });
    return [...new Set(found)];
  }

  regionOf(id: string): Component | null {
    const part = this.plan.parts.get(id);
    return part ? regionOf(this.plan.architecture, part.component) : null;
  }
}
