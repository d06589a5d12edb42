import type { Format } from '../format.js';
import { ALB_LOG } from './alb-log.js';
import { APACHE_LOG } from './apache-log.js';
import { ENVOY_LOG } from './envoy-log.js';
import { GATLING } from './gatling.js';
import { HAPROXY_LOG } from './haproxy-log.js';
import { JMETER } from './jmeter.js';
import { K6_POINTS } from './k6-points.js';
import { K6_SUMMARY } from './k6-summary.js';
import { LATENCIES } from './latencies.js';
import { LOCUST_HISTORY, LOCUST_STATS } from './locust.js';
import { NGINX_LOG } from './nginx-log.js';
import { PG_STAT_STATEMENTS } from './pg-stat-statements.js';
import { PROMETHEUS_QUERY, PROMETHEUS_SCRAPE } from './prometheus.js';
import { REDIS_INFO } from './redis-info.js';
import { TABLE } from './table.js';
import { TRACES } from './traces.js';
import { TRAEFIK_LOG } from './traefik-log.js';
import { WRK } from './wrk.js';

/** A file has the first format that detects it. Plain tables accept the most, so they are last. */
export const FORMATS: readonly Format[] = [
  K6_POINTS,
  K6_SUMMARY,
  JMETER,
  LOCUST_HISTORY,
  LOCUST_STATS,
  GATLING,
  WRK,
  HAPROXY_LOG,
  ALB_LOG,
  ENVOY_LOG,
  TRAEFIK_LOG,
  APACHE_LOG,
  NGINX_LOG,
  PROMETHEUS_QUERY,
  TRACES,
  PROMETHEUS_SCRAPE,
  PG_STAT_STATEMENTS,
  REDIS_INFO,
  TABLE,
  LATENCIES,
];
