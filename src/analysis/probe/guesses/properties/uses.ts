// Says for each property whose default is a guess when a design depends on that default, and which expectations it can affect. For example,
// a replication lag matters only to a store with replicas, and only for metrics of freshness. `source.ts` lists a guess only where its row
// applies, and the search then tries other values.
//
// The type demands a row for every guess that the standard library declares without `tried by`, which names another source.
import { quotasOn } from '../../../../catalogue/contracts/quotas/stated.js';
import { callsByCallee, callsIn } from '../../../../catalogue/contracts/call-graph.js';
import { callSizeOf } from '../../../../catalogue/contracts/call-size.js';
import { isChangingCall } from '../../../../catalogue/contracts/data-calls.js';
import { machineRatesOf } from '../../../../catalogue/contracts/deployment/bandwidths.js';
import { memoryLimitOf } from '../../../../catalogue/contracts/deployment/in-memory.js';
import { usableCoresOf } from '../../../../catalogue/contracts/deployment/machine.js';
import { operatingModelOf } from '../../../../catalogue/contracts/deployment/operating-model.js';
import { withProperty } from '../../../../catalogue/contracts/fitted-values.js';
import type { PropertyGuessKey } from '../../../../catalogue/contracts/generated/guesses.js';
import { declaredFigure } from '../declared.js';
import { writableSizeAtMost } from '../value-distribution.js';
import { sqlTopologyOf } from '../../../../catalogue/contracts/deployment/store-topology.js';
import { replicationPeersOf } from '../../../../catalogue/contracts/followers.js';
import { regionOf } from '../../../../catalogue/contracts/primitives/network-distance.js';
import { databaseFailoverOf } from '../../../../catalogue/contracts/promotion-times.js';
import { operationSize, recordSize } from '../../../../catalogue/contracts/record-size.js';
import { scalingTargets } from '../../../../catalogue/contracts/scaling-targets.js';
import { isSet } from '../../../../catalogue/contracts/stated-values.js';
import { componentAt, viewAt, viewOf } from '../../../../catalogue/contracts/view.js';
import { STARTUP } from '../../../../catalogue/kinds/compute/app_server/process.js';
import { intervalOf } from '../../../../catalogue/kinds/compute/stream_processor/state.js';
import { objectSizeOf } from '../../../../catalogue/kinds/edge/cdn/object-size.js';
import { ASSUMED_TIME } from '../../../../catalogue/kinds/external/external_service/unstated.js';
import { pricingOf } from '../../../../catalogue/pricing/provider.js';
import { isKind, regionalReplicationOf, type Architecture, type CallStep, type Component, type Value } from '../../../../model/index.js';
import { DEPLOYMENT_INTERVAL } from '../../../measure/downtime/frequencies.js';
import {
  reachesAllButCost,
  reachesFailovers,
  reachesMetrics,
  reachesOwnMetrics,
  reachesScaling,
  reachesStarts,
  startsProcesses,
  type PropertyReach,
} from './reach.js';
import { statedKeyShare } from '../../../../catalogue/contracts/hot-key.js';

type ComponentTest = (component: Component, design: Architecture) => boolean;

export interface PropertyUse {
  /** True when the component depends on the default. Absent when every component does, unless `ignoredValuesOf` lists its property. */
  readonly when?: ComponentTest;
  /** The default that the solver and the simulator use, where it is not among the component's property values. */
  readonly usual?: (component: Component, design: Architecture) => Value | undefined;
  /** The lowest value that the rest of the design allows. It narrows the declared range. */
  readonly least?: (component: Component, design: Architecture) => number;
  /** Selects the expectations that the property can affect. Absent when it can affect all. */
  readonly reaches?: PropertyReach;
  /** The value up to which a failure is tested, when that is beyond the range. */
  readonly bestCase?: number;
}

/** A time in seconds, and 10 Tbit/s in bytes per second, that delay no request. */
const INSTANT_ANSWER = 1e-6;
const UNLIMITED_BANDWIDTH = 1.25e12;

const allOf =
  (...tests: readonly ComponentTest[]): ComponentTest =>
  (component, design) =>
    tests.every((test) => test(component, design));
const has =
  (name: string): ComponentTest =>
  ({ properties }) =>
    properties[name] !== undefined;
