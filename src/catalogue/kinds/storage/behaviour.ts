import { isKind, parseQuantity, property, providerOf, statedOperatorOf, type Architecture } from '../../../model/index.js';
import { addQuotaLimiters, quotaLimiterStep } from '../../contracts/limits/quota-limiters.js';
import { FILE_LIMITS } from './file_storage/limits.js';
import { standardKindNamed } from '../../contracts/metrics/units.js';
import type { DurationDistribution, MeasuredEstimate, ProgramStep } from '../../../queueing/network/index.js';
import { usableStorageOf } from '../../contracts/deployment/stored-size.js';
import { addRecordLimits, withRecordLimit } from '../../contracts/primitives/hot-partitions.js';
import type { KindBehaviour, ComponentMeasurements, ComponentView } from '../../contracts/behaviour.js';
import { deriveEstimate, exactEstimate, unknownEstimate } from '../../contracts/metrics/estimate.js';
import { storedData, storageUse } from '../../contracts/metrics/storage-use.js';
import { CROSS_ZONE_RTT, SAME_ZONE_RTT } from '../../../queueing/network/geography.js';
import { addLimiter } from '../../contracts/primitives/rate-limit.js';
import { addStation, serveAtStation, stationFault } from '../../contracts/primitives/server.js';
import { delayStep, measuredAs, sequenceStep } from '../../contracts/primitives/steps.js';
import { annualLoss } from './durability.js';
import { codeOf, copiesOf, compressedShare } from './sizes.js';
import { isSet } from '../../contracts/stated-values.js';
import { meteredReadShare } from '../../contracts/deployment/read-metering.js';
import { replicaRange } from '../../contracts/deployment/scaling.js';
import { operationSize } from '../../contracts/record-size.js';
import { isChangingCall } from '../../contracts/data-calls.js';
import { mirroredVolumesOf } from './block_storage/mirrors.js';
import { PREFIX_LIMITS } from './object_storage/limits.js';

type Storage = ComponentView<'storage'>;

/** The role of the station that limits operations and bandwidth. */
export const PACE = 'pace';

/** The calls that write, which are measured separately. */
export const WRITING = 'writing';

/**
 * Bytes per second of one request, and the size up to which the time to the first byte is all (Amazon S3 User Guide, "Performance design
 * patterns": 85 to 90 MB/s, and 512 KB).
 */
const REQUEST_RATE = 87.5e6;
const SMALL_OBJECT = 512e3;

/** Retrieval time from the archive tier: 3 to 5 hours (AWS, "Archive retrieval options", standard). */
const RETRIEVAL: DurationDistribution = { type: 'uniform', min: 3 * 3600, max: 5 * 3600 };

/** Bytes per second of a restore when the storage has no bandwidth limit. Our estimate, as for backups. */
const STREAM = 200e6;

/** Retention of old versions with `versioning`, in seconds: a month. */
const VERSIONS = 30 * 86400;

/** A number of servers at which no request waits. */
const UNLIMITED = 1_000_000;

/** S3, Cloud Storage and Azure's locally redundant storage are each designed for eleven nines in a year. */
const BUCKET_LOSS = 1e-11;

/** A bucket that changes one of these describes its own disks. */
const DISK_PROPERTIES = new Set(['replication_factor', 'annual_failure_rate', 'rebuild_bandwidth', 'disk_size']);

