// A step that a flow needs, and that no file can take. It is named before the flows that no step repairs, and blocks no export.
import { shortList } from '../../../../base/index.js';
import { callsIn } from '../../../../catalogue/contracts/call-graph.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { Architecture, Flow } from '../../../../model/index.js';
import type { Consequence } from './consequence.js';

export function requiredSteps(design: Architecture, warnings: readonly PlanNote[]): Consequence[] {
  return warnings
    .filter(({ warning }) => warning === 'step')
    .map(({ component, message, harm = 'outage', via }) => {
      const passes = (flow: Flow, id: string): boolean => callsIn(flow).some(({ from, to }) => from === id || to === id);
      const flows = design.flows.filter((flow) => passes(flow, component) && (via?.some((id) => passes(flow, id)) ?? true));
      const names = shortList(flows.map(({ name }) => `\`${name}\``));
      const [subject, verb] = flows.length > 1 ? ['flows', 'do'] : ['flow', 'does'];
      const effect = `the ${subject} ${names} ${harm === 'exposure' ? 'can fail or run unprotected' : `${verb} not run`}`;
      return {
        about: 'flow',
        harm,
        message: `\`${component}\` needs a manual step${flows.length > 0 ? `, or ${effect}` : ''}: ${message}`,
        restates: [{ component, message }],
        isBlocking: false,
      };
    });
}
