import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import type { CheckSettings } from '../../../../catalogue/kinds/edge/load_balancer/settings.js';
import type { RouterRetry, TryFailure } from '../../../../queueing/network/index.js';
import { sum } from '../../../../base/index.js';
import { SOCKET_TIMEOUT, USUAL_TIMEOUT } from '../../../../catalogue/plan-parts/proxy-calls.js';
import { pathExpression, rulesOf, wildcardPath, type RequestMatch } from '../../../../catalogue/plan-parts/request-match.js';
import { sameListAs, sharing, type ProxyTarget } from '../../programs/proxy-targets.js';

export interface Backend extends ProxyTarget {
  readonly replicas: number;
  /** Replaces the path of the health check. */
  readonly healthPath?: string;
  /** True for a proxy that answers the requests without a rule with 404. */
  readonly rejectsUnmatched?: boolean;
}

export interface Limit {
  /** Requests per second. */
  readonly rate: number;
  readonly burst: number | undefined;
  /** The number of HAProxies between the client and this one. Null for a limit of all clients together. */
  readonly proxies: number | null;
}

/** Connections that the usual limit of open files in a container allows. */
export const MAX_CONNECTIONS = 4096;

/** The algorithms of HAProxy (docs.haproxy.org, `balance`). Algorithms without a counterpart map to the nearest one. */
const ALGORITHMS: Readonly<Record<string, string>> = {
  round_robin: 'roundrobin',
  weighted_round_robin: 'roundrobin',
  least_connections: 'leastconn',
  least_response_time: 'leastconn',
  ip_hash: 'source',
  random: 'random(1)',
  power_of_two: 'random(2)',
};

/** The port of every load balancer inside the network. */
export const LISTEN = 8080;

/** The settings of a load balancer, or of an API gateway that HAProxy replaces. */
export type Balancing = Pick<ComponentView<'load_balancer'>, 'layer' | 'algorithm' | 'sticky' | 'connection_limit'> & {
  readonly check: CheckSettings | null;
  /** The retries at a number of replicas. Null for none, and undefined when the design leaves them open. */
  readonly retries: (replicas: number) => RouterRetry | null | undefined;
};

export interface ProxySettings {
  readonly balancing: Balancing;
  readonly backends: readonly Backend[];
  /** The path of the health check. */
  readonly path: string;
  readonly limit: Limit | null;
}

/** Fixed addresses, in place of the DNS of Docker. */
export interface Addresses {
  readonly listen: string;
  readonly serversOf: (backend: Backend) => readonly string[];
}

/** The values of `retry-on`. */
const RETRY_ON: Readonly<Record<TryFailure, string>> = { connect: 'conn-failure', reset: 'empty-response', timeout: 'response-timeout' };

function retryLines(retry: RouterRetry | null | undefined, http: boolean): readonly string[] {
  if (retry === undefined) return [];
  if (retry === null) return ['  retries 0'];
  return [
    `  retries ${retry.times}`,
    ...(http ? [`  retry-on ${retry.on.map((failure) => RETRY_ON[failure]).join(' ')}`] : []),
    ...(retry.replica === 'next' ? ['  option redispatch 1'] : []),
  ];
}

/** HAProxy stores times in 31 bits. */
export function milliseconds(seconds: number): string {
  return `${Math.min(2 ** 31 - 1, Math.max(1, Math.round(seconds * 1000)))}ms`;
}

/** The fewest requests in the window of a limit. HAProxy estimates a rate from two counts, which is too coarse for fewer. */
const LEAST_BURST = 10;

