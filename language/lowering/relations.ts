import { withImpliedRelations, type Architecture } from '../../src/model/index.js';
import { MAX_CALLS } from './call-tree.js';
import type { Components } from './components.js';
import type { LoweringContext } from './lowering-context.js';
import { withoutOmitted } from './omissions/omit.js';

/**
 * Adds the calls that properties imply, and then leaves out what the environment omits. A target repeats the steps of the written one, so
 * the other order would lose them with that one.
 */
export function withRelations(written: Architecture, context: LoweringContext, components: Components): Architecture {
  return withoutOmitted(written, context, components, (absent) => {
    const { design, oversized } = withImpliedRelations(written, absent, MAX_CALLS);
    for (const { name, nameSource } of oversized)
      context.report.error(
        'too-many',
        `The targets in the flow \`${name}\` add more than ${MAX_CALLS} calls, because each repeats all calls behind it. Write equal targets as the \`replicas\` of one component`,
        nameSource,
      );
    return design;
  });
}
