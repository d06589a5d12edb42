/** The roles of the stations of a store with a leader, by shard. */
export const primaryRole = (shard: number): string => `primary:${shard}`;
export const replicasRole = (shard: number): string => `replicas:${shard}`;
