import type { Writer } from './image-writer.js';
import type { Model } from './program/model.js';

/** Writes the health checks, the retries and the passive checks of the routers. */
export function writeBalancing(writer: Writer, { network, streams }: Model): void {
  const { routers, stations, pools = [] } = network;
  const checked = routers.flatMap(({ check, station }, router) =>
    check && (stations[station]?.replicas ?? 0) > 0 ? [{ ...check, router, station }] : [],
  );
  writer.intList(routers.map((_, index) => checked.findIndex(({ router }) => router === index)));
  for (const { router, station, failures, successes, hasFixedRate, interval, timeout } of checked) {
    const threads = pools.findIndex(({ replicas }) => replicas?.station === station && replicas.areThreads);
    writer.int(router, station, threads, failures, successes, hasFixedRate ? 1 : 0, streams.checks[router] ?? 0);
    writer.real(interval, timeout ?? Infinity);
  }
  writer.int(routers.length);
  for (const { station, retry, passive } of routers) {
    writer.int(
      station,
      retry?.times ?? 0,
      retry?.replica === 'next' ? 1 : 0,
      passive?.counts === 'consecutive' ? 1 : 0,
      passive?.failures ?? 0,
    );
    writer.real(retry?.delay ?? 0, passive?.duration ?? 0, passive?.maxEjected ?? 0);
  }
}
