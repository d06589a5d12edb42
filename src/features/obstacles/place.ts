import { callsIn } from '../../catalogue/contracts/call-graph.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import type { Architecture, Expectation, Span } from '../../model/index.js';
import type { ConsequenceCause } from '../export/judgement/differences/consequence-cause.js';
import type { ExportObstacle } from './obstacle.js';

/** The text that an obstacle is about. Null for one of the whole design. */
export function obstaclePlace({ causes: [cause] }: Pick<ExportObstacle, 'causes'>, design: Architecture): Span | null {
  const written = (id: string | undefined, property?: string): Span | null => {
    const component = componentAt(design, id ?? '');
    return component?.written.find(({ name }) => name === property)?.source ?? component?.nameSource ?? null;
  };
  if (!cause) return null;
  switch (cause.type) {
    case 'cost':
      return null;
    case 'call':
      return (
        design.flows.flatMap(callsIn).find(({ from, to }) => to === cause.to && cause.callers.includes(from))?.source ?? written(cause.from)
      );
    case 'protection':
      return written(cause.components[0], cause.property);
    case 'warning':
      return written(cause.note.component, cause.note.cause?.type === 'setting' ? cause.note.cause.property : undefined);
    case 'verdict':
      return expectationOfCause(cause, design)?.source ?? null;
    case 'lost requests':
      return design.flows.find(({ name }) => name === cause.flow)?.nameSource ?? null;
    default:
      return written(cause.component);
  }
}

export function expectationOfCause(
  { scenario, index }: Extract<ConsequenceCause, { type: 'verdict' }>,
  design: Architecture,
): Expectation | undefined {
  return (scenario === null ? design : design.scenarios.find(({ name }) => name === scenario))?.expectations[index];
}
