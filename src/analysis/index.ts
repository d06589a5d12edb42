// The entry points of the analysis. A caller that only solves imports `solve.js`, which does not load the simulator.
export { networkOf, solveArchitecture } from './solve.js';
export {
  simulateArchitecture,
  simulateArchitectureShare,
  simulateArchitectureShared,
  type OnProgress,
  type SimulationPart,
  type SimulationSettings,
  type SimulationShare,
} from './simulate.js';
export { plannedEvents, verdictsOf, type VerdictOptions } from './verdict/index.js';
export { simulateUntilCertain } from './verdict/until-certain.js';
export { verdictsAfterRun } from './verdict/full-run.js';
export { verdictKey } from './verdict/key.js';
export { wantsSimulation, type SimulationMode } from './verdict/wanted.js';
export { confirmationOf } from '../catalogue/contracts/scenarios/confirmation.js';
