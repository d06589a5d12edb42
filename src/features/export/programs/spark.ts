// The programs of a Spark cluster, for Compose and Kubernetes.
import { isKind, type Architecture } from '../../../model/index.js';
import type { ComponentView } from '../../../catalogue/contracts/behaviour.js';

/** The path of a program in its image. */
export const SPARK_PROGRAM = '/opt/spark/work-dir/app.jar';

/** The IDs of the stores that a job reads and writes. */
export function storesOfJob({ reads, from, to }: ComponentView<'job'>, { components }: Architecture): string[] {
  const holders = components.filter((each) => reads !== undefined && isKind(each, 'storage') && each.properties.holds === reads);
  return [from ?? holders.map(({ id }) => id), to ?? []].flat();
}

export function sparkSettings(cluster: ComponentView<'spark_cluster'>): Record<string, string> {
  return {
    'spark.memory.fraction': String(cluster.memory_fraction),
    'spark.speculation': String(cluster.speculative),
    'spark.sql.files.maxPartitionBytes': String(Math.round(cluster.block_size)),
  };
}
