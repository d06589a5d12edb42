import { sum } from '../../../../base/index.js';
import { callGraph, callsByCallee } from '../../../../catalogue/contracts/call-graph.js';
import type { CallRow } from '../../../../catalogue/contracts/call-table.js';
import { concurrencyOf } from '../../../../catalogue/contracts/deployment/machine.js';
import { replicaRange } from '../../../../catalogue/contracts/deployment/scaling.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { serversOf } from '../../../../catalogue/kinds/compute/app_server/behaviour.js';
import { engineOfComponent } from '../../../../catalogue/kinds/engine-registry.js';
import { quotasOf, usageOf } from '../../../../catalogue/kinds/external/external_service/units.js';
import { groupSize, isShared } from '../../../../catalogue/kinds/messaging/message_queue/members.js';
import { redeliveryOf, visibilityOf } from '../../../../catalogue/kinds/messaging/message_queue/redelivery.js';
import { subscribersOf } from '../../../../catalogue/kinds/messaging/message_queue/subscribers.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { keysOf } from '../../../../catalogue/plan-parts/table-keys.js';
import { isKind, type Component } from '../../../../model/index.js';
import { distributionMean, storeState } from '../../../../queueing/network/index.js';
import { variableName } from '../application/contract.js';
import { replicaShare, timeOf } from './calls.js';
import { hostOf } from './clients.js';
import type { Cache, Capacity, Link, Queue } from './program/service.js';
import type { Scene } from './scene.js';
import type { Use } from './steps.js';
import { noteCallee } from './unplayed.js';

export function replicasOf(component: Component): number {
  return Math.max(1, replicaRange({ component }).initial);
}

export function linkOf(self: Component, callee: Component, { rows, isReal }: Use, scene: Scene): Link {
  const client = isReal ? scene.clientOf(callee) : undefined;
  const { connection_pool: pool, pool_idle_timeout: idleTimeout } = viewOf<'app_server'>(self);
  const keys = client === 'dynamodb' && keysOf(viewOf<'key_value_store'>(callee), { note: () => undefined });
  const link: Link = {
    id: callee.id,
    client,
    ...(isReal && { prefix: prefixOf(hostOf(callee, scene.architecture), scene), onAws: scene.platform === 'aws' || undefined }),
    attributes: attributesOf(callee),
    ...(isKind(callee, 'data_store') && { pool, idleTimeout }),
    ...(client === 'redis' && scene.platform === 'aws' && Number(callee.properties.shards) > 1 && { isCluster: true }),
    ...(keys && { tableKeys: keys.sortKey ? [keys.partitionKey, keys.sortKey] : [keys.partitionKey] }),
    ...(client !== 'http' && !scene.isServed(callee) && !scene.isTimedElsewhere?.(callee) && limitsOf(callee, rows, scene)),
    ...((isKind(callee, 'cache') || isKind(callee, 'cdn')) && { cache: cacheOf(callee, scene) }),
    ...(isReal && isKind(callee, 'message_queue') && { queue: queueOf(self, callee, scene) }),
  };
  noteCallee(self, callee, link, scene);
  return link;
}

function prefixOf({ id }: Component, scene: Scene): string {
  return variableName(scene.prefixOf(id) ?? slug(id), '').slice(0, -1);
}

function attributesOf(callee: Component): Link['attributes'] {
  const { id, properties } = callee;
  const system = engineOfComponent(callee)?.compatibleWith ?? (typeof properties.engine === 'string' ? properties.engine : 's3');
  if (isKind(callee, 'message_queue')) return { 'messaging.system': system, 'messaging.destination.name': id };
  const isStore = ['cache', 'data_store', 'search_engine'].some((kind) => isKind(callee, kind));
  return { 'peer.service': id, ...(isStore && { 'db.system.name': system }) };
}

