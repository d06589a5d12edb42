/** Eviction policies as values of `maxmemory-policy` of Redis and Valkey (docs.aws.amazon.com/AmazonElastiCache/latest/dg/ParameterGroups.Engine.html). */
export const EVICTION_POLICIES = {
  lru: 'allkeys-lru',
  lfu: 'allkeys-lfu',
  random: 'allkeys-random',
  ttl_only: 'volatile-ttl',
  none: 'noeviction',
  fifo: 'allkeys-lru',
} as const;
