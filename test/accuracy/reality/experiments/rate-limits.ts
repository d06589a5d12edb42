import type { Experiment } from '../harness/experiment.js';
import { flowMetrics, type Statistic } from '../harness/flow-metrics.js';
import { get } from '../harness/http.js';
import { load, type LoadRun } from '../harness/load.js';
import { startBackend } from '../programs/backend.js';
import { NGINX, startNginx } from '../programs/nginx.js';

const limited = (name: string, rate: number, limit: string, ...statistics: Statistic[]): Experiment<LoadRun> => ({
  name,
  software: [NGINX],
  repetitions: 1,
  async setUp(lab) {
    const backend = await startBackend(lab, { time: 0.05, constant: true });
    const { port } = await startNginx(lab, [backend], ['limit_req_zone $server_port zone=all:1m rate=25r/s', limit]);
    return () => load(lab, { seconds: 400, flows: { get: { rate, send: () => get(port) } } });
  },
  metrics: flowMetrics('get', ...statistics),
});

/** The three forms of `limit_req`. */
export const RATE_LIMITS: readonly Experiment<LoadRun>[] = [
  limited('nginx-limit-no-burst', 20, 'limit_req zone=all', 'errors'),
  limited('nginx-limit-nodelay', 30, 'limit_req zone=all burst=10 nodelay', 'errors', 'throughput', 'p50'),
  limited('nginx-limit-delay', 30, 'limit_req zone=all burst=10', 'errors', 'p50', 'p99'),
];
