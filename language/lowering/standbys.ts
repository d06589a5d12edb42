// Adds the standby regions of recovery plans, and checks the statements that name their components.
import { AstUtils } from 'langium';
import { isDeepEqual } from '../../src/base/index.js';
import { isKind, obstacleToStandby, standbyId, withStandbys, type Architecture, type OverridesOf } from '../../src/model/index.js';
import {
  isComponent,
  isConnection,
  isEnvironment,
  isOmission,
  isOverride,
  isPath,
  isProperty,
  isTransaction,
  type Path,
} from '../generated/ast.js';
import { PLAN_KIND } from '../references/standbys.js';
import type { Components } from './components.js';
import type { LoweringContext } from './lowering-context.js';
import { withoutAbsent } from './omissions/omit.js';
import { targetOf } from './targets.js';

/** The properties that the plan sets for a derived component. */
const FIXED = ['in', 'system', 'follows'];
/** The properties of a name that can point to a derived component. */
const RECORDS = ['secondary', 'targets'];

export function lowerStandbys(written: Architecture, context: LoweringContext, components: Components): Architecture {
  const design = withStandbys(written, overridesIn(components));
  const copies = new Map(design.components.filter(({ standby }) => standby).map((each) => [each.id, each]));
  components.addDerived(copies.values());
  const absent = new Map<string, Path>();
  for (const [path, { region, original }] of components.standbyPaths) {
    const id = standbyId(region, original);
    const misuse = misuseOf(path);
    if (misuse !== null) context.report.error('wrong-target', `\`${id}\` is derived from \`${original}\`, ${misuse}`, path);
    else if (copies.has(id)) checkUse(path, context, components);
    // An environment can change the strategy, or leave out the plan or the original.
    else if (context.variant.environment !== undefined && !AstUtils.hasContainerOfType(path, isEnvironment)) absent.set(id, path);
    else context.report.error('unknown-name', `There is no \`${id}\`: ${whyAbsent(original, region, written)}`, path);
  }
  return absent.size > 0 ? withoutAbsent(design, absent, context, components) : design;
}

function overridesIn(components: Components): OverridesOf {
  return (original, region) => {
    const values = components.inStandby(original.id, region);
    if (!values) return null;
    // An engine, a workload and the property of a composite change other values too.
    const implied = Object.keys(values.properties).filter(
      (name) => !isDeepEqual(values.properties[name], components.valueOf(original.id, name)),
    );
    return { values, names: [...new Set([...components.overrides.namesOf(standbyId(region, original.id)), ...implied])] };
  };
}

/** The end of the error for a statement that cannot name a derived component. Null for one that can. */
function misuseOf(path: Path): string | null {
  if (AstUtils.hasContainerOfType(path, (node) => isConnection(node) || isTransaction(node)))
    return 'with its calls: write only those of the primary region';
  if (AstUtils.hasContainerOfType(path, isOmission)) return 'and cannot be left out alone: leave out the recovery plan';
  const property = AstUtils.getContainerOfType(path, isProperty);
  const name = property?.declaration?.$refText ?? '';
  return property && property.$container.$type !== 'View' && !RECORDS.includes(name) ? `and \`${name}\` cannot name it` : null;
}

function checkUse({ $container: use }: Path, context: LoweringContext, components: Components): void {
  // The number of parts is known only now.
  if (isPath(use) && !isComponent(use.target?.ref)) targetOf(use, context, components);
  for (const setting of isOverride(use) ? [...use.properties, ...use.removals] : []) {
    const name = setting.declaration?.$refText ?? '';
    if (FIXED.includes(name)) context.report.error('wrong-target', `The recovery plan sets \`${name}\` of a derived component`, setting);
  }
}

function whyAbsent(original: string, region: string, design: Architecture): string {
  const plan = design.components.find((each) => isKind(each, PLAN_KIND) && each.properties.secondary === region);
  if (!plan) return `no recovery plan has \`${region}\` as its \`secondary\``;
  const obstacle = obstacleToStandby(plan, design);
  if (obstacle !== null) return `\`${plan.id}\` derives no standby. ${obstacle.slice(0, -1)}`;
  return `\`${original}\` is outside of the primary region, is shared by both regions, or has a written replica in \`${region}\``;
}
