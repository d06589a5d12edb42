// The marks of assumptions in an imported design, and the values to fill in first.
import { doubtAboutMachines, isProgram } from '../kinds.js';
import { ABSENT, callsIn, numberOf, set, type Component, type Note } from '../system.js';
import type { Flow } from './flows.js';

export const ASSUMED_DEFAULTS = 'defaults: assumed';

/** The kinds with the property `backup`, whose data no other store has. */
export function hasBackups({ kind }: Component): boolean {
  return /^(?:sql|document|graph|wide_column|time_series)_database$|^key_value_store$/.test(kind);
}

/** States what the definition of a container shows by omission. Anything unstated counts as not known. */
export function setAbsences(components: readonly Component[]): void {
  for (const component of components.filter(({ image }) => image !== undefined)) {
    const { kind, properties } = component;
    if (hasBackups(component) && !properties.has('backup')) set(component, 'backup', 'off', ABSENT);
    if (kind === 'load_balancer' && !properties.has('redundancy') && numberOf(component, 'replicas') === 1)
      set(component, 'redundancy', 'none', doubtAboutMachines([component]) ?? ABSENT);
  }
}

/** The comment beside a mark, which does not repeat it. */
export function besideMark(note: Note | undefined): string | undefined {
  return typeof note === 'string' ? note : note?.grounds;
}

/** A value to fill in, and its line in the design, from 1. */
export interface OpenValue {
  readonly line: number;
  readonly text: string;
}

/** The rates of the users, the objectives, the times of the programs with the most calls, and the assumed calls. */
export function openValues(
  design: string,
  components: readonly Component[],
  flows: readonly Flow[],
  nameOf: (component: Component) => string,
): OpenValue[] {
  const lines = design.split('\n');
  const at = (begins: RegExp, text: string): OpenValue[] => {
    const index = lines.findIndex((line) => begins.test(line));
    return index < 0 ? [] : [{ line: index + 1, text }];
  };
  const valueOf = (property: string) => (component: Component) =>
    at(new RegExp(`^${component.kind} ${nameOf(component)}\\b`), `\`${property}\` of ${nameOf(component)}`);
  const calls = Map.groupBy(
    flows.flatMap(({ source, steps }) => [...callsIn(source, steps)]),
    ({ to }) => to,
  );
  const untimed = [...calls]
    .filter(([each]) => isProgram(each) && !each.properties.has('time'))
    .sort(([, a], [, b]) => b.length - a.length);
  return [
    ...components
      .filter(({ properties }) => properties.get('rate')?.isAssumed)
      .slice(0, 2)
      .flatMap(valueOf('rate')),
    ...at(/^expect /, 'the limits of the expectations'),
    ...untimed.slice(0, 3).flatMap(([each]) => valueOf('time')(each)),
    ...at(/(?:^ +|\{ )assumed \w+ [-~]>/, 'the calls that begin with `assumed`'),
  ];
}
