/** HAProxy in the place of an Application Load Balancer. */
import { writeFileSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import type { Action, Balancer, Listener, Rule, TargetGroup } from './definition.js';
import type { Network } from './network.js';
import { announced } from './sandbox.js';

export interface TargetHealth {
  readonly component: string;
  readonly healthPath: string;
  /** `rejected` is an answer with a wrong status. `silent` is no answer so far to the latest check. */
  readonly state: 'healthy' | 'rejected' | 'silent';
  readonly status: string;
}

/** Starts a balancer, and returns a function that reads the health of its targets. */
export async function startBalancer(
  balancer: Balancer,
  all: readonly TargetGroup[],
  network: Network,
): Promise<() => Promise<TargetHealth[]>> {
  const { component, host, listeners } = balancer;
  const actions = listeners.flatMap(({ rules, otherwise }) => [otherwise, ...rules.map(({ action }) => action)]);
  const groups = all.filter(({ id }) => actions.some((action) => action.type === 'forward' && action.group === id));
  const lines = [
    ...['global', 'nbthread 1', 'maxconn 100', `stats socket /shared/${component}.sock`],
    ...['defaults', 'mode http', 'option forwardfor', ...['connect', 'client', 'server', 'check'].map((each) => `timeout ${each} 120s`)],
    ...groups.flatMap(groupLines),
    ...(await Promise.all(listeners.map((listener) => listenerLines(listener, network.addressOf(host), groups, network)))).flat(),
  ];
  writeFileSync(path.join(network.sandbox.shared, `${component}.cfg`), `${lines.join('\n')}\n`);
  // Only root may listen on port 443.
  const proxy = network.sandbox.start(component, network.server(['haproxy', '-W', '-db', '-f', `/shared/${component}.cfg`], '0:0'));
  await announced(proxy, /Loading success/);
  return () => healthOf(groups, path.join(network.sandbox.shared, `${component}.sock`));
}

/** The checks are more frequent than exported, so that a run is short. */
function groupLines({ healthPath, healthyStatuses, targets }: TargetGroup, index: number): string[] {
  return [
    `backend group${index}`,
    'option httpchk',
    `http-check send meth GET uri ${healthPath} ver HTTP/1.1 hdr Host 127.0.0.1 hdr User-Agent ELB-HealthChecker/2.0`,
    `http-check expect status ${healthyStatuses}`,
    ...targets.map(
      ({ component, port }) => `server ${component} 127.0.0.1:${port} check inter 5s downinter 200ms fastinter 200ms rise 2 fall 1`,
    ),
  ];
}

async function listenerLines(listener: Listener, address: string, groups: readonly TargetGroup[], network: Network): Promise<string[]> {
  const { port, certificateNames, rules, otherwise } = listener;
  const ordered = [...rules.toSorted((a, b) => a.priority - b.priority), { priority: Infinity, paths: [], methods: [], action: otherwise }];
  const certificate = certificateNames && (await network.certificate(certificateNames, 'public'));
  const backendOf = (action: Action, index: number): string =>
    action.type === 'forward' ? `group${groups.findIndex(({ id }) => id === action.group)}` : `answer${port}_${index}`;
  return [
    `frontend port${port}`,
    `bind ${address}:${port}${certificate ? ` ssl crt ${certificate}` : ''}`,
    `http-request set-header X-Forwarded-Proto ${certificate ? 'https' : 'http'}`,
    `http-request set-header X-Forwarded-Port ${port}`,
    ...ordered.map((rule, index) => `use_backend ${backendOf(rule.action, index)} if TRUE${conditionsOf(rule)}`),
    ...ordered.flatMap(({ action }, index) => {
      if (action.type === 'forward') return [];
      const answer =
        action.type === 'redirect' ? `redirect scheme ${action.scheme.toLowerCase()} code 301` : `return status ${action.status}`;
      return [`backend ${backendOf(action, index)}`, `http-request ${answer}`];
    }),
  ];
}

/** In the pattern of a rule, `*` stands for any characters and `?` for one. */
function conditionsOf({ paths, methods }: Rule): string {
  const expressions = paths.map((each) => `'^${each.replace(/[.$+]/g, '[$&]').replaceAll('?', '.').replaceAll('*', '.*')}$'`);
  const condition = (sample: string, values: readonly string[]): string => (values.length > 0 ? ` { ${sample} ${values.join(' ')} }` : '');
  return condition('path_reg', expressions) + condition('method', methods);
}

async function healthOf(groups: readonly TargetGroup[], socket: string): Promise<TargetHealth[]> {
  const connection = net.connect(socket);
  connection.write('show stat\n');
  const [head, ...rows] = (await text(connection)).split('\n').map((line) => line.split(','));
  return groups.flatMap(({ healthPath, targets }, index) =>
    targets.map(({ component }): TargetHealth => {
      const row = rows.find(([backend, server]) => backend === `group${index}` && server === component)!;
      const [state, check, status] = ['status', 'check_status', 'check_code'].map((column) => row[head.indexOf(column)]);
      if (state === 'UP' && check.endsWith('L7OK')) return { component, healthPath, state: 'healthy', status };
      // During a check, HAProxy shows the result of the last one with a star, and has already reset its status to 0.
      return { component, healthPath, state: check === 'L7STS' ? 'rejected' : 'silent', status };
    }),
  );
}
