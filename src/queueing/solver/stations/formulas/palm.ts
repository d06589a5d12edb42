import { interarrivalTime } from '../../../network/index.js';
import { isNearPoisson, type Formula, type Queue } from '../queue.js';
import { renewalLoss } from '../renewal.js';
import { exponentialWaits, ROUGH } from '../waiting.js';

/** GI/G/c/c, as GI/M/c/c with the same peakedness. */
export const palm: Formula = {
  source: 'Takács 1962',
  domain: [{ scv: 4, arrivals: Infinity }],
  applies: (of) => of.places === 0 && !isNearPoisson(of),
  solve: (of) => ({ ...exponentialWaits(0, 0), ...ROUGH, loss: palmLoss(of), method: 'GI/M/c/c (Palm)' }),
};

/** The more even the services are, the more of the variation of the arrivals shows in the number of busy servers. */
export function palmLoss({
  rate,
  service,
  servers,
  scv,
  arrivals,
}: Pick<Queue, 'rate' | 'service' | 'servers' | 'scv' | 'arrivals'>): number {
  const seen = Math.max(0, 1 + ((arrivals - 1) * 2) / (1 + Math.min(2, scv)));
  return renewalLoss(interarrivalTime({ type: 'bursty', scv: seen }), 1 / rate, service, servers);
}
