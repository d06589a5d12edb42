import { isKind, type Component } from '../../../../model/index.js';
import { toolOf } from '../../programs/telemetry/site.js';
import { callersOf } from './policies.js';
import type { Site } from './site.js';
import { sparkApplication, sparkPrograms } from './spark.js';
import type { Surroundings } from './surroundings.js';
import { telemetryOf } from './telemetry/index.js';
import { mountsOf, volumesOf } from './volumes.js';

/** A site with its programs, stores and entry points, and with the external stores of the whole design. */
export type BasicSite = Omit<Site, 'volumes' | 'spark' | 'telemetry'>;

/** True for a component that `withAdditions` runs. */
export function addsPods(component: Component): boolean {
  return isKind(component, 'spark_cluster') || toolOf(component) !== undefined;
}

/** Adds the volumes, the Spark programs and the telemetry, and drops the external stores that nothing calls. */
export function withAdditions(site: BasicSite, around: Surroundings): Site {
  const batches = sparkPrograms(around);
  const servers = site.workloads
    .filter(({ own }) => own)
    .map(({ id, scaling, replicas, starts }) => ({
      id,
      maxPods: starts?.length ?? scaling?.max ?? replicas,
      targets: around.behind(id),
    }));
  const volumes = volumesOf([...servers, ...batches], around);
  const spark = batches.map((program) => sparkApplication(program, mountsOf(program.id, volumes), around));
  const telemetry = telemetryOf([...site.workloads, ...site.stores], around);
  const workloads = site.workloads.map((workload) => {
    const mounts = mountsOf(workload.id, volumes);
    return {
      ...workload,
      ...(mounts && { mounts }),
      environment: { ...mounts?.variables, ...telemetry.variables.get(workload.id), ...workload.environment },
    };
  });
  const parties = [...site.parties, ...spark];
  return {
    ...site,
    workloads,
    volumes,
    spark,
    telemetry,
    parties,
    external: site.external.filter((each) => callersOf(each, parties).length > 0),
  };
}
