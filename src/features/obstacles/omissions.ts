// The differences between a design and its export to AWS that block nothing: parts that it leaves out or changes, and manual steps.
import { deployedDesign } from '../../catalogue/aws-plan/deployed/design.js';
import { listUnsupportedOnAws } from '../../catalogue/aws-plan/rules.js';
import type { Plan } from '../../catalogue/aws-resources/plan.js';
import type { DeployedChange } from '../../catalogue/plan/deployed-design.js';
import { providerOf, writtenAs, type Architecture, type Component } from '../../model/index.js';
import { changeTexts } from '../export/judgement/differences/change-text.js';
import { requiredSteps } from '../export/judgement/differences/manual-steps.js';
import type { ExportObstacle } from './obstacle.js';

export interface ExportOmission {
  /** Names are between backticks. */
  readonly title: string;
  /** Whole sentences. */
  readonly text: string;
}

/** A smaller change of a number is a rounding to the steps of AWS. */
const ROUNDING = 0.1;

/** At most two for each component. A part that an obstacle names is left out. */
export function exportOmissionsOf(design: Architecture, plan: Plan, obstacles: readonly ExportObstacle[]): ExportOmission[] {
  const causes = obstacles.flatMap((each) => each.causes);
  const { changes } = deployedDesign(design, plan);
  return design.components.flatMap((component): ExportOmission[] => {
    const { id } = component;
    if (component.standby || providerOf(component) !== 'aws') return [];
    const isObstacle = (property: string): boolean =>
      causes.some((cause) =>
        cause.type === 'protection'
          ? cause.property === property && cause.components.includes(id)
          : cause.type === 'left out' && cause.component === id,
      );
    const parts = changedPartsOf(component, design, changes).filter(({ property }) => !isObstacle(property));
    const steps = requiredSteps(
      design,
      plan.notes.filter((note) => note.component === id),
    );
    const [first, ...others] = new Set(parts.map(({ setting }) => setting));
    const title = `The export leaves out or changes ${first ?? ''}${others.length > 0 ? ' and more' : ''} of \`${id}\``;
    const textOf = (all: readonly { readonly message: string }[]): string => [...new Set(all.map(({ message }) => message))].join(' ');
    return [
      ...(parts.length > 0 ? [{ title, text: textOf(parts) }] : []),
      ...(steps.length > 0 ? [{ title: `\`${id}\` needs a manual step on AWS`, text: textOf(steps) }] : []),
    ];
  });
}

interface ChangedPart {
  readonly property: string;
  /** The written setting, as code. */
  readonly setting: string;
  readonly message: string;
}

/** The written properties that AWS lacks, and the written numbers for which it has another one. */
function changedPartsOf(component: Component, design: Architecture, changes: readonly DeployedChange[]): ChangedPart[] {
  const lacking = listUnsupportedOnAws(design, component);
  const numbers = changes.flatMap(({ component: { id, properties }, property, value }) => {
    const written = properties[property];
    if (id !== component.id || typeof written !== 'number' || typeof value !== 'number') return [];
    if (Math.abs(value - written) <= ROUNDING * written || lacking.some((each) => each.property === property)) return [];
    return changeTexts(design, [{ component, property, value }]).map(([, text]) => ({ property, message: `On AWS, it has ${text}.` }));
  });
  return [...lacking, ...numbers].flatMap(({ property, message }) => {
    const text = writtenAs(component, property)?.text;
    return text === undefined ? [] : { property, message, setting: `\`${property}${/^[\w.]+$/.test(text) ? `: ${text}` : ''}\`` };
  });
}
