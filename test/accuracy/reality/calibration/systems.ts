import { copyFileSync } from 'node:fs';
import { flowMetrics } from '../harness/flow-metrics.js';
import { get } from '../harness/http.js';
import { oneTo } from '../harness/random.js';
import { startBackend, startBackends } from '../programs/backend.js';
import { GUNICORN, startGunicorn } from '../programs/gunicorn.js';
import { HAPROXY, startHaproxy } from '../programs/haproxy.js';
import { K6, runK6 } from '../programs/k6.js';
import { NGINX, startNginx, TIMED_LOG } from '../programs/nginx.js';
import { PGBOUNCER, startPgBouncer } from '../programs/pgbouncer.js';
import { PG, POSTGRES, psql, ROWS, startPostgres } from '../programs/postgres.js';
import { IOREDIS, REDIS, startRedis } from '../programs/redis.js';
import { startShop } from '../programs/shop.js';
import { designFile, spandrel } from './command.js';
import { FITTED, inSteps, LAST_STEP, loadAt, PREDICTED, STEP, type System } from './system.js';

const balanced: System = {
  name: 'calibrate-haproxy',
  software: [HAPROXY],
  repetitions: 1,
  capacity: 8 / 0.08,
  times: { api: 0.08, reports: 0.06 },
  sources: ['fitted.log'],
  async setUp(lab) {
    const reports = await startBackend(lab, { time: 0.06, constant: true, workers: 3 });
    const api = { time: 0.08, variation: 1.3, workers: 4, calls: { reports: reports.port } };
    const log = ['option httplog', 'log stdout format raw local0'];
    const { port } = await startHaproxy(lab, await startBackends(lab, [api, api]), ['balance roundrobin'], log);
    const mix = {
      search: { share: 0.7, send: () => get(port, { path: `/search?page=${oneTo(9)}` }) },
      report: { share: 0.3, send: () => get(port, { path: `/reports/${oneTo(5000)}` }) },
    };
    return () => inSteps(lab, this.capacity, mix, () => copyFileSync(lab.path('haproxy.log'), lab.path('fitted.log')));
  },
  metrics: { ...flowMetrics('search', 'mean', 'p99'), ...flowMetrics('report', 'mean', 'p99') },
  simulation: { duration: 1000, replications: 24 },
};

const workers: System = {
  name: 'calibrate-gunicorn',
  software: [NGINX, GUNICORN],
  repetitions: 1,
  capacity: 6 / (0.005 + 0.095),
  times: { api: 0.005, prices: 0.095 },
  sources: ['fitted.log'],
  async setUp(lab) {
    const downstream = await startBackend(lab, { time: 0.095, variation: 0.5 });
    const { port } = await startNginx(lab, [await startGunicorn(lab, 6, downstream)], TIMED_LOG);
    const mix = { quote: { share: 1, send: () => get(port, { path: '/quote' }) } };
    return () => inSteps(lab, this.capacity, mix, () => copyFileSync(lab.path('access.log'), lab.path('fitted.log')));
  },
  metrics: flowMetrics('quote', 'mean', 'p99'),
};

const shop: System = {
  name: 'calibrate-postgres',
  software: [NGINX, REDIS, IOREDIS, PGBOUNCER, POSTGRES, PG],
  repetitions: 1,
  capacity: 4 / (0.8 * 0.4 * 0.06 + 0.2 * 0.12),
  times: { 'db.read': 0.06, 'db.write': 0.12 },
  sources: ['fitted.log', 'redis-before.txt', 'redis-after.txt', 'statements.csv'],
  async setUp(lab) {
    const cache = await startRedis(lab, []);
    await cache.store(
      Array.from({ length: 0.6 * ROWS }, (_, index) => String(index + 1)),
      'product',
    );
    const database = await startPostgres(lab, ['shared_preload_libraries=pg_stat_statements']);
    await psql(lab, database, 'psql.txt', 'create extension pg_stat_statements');
    const pooler = await startPgBouncer(lab, database, 4);
    const app = await startShop(lab, { cache: cache.port, database: pooler.port, read: 0.06, write: 0.12 });
    const { port } = await startNginx(lab, [app], TIMED_LOG);
    const mix = {
      browse: { share: 0.8, send: () => get(port, { path: `/products/${oneTo(ROWS)}` }) },
      order: { share: 0.2, send: () => get(port, { path: '/orders', body: {} }) },
    };
    return async () => {
      await psql(lab, database, 'psql.txt', 'select pg_stat_statements_reset()');
      lab.write('redis-before.txt', await cache.info());
      return inSteps(lab, this.capacity, mix, async () => {
        copyFileSync(lab.path('access.log'), lab.path('fitted.log'));
        lab.write('redis-after.txt', await cache.info());
        await psql(lab, database, 'statements.csv', 'select * from pg_stat_statements');
      });
    };
  },
  metrics: { ...flowMetrics('browse', 'mean', 'p99'), ...flowMetrics('order', 'mean', 'p99') },
};

/** The exported load test, run by k6 itself. The rate of its design is the capacity. */
const circle: System = {
  name: 'calibrate-k6',
  software: [K6],
  repetitions: 1,
  capacity: 4 / 0.06,
  times: { api: 0.06, mail: 0.04 },
  sources: ['results.csv'],
  async setUp(lab) {
    const mail = await startBackend(lab, { time: 0.04, constant: true });
    const { port } = await startBackend(lab, { time: 0.06, variation: 0.7, workers: 4, calls: { messages: mail.port } });
    await spandrel(lab.folder, 'export', 'k6', designFile(this.name), '-o', '.');
    const mix = {
      view: { share: 0.75, send: () => get(port, { path: `/pages/${oneTo(1000)}` }) },
      post: { share: 0.25, send: () => get(port, { path: '/messages', body: {} }) },
    };
    const steps = FITTED.map((level) => Math.round(100 * level)).join(',');
    return async () => {
      await runK6(lab, port, { STEPS: steps, WARMUP: lab.duration(10), DURATION: lab.duration(STEP - 10) });
      return loadAt(lab, PREDICTED * this.capacity, LAST_STEP, mix);
    };
  },
  metrics: { ...flowMetrics('view', 'mean', 'p99'), ...flowMetrics('post', 'mean', 'p99') },
};

export const SYSTEMS: readonly System[] = [balanced, workers, shop, circle];