const omits =
  (...names: readonly string[]): ComponentTest =>
  (component) =>
    !names.some((name) => isSet(component, name));
const emits =
  (signal: 'logs' | 'metrics'): ComponentTest =>
  (component) =>
    viewOf<'placed'>(component).instrument?.includes(signal) === true;
const getsCall =
  (test: (call: CallStep) => boolean): ComponentTest =>
  ({ id }, design) =>
    callsByCallee(design)
      .get(id)
      ?.some(({ call }) => test(call)) === true;

const isCalled = getsCall(() => true);
const getsUnsizedCalls = getsCall(({ options }) => (options.size ?? options.request ?? options.response) === undefined);
const hasMachines: ComponentTest = (component) => operatingModelOf(component).hosting !== 'serverless';
const hasUnknownNetwork: ComponentTest = (component) => machineRatesOf(component).network === Infinity;
const hasUnknownObjects: ComponentTest = (component, design) => recordSize(component, design) === undefined;
/**
 * True when the cost estimate prices no volume for the component. Otherwise the priced volume defines the default, which is then not a
 * guess.
 */
const hasUnknownVolume: ComponentTest = (volume, design) =>
  volume.properties.existing === true || !regionOf(design, volume) || !pricingOf(volume).hasPriceList;
const hasCopies: ComponentTest = (store, design) =>
  Number(store.properties.replication_factor) > 1 || replicationPeersOf(viewOf<'data_store'>(store), design).length > 0;
/** False for a follower whose replication delay the vendor documents. */
const hasOwnLag: ComponentTest = (store) => store.properties.follows === undefined || regionalReplicationOf(store)?.delay === undefined;

/** True when the payload of these users decides the size of some call. The test sets it to Infinity, and looks for an infinite call. */
const sendsPayload: ComponentTest = (users, design) => {
  const huge = withProperty(users, 'payload', Infinity);
  const calls = design.flows.filter(({ origin }) => origin === users.id).flatMap((flow) => callsIn(flow));
  return calls.some((call) => {
    const caller = call.from === users.id ? huge : componentAt(design, call.from);
    const callee = componentAt(design, call.to);
    const size = caller && callee && callSizeOf(call, caller, callee, huge, design);
    return size !== null && size.request + size.response === Infinity;
  });
};

/** On this many cores, the unfavourable `contention` costs less than a tenth of the capacity. */
const MAX_UNCONTENDED_CORES = 4;
const sharesManyCores = allOf(
  isCalled,
  omits('workers', 'event_loop', 'concurrency', 'coherency', 'fitted'),
  (server) => (usableCoresOf(server) ?? 0) > MAX_UNCONTENDED_CORES,
);

const reachesFreshness = reachesMetrics(
  /^(?:replication_lag|stale_\w+|rpo|\w+_writes|lost_updates|t_visibility|conflicts|repairs|refresh_lag)$/,
);
const reachesDataVolumes = reachesMetrics(/cost|_used$|^(?:efficiency|bytes_per_day|days_to_full)$/);

const ALWAYS: PropertyUse = {};
const CALLED: PropertyUse = { when: isCalled };
const KEY_SKEW: PropertyUse = { when: allOf(isCalled, (store) => statedKeyShare(store) === 0) };
const YEARLY_AVAILABILITY_USE: PropertyUse = {
  when: (_, { expectations }) => expectations.some(({ isYearly }) => isYearly),
  reaches: ({ expectation }) => expectation.isYearly === true,
};
const DEPLOYMENTS: PropertyUse = { ...YEARLY_AVAILABILITY_USE, usual: () => DEPLOYMENT_INTERVAL };
const LAG: PropertyUse = { when: allOf(hasCopies, hasOwnLag), reaches: reachesFreshness };
const FOLLOWER_LAG: PropertyUse = { when: allOf(has('follows'), hasOwnLag), reaches: reachesFreshness };
const STORAGE: PropertyUse = { when: hasMachines, reaches: reachesOwnMetrics(/^days_to_full$/) };
const MEMORY: PropertyUse = { when: omits('instance'), reaches: reachesAllButCost };
const INDEXES: PropertyUse = { when: allOf(has('holds'), getsCall(isChangingCall)) };
const LOG_LINES: PropertyUse = { when: emits('logs'), reaches: reachesDataVolumes };
const OWN_STORAGE: PropertyUse = { when: allOf(hasMachines, isCalled), reaches: reachesAllButCost };
/** The bandwidth of EFS without burst credits, for each stored byte: 50 KiB/s for each GiB. */
const BURSTING_BASELINE = 50 / 2 ** 20;
const FILE_BANDWIDTH: PropertyUse = {
  when: allOf(isCalled, (store, design) => hasMachines(store, design) || hasUnknownVolume(store, design)),
  least: (store, design) =>
    hasMachines(store, design)
      ? declaredFigure('storage.bandwidth').unfavourable
      : BURSTING_BASELINE * (viewAt(design, viewOf<'storage'>(store).holds, 'dataset')?.size ?? 0),
  reaches: reachesAllButCost,
};
const OWN_DISKS: PropertyUse = {
  when: allOf(hasMachines, (store) => !isKind(store, 'block_storage')),
  reaches: reachesOwnMetrics(/^(?:annual_loss|durability)$/),
};

