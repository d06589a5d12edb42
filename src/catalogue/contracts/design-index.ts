import {
  writtenAs,
  type Architecture,
  type Component,
  type Expectation,
  type FaultEvent,
  type Flow,
  type Scenario,
} from '../../model/index.js';
import type { ComponentView } from './behaviour.js';
import { selector } from './selector.js';
import { regionOf } from './primitives/network-distance.js';
import { viewsOf } from './view.js';
import { connectedGroups, subjectGroups } from './connected-groups.js';
import { withMemberFaults } from './scenarios/system-faults.js';
import { operatingModelOf } from './deployment/operating-model.js';
import { machineCountOf } from './deployment/scaling.js';

/** Indexes of a design. Each is built once, however many rules read it. */

const AVAILABILITY_METRICS = ['availability', 'errors', 'unavailable', 'rpo', 'failover_time', 'lost_writes'];

/**
 * True when the connected part around a component has an availability objective: an expectation of availability, errors or recovery, or a
 * scenario in which a component fails.
 */
export function hasAvailabilityObjective(architecture: Architecture, { id }: Component): boolean {
  return groupsWithObjective(architecture).has(connectedGroups(architecture)(id));
}

const groupsWithObjective = selector((architecture) => {
  const { expectations, scenarios } = architecture;
  const subjects = [
    ...[...expectations, ...scenarios.flatMap((scenario) => scenario.expectations)]
      .filter(({ metric }) => AVAILABILITY_METRICS.includes(metric))
      .map(({ subject }) => subject),
    ...scenarios.flatMap(({ events }) => events.filter(({ fault }) => fault === 'fail').map(({ target }) => target.component)),
  ];
  return new Set([...new Set(subjects)].flatMap(subjectGroups(architecture)));
});

/**
 * True when a component should have a second machine: its connected part has an availability objective, or another component with several
 * written replicas. False when its provider hides the loss of a machine.
 */
export function expectsRedundancy(architecture: Architecture, component: Component): boolean {
  if (operatingModelOf(component).hidesFailures) return false;
  if (hasAvailabilityObjective(architecture, component)) return true;
  const replicated = replicatedByGroup(architecture).get(connectedGroups(architecture)(component.id)) ?? [];
  return replicated.some(({ id }) => id !== component.id);
}

const replicatedByGroup = selector((architecture) => {
  const groupOf = connectedGroups(architecture);
  const replicated = architecture.components.filter((each) => machineCountOf(each) > 1 && writtenAs(each, 'replicas') !== undefined);
  return Map.groupBy(replicated, ({ id }) => groupOf(id));
});

/** The expectations of a component or a flow, without those of scenarios. */
export function expectationsOf(architecture: Architecture, subject: string): readonly Expectation[] {
  return bySubject(architecture).get(subject) ?? [];
}

const bySubject = selector(({ expectations }) => Map.groupBy(expectations, ({ subject }) => subject));

/** The flows whose load a component generates. */
export function flowsFrom(architecture: Architecture, origin: string): readonly Flow[] {
  return byOrigin(architecture).get(origin) ?? [];
}

const byOrigin = selector(({ flows }) => Map.groupBy(flows, ({ origin }) => origin));

/** The faults of all scenarios whose target is a component, a part of it, or a system around it. */
export function faultsOn(architecture: Architecture, component: string): readonly FaultIn[] {
  return byTarget(architecture).get(component) ?? [];
}

interface FaultIn {
  readonly scenario: Scenario;
  readonly event: FaultEvent;
}

const byTarget = selector((architecture) =>
  Map.groupBy(
    architecture.scenarios.flatMap((scenario) =>
      withMemberFaults(scenario, architecture).events.map((event): FaultIn => ({ scenario, event })),
    ),
    ({ event }) => event.target.component,
  ),
);

/** The components in a region. Without a region, the components that are in none. */
export function componentsIn(architecture: Architecture, region: string | undefined): readonly Component[] {
  return byRegion(architecture).get(region) ?? [];
}

const byRegion = selector((architecture) => Map.groupBy(architecture.components, (component) => regionOf(architecture, component)?.id));

/** The backups that copy a component. */
export function backupsOf(architecture: Architecture, component: string): readonly ComponentView<'backup'>[] {
  return byOriginal(architecture).get(component) ?? [];
}

const byOriginal = selector((architecture) => {
  const copies = viewsOf(architecture, 'backup').flatMap((backup) => (backup.of ?? []).map((of) => ({ of, backup })));
  return new Map([...Map.groupBy(copies, ({ of }) => of)].map(([of, all]) => [of, all.map(({ backup }) => backup)]));
});

/** True when a component has the name. */
export function isNameTaken(architecture: Architecture, name: string): boolean {
  return names(architecture).has(name);
}

const names = selector(({ components }) => new Set(components.map(({ name }) => name)));

/** The given name, with underscores added until no component has it. */
export function unusedName(architecture: Architecture, name: string): string {
  return isNameTaken(architecture, name) ? unusedName(architecture, `${name}_`) : name;
}
