import { isKind, type Architecture } from '../../../model/index.js';
import type { Plan } from '../../aws-resources/plan.js';
import { callsIn } from '../../contracts/call-graph.js';
import { isLeftOut } from '../deployed/calls.js';
import { resourcesIn } from '../deployed/resources.js';
import type { Lack } from './hop.js';
import { isOptionalStop, untracedCalls, type UntracedCall } from './index.js';

/** A component or a call that the plan lacks. */
export interface Gap {
  readonly component: string;
  /** The end of a sentence. */
  readonly cause: string;
  readonly flows: readonly string[];
  /** Its flows `fail`, are `unknown` until the owner supplies a component, or still run without that component. */
  readonly effect: 'fail' | 'unknown' | 'runs';
}

export function gapsOf(design: Architecture, plan: Plan): Gap[] {
  const missing = design.components
    .filter((component) => isLeftOut(plan, component))
    .map((component): Gap => ({
      component: component.id,
      cause: `the export leaves out \`${component.id}\``,
      flows: design.flows.flatMap((flow) => (callsIn(flow).some(({ from, to }) => [from, to].includes(component.id)) ? flow.name : [])),
      effect: isOptionalStop(component) ? 'runs' : 'unknown',
    }));
  const untraced = design.flows.flatMap((flow) =>
    untracedCalls(flow, design, plan).map((call): Gap => ({
      component: call.from,
      cause: causeText(call),
      flows: [flow.name],
      effect: 'fail',
    })),
  );
  return [...missing.filter(({ flows }) => flows.length > 0), ...untraced];
}

const REASONS: Readonly<Record<Exclude<Lack, 'entry'>, string>> = {
  way: 'the export does not connect these kinds',
  record: 'no DNS record points there',
  origin: 'no behaviour of CloudFront sends these requests there',
  'listener rule': 'no listener rule sends these requests there',
  route: 'no route sends these requests there',
  address: 'it gets no address',
  network: 'no network rule allows the connection',
  permission: 'it gets no permission',
  source: 'it has no event source',
  event: 'it sends no event there',
};

function causeText({ from, to, lack }: UntracedCall): string {
  return lack === 'entry' ? `\`${to}\` has no address for users` : `\`${from}\` has no way to \`${to}\`, because ${REASONS[lack]}`;
}

/** The derived components that AWS cannot build, although it builds their originals. */
export function standbyGapsOf({ components, flows }: Architecture, plan: Plan): Gap[] {
  const targets = new Set(plan.domains.flatMap(({ records }) => records.map(({ to }) => to)));
  const entries = components.filter(({ id, standby }) => standby && targets.has(resourcesIn(plan).get(id)?.origin.key ?? ''));
  return components.flatMap((component): Gap | [] => {
    const { id, standby } = component;
    if (!standby || resourcesIn(plan).has(id) || !resourcesIn(plan).has(standby.of)) return [];
    const names = flows.flatMap((flow) => (callsIn(flow).some(({ to }) => to === id) ? flow.name : []));
    const isRouted = isKind(component, 'data_store') && entries.some((entry) => entry.standby?.plan === standby.plan);
    const effect = isRouted ? ', so a DNS failover routes users to servers without this database' : '';
    return names.length > 0 ? { component: id, cause: `the export leaves out \`${id}\`${effect}`, flows: names, effect: 'runs' } : [];
  });
}