/** By `kind.property`, where a kind is a component type. `placed` is the base kind of all components that run in a region. */
export const PROPERTY_USES: Readonly<Record<PropertyGuessKey, PropertyUse>> = {
  'placed.scaling.delay': { when: has('scaling'), reaches: reachesScaling },
  'placed.scaling.target': { when: (each) => scalingTargets(viewOf<'placed'>(each)).target !== undefined, reaches: reachesAllButCost },
  'placed.mttr': { when: has('mtbf') },
  'placed.series': { when: emits('metrics') },
  'placed.log_rate': { when: emits('logs') },

  'users.payload': { when: sendsPayload },
  'users.think': { when: has('count') },
  'dns.ttl': { when: has('health_check') },
  'dns.resolvers': CALLED,
  'cdn.object_size': {
    when: allOf(
      getsUnsizedCalls,
      hasUnknownObjects,
      (cdn, design) => objectSizeOf(viewOf<'cdn'>(cdn), design) === cdn.properties.object_size,
    ),
  },
  'cdn.publish_bandwidth': { when: ({ properties }) => properties.mode === 'push' },
  'waf.detection': { when: allOf(isCalled, (_, { components }) => components.some(({ properties }) => properties.malicious === true)) },
  'waf.rule_time': { when: allOf(isCalled, omits('time')) },
  'identity_provider.token_lifetime': { when: getsCall(({ operation }) => (operation ?? 'introspect') === 'introspect') },
  'web_server.deployments.every': DEPLOYMENTS,
  'web_server.line_size': LOG_LINES,
  'web_server.requests_per_connection': { when: allOf(isCalled, ({ properties }) => properties.tls === 'terminate') },

  'app_server.deployments.every': DEPLOYMENTS,
  'app_server.line_size': LOG_LINES,
  'app_server.startup': {
    when: (server, design) =>
      isKind(server, 'stream_processor') || design.scenarios.some(({ events }) => startsProcesses(server, events, design)),
    usual: () => STARTUP,
    reaches: reachesStarts,
  },
  'app_server.contention': { when: sharesManyCores },
  'function.cold_start': CALLED,
  'function.keep_warm': CALLED,
  'function.memory': { when: isCalled, reaches: reachesDataVolumes },
  'function.line_size': LOG_LINES,
  'stream_processor.checkpoint_interval': { when: isCalled, usual: (each, design) => intervalOf(viewOf<'stream_processor'>(each), design) },
  'external_service.rate_limit': {
    when: allOf(isCalled, omits('concurrency_limit', 'unit_limit'), ({ id }, design) => quotasOn(id, design).length === 0),
    reaches: reachesMetrics(
      /^(?:availability|errors|refused|limited|throughput|goodput|lag\w*|end_to_end|oldest_age|delivery_p\d+|completion_p\d+|dead_letters)$/,
    ),
  },
  'external_service.time': { when: isCalled, usual: () => ASSUMED_TIME, bestCase: INSTANT_ANSWER },

  'sql_database.failover': {
    when: hasCopies,
    usual: (store) => databaseFailoverOf(viewOf<'sql_database'>(store)),
    reaches: reachesFailovers,
  },
  // A written lag would make a synchronous standby an asynchronous one.
  'sql_database.lag': {
    ...LAG,
    when: allOf(
      hasCopies,
      hasOwnLag,
      (store) => isSet(store, 'acks') || sqlTopologyOf(viewOf<'sql_database'>(store)).waitsFor !== 'replicas',
    ),
  },
  'sql_database.key_skew': KEY_SKEW,
  'sql_database.secondary_indexes': INDEXES,
  'sql_database.storage': STORAGE,
  'document_database.lag': LAG,
  'document_database.key_skew': KEY_SKEW,
  'document_database.secondary_indexes': INDEXES,
  'document_database.storage': STORAGE,
  'graph_database.hops': CALLED,
  'graph_database.fan_out': CALLED,
  'graph_database.lag': LAG,
  'graph_database.failover': { when: hasCopies, reaches: reachesFailovers },
  'graph_database.storage': STORAGE,
  'key_value_store.fsync': { when: getsCall(isChangingCall) },
  'key_value_store.lag': LAG,
  'key_value_store.key_skew': KEY_SKEW,
  'key_value_store.storage': {
    ...MEMORY,
    when: allOf(has('holds'), omits('instance')),
    // An answer that is rounded up would need the next larger machine.
    usual: (store) => writableSizeAtMost(memoryLimitOf(store)),
  },
  'time_series_database.cardinality': ALWAYS,
  'time_series_database.retention': { reaches: reachesDataVolumes },
  'time_series_database.lag': FOLLOWER_LAG,
  'wide_column_database.lag': LAG,
  'wide_column_database.storage': STORAGE,
  'search_engine.lag': { ...FOLLOWER_LAG, usual: (store) => regionalReplicationOf(store)?.lag },
  'search_engine.heap': { reaches: reachesOwnMetrics(/^heap_used$/) },
  'search_engine.storage': STORAGE,

  'storage.bandwidth': OWN_STORAGE,
  'storage.iops': OWN_STORAGE,
  'file_storage.bandwidth': FILE_BANDWIDTH,
  'block_storage.iops': { when: allOf(isCalled, hasUnknownVolume), reaches: reachesAllButCost },
  'storage.operation_size': { when: getsUnsizedCalls, usual: operationSize },
  'object_storage.operation_size': { when: allOf(getsUnsizedCalls, hasUnknownObjects), usual: operationSize },
  'storage.annual_failure_rate': OWN_DISKS,
  'storage.rebuild_bandwidth': OWN_DISKS,

  'message_queue.message_size': { when: getsUnsizedCalls },
  'message_queue.key_skew': { when: (queue) => queue.properties.key === 'skewed' && statedKeyShare(queue) === 0 },
  'message_queue.storage': STORAGE,
  'message_queue.network': { when: allOf(isCalled, hasUnknownNetwork) },

  'analytics_cluster.nodes': { reaches: reachesAllButCost },
  'analytics_cluster.memory': MEMORY,
  'analytics_cluster.network': { when: hasUnknownNetwork },
  'job.every': { reaches: reachesOwnMetrics(/^freshness$/) },
  'job.stages': ALWAYS,
  'job.shuffle': ALWAYS,
  'job.skew': ALWAYS,

  'grafana.viewers': ALWAYS,
  'log_shipper.line_size': ALWAYS,
  'loki.line_size': ALWAYS,
  'loki.compression': { reaches: reachesDataVolumes },
  'loki.retention': { reaches: reachesDataVolumes },
  'thanos.retention': { reaches: reachesDataVolumes },
  'prometheus.memory': MEMORY,
  'trace_store.retention': { reaches: reachesDataVolumes },
  'trace_store.span_size': ALWAYS,
  'trace_store.compression': { reaches: reachesDataVolumes },

  'backup.keep': { reaches: reachesDataVolumes },
  'backup.change': ALWAYS,
  'disaster_recovery.decide': ALWAYS,
  'disaster_recovery.start': ALWAYS,
  'region.mttr': YEARLY_AVAILABILITY_USE,
  'network_link.bandwidth': { bestCase: UNLIMITED_BANDWIDTH },
};
