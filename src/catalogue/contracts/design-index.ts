import { groupBy } from '../../base/index.js';
import {
  writtenAs,
  type Architecture,
  type Component,
  type Expectation,
  type FaultEvent,
  type Flow,
  type Scenario,
} from '../../model/index.js';
import type { View } from './behaviour.js';
import { selector } from './selector.js';
import { regionOf } from './primitives/network-distance.js';
import { viewsOf } from './view.js';
import { withMemberFaults } from './scenarios/system-faults.js';
import { countOf } from './deployment/scaling.js';

/** Indexes of a design. Each is built once, however many rules read it. */

/**
 * True when the design has an availability objective: an expectation of availability, errors or recovery, or a scenario in which a
 * component fails.
 */
export const hasAvailabilityObjective = selector(({ expectations, scenarios }) => {
  const availabilityMetrics = ['availability', 'errors', 'unavailable', 'rpo', 'failover_time', 'lost_writes'];
  return (
    [...expectations, ...scenarios.flatMap((scenario) => scenario.expectations)].some(({ metric }) =>
      availabilityMetrics.includes(metric),
    ) || scenarios.some(({ events }) => events.some(({ fault }) => fault === 'fail'))
  );
});

/** True when the text gives another component more than one machine. Then redundancy is expected here as well. */
export function hasOtherReplicas(architecture: Architecture, except: Component): boolean {
  const all = replicated(architecture);
  return all.size > (all.has(except.id) ? 1 : 0);
}

const replicated = selector(({ components }) => {
  const replicatedComponents = components.filter((component) => countOf(component) > 1 && writtenAs(component, 'replicas') !== undefined);
  return new Set(replicatedComponents.map(({ id }) => id));
});

/** The expectations of a component or a flow, without those of scenarios. */
export function expectationsOf(architecture: Architecture, subject: string): readonly Expectation[] {
  return bySubject(architecture).get(subject) ?? [];
}

const bySubject = selector(({ expectations }) => groupBy(expectations, ({ subject }) => subject));

/** The flows whose load a component generates. */
export function flowsFrom(architecture: Architecture, origin: string): readonly Flow[] {
  return byOrigin(architecture).get(origin) ?? [];
}

const byOrigin = selector(({ flows }) => groupBy(flows, ({ origin }) => origin));

/** The faults of all scenarios whose target is a component, a part of it, or a system around it. */
export function faultsOn(architecture: Architecture, component: string): readonly FaultIn[] {
  return byTarget(architecture).get(component) ?? [];
}

interface FaultIn {
  readonly scenario: Scenario;
  readonly event: FaultEvent;
}

const byTarget = selector((architecture) =>
  groupBy(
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

const byRegion = selector((architecture) => groupBy(architecture.components, (component) => regionOf(architecture, component)?.id));

/** The backups that copy a component. */
export function backupsOf(architecture: Architecture, component: string): readonly View<'backup'>[] {
  return byOriginal(architecture).get(component) ?? [];
}

const byOriginal = selector((architecture) => {
  const copies = viewsOf(architecture, 'backup').flatMap((backup) => (backup.of ?? []).map((of) => ({ of, backup })));
  return new Map([...groupBy(copies, ({ of }) => of)].map(([of, all]) => [of, all.map(({ backup }) => backup)]));
});

/** True when a component has the name. */
export function isTaken(architecture: Architecture, name: string): boolean {
  return names(architecture).has(name);
}

const names = selector(({ components }) => new Set(components.map(({ name }) => name)));

/** The given name, with underscores added until no component has it. */
export function unusedName(architecture: Architecture, name: string): string {
  return isTaken(architecture, name) ? unusedName(architecture, `${name}_`) : name;
}
