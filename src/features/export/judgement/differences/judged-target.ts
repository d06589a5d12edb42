// The facts of a target that the judgement needs.
import { shortList } from '../../../../base/index.js';
import { isLeftOut } from '../../../../catalogue/aws-plan/deployed/calls.js';
import { deployedDesign } from '../../../../catalogue/aws-plan/deployed/design.js';
import { addedCostOf, costOf } from '../../../../catalogue/aws-plan/fixed-cost.js';
import { gapsOf } from '../../../../catalogue/aws-plan/tracing/gaps.js';
import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import type { AddedCost } from '../../../../catalogue/contracts/metrics/results.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import type { DeployedChange, DeployedDesign, Deployment } from '../../../../catalogue/plan/deployed-design.js';
import { flowsThrough, gapsWithoutReplication, type Gap } from '../../../../catalogue/plan/gaps.js';
import { hasEngineOfRegion, isKind, type Architecture } from '../../../../model/index.js';
import { brokenFlows } from './broken-flows.js';
import type { Consequence } from './consequence.js';

export interface JudgedTarget {
  /** Null outside AWS. */
  readonly plan: Plan | null;
  readonly deployed: Deployment;
  /** The consequences that need no verdict. */
  readonly gaps: readonly Consequence[];
  /** The components, calls and copies that the export lacks. */
  readonly lacking: readonly Gap[];
  /** Null for a target without prices. */
  readonly added: AddedCost | null;
  /** The reason why the deployed bill is not known. */
  readonly lacksPrice: string | null;
  /** The components that need a `cost` for that bill. */
  readonly unpriced: readonly string[];
}

export function judgedTarget(design: Architecture, built: Plan | Deployment): JudgedTarget {
  if ('place' in built) return outsideAws(design, built);
  const deployed = deployedDesign(design, built);
  const lacking = gapsOf(design, built);
  // A written `cost` replaces the prices of a component.
  const unpriced = costOf(built, design).unpriced.filter(({ id }) => componentAt(design, id)?.properties.cost === undefined);
  return {
    plan: built,
    deployed: { ...deployed, place: 'On AWS', leftOut: design.components.flatMap((each) => (isLeftOut(built, each) ? each.id : [])) },
    lacking,
    gaps: [...brokenFlows(lacking), ...manualFailovers(deployed)],
    added: addedCostOf(built, design),
    lacksPrice: unpriced.length > 0 ? `the price list lacks ${shortList(unpriced.map(({ text }) => text))}` : null,
    unpriced: [...new Set(unpriced.flatMap(({ id }) => componentAt(design, id)?.id ?? []))],
  };
}

function outsideAws(design: Architecture, built: Deployment): JudgedTarget {
  const copies = gapsWithoutReplication(design);
  // Their warnings are consequences already.
  const broken = (built.broken ?? []).map((id): Gap => ({
    component: id,
    cause: `\`${id}\` does not run as designed`,
    flows: flowsThrough(design, [id]),
    effect: 'unknown',
  }));
  return {
    plan: null,
    deployed: { ...built, changes: [...otherEngines(design), ...built.changes] },
    gaps: [...brokenFlows(copies), ...(built.isForLoadTest ? unplayedScenarios(design) : [])],
    lacking: [...copies, ...broken],
    added: null,
    lacksPrice: 'the export does not choose the machines',
    unpriced: [],
  };
}

/** The stores that are services in the design, and the default software outside AWS. */
function otherEngines({ components }: Architecture): DeployedChange[] {
  return components
    .filter((each) => hasEngineOfRegion(each) && isKind(each, 'data_store') && !each.standby)
    .map((component) => ({ component, property: 'engine', value: component.service?.replaced.engine }));
}

function unplayedScenarios({ scenarios }: Architecture): Consequence[] {
  const names = scenarios.filter(({ expectations }) => expectations.length > 0).map(({ name }) => `\`${name}\``);
  const message = `The expectations in ${shortList(names)} are not known as deployed: one machine has no zones and no standbys, so scenarios are not judged.`;
  return names.length === 0 ? [] : [{ about: 'unknown', harm: 'outage', message, isBlocking: true }];
}

/** Scenarios do not count the time of people, so no verdict shows this change. */
function manualFailovers({ changes }: DeployedDesign): Consequence[] {
  return changes
    .filter(({ property }) => property === 'promote')
    .map(({ component }) => ({
      about: 'flow',
      harm: 'outage',
      cause: { type: 'manual promotion', component: component.id },
      message: `Writes to \`${component.id}\` fail until someone promotes it: AWS does not promote a replica in another region.`,
      isBlocking: true,
    }));
}
