import { expect, test } from 'vitest';
import type { Network, ReplicaRouter, Station } from '../../../../src/queueing/network/index.js';
import { agrees, constant, network, poisson, run, serve, solved, station, valueOf } from '../../network/build.js';

const breaking = (replicas: number, own: Partial<Station> = {}, router: Partial<ReplicaRouter> | null = null): Network =>
  network(poisson(8), serve(0, constant(1e-4), router ? 0 : null), {
    stations: [station({ replicas, breakdowns: { mtbf: 90, mttr: 10 }, ...own })],
    routers: router ? [{ owner: 'balancer', policy: 'random', station: 0, weights: null, detection: 0, ...router }] : [],
  });

test('availability is MTBF / (MTBF + MTTR)', () => {
  agrees(run(breaking(1), { duration: 30_000 }).flows[0]?.availability, 0.9, 0.003);
});

test('with two replicas the unavailability is squared', { tags: 'release' }, () => {
  agrees(run(breaking(2), { duration: 30_000 }).flows[0]?.errors.unavailable, 0.01, 0.05);
  agrees(run(breaking(2, { queueing: 'per_replica' }, {}), { duration: 30_000 }).flows[0]?.errors.unavailable, 0.01, 0.05);
});

test('without detection, a router sends a tenth of the requests to failed replicas', { tags: 'release' }, () => {
  const never = breaking(4, { queueing: 'per_replica' }, { detection: null });
  agrees(run(never, { duration: 30_000 }).flows[0]?.errors.unavailable, 0.1, 0.01);
});

test('with a detection time of the mean repair time, a router uses 1 − 1/e of the failed replicas', () => {
  // E[min(X, 10)] / E[X] for exponential repairs X with mean 10. The other requests are spread over the replicas that are up.
  const late = breaking(10, { queueing: 'per_replica' }, { detection: 10 });
  const { flows } = run(late, { duration: 30_000 });
  const unnoticed = 0.1 * (1 - Math.exp(-1));
  const share = unnoticed / (1 - 0.1 * Math.exp(-1));
  agrees(flows[0]?.errors.unavailable, share, 0.02);
});

test('a standby takes over before the repair', () => {
  // One second is lost every 90 s.
  agrees(
    run(breaking(1, { takeover: 1, breakdowns: { mtbf: 90, mttr: 1000 } }), { duration: 30_000 }).flows[0]?.errors.unavailable,
    1 / 91,
    0.02,
  );
});

test('notes mention failures that are too rare for the run, and that the solver ignores failures', () => {
  const rare = run(breaking(1, { breakdowns: { mtbf: 1e7, mttr: 60 } }), { duration: 10, replications: 2 });
  expect(rare.notes.join(' ')).toContain('may not include a failure');
  expect(valueOf(rare.flows[0]?.availability)).toBe(1);
  expect(solved(breaking(1)).notes.join(' ')).toContain('with all machines up');
  expect(run(breaking(1, { breakdowns: { mtbf: 0, mttr: 1 } }), { duration: 1 }).error).toContain('mean time between failures');
});
