// The size of a design on one machine.
import { shrunkDesign } from '../../../../analysis/probe/index.js';
import { sumBy } from '../../../../base/index.js';
import { scalingRangeOf } from '../../../../catalogue/contracts/deployment/scaling.js';
import { withProperty } from '../../../../catalogue/contracts/fitted-values.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import type { Architecture, Component } from '../../../../model/index.js';
import type { Notes } from '../../output/notes.js';
import { isApplication } from '../../programs/software.js';
import { explaining, omitting } from '../../../../catalogue/plan-parts/note.js';

/** The replicas of all programs that fit into the memory of a laptop. */
const MAX_PROCESSES = 48;
/** The replicas of each program in a design with more. */
const FEW_REPLICAS = 3;

function replicasOf(component: Component | null): number {
  return component && isApplication(component) ? Number(component.properties.replicas) : 0;
}

function fits({ components }: Architecture): boolean {
  return sumBy(components, replicasOf) <= MAX_PROCESSES || components.every((each) => replicasOf(each) <= FEW_REPLICAS);
}

/** The design whose programs run. Each difference in their number that the factor does not explain gets a note. */
export function onOneMachine(design: Architecture, shrink: number, note: Notes['note']): Architecture {
  const small = shrunkDesign(design, shrink);
  if (shrink > 1)
    note(design.name, `Its load and its machines are divided by ${shrink}. Export the load test with \`--shrink ${shrink}\` too.`);
  for (const { id } of design.components.filter((each) => isApplication(each) && scalingRangeOf(each)))
    note(
      id,
      omitting(
        explaining(
          ['scaling'],
          `It does not scale here: the number of its replicas stays ${replicasOf(componentAt(small, id))}. Raise \`replicas\` for more.`,
        ),
      ),
    );
  if (fits(small)) return small;
  const factors = [1, 10, 100, 1000, 10_000].flatMap((power) => [2 * power, 5 * power, 10 * power]);
  const needed = factors.find((factor) => factor > shrink && fits(shrunkDesign(design, factor)));
  const advice = needed === undefined ? '' : ` With \`--shrink ${needed}\`, the load and the machines fit together.`;
  const components = small.components.map((component) => {
    if (replicasOf(component) <= FEW_REPLICAS) return component;
    note(
      component.id,
      omitting(`It has ${FEW_REPLICAS} replicas here instead of ${replicasOf(component)}, under the same load.${advice}`),
      'action',
    );
    return withProperty(component, 'replicas', FEW_REPLICAS);
  });
  return { ...small, components };
}
