import type { Elk } from '../../features/diagram/index.js';

let engine: Promise<Elk> | undefined;

/** Loads the engine for the first layout that is not stored. */
export const LAYOUT_ENGINE: Elk = {
  layout: async (graph) => {
    engine ??= import('../../features/diagram/layout/elk-in-process.js').then(({ elkInProcess }) => elkInProcess());
    return (await engine).layout(graph);
  },
};
