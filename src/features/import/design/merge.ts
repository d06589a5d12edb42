import { shortList } from '../../../base/index.js';
import { forkOriginOf } from '../../../catalogue/kinds/wire-protocols.js';
import { ensure, only, sorted, unique } from '../data.js';
import { withCloudStores } from '../deployments/outside-stores.js';
import { engineForCallers } from '../engines.js';
import { isExternal, isProgram, isQueue, isRouter, isSource, isStore, softwareOf } from '../kinds.js';
import { canBeSelfHosted } from '../own-machines.js';
import {
  countKey,
  type Call,
  type CallStep,
  type Component,
  type Notes,
  type Property,
  type Route,
  type Step,
  type System,
} from '../system.js';

const AWS_ADDRESS = /\baws_\w+\./;

const exact = (name: string): string => name.toLowerCase().replace(/[^\p{L}\d]/gu, '');
const loose = (name: string): string => exact(name).replace(/(?<=.)(?:service|svc|deployment)$/, '');

/** Joins systems by the names of their components. Earlier systems determine names, kinds and properties. */
export function mergeSystems(systems: readonly System[], notes: Notes): System {
  const components: Component[] = [];
  const calls: Call[] = [];
  const routes: Route[] = [];
  const byName = new Map<string, Set<Component>>();
  const outgoing = new Map<Component, Call[]>();
  const namesOf = ({ name, aliases, origin }: Component): string[] => [
    loose(name),
    ...aliases.map(loose).filter(Boolean),
    ...(AWS_ADDRESS.test(origin) ? [origin] : []),
  ];
  // Only components with a shared name, and their callees, can match those of a deployment.
  const near = (system: System): System => {
    const named = unique(system.components.flatMap(namesOf).flatMap((name) => [...(byName.get(name) ?? [])]));
    const own = named.flatMap((each) => outgoing.get(each) ?? []);
    return { components: unique([...named, ...own.map(({ to }) => to)]), calls: own };
  };
  for (const system of systems) {
    const same =
      components.length === 0
        ? new Map<Component, Component>()
        : matches(system, system.observed === true ? { components, calls } : near(system), notes);
    const merged = (component: Component): Component => same.get(component) ?? component;
    const mergedValue = (value: Property['value']): Property['value'] => {
      if (typeof value === 'string') return value;
      return 'name' in value ? merged(value) : value.map(merged);
    };
    // Users cannot be called, although a load generator can have a page of its own.
    const mergedSteps = (steps: readonly Step[]): Step[] =>
      steps.map(mergedStep).filter((step) => ('block' in step ? step.steps.length > 0 : !isSource(step.to)));
    const mergedCall = (step: CallStep): CallStep => ({ ...step, to: merged(step.to), steps: mergedSteps(step.steps) });
    const mergedStep = (step: Step): Step => ('block' in step ? { ...step, steps: mergedSteps(step.steps) } : mergedCall(step));
    for (const component of system.components) {
      for (const [name, property] of component.properties)
        component.properties.set(name, { ...property, value: mergedValue(property.value) });
      if (component.drawn?.parent) component.drawn.parent = merged(component.drawn.parent);
      if (same.has(component)) absorb(merged(component), component, notes);
      else components.push(component);
      for (const name of namesOf(merged(component))) ensure(byName, name, () => new Set()).add(merged(component));
    }
    for (const written of system.calls) {
      const call = { ...written, from: merged(written.from), to: merged(written.to) };
      calls.push(call);
      ensure(outgoing, call.from, () => []).push(call);
    }
    for (const route of system.routes ?? []) routes.push({ ...route, entry: mergedCall(route.entry) });
  }
  const isUnsized = (each: Component): boolean => !each.properties.has(countKey(each)) && !each.properties.has('managed');
  const unsized = components.filter((each) => isProgram(each) && each.kind !== 'function' && isUnsized(each));
  if (unsized.length > 0)
    notes.questions.add(
      'value',
      `How many replicas run of ${shortList(unsized.map(({ name }) => name))}? One is assumed. Import the deployment files too.`,
      unsized,
    );
  const joined = withCloudStores({ components, calls, routes });
  const unseen = joined.components.filter(
    (each) => family(each) === 'data' && (each.knownBy === 'client-spans' || each.knownBy === 'address'),
  );
  if (unseen.length > 0)
    notes.questions.add(
      'value',
      `Which replicas and backups has ${shortList(unseen.map(({ name }) => name))}? The sources show only the callers, so the defaults apply.`,
      unseen,
    );
  const providers = components.filter(isExternal).map(({ name }) => name);
  if (providers.length > 0)
    notes.questions.add(
      'load',
      `Which \`availability\`, \`rate_limit\` and \`price\` has ${shortList(providers)}? Another company is assumed to run it.`,
    );
  return joined;
}

function family(component: Component): string {
  if (isExternal(component)) return 'external';
  return isStore(component) || isQueue(component) ? 'data' : 'service';
}

/** Compares two components of which one is a box or a frame of a drawing. Undefined for any others. */
function shapesFit(a: Component, b: Component): boolean | undefined {
  const [shape, other] = a.kind === 'system' || (a.kind === 'box' && b.kind !== 'system') ? [a, b] : [b, a];
  if (shape.kind === 'system') return other.kind === 'system' || other.kind === 'box' || (isExternal(other) && other.drawn !== undefined);
  if (shape.kind !== 'box') return undefined;
  if (other.kind === 'box') return true;
  if (shape.drawn?.isPart === true) return false;
  if (shape.drawn?.shape === 'person') return isSource(other);
  return shape.drawn?.shape === 'plain' || family(other) === 'data';
}

