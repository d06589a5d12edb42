// The load balancers that nginx or HAProxy plays.
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import { engineOf } from '../../../catalogue/kinds/edge/load_balancer/engines/index.js';
import { passiveCheckOf, retryOf } from '../../../catalogue/kinds/edge/load_balancer/settings.js';
import type { Part } from '../../../catalogue/plan/types.js';
import { USUAL_TIMEOUT } from '../../../catalogue/plan-parts/proxy-calls.js';
import { routeOf } from '../../../model/index.js';
import { haproxy, type Addresses, type ProxySettings } from '../../export/targets/compose/haproxy.js';
import { missingInNginx, nginx } from '../../export/targets/compose/local/nginx.js';
import type { LocalProcess } from '../../export/targets/compose/local/processes.js';
import type { Setup } from '../plan.js';
import { unplayedOptions, unplayedProperties } from './front/stated.js';
import { processNames, type Site } from './site.js';

/** All load comes from one address and without cookies, so `ip_hash`, `sticky` and the limits of clients need the imitation. */
const PLAYED = 'engine type layer algorithm replicas redundancy failover health_check passive_check retry tls drain';
const ALGORITHMS = ['round_robin', 'least_connections', 'random', 'power_of_two'];

interface Balancer {
  readonly product: string;
  readonly process: LocalProcess;
  readonly file: Setup['files'][number];
}

/** True when each request goes on to one program, which its route selects. */
function onlyForwards(id: string, { backends }: ProxySettings, { project: { architecture, plan } }: Site): boolean {
  const routes = backends.flatMap(({ matches }) => [...new Set(matches.map((match) => JSON.stringify(match)))]);
  const rows = callsByCallee(architecture).get(id) ?? [];
  const isRouted = rows.every(({ flow }) => routeOf(flow)?.path.startsWith('/')) && backends.every(({ matches }) => matches.length > 0);
  if (backends.some(({ isDefault }) => !isDefault) && !(isRouted && new Set(routes).size === routes.length)) return false;
  return rows.every(
    ({
      call: {
        then: [next, ...more],
      },
    }) => {
      if (next?.step !== 'call' || more.length > 0 || next.mode !== 'sync' || next.onFailure || !plan.workloads.has(next.to)) return false;
      const { timeout } = next.options;
      const hasTimeout = backends.some((each) => each.id === next.to && each.timeout === (timeout ?? USUAL_TIMEOUT));
      return hasTimeout && unplayedOptions(next, 'timeout network errors size request response').length === 0;
    },
  );
}

/** Undefined when no installed program plays all its settings. */
export function balancerOf({ id, name, component, isExisting }: Part, site: Site): Balancer | undefined {
  const { ports, computer, project } = site;
  const view = viewAt(project.architecture, id, 'load_balancer');
  const planned = site.proxies.get(id)?.settings;
  if (!view || !planned || isExisting || !onlyForwards(id, planned, site)) return undefined;
  if (unplayedProperties(component, PLAYED).length > 0 || !ALGORITHMS.includes(view.algorithm) || planned.balancing.layer !== 'l7')
    return undefined;
  // An export leaves unstated retries to the product. The simulation has none.
  const settings = { ...planned, balancing: { ...planned.balancing, retries: (replicas: number) => retryOf(view, replicas) } };
  const addresses: Addresses = {
    listen: ports.addressOf(name),
    serversOf: (backend) => processNames(backend.id, site).map((replica) => ports.addressOf(replica)),
  };
  const as = (program: 'nginx' | 'haproxy', product: string, file: string, text: string): Balancer | undefined =>
    computer.installed.includes(program)
      ? { product, process: { name, program, ports: [ports.of(name)], args: [file] }, file: { path: `local/${file}`, text } }
      : undefined;
  const { isLocalNginx, isInCompose, product } = engineOf(view);
  if (isLocalNginx) return missingInNginx(settings) ? undefined : as('nginx', 'nginx', `${name}.conf`, nginx(view, settings, addresses));
  // Other products differ without a setting, such as by using replicas that all fail their checks.
  const fits = (product === null || isInCompose) && !passiveCheckOf(view);
  return fits ? as('haproxy', 'HAProxy', `${name}.cfg`, haproxy(settings, addresses)) : undefined;
}
