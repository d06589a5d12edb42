import type { Architecture, Component, Flow, Scenario } from '../../model/index.js';
import { callText, flatCalls, shareOf } from './calls.js';
import { canonical, conditionText, experimentText, referencesOf, SAME_NAMES, settingsOf, standardKind, type Names } from './canonical.js';
import type { Rename } from './comparison.js';
import { renamedSystems } from './systems.js';

/** The parts of the old design that are still in the new one, by old name, with their new names. */
export interface Matching {
  readonly components: ReadonlyMap<string, string>;
  readonly flows: ReadonlyMap<string, string>;
  readonly scenarios: ReadonlyMap<string, string>;
  /** Translates old names. Names of removed parts stay. */
  readonly names: Names;
}

/** One design during the search. `names` gives both designs the same name for a matched part, and `?` for any other. */
interface Side {
  readonly architecture: Architecture;
  readonly names: Names;
}

/** A text that two parts share if they are the same. Null when the part has no such text. */
type Identity<T> = (part: T, side: Side) => string | null;

const UNMATCHED = '?';

/**
 * Matches the parts of two designs. With `byName`, parts of the same name match first. The others match by their settings and their
 * neighbours, from the strictest identity to the weakest.
 */
export function match(before: Architecture, after: Architecture, byName = true): Matching {
  const components = new Pairs(before.components, after.components, ({ id }) => id, byName);
  const flows = new Pairs(before.flows, after.flows, ({ name }) => name, byName);
  const scenarios = new Pairs(before.scenarios, after.scenarios, ({ name }) => name, byName);
  const sides = [
    { architecture: before, names: { component: components.oldName, flow: flows.oldName, scenario: scenarios.oldName } },
    { architecture: after, names: { component: components.newName, flow: flows.newName, scenario: scenarios.newName } },
  ] as const;
  if (components.isOpen) {
    const identities = componentIdentities(before, after);
    components.search(identities, sides);
  }
  flows.search(FLOW_IDENTITIES, sides);
  scenarios.search(SCENARIO_IDENTITIES, sides);
  const translation = (pairs: ReadonlyMap<string, string>) => (name: string) => pairs.get(name) ?? name;
  const systems = renamedSystems(before, after, translation(components.matched));
  return {
    components: components.matched,
    flows: flows.matched,
    scenarios: scenarios.matched,
    names: {
      component: translation(new Map([...components.matched, ...systems])),
      flow: translation(flows.matched),
      scenario: translation(scenarios.matched),
    },
  };
}

export function renamesOf({ components, flows, scenarios }: Matching): Rename[] {
  const of = (subject: Rename['subject'], pairs: ReadonlyMap<string, string>): Rename[] =>
    [...pairs].flatMap(([before, after]) => (before === after ? [] : [{ subject, before, after }]));
  return [...of('component', components), ...of('flow', flows), ...of('scenario', scenarios)];
}

/** The search for pairs among parts of one type. */
class Pairs<T> {
  readonly matched = new Map<string, string>();
  private readonly taken = new Set<string>();
  readonly oldName = (name: string): string => this.matched.get(name) ?? UNMATCHED;
  readonly newName = (name: string): string => (this.taken.has(name) ? name : UNMATCHED);

  constructor(
    private readonly before: readonly T[],
    private readonly after: readonly T[],
    private readonly nameOf: (part: T) => string,
    byName: boolean,
  ) {
    const names = new Set(byName ? after.map(nameOf) : []);
    for (const part of before) if (names.has(nameOf(part))) this.add(part, part);
  }

  get isOpen(): boolean {
    return this.matched.size < Math.min(this.before.length, this.after.length);
  }

  /** Each pair tells more about its neighbours, so the search starts again with the strictest identity. */
  search(identities: readonly Identity<T>[], sides: readonly [Side, Side]): void {
    const [strictest] = identities;
    while (this.isOpen && strictest) {
      if (identities.some((identity) => this.addUnique(this.groups(identity, sides)))) continue;
      // Parts that nothing distinguishes are paired in their order.
      const [old = [], current = []] = this.groups(strictest, sides)[0] ?? [];
      if (old.length === 0) return;
      for (const [index, part] of old.entries()) this.add(part, current[index]);
    }
  }

  private addUnique(groups: readonly (readonly [readonly T[], readonly T[]])[]): boolean {
    const unique = groups.filter(([old, current]) => old.length === 1 && current.length === 1);
    for (const [[old], [current]] of unique) this.add(old, current);
    return unique.length > 0;
  }

  /** The unmatched parts of both designs that have the same identity. */
  private groups(identity: Identity<T>, [oldSide, newSide]: readonly [Side, Side]): (readonly [readonly T[], readonly T[]])[] {
    const old = Map.groupBy(
      this.before.filter((part) => !this.matched.has(this.nameOf(part))),
      (part) => identity(part, oldSide),
    );
    const current = Map.groupBy(
      this.after.filter((part) => !this.taken.has(this.nameOf(part))),
      (part) => identity(part, newSide),
    );
    return [...old].flatMap(([key, parts]) => {
      const others = key === null ? undefined : current.get(key);
      return others ? [[parts, others] as const] : [];
    });
  }

