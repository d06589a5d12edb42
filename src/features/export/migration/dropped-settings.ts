// Finds the settings of an old folder that an export to AWS drops. The tables have one row for each setting.
import type { Tool } from '../../../catalogue/aws-plan/tool.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import type { Architecture } from '../../../model/index.js';
import type { MigratePart, MigrationStep } from './contract.js';
import { EDGE_ROWS } from './edge-rows.js';
import { MACHINE_ROWS } from './machine-rows.js';
import type { OldFolder } from './old-folder.js';
import { PROGRAM_ROWS } from './program-rows.js';
import type { Row } from './row.js';

const ROWS = [...EDGE_ROWS, ...PROGRAM_ROWS, ...MACHINE_ROWS];

export const dropSettings: MigratePart = (old, kept, { design, target }) => ({
  kept,
  review: ({ plan }) => {
    if (!plan) return [];
    const tool = target === 'cdk' ? 'cdk' : 'terraform';
    const steps = [...ROWS.flatMap((row) => reviewRow(row, old, { design, plan, tool })), ...reviewGateways(old, plan)];
    // A component can have the same setting in several regions, or for several callees.
    return [...new Map(steps.map((step) => [`${step.component} ${step.message}`, step])).values()];
  },
});

function reviewRow(row: Row, old: OldFolder, { design, plan, tool }: { design: Architecture; plan: Plan; tool: Tool }): MigrationStep[] {
  const { components, unbuilt = [], behaviour = [], extras = [], sizes = [], contract = [] } = old.kept;
  return row.select(plan).flatMap(({ origin, review }) => {
    const previous = components.find(({ key }) => key === origin.key);
    const component = componentAt(design, origin.component);
    if (!previous || !component || unbuilt.includes(origin.key)) return [];
    const start = `${origin.key}.${row.setting}=`;
    const listed = behaviour.find((entry) => entry.startsWith(start))?.slice(start.length);
    const isListed = listed !== undefined || [...extras, ...sizes, ...contract].includes(`${origin.key}=${row.setting}`);
    if (!isListed && !row.isImplied(old, tool)) return [];
    return review({ old, previous, component, design, plan, listed }).map((dropped) => ({ component: component.id, ...dropped }));
  });
}

/** 0.1 built NAT gateways in every region. A region can lack a component, so it has no row. */
function reviewGateways({ kept: { extras, components, home, hasGivenVpc, system } }: OldFolder, { name, regions }: Plan): MigrationStep[] {
  if (hasGivenVpc || system !== undefined) return [];
  const hadGateways = (key: string): boolean =>
    extras?.includes(`${key}=nat`) ?? (key === home || components.some((each) => each.key === key));
  const message =
    'Its NAT gateways and their addresses are deleted, because no program of the design needs them. Check that none of your own does.';
  return regions.flatMap(({ key, origin, hasNat }) =>
    !hasNat && hadGateways(key) ? { component: origin?.component ?? name, message, needsConsent: true } : [],
  );
}
