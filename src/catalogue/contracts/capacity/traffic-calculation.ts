// Writes the traffic of a link or a network interface as a calculation: `857/s × 45KB + 343/s × 90KB`. Transfers of one size form a term.
// The rates are those from which the engines get the load of the station, so the two agree.
import { memoiseByObject, sumBy } from '../../../base/index.js';
import { isKind } from '../../../model/index.js';
import { childSteps, type CarriedData, type Network, type ProgramStep } from '../../../queueing/network/index.js';
import { callsByCallee, countedRowOf } from '../call-graph.js';
import { callSizeOriginOf } from '../call-size.js';
import { hitRatioOriginOf } from '../hit-ratio-inputs.js';
import { componentAt } from '../view.js';
import {
  boundsOfCalculation,
  calculatedValue,
  figureOf,
  figuresOfCalculation,
  plus,
  times,
  WRITTEN_ORIGIN,
  type Calculation,
  type CalculationFigure,
  type FigureOrigin,
} from './calculation.js';
import type { DesignUnderLoad } from './design-under-load.js';
import { writtenOrAssumed } from './property-origin.js';
import type { AssumedOrigin } from './resource-use.js';

/** A longer sum names one term less, and joins the others. */
const MAX_TERMS = 3;
const ROUNDING = 1e-9;

/** The transfers of one step of a flow. */
interface Transfers extends Pick<CalculationFigure, 'growsWith'> {
  readonly data: CarriedData;
  readonly rate: number;
  readonly sizeOrigin: FigureOrigin;
  /** The origin of the load of its flow. */
  readonly loadOrigin: FigureOrigin;
}

/** The bytes per second that a station is asked to carry. Null without any. */
export function trafficCalculationOf(station: number, design: DesignUnderLoad): Calculation | null {
  const all = [...(design.visits().carried.get(station) ?? [])].flatMap(([data, rate]) =>
    data.bytes > 0 ? transfersOf(data, rate, design) : [],
  );
  if (all.length === 0) return null;
  const ratios = guessedRatiosOf(all, design);
  const groups = Map.groupBy(all, ({ data, sizeOrigin, loadOrigin, growsWith }) =>
    JSON.stringify([data.bytes, sizeOrigin, loadOrigin, growsWith]),
  );
  const terms = [...groups.values()].flatMap((own) => termOf(own, ratios) ?? []).sort((a, b) => calculatedValue(b) - calculatedValue(a));
  return plus(...(terms.length > MAX_TERMS ? [...terms.slice(0, MAX_TERMS - 1), ...joined(terms.slice(MAX_TERMS - 1))] : terms));
}

function transfersOf(data: CarriedData, rate: number, design: DesignUnderLoad): Transfers {
  const { architecture } = design;
  const row = countedRowOf(data.counter, architecture);
  const source = row && componentAt(architecture, row.flow.origin);
  if (!row || !source) return { data, rate, sizeOrigin: WRITTEN_ORIGIN, loadOrigin: WRITTEN_ORIGIN, growsWith: 'load' };
  const guess = source.written.find(({ name, assumed }) => assumed && (name === 'rate' || name === 'count'));
  const loadOrigin = guess ? writtenOrAssumed(source, guess.name) : WRITTEN_ORIGIN;
  const transfers = { data, rate, sizeOrigin: callSizeOriginOf(row, data.bytes, architecture), loadOrigin };
  if (!isKind(source, 'schedule')) return { ...transfers, growsWith: 'load' };
  // The visits have the mean rate of a whole run. Its calls can reach this callee in a shorter time.
  const index = callsByCallee(architecture).get(row.call.to)?.indexOf(row) ?? -1;
  const [highest = 0, lasting = 0] = [design.callRates(), design.lastingRates()].map((rates) => rates[row.call.to]?.[index]);
  const mean = design.visits().calls.get(data.counter ?? -1) ?? highest;
  return highest > lasting * (1 + ROUNDING) ? { ...transfers, rate: rate * Math.max(1, highest / mean), growsWith: 'run' } : transfers;
}

function termOf(own: readonly Transfers[], ratios: readonly GuessedRatio[]): Calculation | null {
  const [first] = own;
  if (!first) return null;
  const { data, sizeOrigin, loadOrigin, growsWith } = first;
  const rate = sumBy(own, (each) => each.rate);
  return times(
    figureOf(rate, '1/s', {
      origin: loadOrigin.type === 'assumed' ? loadOrigin : rateOriginOf(own, rate, ratios),
      ...(growsWith && { growsWith }),
    }),
    figureOf(data.bytes, 'B', { origin: sizeOrigin }),
  );
}

