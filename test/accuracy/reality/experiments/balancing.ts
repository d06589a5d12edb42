import type { Experiment } from '../harness/experiment.js';
import { flowMetrics, type Statistic } from '../harness/flow-metrics.js';
import { get } from '../harness/http.js';
import { load, type LoadRun } from '../harness/load.js';
import { startBackends } from '../programs/backend.js';
import { HAPROXY, startHaproxy } from '../programs/haproxy.js';

interface Balancing {
  readonly rate: number;
  /** Mean service time of each backend. A backend has four workers. */
  readonly times: readonly number[];
  readonly settings: readonly string[];
}

const steady = (name: string, { rate, times, settings }: Balancing, ...statistics: Statistic[]): Experiment<LoadRun> => ({
  name,
  software: [HAPROXY],
  repetitions: 1,
  async setUp(lab) {
    const options = times.map((time) => ({ time, workers: 4 }));
    const { port } = await startHaproxy(lab, await startBackends(lab, options), settings);
    return () => load(lab, { seconds: 480, flows: { get: { rate, send: () => get(port) } } });
  },
  metrics: flowMetrics('get', ...statistics),
  simulation: { replications: 12, duration: 480 },
});

const ONE_SLOW = { rate: 30, times: [0.3, 0.1, 0.1] };
const QUEUE = ['balance leastconn', 'timeout queue 500ms', 'default-server maxconn 4'];

/** HAProxy in front of backends that are unequal or overloaded. */
export const BALANCING: readonly Experiment<LoadRun>[] = [
  steady('haproxy-slow-roundrobin', { ...ONE_SLOW, settings: ['balance roundrobin'] }, 'mean', 'p50', 'p99'),
  steady('haproxy-slow-leastconn', { ...ONE_SLOW, settings: ['balance leastconn'] }, 'mean', 'p50', 'p99'),
  steady('haproxy-queue-timeout', { rate: 45, times: [0.2, 0.2], settings: QUEUE }, 'errors', 'p50', 'p99'),
];
