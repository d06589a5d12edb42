// Stores that the files of the programs do not run.
import { shortList } from '../../../base/index.js';
import { only, unique } from '../data.js';
import { engineForCallers } from '../engines.js';
import { isProgram, isQueue, isStore } from '../kinds.js';
import { alsoAssumed, assumed, newComponent, set, type Call, type Component, type Notes, type System } from '../system.js';
import type { Choice } from './choose.js';

const engineOf = ({ properties }: Component): unknown => properties.get('engine')?.value;

/** Takes the only outside host of a kind for the only store of that kind that a cloud creates and nothing calls. */
export function withCloudStores(system: System): System {
  // The routes of traces refer to their components.
  if (system.routes?.length) return system;
  const called = new Set(system.calls.map(({ to }) => to));
  const twins = new Map<Component, Component>();
  for (const alike of Map.groupBy(
    system.components.filter((each) => isStore(each) || isQueue(each)),
    ({ kind }) => kind,
  ).values()) {
    const host = only(alike.filter(({ knownBy }) => knownBy === 'address'));
    const store = only(alike.filter((each) => /\b(?:aws_|azurerm_|google_|module\.|AWS::)/.test(each.origin) && !called.has(each)));
    if (!host || !store) continue;
    const [named, created] = [engineForCallers(host), engineForCallers(store)];
    if ((named ?? created) === (created ?? named)) twins.set(host, store);
  }
  const calls = system.calls.map((call) => {
    const to = twins.get(call.to);
    return { ...call, from: twins.get(call.from) ?? call.from, ...(to && { to, ...alsoAssumed(call, 'its host is this store') }) };
  });
  return { ...system, components: system.components.filter((each) => !twins.has(each)), calls };
}

/**
 * Asks for the kinds of stores that the programs need on a laptop, and that the system lacks. Their only database is assumed for the programs
 * of one image whose variables are in a missing Secret.
 */
export function addLaptopStores({ components, calls }: System, { others, sources }: Choice, notes: Notes): void {
  if (sources.some(({ format }) => format === 'Docker Compose')) return;
  const known = new Set<unknown>(components.flatMap((each) => [each.kind, engineOf(each) ?? '']));
  const laptop = others.find(({ isAside, parts }) => !isAside && parts[0]?.isLaptop)?.parts[0];
  const stores = (laptop?.components ?? []).filter((each) => isStore(each) || isQueue(each));
  // A store that only a variable shows does not account for several.
  const isShort = ({ kind }: Component): boolean =>
    only(components.filter((each) => each.kind === kind))?.knownBy === 'variable' && stores.filter((each) => each.kind === kind).length > 1;
  const missing = stores.filter((each) => (!known.has(each.kind) && !known.has(engineOf(each))) || isShort(each));
  if (missing.length === 0 || !components.some(isProgram)) return;
  const names = shortList(unique(missing.map(({ name }) => name)), 4);
  notes.questions.add(
    'component',
    `What does production use in place of ${names}? Only the development set-up shows such a store.`,
    laptop?.paths,
  );
  const model = only(missing.filter(({ kind }) => kind.endsWith('_database')));
  const clients = components.filter((each) => isProgram(each) && each.settings?.some(({ key }) => key === '*'));
  if (!model || unique(clients.map(({ image }) => image)).length !== 1) return;
  const to = { ...newComponent(model.name, model.kind, 'assumed: as in development'), system: clients[0]?.system };
  set(to, 'engine', model.properties.get('engine')?.value);
  components.push(to);
  calls.push(...clients.map((from): Call => ({ from, to, ...assumed('its address is in a Secret') })));
}