/** Only the requests that pass are counted. Otherwise a load above the limit would be rejected completely. */
function limitLines({ rate, burst = rate, proxies }: Limit): string[] {
  const count = Math.max(LEAST_BURST, Math.round(burst));
  const client = proxies === 0 ? 'src' : `req.hdr_ip(x-forwarded-for,-${proxies ?? 0})`;
  return [
    `  stick-table type ${proxies === null ? 'integer' : 'ip'} size 100k expire ${milliseconds((2 * count) / rate)} store gpc0_rate(${milliseconds(count / rate)})`,
    `  http-request track-sc0 ${proxies === null ? 'int(1)' : client}`,
    `  http-request deny deny_status 429 if { sc_gpc0_rate(0) ge ${count} }`,
    '  http-request sc-inc-gpc0(0)',
  ];
}

function pathCondition(match: RequestMatch): string {
  if (match.segments.includes(null)) return `path_reg '${pathExpression(match)}'`;
  return match.hasRest ? `path_beg ${wildcardPath(match).slice(0, -1)}` : `path ${wildcardPath(match)}`;
}

/** The lines that send some requests to a backend, or to those of a split. Each line of a split draws among the remaining ones. */
function useLines(target: Backend, match: RequestMatch | null, backends: readonly Backend[], { sticky, check }: Balancing): string[] {
  const conditions = match ? [...(match.method === null ? [] : [`method ${match.method}`]), pathCondition(match)] : [];
  const use = (backend: Backend, more: readonly string[]): string => {
    const all = [...conditions, ...more].map((each) => `{ ${each} }`).join(' ');
    return all === '' ? `  default_backend b${backends.indexOf(backend)}` : `  use_backend b${backends.indexOf(backend)} if ${all}`;
  };
  const group = sharing(target, backends);
  if (target.failover === 'one list') return [use(group[0] ?? target, [])];
  const ifUp = (each: Backend): string[] => (check && each.failover ? [`nbsrv(b${backends.indexOf(each)}) gt 0`] : []);
  const returning = sticky && group.length > 1 ? group : [];
  // When the last one is down, its requests go to the first that is up.
  const fallbacks = group.filter((each) => ifUp(each).length > 0 && each.weight !== 0);
  return [
    ...returning.map((each) => use(each, [`req.cook(${cookieOf(each)}) -m found`, ...ifUp(each)])),
    ...group.slice(0, -1).map((each, index) => {
      const remaining = sum(group.slice(index).map(({ weight = 0 }) => weight));
      return use(each, [`rand(${Math.max(1, remaining)}) lt ${each.weight ?? 0}`, ...ifUp(each)]);
    }),
    ...[...fallbacks.slice(-1), ...fallbacks.slice(0, -1)].map((each) => use(each, ifUp(each))),
    use(fallbacks.at(-1) ?? group.at(-1) ?? target, []),
  ];
}

/** Each backend has its own cookie, so that a request to another one does not overwrite it. */
function cookieOf({ name }: Backend): string {
  return `SERVER-${name}`;
}

/** The largest `weight` of a server. */
const MAX_SERVER_WEIGHT = 256;

function serverLines({ check, algorithm }: Balancing, backend: Backend, list: readonly Backend[], addresses?: Addresses): string[] {
  const { name, port, replicas, version } = backend;
  const prefix = list.length > 1 ? `${name}-` : 's';
  const servers = addresses?.serversOf(backend).map((address, index) => `server ${prefix}${index + 1} ${address}`) ?? [
    `server-template ${prefix} ${replicas} ${name}:${port} resolvers docker init-addr none`,
  ];
  const ofReplica = (each: Backend): number => (each.weight ?? 0) / Math.max(1, each.replicas);
  const weight = Math.ceil((MAX_SERVER_WEIGHT * ofReplica(backend)) / Math.max(...list.map(ofReplica)));
  const options = [
    ...(version === 'HTTP1' ? [] : ['proto h2']),
    ...(list.length > 1 && algorithm === 'weighted_round_robin' ? [`weight ${weight}`] : []),
    ...(check
      ? [
          `check inter ${milliseconds(check.interval)} fall ${Math.max(1, Math.round(check.failures))} rise ${Math.max(1, Math.round(check.successes))}`,
        ]
      : []),
  ];
  return servers.map((server) => `  ${[server, ...options].join(' ')}`);
}

