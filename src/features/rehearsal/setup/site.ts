// The choice of the software for each component, and its addresses.
import { retriesOf } from '../../../catalogue/contracts/async-invocation.js';
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { callRowsOf } from '../../../catalogue/contracts/call-table.js';
import { regionOf } from '../../../catalogue/contracts/primitives/network-distance.js';
import { viewAt } from '../../../catalogue/contracts/view.js';
import { runsNothing } from '../../../catalogue/plan/index.js';
import type { Part } from '../../../catalogue/plan/types.js';
import { isKind, type Architecture } from '../../../model/index.js';
import { engineProductOf } from '../../../catalogue/kinds/engine-products.js';
import type { Project } from '../../export/targets/compose/project.js';
import type { Proxy } from '../../export/targets/compose/proxy.js';
import { ExportRefused } from '../../export/folder/export-lock.js';
import { Ports, replicaNames } from '../../export/targets/compose/local/ports.js';
import { replicasOf } from '../../export/programs/stand-in/links.js';
import { sceneOf, type Scene } from '../../export/programs/stand-in/scene.js';
import type { Computer } from '../plan.js';
import { isFront } from './front/index.js';
import { productOf, type Product } from './products.js';
import { projectOf } from './project.js';
import { isProvider, isTimedByTap } from './timing.js';

/** A rehearsal that cannot run as it is asked for. The message is for the user. */
export class SetupRefused extends Error {}

type Job = 'service' | 'command' | 'schedule' | 'front' | 'product' | 'broker' | 'store';

export interface Site {
  readonly project: Project;
  readonly proxies: ReadonlyMap<string, Proxy>;
  readonly computer: Computer;
  readonly ports: Ports;
  readonly scene: Scene;
  /** The components that run, by ID. */
  readonly jobs: ReadonlyMap<string, Job>;
  /** By the ID of a store, and of each of its topics. */
  readonly products: ReadonlyMap<string, Product>;
}

export function siteOf(design: Architecture, computer: Computer, own: ReadonlySet<string>): Site {
  const { project, proxies } = checkedProject(design, own);
  const { architecture, plan } = project;
  const ports = new Ports(architecture, new Map());
  const needs = needsOf(own, project);
  const calls = architecture.flows.flatMap(callRowsOf).map(({ call }) => call);
  const called = [...calls.flatMap(({ from, to, options }) => [from, to, options.outbox ?? to]), ...own, ...needs.keys()];
  const used = new Set(
    called.flatMap((id) => [id, plan.parts.get(id)?.brokers ?? viewAt(architecture, id, 'api_gateway')?.identity_provider ?? id]),
  );
  const products = new Map<string, Product>();
  const jobOf = (part: Part): Job | undefined => {
    const { id, component, brokers } = part;
    if (own.has(id)) return 'command';
    if (plan.workloads.has(id)) return 'service';
    if (plan.schedules.has(id)) return 'schedule';
    if (runsNothing(plan, part)) return undefined;
    if (isFront(component)) return 'front';
    const host = plan.parts.get(brokers ?? id) ?? part;
    const user = isProvider(component) ? undefined : needs.get(host.id);
    // An imitation has the whole design of a store, so a real one starts only for a command.
    if (user === undefined) return isKind(component, 'message_queue') ? 'broker' : 'store';
    const product = productOf(host, project, ports);
    if (!product?.processes.every(({ program }) => program !== null && computer.installed.includes(program)))
      throw refusal(user, host, product);
    products.set(id, product);
    return 'product';
  };
  const jobs = new Map<string, Job>();
  for (const part of plan.parts.values()) {
    const job = used.has(part.id) && jobOf(part);
    if (job) jobs.set(part.id, job);
  }
  return { project, proxies, computer, ports, jobs, products, scene: rehearsedScene(project, { jobs, products }) };
}

function checkedProject(...request: Parameters<typeof projectOf>): ReturnType<typeof projectOf> {
  try {
    return projectOf(...request);
  } catch (error) {
    throw error instanceof ExportRefused ? new SetupRefused(error.message) : error;
  }
}

