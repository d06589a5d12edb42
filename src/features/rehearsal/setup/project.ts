// The Compose project of a rehearsal. It supplies the names, the variables and the settings of the real products.
import { withProperty } from '../../../catalogue/contracts/fitted-values.js';
import { neutralPlan } from '../../../catalogue/plan/index.js';
import { copyTable, type Architecture, type Component } from '../../../model/index.js';
import { addComponents, containersOf } from '../../export/targets/compose/components.js';
import type { Project } from '../../export/targets/compose/project.js';
import type { Proxy } from '../../export/targets/compose/proxy.js';
import { playedPart } from '../../export/programs/guests.js';
import { hostNames } from '../../export/programs/host-names.js';
import { designEnvOf } from './design-env.js';
import { isProvider } from './timing.js';

/** These can name another host, or would let a design run code. */
const DROPPED = ['env', 'url', 'image', 'command', 'mount_path'];

function local(component: Component, isOwn: boolean): Component {
  const stated = DROPPED.filter((name) => component.properties[name] !== undefined);
  const plain = stated.reduce((each, name) => withProperty(each, name, undefined), component);
  if (!isOwn || isProvider(component)) return plain;
  const env = copyTable(Object.fromEntries(designEnvOf(component).passed));
  // An image is the mark of a program that no stand-in plays.
  return withProperty(withProperty(plain, 'env', env), 'image', 'command:1');
}

export function projectOf(design: Architecture, own: ReadonlySet<string>): { project: Project; proxies: Map<string, Proxy> } {
  const played = playedPart(design);
  const architecture = { ...played, components: played.components.map((each) => local(each, own.has(each.id))) };
  const { names } = hostNames(architecture, []);
  const plan = neutralPlan(architecture, names);
  const note = (): void => undefined;
  const project: Project = {
    architecture,
    plan,
    containers: containersOf(plan, 'stand-in', note),
    services: {},
    volumes: {},
    secrets: new Set(),
    derived: new Map(),
    files: [],
    hostOf: (id) => names.get(id) ?? '',
    note,
  };
  return { project, proxies: addComponents(project) };
}