function matches({ components, calls, observed = false }: System, known: System, notes: Notes): Map<Component, Component> {
  const same = new Map<Component, Component>();
  const taken = new Set<Component>();
  const fits = (a: Component, b: Component): boolean =>
    (a.region ?? b.region) === (b.region ?? a.region) &&
    (shapesFit(a, b) ??
      (a.kind === b.kind ||
        ((a.guessed || b.guessed) && (observed || family(a) === family(b))) ||
        [a, b].every((each) => isProgram(each) || isRouter(each))));
  const match = (keysOf: (component: Component) => string[], onMatch?: (a: Component, b: Component) => void): void => {
    const index = Map.groupBy(
      known.components.flatMap((component) =>
        keysOf(component)
          .filter(Boolean)
          .map((key) => ({ key, component })),
      ),
      ({ key }) => key,
    );
    for (const component of components.filter((each) => !same.has(each))) {
      const candidates = new Set(
        keysOf(component)
          .flatMap((key) => index.get(key) ?? [])
          .map((each) => each.component),
      );
      // Telemetry names topics and schemas, of which one server has several.
      const found = only(
        [...candidates].filter((each) => fits(each, component) && (!taken.has(each) || (observed && family(each) === 'data'))),
      );
      if (!found) continue;
      same.set(component, found);
      taken.add(found);
      onMatch?.(component, found);
    }
  };
  match(({ name, kind }) => [`${exact(name)} ${kind}`]);
  match(({ name }) => [exact(name)]);
  match(({ origin }) => (AWS_ADDRESS.test(origin) ? [origin] : []));
  match(({ name, aliases }) => [name, ...aliases].map(loose));
  // A local container and the managed service that it stands for seldom have the same name.
  const incoming = Map.groupBy([...known.calls, ...calls], ({ to }) => to);
  const uses = (component: Component): string[] => {
    const engine = engineForCallers(component);
    if (engine === undefined || taken.has(component)) return [];
    return incoming.get(component)?.map(({ from }) => `${engine} ${(same.get(from) ?? from).name}`) ?? [];
  };
  match(uses, (a, b) => {
    notes.questions.add('component', `Is ${a.name} the same as ${b.name}? This is assumed, because both have the same engine and caller.`, [
      a,
      b,
    ]);
  });
  if (!observed) return same;
  const product = (component: Component): string[] => {
    const engine = engineForCallers(component);
    if (engine !== undefined) return [engine];
    return isSource(component) ? [] : component.name.split(/[-_. ]/).filter((word) => softwareOf(word));
  };
  match(product, (a, b) => {
    notes.questions.add(
      'component',
      `Is ${a.name} of the telemetry ${b.name}? This is assumed, because no other component runs the same software.`,
      [b],
    );
  });
  return same;
}

function absorb(known: Component, other: Component, notes: Notes): void {
  // A container that stands in for a provider's service gives it no machines.
  const isService = canBeSelfHosted(known) && !known.guessed && !known.properties.has('replicas');
  if (known.drawn && other.drawn) {
    known.drawn.technology ||= other.drawn.technology;
    const [longer = '', shorter = ''] = sorted([known.drawn.description, other.drawn.description], ({ length }) => [-length]);
    known.drawn.description = longer.toLowerCase().includes(shorter.toLowerCase())
      ? longer
      : `${known.drawn.description} · ${other.drawn.description}`;
    known.drawn.tags = [...known.drawn.tags, ...other.drawn.tags];
    known.drawn.region ??= other.drawn.region;
    known.drawn.parent ??= other.drawn.parent;
  }
  known.drawn ??= other.drawn;
  if (known.kind === 'box' && other.kind !== 'box') Object.assign(known, { kind: other.kind, guessed: other.guessed });
  if (known.guessed && !other.guessed) {
    if (known.kind !== other.kind) {
      const keepsReplicas = (isProgram(known) && isProgram(other)) || [known, other].every(({ kind }) => /^(?:sql|document)_/.test(kind));
      for (const name of known.properties.keys())
        if (name !== 'time' && !(name === countKey(known) && keepsReplicas)) known.properties.delete(name);
    }
    Object.assign(known, { kind: other.kind, guessed: false });
  }
  for (const [name, property] of isSource(known) && !isSource(other) ? [] : other.properties) {
    const own = known.properties.get(name);
    if ((known.kind !== other.kind && name !== 'time') || (isService && name === 'replicas')) continue;
    // The address of a fork has the scheme and the port of its origin.
    const namesFork = name === 'engine' && known.knownBy === 'address' && forkOriginOf(property.value) === own?.value;
    if (!own || own.isAssumed || own.isAbsent || namesFork) known.properties.set(name, property);
    else if (name === countKey(known) && own.value !== property.value)
      notes.questions.add('value', `How many replicas has ${known.name}? The sources differ.`, [known, other]);
  }
  known.aliases.push(other.name, ...other.aliases);
  known.place ??= other.place;
  known.code ??= other.code;
  known.settings ??= other.settings;
  known.region ??= other.region;
  known.duty ??= other.duty;
  known.timeout ??= other.timeout;
  known.system ??= other.system;
  known.provider ??= other.provider;
  known.meanTime ??= other.meanTime;
  known.exposed = known.exposed === true || other.exposed;
}
