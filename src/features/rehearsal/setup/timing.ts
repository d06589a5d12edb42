// The designed time of a real store or provider, which taps play.
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { callRowsOf, type CallRow } from '../../../catalogue/contracts/call-table.js';
import { isChangingCall } from '../../../catalogue/contracts/data-calls.js';
import { isKind, type Component } from '../../../model/index.js';
import type { Work } from '../../export/programs/stand-in/program/rehearsal/store/store.js';
import type { Scene } from '../../export/programs/stand-in/scene.js';
import { outboxWrite } from '../../export/programs/stand-in/steps.js';
import type { Timing } from '../own/tap.js';
import type { Role } from '../plan.js';
import { workOf } from './work.js';

/** True for a component whose imitation answers any HTTP request of a real program. */
export function isProvider(component: Component): boolean {
  return isKind(component, 'external_service') || isKind(component, 'identity_provider');
}

export function isTimedByTap(component: Component, playedBy: Role['playedBy']): boolean {
  if (playedBy === 'command') return isProvider(component);
  return playedBy === 'product' && (isKind(component, 'sql_database') || isKind(component, 'cache'));
}

/** The calls to a store, with the writes to its outbox. */
export function rowsInto(store: Component, { architecture }: Scene): CallRow[] {
  const relayed = architecture.flows.flatMap(callRowsOf).filter(({ call }) => call.options.outbox === store.id);
  return [...(callsByCallee(architecture).get(store.id) ?? []), ...relayed.map((row) => outboxWrite(row, store))];
}

export function ownedBy<T extends { readonly owner: string }>({ id }: Component, all: readonly T[]): Record<number, T> {
  return Object.fromEntries([...all.entries()].filter(([, { owner }]) => owner === id));
}

/** A tap cannot answer in the place of its server, so its queues have no limits. */
export function timingOf(self: Component, scene: Scene): Timing {
  const { stations, pools = [] } = scene.compiled.network;
  const isLock = (pool: number): boolean => pools[pool]?.isLock === true;
  return {
    id: self.id,
    stations: ownedBy(
      self,
      stations.map((station) => ({ ...withoutTimeout(station), capacity: null })),
    ),
    pools: ownedBy(
      self,
      pools.map((pool) => ({ ...withoutTimeout(pool), waiting: null })),
    ),
    calls: rowsInto(self, scene).map((row) => ({
      from: row.call.from,
      isChange: isChangingCall(row.call),
      weight: scene.rateOf(row),
      work: timesIn(workOf(row, 1, self, scene), isLock),
    })),
  };
}

function withoutTimeout<T extends { readonly queueTimeout?: number | undefined }>(queue: T): Omit<T, 'queueTimeout'> {
  const { queueTimeout: _, ...rest } = queue;
  return rest;
}

/** The real server has its own connections, timeouts and refusals. */
function timesIn(work: readonly Work[], isLock: (pool: number) => boolean): Work[] {
  const inner = (steps: readonly Work[]): Work[] => timesIn(steps, isLock);
  return work.flatMap((step): Work | Work[] => {
    switch (step.do) {
      case 'serve':
      case 'delay':
        return step;
      case 'limit':
      case 'refuse':
        return [];
      case 'timeout':
        return inner(step.work);
      case 'hold':
        return isLock(step.pool) ? { ...step, work: inner(step.work) } : inner(step.work);
      case 'repeat':
      case 'spawn':
        return { ...step, work: inner(step.work) };
      case 'fork':
        return { ...step, branches: step.branches.map(inner) };
      case 'choose':
        return { ...step, choices: step.choices.map((choice) => ({ ...choice, work: inner(choice.work) })) };
    }
  });
}
