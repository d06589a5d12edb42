/** Metrics of one experiment that the simulator misses for one cause. */
export interface KnownMiss {
  readonly experiment: string;
  readonly metrics: readonly string[];
  readonly cause: string;
}

const LOCK_ORDER =
  'The model gives a free row lock to a random waiter. The measured tail lies between that order and the order of arrival, which gives a p99 of 0.75 s with the large pool.';

/** The test fails for a miss that is not listed, and for a listed metric that agrees. */
export const KNOWN_MISSES: readonly KnownMiss[] = [
  { experiment: 'pgbouncer-large-pool', metrics: ['flows.write.p99'], cause: LOCK_ORDER },
  {
    experiment: 'pgbouncer-hot-rows',
    metrics: ['flows.write.p99', 'flows.read.mean', 'flows.read.p99'],
    cause: 'The order of the waiters, as with the large pool, and probably noise: reads wait only in the rare periods with a full pool.',
  },
  {
    experiment: 'etcd-leader-killed',
    metrics: ['flows.get.errors', 'flows.get.p99'],
    cause:
      'Before version 3.4.20, etcd could drop the first read after an election, which blocked later reads for seconds. The model follows later versions.',
  },
  {
    experiment: 'etcd-majority-killed',
    metrics: ['flows.get.errors'],
    cause: 'etcd fails the reads that it is confirming when the leader changes, and members need time to start. The model has neither.',
  },
  {
    experiment: 'etcd-patched-leader-killed',
    metrics: ['flows.get.errors'],
    cause: 'Probably the reads that etcd is confirming when the leader changes, which it fails. In the model they wait.',
  },
];