  private add(old: T | undefined, current: T | undefined): void {
    if (old === undefined || current === undefined) return;
    this.matched.set(this.nameOf(old), this.nameOf(current));
    this.taken.add(this.nameOf(current));
  }
}

/** A relation of a component: a call, a reference, an expectation or a fault. `other` is the component at its other end. */
interface Link {
  readonly id: string;
  readonly label: string;
  readonly other: string | null;
}

function linksOf(architecture: Architecture): ReadonlyMap<string, readonly Link[]> {
  const { components, connections, flows, scenarios, expectations } = architecture;
  const both = (from: string, to: string, label: string): Link[] => [
    { id: from, label: `to ${label}`, other: to },
    { id: to, label: `from ${label}`, other: from },
  ];
  const anonymous = { ...SAME_NAMES, component: () => '' };
  const links = [
    ...(flows.length > 0 ? [] : connections.flatMap(({ from, to }) => both(from, to, 'call'))),
    ...flows.flatMap((flow) => flatCalls(flow, SAME_NAMES).flatMap(({ from, to }) => both(from, to, 'call'))),
    ...components.flatMap((each) => referencesOf(architecture, each).flatMap((other) => both(each.id, other, 'reference'))),
    ...components.flatMap(({ id, parent }) => (parent === null ? [] : both(id, parent, 'part'))),
    ...[...expectations, ...scenarios.flatMap((each) => each.expectations)].flatMap((each): Link[] =>
      each.subjectKind === 'component' ? [{ id: each.subject ?? '', label: conditionText(each, anonymous), other: null }] : [],
    ),
    ...scenarios.flatMap(({ events }) => events.map(({ target, fault }): Link => ({ id: target.component, label: fault, other: null }))),
  ];
  return Map.groupBy(links, ({ id }) => id);
}

function componentIdentities(before: Architecture, after: Architecture): Identity<Component>[] {
  const links = new Map([before, after].map((architecture) => [architecture, linksOf(architecture)]));
  const kind: Identity<Component> = (component, { architecture }) => standardKind(architecture, component);
  // Flows are matched later, and alerts refer to them.
  const settings: Identity<Component> = (component, { architecture, names }) =>
    canonical(settingsOf(architecture, component, { ...names, flow: () => UNMATCHED }));
  const neighbours: Identity<Component> = ({ id }, { architecture, names }) =>
    canonical((links.get(architecture)?.get(id) ?? []).map(({ label, other }) => `${label} ${other && names.component(other)}`).sort());
  const knownNeighbours: Identity<Component> = ({ id }, { architecture, names }) => {
    const own = links.get(architecture)?.get(id) ?? [];
    const known = own.flatMap(({ label, other }) =>
      other === null || label === 'to reference' || names.component(other) === UNMATCHED ? [] : `${label} ${names.component(other)}`,
    );
    return known.length > 0 ? canonical([...new Set(known)].sort()) : null;
  };
  const part: Identity<Component> = ({ parent, name }, { names }) =>
    parent === null || names.component(parent) === UNMATCHED ? null : `${names.component(parent)}.${name}`;
  return [all(settings, neighbours), all(kind, part), settings, all(kind, title), all(kind, knownNeighbours)];
}

const title = ({ title: text }: { readonly title: string | null }): string | null => text;

/** An identity that consists of several others. */
function all<T>(...identities: readonly Identity<T>[]): Identity<T> {
  return (part, side) => {
    const texts = identities.map((identity) => identity(part, side));
    return texts.includes(null) ? null : JSON.stringify(texts);
  };
}

const calls: Identity<Flow> = (flow, { names }) => canonical(flatCalls(flow, names).map(callText).sort());
const share: Identity<Flow> = (flow, { architecture }) => canonical(shareOf(architecture, flow));
const origin: Identity<Flow> = (flow, { names }) => names.component(flow.origin);
const objectives: Identity<Flow> = ({ name }, { architecture: { expectations, scenarios } }) =>
  canonical(
    [...expectations, ...scenarios.flatMap((each) => each.expectations)]
      .filter(({ subject, subjectKind }) => subjectKind === 'flow' && subject === name)
      .map((each) => conditionText(each, { ...SAME_NAMES, flow: () => '' }))
      .sort(),
  );
const FLOW_IDENTITIES: readonly Identity<Flow>[] = [all(calls, share, objectives), all(calls, share), calls, title, all(origin, share)];

const experiment: Identity<Scenario> = (scenario, { names }) => experimentText(scenario, names);
const expected: Identity<Scenario> = ({ expectations }, { names }) =>
  expectations.length > 0 ? canonical(expectations.map((each) => conditionText(each, names)).sort()) : null;
const SCENARIO_IDENTITIES: readonly Identity<Scenario>[] = [
  (scenario, side) => canonical([experiment(scenario, side), expected(scenario, side)]),
  experiment,
  title,
  expected,
];
