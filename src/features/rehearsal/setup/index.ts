// The processes of a rehearsal.
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { runsNothing } from '../../../catalogue/plan/index.js';
import type { Part } from '../../../catalogue/plan/types.js';
import type { Architecture } from '../../../model/index.js';
import { variableName } from '../../export/programs/application/contract.js';
import { emitsMetrics } from '../../export/programs/software.js';
import type { Link } from '../../export/programs/stand-in/program/service.js';
import type { Timing } from '../own/tap.js';
import type { Computer, Role, Setup } from '../plan.js';
import { balancerOf } from './balancers.js';
import { brokerOf } from './broker/index.js';
import { designEnvOf } from './design-env.js';
import { frontOf } from './front/index.js';
import { schedulerOf, standInsOf, storeOf } from './players.js';
import type { RehearsedProcess } from './process.js';
import { needsSpreader, portOf, processNames, siteOf, type Site } from './site.js';
import { isTimedByTap, timingOf } from './timing.js';
import { unplayedOf } from './unplayed.js';
import { clientVariables, commandVariables, passwordsOf } from './variables.js';
import { engineProductOf } from '../../../catalogue/kinds/engine-products.js';

export { SetupRefused } from './site.js';

/** The order of the start. The first replica of each command starts alone, for its migrations. A proxy checks its replicas at once. */
const STAGES = ['mapper', 'server', 'program', 'first', 'command', 'proxy'] as const;

interface Draft extends Site {
  readonly processes: Map<string, { readonly stage: (typeof STAGES)[number]; readonly process: RehearsedProcess }>;
  /** The data of each role of the program, by ID. */
  readonly lists: Record<'service' | 'store' | 'schedule' | 'front' | 'broker', Map<string, object>>;
  readonly files: Setup['files'][number][];
}

type Cast = Pick<Role, 'playedBy' | 'product'> & Partial<Pick<Role, 'unplayed'>>;

export interface TimedSetup extends Setup {
  readonly timings: readonly Timing[];
}

/** `ownComponents` are run by commands of the user, and start in that order. Throws `SetupRefused` when one of them cannot run. */
export function setupOf(architecture: Architecture, computer: Computer, ownComponents: Iterable<string>): TimedSetup {
  const own = new Set(ownComponents);
  const site = siteOf(architecture, computer, own);
  const { plan } = site.project;
  const lists: Draft['lists'] = { service: new Map(), store: new Map(), schedule: new Map(), front: new Map(), broker: new Map() };
  const draft: Draft = { ...site, processes: new Map(), lists, files: [] };
  const roles = architecture.components.flatMap((component): Role | [] => {
    const { id } = component;
    const part = plan.parts.get(id);
    // The stand-in of its host plays a cache in a process.
    if (!part) return callsByCallee(architecture).has(id) ? { component: id, playedBy: 'imitation', processes: [], unplayed: [] } : [];
    if (!site.jobs.has(id) && runsNothing(plan, part)) return [];
    const withheldEnv = own.has(id) && plan.workloads.has(id) ? designEnvOf(component).withheld : [];
    return { ...roleOf(part, draft), ...(withheldEnv.length > 0 && { withheldEnv }) };
  });
  const firsts = [...own].flatMap((id) => draft.processes.get(processNames(id, site)[0] ?? '') ?? []);
  const stages = STAGES.flatMap((name) =>
    name === 'first'
      ? firsts.flatMap(({ stage, process }) => (stage === name ? [[process]] : []))
      : [[...draft.processes.values()].flatMap(({ stage, process }) => (stage === name ? process : []))],
  );
  const data = Object.entries(lists).map(([role, all]) => ({ path: `stand-in/${role}s.json`, text: JSON.stringify([...all.values()]) }));
  return {
    roles,
    timings: roles.flatMap(({ component: id, playedBy }) => {
      const component = site.scene.find(id);
      return component && isTimedByTap(component, playedBy) ? timingOf(component, site.scene) : [];
    }),
    files: [...data, ...draft.files],
    system: {
      stages: stages.filter(({ length }) => length > 0),
      passwords: passwordsOf(site),
      folders: [],
      entries: roles.flatMap(({ component, port }) => (port && plan.parts.get(component)?.hasUsers ? { component, port } : [])),
    },
  };
}

