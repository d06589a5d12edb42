import type { SteadyState } from '../rates/steady-state.js';
import { mayRepeatWork } from '../stations/logs.js';
import { atStep, type Finding } from './finding.js';

/** Consumers that can miss the deadline of an acknowledgement. Their messages are then processed again, which adds load. */
export function redelivery(state: SteadyState): Finding[] {
  return (state.network.logs ?? []).flatMap(({ owner }, log) =>
    state.consumers
      .groupsOf(log)
      .flatMap((group) => (mayRepeatWork(state, group) ? group.deliveries.map(({ body }) => atStep(body, 'redelivery', owner)) : [])),
  );
}
