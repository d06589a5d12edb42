// Gives the series of a source the names of a design.
import { routeOf, type Architecture, type Flow } from '../../../model/index.js';
import type { Match, Unmatched } from '../calibration.js';
import type { Figure, Measurements, Period, Series } from '../measurements.js';
import { matchComponent } from './components.js';
import { isIgnored } from './ignored.js';
import { joined, joinedIntervals, meanRate, shareOf, sumOf } from './periods.js';
import { hasNameOf, matchRoute, measuredRoute, routeAdvice, routeText } from './routes.js';

export type MatchedSeries = Pick<Series, 'periods' | 'hourlyRates' | 'intervals'>;

export interface MatchedSource {
  readonly measurements: Measurements;
  readonly flows: ReadonlyMap<string, MatchedSeries>;
  readonly components: ReadonlyMap<string, MatchedSeries>;
  /** The series of single operations, such as the reads of a database. */
  readonly operations: readonly { readonly id: string; readonly operation: string; readonly periods: readonly Period[] }[];
  /** All requests, without those of ignored routes. */
  readonly total: MatchedSeries | null;
  /** The series that the user has left out. */
  readonly ignored: readonly Series[];
  /** The share of the requests that match no flow. */
  readonly strayShare: Figure;
  /** True when the series of components contain requests that the design does not send: those of ignored routes, or many without a flow. */
  readonly hasOtherLoad: boolean;
  /** The calls of components of the design. `to` is null for a callee that it does not have. */
  readonly calls: readonly {
    readonly from: string;
    readonly to: string | null;
    readonly callee: string;
    readonly periods: readonly Period[];
  }[];
  readonly matches: readonly Match[];
  readonly unmatched: readonly Unmatched[];
}

/** Routes without a flow may have this share of the requests, such as those of crawlers. */
export const FEW_STRAYS = 0.05;

const NONE: Figure = { value: 0, noise: 0 };

/** `ignored` has routes and names whose measurements are left out. */
export function matchSource(measurements: Measurements, architecture: Architecture, ignored: readonly string[]): MatchedSource {
  const series = measurements.series.filter((each) => !isIgnored(each, ignored));
  const routes = matchRoutes(series, architecture.flows);
  const components = matchComponents(series, architecture);
  const total = series.find(({ subject }) => subject.type === 'total');
  const hasIgnoredRoute = measurements.series.some((each) => each.subject.type === 'route' && !series.includes(each));
  const kept = series.filter(({ subject }) => subject.type === 'route');
  const { source } = measurements;
  return {
    measurements,
    flows: routes.flows,
    components: components.components,
    operations: components.operations,
    total: total && !hasIgnoredRoute ? total : kept.length > 0 ? joinedSeries(kept) : null,
    ignored: measurements.series.filter((each) => !series.includes(each)),
    strayShare: routes.strayShare,
    hasOtherLoad: hasIgnoredRoute || (routes.flows.size > 0 && routes.strayShare.value > FEW_STRAYS),
    calls: components.calls,
    matches: [...routes.matches, ...components.matches].map((each) => ({ source, ...each })),
    unmatched: [...routes.unmatched, ...components.unmatched].map((each) => ({ source, ...each })),
  };
}

interface Listed {
  readonly matches: readonly Omit<Match, 'source'>[];
  readonly unmatched: readonly Omit<Unmatched, 'source'>[];
}

