// The data of the processes that play steps: stand-ins, imitated stores and schedules.
import { callsByCallee, implicitCall } from '../../../catalogue/contracts/call-graph.js';
import { viewAt, viewOf, viewsOf } from '../../../catalogue/contracts/view.js';
import { scheduleOf } from '../../../catalogue/contracts/schedule.js';
import { engineOf } from '../../../catalogue/kinds/data/cache/engines/index.js';
import { isKind, type Component } from '../../../model/index.js';
import { cacheOf, linkOf } from '../../export/programs/stand-in/links.js';
import type { Scheduler } from '../../export/programs/stand-in/program/rehearsal/schedule.js';
import type { RehearsedService } from '../../export/programs/stand-in/program/rehearsal/service/player.js';
import type { Store, StoreEntry } from '../../export/programs/stand-in/program/rehearsal/store/store.js';
import type { Entry, Link, Service } from '../../export/programs/stand-in/program/service.js';
import type { Scene } from '../../export/programs/stand-in/scene.js';
import { entryOf, requestOf, servicesOf } from '../../export/programs/stand-in/services.js';
import { stepsOf, type Place } from '../../export/programs/stand-in/steps.js';
import { ownedBy, rowsInto } from './timing.js';
import { beginOf, workOf } from './work.js';

/** Each request of a schedule in progress takes a socket. */
export const MOST_AT_ONCE = 2000;

const NO_TIME = { type: 'constant', value: 0 } as const;

/** A schedule is a process, and sends requests like any other caller. */
function requested(entry: Entry): Entry {
  return entry.trigger === entry.schedule ? { ...entry, trigger: undefined } : entry;
}

/** The imitation of a queue in a cache has another address than that cache. */
function addressed(link: Link): Link {
  return link.client === 'broker' ? { ...link, prefix: link.queue?.prefix } : link;
}

export function standInsOf(components: readonly Component[], scene: Scene): RehearsedService[] {
  return servicesOf(components, scene).map((service) => ({
    ...service,
    timeout: viewAt(scene.architecture, service.id, 'app_server')?.timeout,
    entries: service.entries.map(requested),
    links: service.links.map(addressed),
    schedules: [],
  }));
}

/** A service whose machine limits nothing. */
function unlimited(self: Component, uses: Place['uses'], scene: Scene): Omit<Service, 'entries'> {
  const links = [...uses].map(([callee, used]) => addressed(linkOf(self, callee, used, scene)));
  return { id: self.id, replicas: 1, cores: Number.MAX_SAFE_INTEGER, isJob: false, healthPaths: [], limits: [], schedules: [], links };
}

export function storeOf(self: Component, scene: Scene): Store {
  const { stations, limiters, pools = [], stores } = scene.compiled.network;
  const uses: Place['uses'] = new Map();
  const entries = rowsInto(self, scene).map((row) => {
    const entry = requested(entryOf(row, { scene, self, flow: row.flow, uses }));
    const works = halves(entry.items ?? 1).map((items) => ({ items, work: workOf(row, items, self, scene) }));
    return { ...entry, time: NO_TIME, itemTime: 0, works };
  });
  const content = isKind(self, 'cache') && stores.find(({ owner }) => owner === self.id);
  const view = viewOf<'cache'>(self);
  return {
    ...unlimited(self, uses, scene),
    entries: [...entries, ...introspectionsOf(self, scene)],
    stations: ownedBy(self, stations),
    limiters: ownedBy(self, limiters),
    pools: ownedBy(self, pools),
    begin: beginOf(self, scene),
    ...(content && {
      cache: {
        ...cacheOf(self, scene),
        entries: Math.min(content.entries, Number.MAX_SAFE_INTEGER),
        eviction: content.eviction,
        persists: engineOf(view).persists && view.persistence,
      },
    }),
  };
}

/** The checks of tokens by gateways. No flow states these calls. */
function introspectionsOf(self: Component, scene: Scene): StoreEntry[] {
  const gateways = viewsOf(scene.architecture, 'api_gateway').filter(({ identity_provider: provider }) => provider === self.id);
  return gateways
    .flatMap(({ id }) => callsByCallee(scene.architecture).get(id) ?? [])
    .map((row) => ({
      call: 'unstated',
      flow: row.flow.name,
      ...requestOf(row.flow),
      isFirst: false,
      weight: scene.rateOf(row),
      runs: 1,
      time: NO_TIME,
      response: 0,
      steps: [],
      works: [{ items: 1, work: workOf({ ...row, call: implicitCall(row.call.to, self.id, 'introspect', row.call) }, 1, self, scene) }],
    }));
}

/** Sizes from 1 to `size`, each about twice the last. */
function halves(size: number): number[] {
  return size > 1 ? [...halves(Math.floor(size / 2)), size] : [1];
}

export function schedulerOf(self: Component, scene: Scene): Scheduler {
  const view = viewOf<'schedule'>(self);
  const uses: Place['uses'] = new Map();
  const mix = scene.compiled.network.sources.find(({ owner }) => owner === self.id)?.mix ?? [];
  const entries = mix.flatMap(({ flow: index, share: weight }): Entry | [] => {
    const flow = scene.architecture.flows[index];
    if (!flow) return [];
    const steps = stepsOf(flow.steps, { scene, self, flow, uses });
    return { call: flow.name, flow: flow.name, ...requestOf(flow), isFirst: true, weight, runs: 1, time: NO_TIME, response: 0, steps };
  });
  const { every, overlap } = view;
  const { count, spread, concurrency: limit } = scheduleOf(view);
  const concurrency = Math.min(limit ?? Infinity, MOST_AT_ONCE);
  return { ...unlimited(self, uses, scene), entries, count, spread, every, concurrency, skipsOverlap: overlap === 'skip' };
}
