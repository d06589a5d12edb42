// The stated facts that can change a measurement, and that nothing plays. The lists have the others, so a new property withholds a pass.
import { callBatchingsOf } from '../../../catalogue/contracts/batching.js';
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { replicaRange } from '../../../catalogue/contracts/deployment/scaling.js';
import { viewAt, viewOf } from '../../../catalogue/contracts/view.js';
import { quotasOn } from '../../../catalogue/contracts/quotas/stated.js';
import type { Part } from '../../../catalogue/plan/types.js';
import { isKind, type CallStep, type Component } from '../../../model/index.js';
import { linkOf } from '../../export/programs/stand-in/links.js';
import {
  DEPLOYED,
  PLAYED,
  PLAYED_ON_ARRIVAL,
  PLAYED_OPTIONS,
  statedOf,
  unplayedByClient,
  words,
} from '../../export/programs/stand-in/unplayed.js';
import { MOST_AT_ONCE } from './players.js';
import { callsBeyondProduct, MOST_CONNECTIONS } from './products.js';
import type { Site } from './site.js';
import { isProvider, isTimedByTap, rowsInto } from './timing.js';

/** The platform of an export does these, and a rehearsal has none. */
const OF_PLATFORM = words('scaling mtbf liveness readiness spot runs_in');

/** These change only prices, protections, the freshness of data or faults that no rehearsal injects. */
const WITHOUT_EFFECT =
  words(`series log_rate span_rate line_size authentication authorization idle_memory backup storage retention version logins migration
  holds lag failover promote snapshots versioning immutable lifecycle deduplication client_side_encryption key_rotation annual_failure_rate
  rebuild_bandwidth disk_size attached_to max_retained_log partition_key partition_key_type sort_key sort_key_type refresh_interval heap
  analyzer master_eligible system_of_record documents hinted_handoff election_timeout mfa sign_up case_sensitive sender price unit_prices
  subscription url`);

/** The real servers, their taps and their callers play these. */
const OF_PRODUCTS =
  words(`time workload cores concurrency replication_factor read_from shards indexes secondary_indexes consistency hot_rows connections
  eviction ttl capacity hit_ratio keys entry_size key_size entry_overhead popularity write stampede persistence max_record_size acks
  partitions consumers delivery prefetch message_size max_receives`);

/** An imitation also has these in the work of its kind. */
const OF_IMITATIONS = words(`queue timeout availability rate_limit burst concurrency_limit units unit_limit unit_window unit_time protocol
  token_lifetime failures request_quota read_concern read_preference shard_key hot_key key_skew hops fan_out limit vertex_time fsync read_capacity
  write_capacity acu isolation lock_timeout pooler write_to acid cardinality batch point_size point_time series_memory R read_repair tier
  compression bandwidth operation_size prefixes erasure_code nodes query_fan_out`);

/** These change only the data, or only the bytes on a connection. */
const OPTIONS_WITHOUT_EFFECT = words('forward_client atomic pending form protocol');
const OPTIONS_OF_BROKERS = words('await priority delay');

function statedBeyond(component: Component, ...lists: ReadonlySet<string>[]): string[] {
  const { initial, most } = replicaRange({ component });
  const isHarmless = (name: string): boolean =>
    component.properties[name] === false ||
    (name === 'scaling' && initial === most && initial === viewOf<'placed'>(component).scaling?.min) ||
    (name === 'runs_in' && isKind(component, 'message_queue')) ||
    (DEPLOYED.has(name) && !OF_PLATFORM.has(name));
  return statedOf(component).filter((name) => !isHarmless(name) && ![WITHOUT_EFFECT, ...lists].some((list) => list.has(name)));
}

/** The options of the calls that a component makes, or takes from a queue. */
function optionsOf({ id }: Component, { scene, jobs, products }: Site): string[] {
  const calls = [...callsByCallee(scene.architecture).values()].flat().map(({ call }) => call);
  const beyond = ({ options, to }: CallStep, played: ReadonlySet<string>): string[] =>
    Object.entries(options).flatMap(([name, value]) => {
      const isAtCallee =
        (OPTIONS_OF_BROKERS.has(name) && jobs.get(to) === 'broker') ||
        (name === 'lock' && value === true && products.get(to)?.program === 'postgres');
      return value === false || played.has(name) || OPTIONS_WITHOUT_EFFECT.has(name) || isAtCallee ? [] : name;
    });
  return calls.flatMap((call) => {
    if (viewAt(scene.architecture, call.from, 'message_queue')) return call.to === id ? beyond(call, PLAYED_ON_ARRIVAL) : [];
    if (call.from !== id) return [];
    return [...beyond(call, PLAYED_OPTIONS), ...(call.operation === 'consume' ? ['consume'] : [])];
  });
}

function ofImitation(component: Component, { scene }: Site): string[] {
  const content = scene.compiled.network.stores.find(({ owner }) => owner === component.id);
  const evictsOtherwise = content && content.entries < content.keys && !['lru', 'fifo'].includes(content.eviction);
  return [
    ...statedBeyond(component, OF_PRODUCTS, OF_IMITATIONS, words(isKind(component, 'storage') ? 'iops' : '')),
    ...(component.properties.hot_rows === 'per_replica' ? ['hot_rows'] : []),
    ...(evictsOtherwise ? ['eviction'] : []),
    ...(component.properties.stampede === 'early_refresh' ? ['stampede'] : []),
  ];
}

function ofProduct(part: Part, { scene, project, products }: Site): string[] {
  const { id, component } = part;
  const { connections = 0 } = viewOf<'sql_database'>(component);
  const { carrying } = callBatchingsOf(scene.architecture);
  const isSql = products.get(id)?.program === 'postgres';
  const link = isKind(component, 'message_queue')
    ? { id, attributes: {} }
    : linkOf(component, component, { rows: new Set(), isReal: true }, scene);
  return [
    ...statedBeyond(component, OF_PRODUCTS),
    ...unplayedByClient(component, link, scene),
    ...(connections > (isSql ? MOST_CONNECTIONS : 0) ? ['connections'] : []),
    ...callsBeyondProduct(part, project),
    ...(isTimedByTap(component, 'product') && rowsInto(component, scene).some((row) => carrying.has(row)) ? ['batch'] : []),
  ];
}

export function unplayedOf(part: Part, site: Site): string[] {
  const hasQuota = quotasOn(part.id, site.scene.architecture).some(({ form }) => form.type === 'rate');
  return [...ofJob(part, site), ...(hasQuota ? ['quota'] : [])];
}

/** Imitated proxies and brokers have their own lists. */
function ofJob(part: Part, site: Site): string[] {
  const { id, component } = part;
  switch (site.jobs.get(id)) {
    case 'service':
      return [...statedBeyond(component, PLAYED, words('timeout')), ...optionsOf(component, site)];
    case 'command':
      if (isProvider(component)) return statedBeyond(component, words('time unit_time units protocol'));
      return statedBeyond(component).filter((name) => OF_PLATFORM.has(name));
    case 'schedule': {
      const { count, jitter, concurrency = jitter > 0 ? 0 : count } = viewOf<'schedule'>(component);
      const pinned = statedOf(component).filter((name) => name === 'one_replica_of');
      return [...(Math.min(count, concurrency) > MOST_AT_ONCE ? ['count'] : []), ...pinned, ...optionsOf(component, site)];
    }
    case 'store':
      return [...ofImitation(component, site), ...optionsOf(component, site)];
    case 'product':
      return [...ofProduct(part, site), ...optionsOf(component, site)];
    case 'front':
    case 'broker':
    case undefined:
      return [];
  }
}
