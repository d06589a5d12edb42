// One service for each workload, store and entry of the plan.
import { isKind } from '../../../../model/index.js';
import { noContainerReason } from '../../../../catalogue/kinds/registry.js';
import { runsNothing } from '../../../../catalogue/plan/index.js';
import { checkQueues } from '../../../../catalogue/plan/queue-notes.js';
import type { NeutralPlan, Part } from '../../../../catalogue/plan/types.js';
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { unreplicatedNotes, isVolume } from '../../programs/software.js';
import { addressesOf, programService } from './program.js';
import { calleesOf, type Project } from './project.js';
import { addHaproxy, proxyOf, type Proxy } from './proxy.js';
import { programContainer, storeContainer, type ComponentContainer, type ComposeService } from './services.js';

export function containersOf(
  { parts, workloads, stores }: NeutralPlan,
  standIn: string,
  note: Project['note'],
): Map<string, ComponentContainer> {
  const containers = new Map<string, ComponentContainer>();
  for (const { id, component, name } of parts.values()) {
    const workload = workloads.get(id);
    const container = workload ? programContainer(workload, standIn) : stores.has(id) && storeContainer(component, slug(name));
    for (const message of unreplicatedNotes(component)) note(id, message);
    if (!container) continue;
    containers.set(id, container);
    for (const message of container.notes) note(id, message);
  }
  return containers;
}

/** Returns the proxies by ID. */
export function addComponents(project: Project): Map<string, Proxy> {
  const { plan, containers, services } = project;
  const proxies = new Map<string, Proxy>();
  for (const part of plan.parts.values()) {
    const container = containers.get(part.id);
    const workload = plan.workloads.get(part.id);
    if (plan.entries.has(part.id)) addProxy(project, part, proxies);
    else if (!container) noteOmitted(project, part);
    else services[part.name] = workload ? programService(project, workload, container.service) : storeService(project, part, container);
  }
  for (const note of checkQueues(plan)) project.note(note.component, note, note.warning);
  return proxies;
}

function addProxy(project: Project, { id, component, name }: Part, proxies: Map<string, Proxy>): void {
  const proxy = proxyOf(component, project, (message, warning) => {
    project.note(id, message, warning);
  });
  if (!proxy) return;
  proxies.set(id, proxy);
  addHaproxy(project, name, proxy);
}

function storeService(project: Project, { id, component, name }: Part, { service, data, secrets }: ComponentContainer): ComposeService {
  for (const key of secrets) project.secrets.add(key);
  if (data !== null) project.volumes[name] = null;
  const callees = isKind(component, 'message_queue') ? [] : calleesOf(project, id);
  const environment = { ...service.environment, ...addressesOf(project, callees) };
  return {
    ...service,
    ...(Object.keys(environment).length > 0 && { environment }),
    ...(data !== null && { volumes: [`${name}:${data}`] }),
  };
}

function noteOmitted({ plan, note }: Project, part: Part): void {
  const { id, component, brokers, incoming } = part;
  const reason = noContainerReason(component);
  if (plan.schedules.has(id)) return;
  if (brokers !== null) note(id, `It is a topic of \`${brokers}\`.`);
  else if (reason !== null) note(id, `It ${reason}`);
  else if (!isVolume(component) && !runsNothing(plan, part)) {
    const isInFlow = incoming.some(({ flows }) => flows.length > 0);
    note(id, `Compose has no software for the kind \`${component.kind}\`, so it is not exported.`, isInFlow ? 'broken' : undefined);
  }
}
