import type { ComponentView } from '../../../../../catalogue/contracts/behaviour.js';
import { passiveCheckOf } from '../../../../../catalogue/kinds/edge/load_balancer/settings.js';
import { pathExpression, rulesOf } from '../../../../../catalogue/plan-parts/request-match.js';
import { MAX_CONNECTIONS, milliseconds, type Addresses, type Backend, type ProxySettings } from '../haproxy.js';
import { sameListAs } from '../../../programs/proxy-targets.js';
import { sumBy } from '../../../../../base/index.js';

const ALGORITHMS: Readonly<Record<string, readonly string[]>> = {
  round_robin: [],
  least_connections: ['least_conn;'],
  ip_hash: ['ip_hash;'],
  random: ['random;'],
  power_of_two: ['random two;'],
};

/** No host name has an underscore. */
const UNMATCHED = '_unmatched';

/** A setting that only the configuration of HAProxy has. */
export function missingInNginx({ balancing, backends, limit }: ProxySettings): string | undefined {
  const needs = {
    layer: balancing.layer === 'l4',
    health_check: balancing.check !== null,
    sticky: balancing.sticky,
    connection_limit: balancing.connection_limit !== undefined,
    algorithm: !(balancing.algorithm in ALGORITHMS),
    split: backends.some(({ weight, failover }) => weight !== undefined && failover !== 'one list'),
    protocol: backends.some(({ version, hasSockets }) => version !== 'HTTP1' || hasSockets),
    rate_limit: limit !== null && ((limit.proxies ?? 0) > 0 || limit.rate < 1 / 60),
  };
  return Object.entries(needs).find(([, isNeeded]) => isNeeded)?.[0];
}

function block(head: string, lines: readonly string[]): string[] {
  return [`${head} {`, ...lines.map((line) => `  ${line}`), '}'];
}

function upstreamLines(view: ComponentView<'load_balancer'>, servers: readonly string[]): string[] {
  const check = passiveCheckOf(view);
  const failures = check ? `max_fails=${check.failures} fail_timeout=${Math.ceil(check.duration)}s` : 'max_fails=0';
  return [...(ALGORITHMS[view.algorithm] ?? []), ...servers.map((server) => `server ${server} ${failures};`), 'keepalive 64;'];
}

function forwardLines({ balancing, backends }: ProxySettings, backend: Backend): string[] {
  const { name } = backend;
  const list = sameListAs(backend, backends);
  const timeout = Math.max(...list.map((each) => each.timeout));
  const retry = balancing.retries(sumBy(list, ({ replicas }) => replicas));
  const causes = new Set(retry?.on.map((failure) => (failure === 'timeout' ? 'timeout' : 'error')) ?? ['off']);
  return [
    'internal;',
    `proxy_pass http://${name}$request_uri;`,
    `proxy_read_timeout ${milliseconds(timeout)};`,
    `proxy_next_upstream ${[...causes].join(' ')};`,
    ...(retry ? [`proxy_next_upstream_tries ${retry.times + 1};`] : []),
  ];
}

function limitLines({ burst_delay: delays }: ComponentView<'load_balancer'>, { limit }: ProxySettings): string[] {
  if (!limit) return [];
  const burst = limit.burst === undefined ? '' : ` burst=${Math.round(limit.burst)}${delays === false ? ' nodelay' : ''}`;
  return [
    `limit_req_zone ${limit.proxies === null ? '$server_port' : '$binary_remote_addr'} zone=requests:1m rate=${Math.round(60 * limit.rate)}r/m;`,
    `limit_req zone=requests${burst};`,
    'limit_req_status 429;',
  ];
}

/** The nginx configuration of a load balancer. A `location` cannot select a method, so a `map` chooses the backend. */
export function nginx(view: ComponentView<'load_balancer'>, settings: ProxySettings, { listen, serversOf }: Addresses): string {
  const listOf = (backend: Backend): readonly Backend[] => sameListAs(backend, settings.backends);
  const backends = settings.backends.filter((backend) => listOf(backend)[0] === backend);
  const rules = rulesOf(backends).map(
    ({ target, match }) => `"~^${match.method ?? '[A-Z]+'} ${pathExpression(match).slice(1)}" /${target.name};`,
  );
  const fallback = backends.find(({ isDefault }) => isDefault);
  const http = [
    `log_format timed '$remote_addr - - [$time_local] "$request" $status $body_bytes_sent "-" "$http_user_agent" rt=$request_time';`,
    'access_log /dev/stdout timed;',
    ...['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${name};`),
    'client_max_body_size 0;',
    'proxy_http_version 1.1;',
    'proxy_set_header Connection "";',
    'proxy_set_header Host $http_host;',
    'proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;',
    ...limitLines(view, settings),
    ...block('map "$request_method $uri" $backend', [...rules, `default /${fallback?.name ?? UNMATCHED};`]),
    ...backends.flatMap((backend) => block(`upstream ${backend.name}`, upstreamLines(view, listOf(backend).flatMap(serversOf)))),
    ...block('server', [
      `listen ${listen};`,
      'rewrite ^ $backend last;',
      ...backends.flatMap((backend) => block(`location = /${backend.name}`, forwardLines(settings, backend))),
      ...(fallback ? [] : block(`location = /${UNMATCHED}`, ['return 404;'])),
    ]),
  ];
  const events = block('events', [`worker_connections ${MAX_CONNECTIONS};`]);
  return ['pid nginx.pid;', 'error_log stderr;', ...events, ...block('http', http), ''].join('\n');
}