function roleOf(part: Part, draft: Draft): Role {
  const { id } = part;
  const cast = add(part, draft);
  if (needsSpreader(id, draft)) addFront(part, draft);
  const topics = draft.project.plan.stores.get(id)?.queues ?? [];
  return {
    component: id,
    ...cast,
    processes: [...new Set([part, ...topics].flatMap((each) => processNames(each.id, draft)))],
    ...(draft.jobs.has(id) && { port: portOf(id, draft) }),
    unplayed: [...new Set(cast.unplayed ?? unplayedOf(part, draft))],
  };
}

function add(part: Part, draft: Draft): Cast {
  const { id, component } = part;
  const { scene, processes } = draft;
  const names = processNames(id, draft);
  const engine = engineProductOf(component);
  const imitation: Cast = { playedBy: 'imitation', ...(engine !== undefined && { product: engine }) };
  switch (draft.jobs.get(id)) {
    case undefined:
      return { playedBy: 'nothing' };
    case 'service':
      for (const service of standInsOf([component], scene)) addProgram('service', 'program', names, service, draft);
      return { playedBy: part.isExisting ? 'imitation' : 'stand-in' };
    case 'command':
      addCommand(part, draft);
      return { playedBy: 'command' };
    case 'schedule':
      addProgram('schedule', 'program', names, schedulerOf(component, scene), draft);
      return imitation;
    case 'store':
      addProgram('store', 'server', names, storeOf(component, scene), draft);
      return imitation;
    case 'broker': {
      const { data, unplayed } = brokerOf(component, scene);
      addProgram('broker', 'server', names, data, draft);
      return { ...imitation, unplayed };
    }
    case 'product': {
      const { name: product = '', processes: all = [] } = draft.products.get(id) ?? {};
      for (const process of all) processes.set(process.name, { stage: process.program === 'epmd' ? 'mapper' : 'server', process });
      return { playedBy: 'product', product };
    }
    case 'front': {
      const real = balancerOf(part, draft);
      if (!real) return { ...imitation, unplayed: addFront(part, draft) };
      processes.set(part.name, { stage: 'proxy', process: real.process });
      draft.files.push(real.file);
      return { playedBy: 'product', product: real.product };
    }
  }
}

function addProgram(
  role: keyof Draft['lists'],
  stage: (typeof STAGES)[number],
  names: readonly string[],
  data: { readonly id: string; readonly links?: readonly Link[] },
  draft: Draft,
): void {
  const variables = { ...clientVariables(data.links ?? [], draft), STAND_IN: data.id, STAND_IN_ROLE: role };
  const settings = passwordsOf(draft);
  draft.lists[role].set(data.id, data);
  for (const name of names)
    draft.processes.set(name, { stage, process: { name, program: 'stand-in', ports: [draft.ports.of(name)], variables, settings } });
}

/** Returns the facts that it does not play. */
function addFront({ component, name }: Part, draft: Draft): string[] {
  const addressesOf = (id: string): string[] =>
    draft.products.has(id) ? [] : processNames(id, draft).map((each) => draft.ports.addressOf(each));
  const { data, unplayed } = frontOf(component, draft.scene, addressesOf);
  addProgram('front', 'proxy', [name], data, draft);
  return unplayed;
}

function addCommand(part: Part, draft: Draft): void {
  const { ports, project } = draft;
  const isConsumer = project.plan.workloads.get(part.id)?.runs === 'consumer';
  const common = {
    program: null,
    command: variableName(part.name, 'COMMAND'),
    variables: commandVariables(part, draft),
    derived: project.derived.get(part.id),
    settings: passwordsOf(draft),
    ...(isConsumer && { runs: 'consumer' as const }),
  };
  for (const [index, name] of processNames(part.id, draft).entries()) {
    // Only a server shows when it is ready.
    const stage = index === 0 && !isConsumer ? 'first' : 'command';
    const metrics = emitsMetrics(part.component) ? [ports.of(`${name}.metrics`)] : [];
    draft.processes.set(name, { stage, process: { ...common, name, ports: [ports.of(name), ...metrics] } });
  }
}