/** One figure for the terms that grow alike. */
function joined(terms: readonly Calculation[]): CalculationFigure[] {
  return [...Map.groupBy(terms, (term) => figuresOfCalculation(term)[0]?.growsWith)].map(([growsWith, own]) => {
    const sum = plus(...own);
    const guess = figuresOfCalculation(sum).find(({ origin }) => origin.type === 'assumed')?.origin;
    const origin = guess?.type === 'assumed' ? { ...guess, range: boundsOfCalculation(sum) } : WRITTEN_ORIGIN;
    return figureOf(calculatedValue(sum), 'B/s', { label: 'others', origin, ...(growsWith && { growsWith }) });
  });
}

/** A guessed hit ratio, with the factors on the rate of a step at its two ends: without hits, and without misses. */
interface GuessedRatio {
  readonly origin: AssumedOrigin;
  /** The end at which the station has less traffic. */
  readonly lighter: (data: CarriedData) => number;
  readonly heavier: (data: CarriedData) => number;
}

function guessedRatiosOf(all: readonly Transfers[], design: DesignUnderLoad): GuessedRatio[] {
  const {
    architecture,
    compiled: { network },
  } = design;
  return [...lookupSidesIn(network)].flatMap(([store, { hit, miss }]) => {
    const cache = componentAt(architecture, network.stores[store]?.owner ?? '');
    const origin = cache && hitRatioOriginOf(cache, architecture);
    if (origin?.type !== 'assumed') return [];
    const onlyOn = (side: ReadonlySet<CarriedData>, share: number) => (data: CarriedData) =>
      hit.has(data) === miss.has(data) ? 1 : side.has(data) ? 1 / Math.max(ROUNDING, share) : 0;
    const [hits, misses] = [onlyOn(hit, design.hitRatio(store)), onlyOn(miss, 1 - design.hitRatio(store))];
    const areHitsLighter = sumBy(all, ({ data, rate }) => rate * data.bytes * (hits(data) - misses(data))) <= 0;
    return areHitsLighter ? { origin, lighter: hits, heavier: misses } : { origin, lighter: misses, heavier: hits };
  });
}

/**
 * A rate is a guess when a guessed hit ratio changes it. Hits and misses cannot both vanish, so the range goes down only to the rate at the
 * ratio with the least traffic.
 */
function rateOriginOf(own: readonly Transfers[], rate: number, ratios: readonly GuessedRatio[]): FigureOrigin {
  const changeAt = (end: GuessedRatio['lighter']): number => sumBy(own, (each) => each.rate * end(each.data)) - rate;
  const changes = ratios
    .map(({ origin, lighter, heavier }) => ({ origin, lighter: changeAt(lighter), heavier: changeAt(heavier) }))
    .filter(({ lighter, heavier }) => Math.max(Math.abs(lighter), Math.abs(heavier)) > ROUNDING * rate);
  const [first] = changes;
  if (!first) return WRITTEN_ORIGIN;
  const low = rate + sumBy(changes, ({ lighter }) => Math.min(0, lighter));
  const high = changes.reduce((most, { lighter, heavier }) => most * (1 + Math.max(0, lighter, heavier) / rate), rate);
  return { ...first.origin, range: [Math.max(0, low), high] };
}

/** The data that is sent after a hit and after a miss. */
type LookupSides = Readonly<Record<'hit' | 'miss', Set<CarriedData>>>;

/** By the index of the store. */
const lookupSidesIn = memoiseByObject(({ flows }: Network): ReadonlyMap<number, LookupSides> => {
  const found = new Map<number, LookupSides>();
  const carriedIn = memoiseByObject((step: ProgramStep): ReadonlySet<CarriedData> => {
    if (step.do === 'lookup') {
      const sides = found.get(step.store) ?? { hit: new Set(), miss: new Set() };
      found.set(step.store, sides);
      for (const side of ['hit', 'miss'] as const) for (const data of carriedIn(step[side])) sides[side].add(data);
    }
    return new Set(step.do === 'serve' && step.carries ? [step.carries] : childSteps(step).flatMap((each) => [...carriedIn(each)]));
  });
  for (const { body } of flows) carriedIn(body);
  return found;
});
