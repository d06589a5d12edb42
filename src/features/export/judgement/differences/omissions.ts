// The parts of a design that an export leaves out. None needs a simulation.
import { runsElsewhere } from '../../../../catalogue/aws-plan/aws-part.js';
import { isLeftOut } from '../../../../catalogue/aws-plan/deployed/calls.js';
import type { PlanGap } from '../../../../catalogue/aws-plan/tracing/gaps.js';
import { isExisting } from '../../../../catalogue/contracts/existing.js';
import { componentAt, viewAt } from '../../../../catalogue/contracts/view.js';
import { noteLine } from '../../../../catalogue/plan-parts/note.js';
import { needsNoResource } from '../../../../catalogue/plan/built-part.js';
import { gapsWithoutReplication } from '../../../../catalogue/plan/gaps.js';
import { isKind, type Architecture } from '../../../../model/index.js';
import type { Draft, Omission } from '../draft.js';

/** `gapsOnAws` has the components, calls and copies that the plan lacks. */
export function listOmissions(design: Architecture, draft: Draft, gapsOnAws: readonly PlanGap[]): Omission[] {
  const { exported, noted, protections, plan, deployment } = draft;
  if (exported.files.length === 0) return plan?.unbuilt ? [] : [{ component: design.name, message: 'Nothing is exported.' }];
  const gaps: readonly PlanGap[] = deployment ? gapsWithoutReplication(design) : gapsOnAws;
  const all: Omission[] = [
    ...listLeftOut(design, draft)
      .filter((id) => !gaps.some(({ component }) => component === id))
      .map((component) => ({ component, message: 'It is not exported.' })),
    ...gaps.map((gap) => describeGap(gap, design)),
    ...protections.flatMap(({ component, coverage }) =>
      typeof coverage === 'string' ? [] : { component: component.id, message: coverage.refusal },
    ),
    ...(exported.accepted ?? []),
    ...[...exported.warnings, ...noted].filter(({ warning, isOmission, hazard }) => !hazard && (isOmission ?? warning === 'broken')),
  ];
  const refused = new Set(exported.refusals.map(noteLine));
  const distinct = new Map(all.map(({ component, message }) => [noteLine({ component, message }), { component, message }]));
  return [...distinct].flatMap(([line, omission]) => (refused.has(line) ? [] : omission));
}

/** No export builds users, so the gap in a call of theirs belongs to its callee. */
function describeGap({ component, cause, call }: PlanGap, design: Architecture): Omission {
  const isOfUsers = call !== undefined && viewAt(design, call.from, 'users') !== null;
  return { component: isOfUsers ? call.to : component, message: `${cause.charAt(0).toUpperCase()}${cause.slice(1)}.` };
}

function listLeftOut(design: Architecture, { plan, deployment }: Draft): readonly string[] {
  if (plan) return design.components.flatMap((each) => (isLeftOut(plan, each) || runsElsewhere(each) ? each.id : []));
  return (deployment?.().leftOut ?? []).filter((id) => {
    const component = componentAt(design, id);
    if (!component || isKind(component, 'external_service')) return false;
    return !isExisting(design, component) && !needsNoResource(component, design);
  });
}
