export type { SiteMeasure } from './site-measure.js';
export { solve, solveSites } from './solve.js';