/** The cores and quotas of a callee, with the share of their load that comes from `own`. */
function limitsOf(callee: Component, own: ReadonlySet<CallRow>, scene: Scene): Partial<Link> {
  const shareOf = (amount: (row: CallRow) => number): number => {
    const load = (rows: Iterable<CallRow>): number => sum([...rows].map((row) => scene.rateOf(row) * amount(row)));
    // A fallback has no designed load.
    return load(own) / load(callsByCallee(scene.architecture).get(callee.id) ?? []) || 1;
  };
  const capacity = (cores: number, part: (row: CallRow) => number = () => 1): Capacity => ({
    cores,
    share: shareOf((row) => part(row) * distributionMean(timeOf(row.call, callee, scene))),
  });
  if (isKind(callee, 'external_service')) {
    const view = viewOf<'external_service'>(callee);
    return {
      availability: view.availability,
      quotas: quotasOf(view).map((quota) => ({
        rate: quota.rate * shareOf(({ call }) => quota.amountOf(usageOf(view, call))),
        size: quota.size,
      })),
      ...(view.concurrency_limit !== undefined && { capacity: { ...capacity(view.concurrency_limit), hasNoQueue: true } }),
    };
  }
  if (isKind(callee, 'app_server')) return { capacity: capacity(serversOf(viewOf<'app_server'>(callee)) * replicasOf(callee)) };
  if (!['sql_database', 'document_database', 'cache'].some((kind) => isKind(callee, kind))) return {};
  const view = viewOf<'sql_database'>(callee);
  const cores = concurrencyOf(view) * view.shards;
  const onReplicas = (row: CallRow): number => replicaShare(row, callee);
  return {
    capacity: capacity(cores, (row) => 1 - onReplicas(row)),
    ...([...own].some(onReplicas) && { replicaCapacity: capacity(cores * (view.replication_factor - 1), onReplicas) }),
  };
}

export function cacheOf(cache: Component, { compiled: { network }, offered }: Scene): Cache {
  const index = network.stores.findIndex(({ owner }) => owner === cache.id);
  const store = network.stores[index];
  const rate = offered.stores[index] ?? 0;
  // A CDN without a store has all its objects.
  if (!store) return { rate, hitRatio: 1, coalesces: false };
  const { hitRatio, characteristicTime } = storeState(store, rate);
  const evictedAfter = store.hitRatio === undefined ? characteristicTime / rate : Infinity;
  return {
    ttl: viewOf<'cache'>(cache).ttl,
    coalesces: store.coalesced === true,
    rate,
    hitRatio,
    ...(store.hitRatio !== undefined && { isMeasured: true }),
    ...(evictedAfter < Infinity && { evictedAfter }),
  };
}

function queueOf(self: Component, queue: Component, scene: Scene): Queue {
  const { architecture } = scene;
  const view = viewOf<'message_queue'>(queue);
  const consumers = callGraph(architecture)
    .callees(queue.id)
    .filter((id) => id !== view.dead_letter);
  const all = subscribersOf(architecture, queue.id);
  const hasOneQueue = isShared(view) && all.length === 0;
  const size = groupSize(view, viewOf<'placed'>(self));
  const { attempts, retryAfter, delivery, prefetch = 0, batch = 1 } = redeliveryOf(view, self, architecture);
  const slots = size.perReplica ?? Math.ceil(size.consumers / replicasOf(self));
  const consumer = {
    group: hasOneQueue ? '' : slug(self.id),
    slots,
    prefetch: isKind(self, 'function') ? Math.min(slots, 2 ** 16 - 1) : prefetch,
    fetch: batch,
    attempts: delivery === 'at_most_once' ? 1 : attempts,
    retryAfter,
    competes: hasOneQueue && consumers.length > 1,
  };
  return {
    prefix: prefixOf(queue, scene),
    groups: hasOneQueue ? [''] : all.map((id) => slug(id)),
    partitions: view.partitions,
    acks: view.acks === 'all' ? -1 : view.acks,
    linger: view.linger,
    visibility: visibilityOf(view, architecture),
    ...(consumers.includes(self.id) && { consumer }),
  };
}
