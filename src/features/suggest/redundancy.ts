// Edits with which components outlast the loss of a machine or a zone.
import { isStoppedBy } from '../../analysis/trials/stopped.js';
import { effectsOf } from '../../analysis/trials/single-faults.js';
import { deploymentOf } from '../../catalogue/contracts/deployment/index.js';
import { regionOf } from '../../catalogue/contracts/primitives/network-distance.js';
import type { RuleContext } from '../../catalogue/contracts/rule.js';
import { viewOf } from '../../catalogue/contracts/view.js';
import { isKind, property, type Change, type Component, type FaultEvent } from '../../model/index.js';
import { checkUnsolved } from '../checks/index.js';
import { writtenText } from '../edits/design-text.js';
import { NEW_CHECK, NEW_CHECK_TEXT } from '../../catalogue/contracts/advised-values.js';
import { FASTEST_CHECK_TEXT } from '../repairs/failovers.js';
import type { Problem } from './lever.js';
import { durationOf } from '../../catalogue/contracts/scenarios/duration.js';
import { membersName } from '../../catalogue/contracts/deployment/roles.js';

/** Zones and members with which a majority outlasts the loss of one. */
const MAJORITY = 3;

/** The seconds of a scenario in which all requests may fail. 0 when the expectation states no share of them. */
export function allowedOutage({ expectation: { metric, limit, period }, scenario }: Problem): number {
  if (period || (metric !== 'availability' && metric !== 'errors')) return 0;
  return (metric === 'errors' ? limit : 1 - limit) * (durationOf(scenario) ?? 0);
}

/** The next step for each component that loses machines: more zones, one more machine, and a health check before it. */
export function redundancyChanges(
  events: readonly FaultEvent[],
  context: RuleContext,
  matters: (id: string) => boolean,
  outage: number,
): Change[] {
  const { compiled, architecture } = context;
  // The lost machines get at most half of the requests until a check removes them.
  const check = (NEW_CHECK.interval * NEW_CHECK.failures) / 2 <= outage ? NEW_CHECK_TEXT : FASTEST_CHECK_TEXT;
  return events
    .filter(({ fault, target }) => fault === 'fail' && target.part !== null)
    .flatMap((event) => {
      const owners = effectsOf(event, compiled).flatMap((each) =>
        each.effect === 'down' ? compiled.builder.stationAt(each.station).owner : [],
      );
      const hit = [...new Set(owners)].filter(matters);
      const stopped = hit.filter((id) => isStoppedBy(context, event, id)).flatMap((id) => context.component(id) ?? []);
      const blind = checkUnsolved(architecture).flatMap(({ code, component = '' }) =>
        code === 'lb/no-health-check' && context.callees(component).some(({ id }) => hit.includes(id)) ? component : [],
      );
      return [
        ...stopped.flatMap((each) => [...(event.target.part === 'zone' ? moreZones(each, context) : []), ...standby(each, event, context)]),
        ...blind.map((id) => set(id, 'health_check', check)),
      ];
    });
}

function set(component: string, name: string, value: string | number): Change {
  return { change: 'set', component, property: name, value: String(value) };
}

function moreZones(component: Component, { architecture }: RuleContext): Change[] {
  const region = regionOf(architecture, component);
  if (!region) return [];
  const { id, container } = component;
  const { zones } = viewOf<'region'>(region);
  if (zones === 1) return [set(region.id, 'zones', MAJORITY)];
  if (writtenText(component, 'in')?.includes('.zone(')) return [set(id, 'in', container ?? region.id)];
  if (writtenText(component, 'zone') !== undefined) return [{ change: 'remove', component: id, property: 'zone' }];
  return Number(property(component, 'zones')) < zones ? [set(id, 'zones', zones)] : [];
}

/** Another node helps only with a replica of the index on it, and with a majority that elects a master. */
function searchCluster(component: Component): Change[] {
  return Object.entries({ nodes: MAJORITY, master_eligible: MAJORITY, replication_factor: 2 })
    .filter(([name, least]) => Number(property(component, name)) < least)
    .map(([name, least]) => set(component.id, name, least));
}

function standby(component: Component, { target }: FaultEvent, { architecture }: RuleContext): Change[] {
  const { members, zones } = deploymentOf(architecture, component);
  const needsOnlyZones = target.part === 'zone' && zones.length === 1 && members > 1;
  if (isKind(component, 'search_engine')) return searchCluster(component);
  if (members === 0 || members >= MAJORITY || needsOnlyZones) return [];
  const name = membersName(component);
  const count = property(component, 'scaling') === undefined ? Number(property(component, name)) : members;
  return [
    set(component.id, name, count + 1),
    ...(property(component, 'redundancy') === 'none' ? [set(component.id, 'redundancy', 'active_passive')] : []),
  ];
}
