import { isKind, type Architecture } from '../../../../model/index.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { remoteWritersTo, sourcesOf } from '../../../../catalogue/kinds/observability/samples.js';
import { exportersTo } from '../../../../catalogue/kinds/observability/telemetry.js';
import { duration, type Bucket, type Configuration } from './site.js';

export interface ThanosSettings {
  /** The servers whose blocks a sidecar uploads. */
  readonly sidecars: readonly ComponentView<'prometheus'>[];
  /** True if a server or a collector writes samples to it, which needs Thanos Receive. */
  readonly receives: boolean;
  /** The retention of all three resolutions. */
  readonly retention: string;
  readonly downsampling: boolean;
  /** The external labels that queries ignore. */
  readonly replicaLabels: readonly string[];
}

/** Seconds. With downsampling, the compactor refuses a shorter retention. */
const DOWNSAMPLED_AFTER = 10 * 86_400;

export function thanosSettings(view: ComponentView<'thanos'>, architecture: Architecture): ThanosSettings {
  return {
    sidecars: sourcesOf(view, architecture).filter((server) => server.remote_write !== view.id),
    receives:
      remoteWritersTo(view.id, architecture).length > 0 ||
      exportersTo(view.id, architecture).some((each) => isKind(each, 'otel_collector')),
    retention: duration(view.retention),
    downsampling: view.downsampling && view.retention >= DOWNSAMPLED_AFTER,
    replicaLabels: view.deduplication ? ['prometheus', 'prometheus_replica'] : [],
  };
}

/** The file for `--objstore.config-file`: a bucket, or a folder that all parts of Thanos share. */
export function objectStoreConfig(store: Bucket | string): Configuration {
  if (typeof store === 'string') return { type: 'FILESYSTEM', config: { directory: store } };
  const { name, endpoint, region, insecure } = store;
  return { type: 'S3', config: { bucket: name, endpoint, region, insecure, bucket_lookup_type: 'path' } };
}
