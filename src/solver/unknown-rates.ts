// An ignored feature also changes how many requests go on behind it, and how many requests its waiting users send.
import { children, type Network, type Step } from '../network/index.js';
import type { IgnoredGuards } from './ignored-guards.js';

/** The ignored feature that the rate of a part depends on, by index. */
export type UnknownRates = Readonly<Record<'stations' | 'owners' | 'stores', Map<number, string>>>;

export function unknownRates({ flows, sources }: Network, ignored: IgnoredGuards): UnknownRates {
  const found: UnknownRates = { stations: new Map(), owners: new Map(), stores: new Map() };
  const mark = (step: Step, feature: string): void => {
    if (step.do === 'serve') found.stations.set(step.station, feature);
    else if (step.do === 'call') found.owners.set(step.owner, feature);
    else if (step.do === 'lookup') found.stores.set(step.store, feature);
    for (const child of children(step)) mark(child, feature);
  };
  const search = (step: Step): void => {
    if (!ignored.affects(step)) return;
    const failing = step.do === 'call' && step.onFailure ? ignored.mainFeature(step) : null;
    if (step.do === 'call' && step.onFailure && failing !== null) mark(step.onFailure, failing);
    let before: string | null = null;
    for (const child of children(step))
      if (before !== null) mark(child, before);
      else {
        search(child);
        if (step.do === 'sequence') before = ignored.mainFeature(child);
      }
  };
  flows.forEach(({ body }, flow) => {
    const feature = ignored.mainFeature(body);
    if (feature === null) return;
    if (sources.some(({ load, mix }) => load.type === 'closed' && mix.some((part) => part.flow === flow))) mark(body, feature);
    else search(body);
  });
  return found;
}
