// The variables of the application contract, with addresses on loopback.
import type { Part } from '../../../catalogue/plan/types.js';
import { variableName } from '../../export/programs/application/contract.js';
import { addressOf } from '../../export/targets/compose/project.js';
import { localValue } from '../../export/targets/compose/local/ports.js';
import type { Link } from '../../export/programs/stand-in/program/service.js';
import { portOf, type Site } from './site.js';
import { isProvider } from './timing.js';

/** The value of each key and each secret of the user's command. */
const DUMMY = 'rehearsal';

function localAddress(id: string, site: Site): string {
  return `127.0.0.1:${portOf(id, site)}`;
}

/** The variables that get a generated value. */
export function passwordsOf({ products, project }: Site): string[] {
  return [...products.keys()].flatMap((id) => project.containers.get(id)?.secrets ?? []);
}

/** The variables that the clients of a stand-in read. */
export function clientVariables(links: readonly Link[], site: Site): Record<string, string> {
  const { plan, containers, hostOf } = site.project;
  const variables: Record<string, string> = {};
  for (const { id, prefix, queue } of links) {
    if (prefix === undefined) continue;
    variables[variableName(prefix, 'ADDRESS')] = localAddress(id, site);
    if (queue) variables[variableName(queue.prefix, 'QUEUE')] = hostOf(id);
    if (site.products.has(id)) Object.assign(variables, containers.get(plan.parts.get(id)?.brokers ?? id)?.account);
  }
  return variables;
}

/** The variables of the container of a program, for the user's command, without those of `env`. No value comes from the user's own settings. */
export function commandVariables({ id, name }: Part, site: Site): Record<string, string> {
  const { project, jobs } = site;
  const { PORT: _port, METRICS_PORT: _metrics, ...environment } = project.services[name]?.environment ?? {};
  const places = new Map([...jobs.keys()].map((each) => [addressOf(project, each), localAddress(each, site)]));
  const providers = (project.plan.workloads.get(id)?.links ?? []).filter(({ to }) => isProvider(to.component));
  const urls = Object.fromEntries(providers.map(({ to }) => [variableName(to.name, 'URL'), `http://${localAddress(to.id, site)}`]));
  const passwords = passwordsOf(site);
  const filled = (value: string): string =>
    value.replace(/\$\{(\w+):[^}]*\}/g, (setting, key: string) => (passwords.includes(key) ? setting : (urls[key] ?? DUMMY)));
  const generated = Object.entries(environment).filter(([key]) => !project.derived.get(id)?.some((each) => each.name === key));
  return { ...Object.fromEntries(generated.map(([key, value]) => [key, filled(localValue(value, places))])), ...urls };
}