function matchRoutes(series: readonly Series[], flows: readonly Flow[]): Pick<MatchedSource, 'flows' | 'strayShare'> & Listed {
  const measured = series.flatMap((each) => {
    if (each.subject.type !== 'route') return [];
    const route = measuredRoute(each.subject);
    return { series: each, route, rate: meanRate(each.periods) };
  });
  // A flow without `route` takes no other series beside one with exactly its name.
  const claimed = flows.filter((flow) => !routeOf(flow) && measured.some(({ route }) => hasNameOf(flow, route)));
  const routes = measured.map((each) => {
    const open = flows.filter((flow) => !claimed.includes(flow) || hasNameOf(flow, each.route));
    return { ...each, match: matchRoute(each.route, open) };
  });
  const found = routes.flatMap(({ match, ...rest }) => (match.flow ? { ...rest, ...match } : []));
  const stray = routes.flatMap(({ match, ...rest }) => (match.flow ? [] : { ...rest, ...match }));
  const [only] = flows;
  // The only flow of a design takes all requests, unless its `route` or its name selects some.
  if (only && flows.length === 1 && !routeOf(only) && (claimed.length === 0 || stray.length === 0))
    return {
      flows: new Map(),
      strayShare: NONE,
      matches: routes.map(({ route }) => ({ measured: routeText(route), type: 'flow', name: only.name, by: 'only flow' })),
      unmatched: [],
    };
  const all = routes.reduce((sum, { rate }) => sum + (rate?.value ?? 0), 0);
  const rateOf = (own: readonly { readonly rate: Figure | undefined }[]): Figure => sumOf(own.flatMap(({ rate }) => rate ?? []));
  const free = flows.filter((flow) => found.every((each) => each.flow !== flow));
  return {
    flows: new Map(
      [...Map.groupBy(found, ({ flow }) => flow.name)].map(([name, own]) => [name, joinedSeries(own.map((each) => each.series))]),
    ),
    strayShare: all > 0 && stray.length > 0 ? shareOf(rateOf(stray), rateOf(found)) : NONE,
    matches: found.map(({ route, flow, by }) => ({ measured: routeText(route), type: 'flow', name: flow.name, by })),
    unmatched: stray
      .map(({ route, rate, rivals }) => ({
        type: 'route' as const,
        name: routeText(route),
        share: rate && all > 0 ? rate.value / all : null,
        advice: routeAdvice(route, free, rivals),
      }))
      .sort((a, b) => (b.share ?? 0) - (a.share ?? 0)),
  };
}

function matchComponents(
  series: readonly Series[],
  architecture: Architecture,
): Pick<MatchedSource, 'components' | 'operations' | 'calls'> & Listed {
  const matches = new Map<string, Listed['matches'][number]>();
  const unmatched = new Map<string, Listed['unmatched'][number]>();
  const idOf = (subject: { readonly name?: string; readonly software?: string }): string | null => {
    const measured = subject.name ?? subject.software ?? '';
    const match = matchComponent(subject, architecture);
    if (match.component) matches.set(measured, { measured, type: 'component', name: match.component.id, by: match.by });
    else unmatched.set(measured, { type: 'component', name: measured, share: null, advice: match.advice });
    return match.component?.id ?? null;
  };
  const own = series.flatMap((each) => {
    const id = each.subject.type === 'component' ? idOf(each.subject) : null;
    return id === null ? [] : { id, series: each, isWhole: !('operation' in each.subject) };
  });
  const calls = series.flatMap(({ subject, periods }) => {
    if (subject.type !== 'call') return [];
    const [from, to] = [idOf({ name: subject.from }), idOf({ name: subject.to })];
    return from === null || from === to ? [] : { from, to, callee: subject.to, periods };
  });
  const components = [...Map.groupBy(own, ({ id }) => id)].map(([id, parts]) => {
    // The series of a whole component already contains those of its operations.
    const whole = parts.filter(({ isWhole }) => isWhole);
    return [id, joinedSeries((whole.length > 0 ? whole : parts).map((each) => each.series))] as const;
  });
  const operations = own.flatMap(({ id, series: { subject, periods } }) =>
    subject.type === 'component' && subject.operation !== undefined ? { id, operation: subject.operation, periods } : [],
  );
  return { components: new Map(components), operations, calls, matches: [...matches.values()], unmatched: [...unmatched.values()] };
}

export function joinedSeries(series: readonly MatchedSeries[]): MatchedSeries {
  const periods: readonly Period[] = joined(series.map((each) => each.periods));
  const intervals = joinedIntervals(series.map((each) => each.intervals ?? []));
  const hours = series.map(({ hourlyRates }) => hourlyRates);
  const [first] = hours;
  if (!first || hours.includes(undefined)) return { periods, intervals };
  return { periods, intervals, hourlyRates: first.map((_, hour) => hours.reduce((sum, rates) => sum + (rates?.[hour] ?? 0), 0)) };
}
