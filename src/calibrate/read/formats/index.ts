import type { Format } from '../format.js';
import { ALB_LOG } from './alb-log.js';
import { HAPROXY_LOG } from './haproxy-log.js';
import { K6_POINTS } from './k6-points.js';
import { K6_SUMMARY } from './k6-summary.js';
import { NGINX_LOG } from './nginx-log.js';
import { TABLE } from './table.js';

/** A file has the first format that detects it. */
export const FORMATS: readonly Format[] = [K6_POINTS, K6_SUMMARY, HAPROXY_LOG, ALB_LOG, NGINX_LOG, TABLE];
