export { Downtimes } from './availability/downtime.js';
export { failsRarely, withDowntime } from './availability/measures.js';
export { reentersPool } from './rates/program.js';
export type { SiteMeasure } from './site-measure.js';
export { withScaledReplicas } from './stations/scaling.js';
export { solve, solveSites } from './solve.js';
export { demandedLoad, type DemandedLoad } from './demand/demanded-load.js';
