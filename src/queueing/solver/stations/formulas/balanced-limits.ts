import { finiteQueue } from '../erlang.js';
import { isBalanced, oneOf, utilisationOf, type Formula } from '../queue.js';
import { limitedWaits, ROUGH } from '../waiting.js';
import { withLimit } from './tijms.js';

/** Utilisation above which the waits without a limit say too little about balanced queues with one. */
const MAX_UTILISATION = 0.9;

/** Limited queues behind a balancer fill together. One of them represents all, and under heavy load they lose as much as a shared queue. */
export const balancedLimits: Formula = {
  source: 'Foschini & Salz 1978',
  domain: [
    { scv: 4, arrivals: 4 },
    { scv: 1, arrivals: 8 },
  ],
  applies: (of) => isBalanced(of) && of.places !== null,
  solve(of, solveQueue) {
    const each = utilisationOf(of) < MAX_UTILISATION ? withLimit(solveQueue({ ...of, places: null }), oneOf(of)) : null;
    if (each) return { ...each, ...ROUGH };
    const { rate, service, queues, servers } = of;
    const [places, ratio] = [of.places ?? 0, utilisationOf(of)];
    const { loss, probability } = finiteQueue(rate, service, queues * servers, queues * places);
    // Each place in the own queue stands for one place in every queue.
    const waits = limitedWaits({ probability, growth: queues * Math.log(ratio), drain: service / servers, places });
    return { loss, ...waits, ...ROUGH, method: `M/M/c/K over ${queues} balanced queues` };
  },
};
