import type { View } from '../../../catalogue/contracts/behaviour.js';
import type { CheckSettings } from '../../../catalogue/kinds/edge/load_balancer/settings.js';
import type { RouterRetry, TryFailure } from '../../../queueing/network/index.js';

interface Backend {
  readonly host: string;
  readonly port: number;
  readonly replicas: number;
}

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
export type Balancing = Pick<View<'load_balancer'>, 'layer' | 'algorithm' | 'sticky' | 'rate_limit' | 'connection_limit'> & {
  readonly check: CheckSettings | null;
  /** The retries at a number of replicas. Null for none, and undefined when the design leaves them open. */
  readonly retries: (replicas: number) => RouterRetry | null | undefined;
};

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

/** The HAProxy configuration of a load balancer. The first backend gets the requests that no path selects. */
export function haproxy(view: Balancing, backends: readonly Backend[], path: string): string {
  const http = view.layer === 'l7';
  const { check } = view;
  const milliseconds = (value: number): string => `${Math.max(1, Math.round(value * 1000))}ms`;
  const rate = view.rate_limit;
  const perSecond = rate === undefined ? null : Math.max(1, Math.round(typeof rate === 'number' ? rate : rate.amount));
  const lines = [
    'global',
    '  maxconn 4096',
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
    '  timeout server 60s',
    '',
    'resolvers docker',
    '  nameserver dns 127.0.0.11:53',
    '',
    'frontend entry',
    `  bind :${LISTEN}`,
    ...(view.connection_limit === undefined ? [] : [`  maxconn ${Math.max(1, Math.round(view.connection_limit))}`]),
    ...(http && perSecond !== null
      ? [
          `  stick-table type ${typeof rate === 'number' ? 'integer' : 'ip'} size 100k expire 1m store http_req_rate(1s)`,
          `  http-request track-sc0 ${typeof rate === 'number' ? 'int(1)' : 'src'}`,
          `  http-request deny deny_status 429 if { sc_http_req_rate(0) gt ${perSecond} }`,
        ]
      : []),
    ...(http ? backends.slice(1).map(({ host }, index) => `  use_backend b${index + 1} if { path_beg /${host}/ }`) : []),
    '  default_backend b0',
    ...backends.flatMap(({ host, port, replicas }, index) => [
      '',
      `backend b${index}`,
      `  balance ${ALGORITHMS[view.algorithm] ?? 'roundrobin'}`,
      ...(check?.protocol === 'http' ? [`  option httpchk GET ${path}`, `  timeout check ${milliseconds(check.timeout)}`] : []),
      ...retryLines(view.retries(replicas), http),
      ...(http && view.sticky ? ['  cookie SERVER insert indirect nocache'] : []),
      `  server-template s ${replicas} ${host}:${port} resolvers docker init-addr none${check ? ` check inter ${milliseconds(check.interval)} fall ${Math.max(1, Math.round(check.failures))} rise ${Math.max(1, Math.round(check.successes))}` : ''}`,
    ]),
    '',
  ];
  return lines.join('\n');
}
