export { cancellable } from './cancellation.js';
export type { SimulationOptions } from './options.js';
export type { FlowProgress as SoFar } from './statistics/so-far.js';
export { longestPeriod, plan as planOf, type Plan } from './plan.js';
export { simulate, simulateShare, simulateShared, Simulation, startSimulation, type Helper, type Part, type Share } from './simulation.js';
export { FILL_EVENTS, initialEntries } from './program/fill-work.js';
export { shortcutsOf } from './shortcuts/ladder.js';
export { errorMeasurements } from './statistics/measure.js';
