import { LARGE_SCV, type Formula } from '../queue.js';
import { ROUGH } from '../waiting.js';

/** With an infinite variance of the service time, the mean wait is infinite when at most one server is spare. Most requests still have a finite wait. */
export const heavyTail: Formula = {
  source: 'Scheller-Wolf & Vesilo 2006',
  domain: [],
  applies: ({ scv }) => !Number.isFinite(scv),
  solve(of, solveQueue) {
    const most = solveQueue({ ...of, scv: LARGE_SCV });
    const meanWait = of.servers - Math.floor(of.rate * of.service) < 2 ? Infinity : most.meanWait;
    return { ...most, ...ROUGH, meanWait, method: `${most.method}: service times have infinite variance` };
  },
};