/** For each callee of the user's commands, one of its callers among them. */
function needsOf(own: ReadonlySet<string>, { plan: { workloads, parts } }: Project): Map<string, string> {
  const needs = new Map<string, string>();
  for (const id of own) {
    const workload = workloads.get(id);
    const component = parts.get(id)?.component;
    if (component && isProvider(component)) continue;
    if (!workload)
      throw new SetupRefused(`A command can only replace a server, a worker, a function or a provider, and ${id} is not one of these.`);
    if (workload.runs === 'job')
      throw new SetupRefused(`${id} is a scheduled job, which exits after each run. A command must keep running.`);
    for (const to of [...workload.targets, ...workload.links.map((link) => link.to.id)])
      needs.set(to, id).set(parts.get(to)?.brokers ?? to, id);
  }
  return needs;
}

function refusal(user: string, { id, component }: Part, product: Product | undefined): SetupRefused {
  const need = `The command of ${user} needs a real server for ${id}`;
  if (product)
    return new SetupRefused(`${need}. Install ${product.name}, with ${product.executables} in the PATH, and rehearse without --imitate.`);
  const engine = engineProductOf(component) ?? component.kind;
  return new SetupRefused(
    `${need}, which is \`${engine}\`. A rehearsal starts only PostgreSQL, Redis and RabbitMQ. Use one of them for ${id}, or leave ${user} to its stand-in.`,
  );
}

function rehearsedScene({ architecture, hostOf, note }: Project, { jobs, products }: Pick<Site, 'jobs' | 'products'>): Scene {
  const scene = sceneOf(architecture, { platform: 'containers', prefixOf: hostOf }, note);
  return {
    ...scene,
    retriesOf,
    isTimedElsewhere: (store) => products.has(store.id) && isTimedByTap(store, 'product'),
    isLinked: () => true,
    isServed: ({ id }) => jobs.get(id) === 'store',
    clientOf: (component) => {
      const job = jobs.get(component.id);
      const program = products.get(component.id)?.program;
      if (program) return program === 'redis' && isKind(component, 'message_queue') ? 'redis-queue' : program;
      return job === undefined || job === 'store' || job === 'broker' ? job : 'http';
    },
    // A call on loopback takes about as long as one inside a region.
    distanceOf: (from, to) => {
      const trip = scene.compiled.builder.networkDelay(from, to, null);
      return trip?.do === 'delay' && regionOf(architecture, from)?.id !== regionOf(architecture, to)?.id ? trip.time : undefined;
    },
  };
}

/** The processes that serve a component. */
export function processNames(id: string, { project: { plan, hostOf }, jobs }: Site): string[] {
  const part = plan.parts.get(id);
  if (!part || !jobs.has(id)) return [];
  if (plan.workloads.has(id)) return replicaNames(part.name, replicasOf(part.component));
  const host = part.brokers ?? id;
  // The queues in an imitated cache need a broker beside it.
  return [jobs.get(host) === jobs.get(id) ? hostOf(host) : `${hostOf(host)}.queues`];
}

/** True for a program whose callers need one address for its replicas. Proxies know each replica, and consumers fetch their work. */
export function needsSpreader(id: string, site: Site): boolean {
  const { project, scene, jobs } = site;
  const callers = (callsByCallee(project.architecture).get(id) ?? []).flatMap(({ call }) => scene.find(call.from) ?? []);
  const isCalled =
    callers.some((caller) => !isFront(caller) && !isKind(caller, 'message_queue')) ||
    [...project.plan.workloads.values()].some((each) => jobs.get(each.id) === 'command' && each.targets.includes(id));
  return isCalled && processNames(id, site).length > 1;
}

/** The port for the callers of a component. */
export function portOf(id: string, site: Site): number {
  const [first = ''] = processNames(id, site);
  return site.ports.of(needsSpreader(id, site) ? site.project.hostOf(id) : first);
}
