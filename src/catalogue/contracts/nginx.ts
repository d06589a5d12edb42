import type { BurstRules } from './primitives/rate-limit.js';

// The defaults that nginx has both as a load balancer and as a web server.

/** `limit_req` has no burst by default, and delays the requests of one without `nodelay` (nginx.org/en/docs/http/ngx_http_limit_req_module.html). */
export const NGINX_BURST: BurstRules = { countsExcess: true, delays: true };

/** Seconds of `proxy_read_timeout` (nginx.org/en/docs/http/ngx_http_proxy_module.html). */
export const NGINX_TIMEOUT = 60;