export const storage: KindBehaviour<'storage'> = {
  build: (view, net) => {
    addStation(view, net, isProviderService(view) && !isSet(view.component, 'concurrency') ? { servers: UNLIMITED } : {});
    addQuotaLimiters(view.component, 'file_storage', FILE_LIMITS, net);
    const seconds = secondsPerOperation(view, operationSize(view.component, net.architecture));
    if (seconds > 0) {
      // Mirrored volumes all have the same load, so one server stands for them. It outlasts the loss of a zone.
      const isMirrored = mirroredVolumesOf(view.component, net.architecture) > 1;
      const replicas = isMirrored ? 1 : Math.max(1, replicaRange(view).initial);
      const zones = isMirrored ? [] : net.zones(view.component, replicas);
      const one = { servers: 1, queueing: 'central', capacity: null, detection: 0, takeover: 0 } as const;
      net.register(view.id, PACE, net.station({ owner: view.id, role: PACE, replicas, zones, ...one }));
    }
    const prefixes = prefixesOf(view);
    if (prefixes === null) return;
    for (const operation of ['write', 'read'] as const) {
      const rate = prefixes * PREFIX_LIMITS[operation].formula;
      addLimiter(view.id, rate, undefined, net, operation);
      addRecordLimits(view.id, operation, { partition: PREFIX_LIMITS[operation].formula, store: rate }, net);
    }
  },

  visit: (view, visit, net) => {
    const writes = isChangingCall(visit.call);
    const limiter = net.lookup(view.id, writes ? 'write' : 'read');
    const pace = net.lookup(view.id, PACE);
    const value = secondsPerOperation(view, visit.bytes * (writes ? 1 : meteredReadShare(view.component, net.architecture)));
    const volumes = writes ? 1 : mirroredVolumesOf(view.component, net.architecture);
    return visit.answered(
      sequenceStep(
        quotaLimiterStep(view.id, FILE_LIMITS, visit.call, net),
        limiter === null ? null : withRecordLimit(view.id, visit.call, writes ? 'write' : 'read', { do: 'limit', limiter }, net),
        pace === null || value <= 0
          ? null
          : { do: 'serve', station: pace, time: { type: 'constant', value: value / volumes }, router: null },
        // A read occupies one of the mirrored volumes, and still takes its whole time.
        pace === null || volumes === 1 ? null : delayStep(value - value / volumes, 'service'),
        writes
          ? measuredAs(net.owner(view.id, WRITING), sequenceStep(serveAtStation(view, visit, net), replicated(view)))
          : sequenceStep(serveAtStation(view, visit, net), retrieved(view)),
        streamed(view, visit.bytes),
        visit.then(),
      ),
    );
  },

  fault: (view, event, net) => stationFault(view.id, event, net),

  measure: (view, measured) => {
    const { present, size: logical, growth } = storedData(measured, view.component);
    const size =
      logical === null
        ? unknownEstimate('its size is unknown without a dataset')
        : exactEstimate(logical, logical === present ? 'size of the dataset' : 'growth × retention');
    const { calls, bytes, writes, written } = trafficMetrics(measured);
    const oldBytes = oldVersions(view, written, growth.rate);
    const stored = deriveEstimate(
      '(size + old versions) × compression × replicas',
      [size],
      (all) => (all + oldBytes) * compressedShare(view) * copiesOf(view),
    );
    const loss = lossOf(view, measured.architecture);
    const use = storageUse(measured, view, usableStorageOf(view.component), compressedShare(view));
    return {
      writes,
      bytes_written: written,
      iops_used: calls,
      bandwidth_used: bytes,
      logical_size: size,
      storage_growth: use.storage_growth,
      days_to_full: isSet(view.component, 'disk_size') ? use.days_to_full : unknownEstimate('it has no `disk_size`'),
      physical_size: stored,
      annual_loss: loss,
      durability: deriveEstimate(loss.method, [loss], (chance) => -Math.log10(chance)),
      restore_time: deriveEstimate('size / bandwidth + retrieval from the archive', [size], (all) => restoreTime(view, all, measured)),
      snapshot_age: view.snapshots
        ? exactEstimate(view.snapshots.every, 'interval of the snapshots')
        : unknownEstimate('it has no snapshots'),
      ...limitUtilisation(measured),
    };
  },
};

/** True for a bucket or a file system of a cloud, which only its quotas limit. */
export function isProviderService({ component }: Storage): boolean {
  return statedOperatorOf(component) === 'provider' && !isKind(component, 'block_storage') && providerOf(component) !== 'on_premises';
}

function prefixesOf(view: Storage): number | null {
  const prefixes = property(view.component, 'prefixes');
  return isKind(view.component, 'object_storage') && typeof prefixes === 'number' ? Math.max(1, Math.round(prefixes)) : null;
}

/** The time that one operation occupies at the limits of the storage: 1 / IOPS or size / bandwidth, whichever is longer. */
function secondsPerOperation(view: Storage, size: number): number {
  const perOperation = view.iops !== undefined && view.iops > 0 ? 1 / view.iops : 0;
  const perBytes = view.bandwidth !== undefined && view.bandwidth > 0 ? size / view.bandwidth : 0;
  return Math.max(perOperation, perBytes);
}