/** `list` has the targets whose replicas are the servers of the backend. */
function backendLines(view: Balancing, backend: Backend, list: readonly Backend[], path: string, addresses?: Addresses): string[] {
  const { name, version } = backend;
  const { check, sticky } = view;
  const http = view.layer === 'l7';
  const replicas = sum(list.map((each) => each.replicas));
  const hasSockets = list.some((each) => each.hasSockets);
  // On layer 4 the timeout also closes idle connections. An event stream is a response, and not a tunnel.
  const timeout = Math.max(...list.map((each) => each.timeout), http ? 0 : USUAL_TIMEOUT, hasSockets ? SOCKET_TIMEOUT : 0);
  return [
    `  balance ${sticky && !http ? 'source' : (ALGORITHMS[view.algorithm] ?? 'roundrobin')}`,
    ...(timeout === USUAL_TIMEOUT ? [] : [`  timeout server ${milliseconds(timeout)}`]),
    ...(hasSockets || (!http && timeout > USUAL_TIMEOUT) ? [`  timeout tunnel ${milliseconds(timeout)}`] : []),
    // A gRPC server answers no GET.
    ...(check?.protocol === 'http' && version !== 'GRPC'
      ? [
          `  option httpchk GET ${backend.healthPath ?? path}`,
          ...(list.some(({ rejectsUnmatched }) => rejectsUnmatched) ? ['  http-check expect status 200-399,404'] : []),
          `  timeout check ${milliseconds(check.timeout)}`,
        ]
      : []),
    ...retryLines(view.retries(replicas), http),
    // The servers of a template have no cookie values of their own.
    ...(http && sticky ? [`  cookie ${cookieOf(backend)} insert indirect nocache dynamic`, `  dynamic-cookie-key ${name}`] : []),
    ...list.flatMap((each) => serverLines(view, each, list, addresses)),
  ];
}

/** The frontend runs `http-request` before it selects a backend, so the 404 needs a backend of its own. */
const UNMATCHED = ['  default_backend unmatched', '', 'backend unmatched', '  http-request return status 404'];

/** The HAProxy configuration of a load balancer. */
export function haproxy({ balancing: view, backends, path, limit }: ProxySettings, addresses?: Addresses): string {
  const http = view.layer === 'l7';
  const fallback = backends.find(({ isDefault }) => isDefault);
  const lines = [
    'global',
    `  maxconn ${MAX_CONNECTIONS}`,
    '  log stdout format raw local0',
    '',
    'defaults',
    `  mode ${http ? 'http' : 'tcp'}`,
    '  log global',
    `  option ${http ? 'httplog' : 'tcplog'}`,
    '  option dontlognull',
    // Slow clients do not hold connections, and backends see the address of the client.
    ...(http ? ['  option forwardfor', '  timeout http-request 10s', '  timeout http-keep-alive 10s'] : []),
    '  timeout queue 5s',
    '  timeout connect 5s',
    '  timeout client 60s',
    `  timeout server ${USUAL_TIMEOUT}s`,
    '',
    ...(addresses ? [] : ['resolvers docker', '  nameserver dns 127.0.0.11:53', '']),
    'frontend entry',
    `  bind ${addresses?.listen ?? `:${LISTEN}`}`,
    ...(view.connection_limit === undefined ? [] : [`  maxconn ${Math.max(1, Math.round(view.connection_limit))}`]),
    ...(limit ? limitLines(limit) : []),
    ...rulesOf(backends).flatMap(({ target, match }) => useLines(target, match, backends, view)),
    ...(fallback ? useLines(fallback, null, backends, view) : UNMATCHED),
    ...backends.flatMap((backend, index) => {
      const list = sameListAs(backend, backends);
      return list[0] === backend ? ['', `backend b${index}`, ...backendLines(view, backend, list, path, addresses)] : [];
    }),
    '',
  ];
  return lines.join('\n');
}