/** The time for which a write waits for its other replicas. */
function replicated(view: Storage): ProgramStep | null {
  if (view.acks === 1 || copiesOf(view) <= 1) return null;
  // Replicas of a volume are in one zone. Replicas of objects and files are in several zones.
  const trip = isKind(view.component, 'block_storage') ? SAME_ZONE_RTT : CROSS_ZONE_RTT;
  const code = codeOf(view);
  const others = code ? code.data + code.parity - 1 : Math.round(view.replication_factor) - 1;
  return delayStep(view.acks === 'chain' ? others * trip : trip, 'replication');
}

/** The time in which one request of S3 transfers a large object. A written `time` includes it. */
export function streamed({ component }: Storage, bytes: number): ProgramStep | null {
  const isTimed = !isKind(component, 'object_storage') || bytes <= SMALL_OBJECT || isSet(component, 'time');
  return isTimed ? null : delayStep((bytes - SMALL_OBJECT) / REQUEST_RATE, 'service');
}

function retrieved(view: Storage): ProgramStep | null {
  return view.tier === 'archive' ? { do: 'delay', time: RETRIEVAL, purpose: 'service' } : null;
}

/** Size of the old versions, in bytes: writes of a month that did not make the dataset grow. */
function oldVersions(view: Storage, written: MeasuredEstimate, growth: number): number {
  return view.versioning ? Math.max(0, (written.value ?? 0) - growth) * VERSIONS : 0;
}

function hasUsualDisks(view: Storage, architecture: Architecture): boolean {
  if (codeOf(view)) return false;
  const declared = standardKindNamed(architecture, 'object_storage')?.properties.filter(({ name }) => DISK_PROPERTIES.has(name)) ?? [];
  return declared.every(({ name, default: text }) => {
    const usual = parseQuantity(text ?? '');
    return 'value' in usual && Math.abs(Number(property(view.component, name)) / usual.value - 1) < 1e-9;
  });
}

function lossOf(view: Storage, architecture: Architecture): MeasuredEstimate {
  if (isKind(view.component, 'block_storage')) return exactEstimate(view.annual_failure_rate, 'annual failure rate of a replicated volume');
  if (isKind(view.component, 'object_storage') && isProviderService(view) && hasUsualDisks(view, architecture))
    return exactEstimate(BUCKET_LOSS, 'the durability that its provider states');
  const code = codeOf(view);
  const count = code ? code.data + code.parity : Math.max(1, Math.round(view.replication_factor));
  const tolerated = code ? code.parity : count - 1;
  const { disk_size: size, rebuild_bandwidth: rate } = view as ComponentView<'object_storage'>;
  const loss = annualLoss(count, tolerated, view.annual_failure_rate, rate > 0 ? size / rate : Infinity);
  return {
    value: loss,
    ci: null,
    accuracy: 'rough',
    method: `${tolerated} of ${count} disks may fail at the same time (Patterson, Gibson and Katz)`,
  };
}

function trafficMetrics(measured: ComponentMeasurements): Readonly<Record<'calls' | 'bytes' | 'writes' | 'written', MeasuredEstimate>> {
  const uncalled = unknownEstimate('no flow calls it');
  if (!measured.calls()) return { calls: uncalled, bytes: uncalled, writes: uncalled, written: uncalled };
  const sum = (of: 'calls' | 'bytes'): number => measured.received.reduce((all, each) => all + each[of], 0);
  const writes = measured.calls(WRITING)?.arrivalRate ?? exactEstimate(0, 'no flow writes to it');
  const each = sum('calls') > 0 ? sum('bytes') / sum('calls') : 0;
  return {
    calls: exactEstimate(sum('calls'), 'calls of the flows'),
    bytes: exactEstimate(sum('bytes'), 'calls of the flows × size'),
    writes,
    written: deriveEstimate('writes × mean size of a call', [writes], (rate) => rate * each),
  };
}

function restoreTime(view: Storage, bytes: number, { architecture }: ComponentMeasurements): number {
  const retrieval = view.tier === 'archive' ? 4 * 3600 : 0;
  return retrieval + bytes / (view.bandwidth === undefined ? STREAM : view.bandwidth / meteredReadShare(view.component, architecture));
}

/** With a limit on operations or bandwidth, the utilisation is that of the limit and not that of the servers. */
function limitUtilisation(measured: ComponentMeasurements): Readonly<Record<string, MeasuredEstimate>> {
  const index = measured.index(PACE);
  const station = index === null ? undefined : measured.measurements.stations[index];
  return station ? { utilisation: station.utilisation } : {};
}
