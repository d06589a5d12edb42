// Chooses the routes that get a flow of their own.
import { sum } from '../../../base/index.js';
import type { Component, Route } from '../system.js';
import { meanOf, percentile } from './times.js';
import type { Visit } from './visits.js';

/** The usual number of routes with their own flow. There are more, up to a limit, until they have this share of the requests. */
const USUAL = 10;
const MOST = 30;
const COVERED = 0.95;
/** A static file counts as a route with this many traces, this share of all, and a latency that differs by this share. */
const FEWEST = 10;
const FREQUENT = 0.01;
const FAR = 0.2;
const STATIC_FILE = /^(?:(?:GET|HEAD) )?\/.*\.(?:css|m?js|map|png|jpe?g|gif|svg|ico|webp|avif|woff2?|ttf|eot)$/i;

export interface Request extends Pick<Route, 'title' | 'sender'> {
  readonly entry: Component;
  readonly visit: Visit;
  /** The number of requests for which its trace stands. */
  readonly weight: number;
}

/** The requests of each flow, the most frequent first. A route counts by its largest share: of the requests, the time or the failures. */
export function mainRoutes(requests: readonly Request[]): Request[][] {
  const routes = grouped(withStaticFiles(requests));
  const shareOf = (amount: (visit: Visit) => number): ((some: readonly Request[]) => number) => {
    const total = (some: readonly Request[]): number => sum(some.map(({ visit, weight }) => weight * amount(visit)));
    const all = total(requests) || 1;
    return (some) => total(some) / all;
  };
  const traffic = shareOf(() => 1);
  const shares = [traffic, shareOf(({ latency }) => latency), shareOf(({ failed }) => Number(failed))];
  const ranked = routes.map((own) => ({ own, rank: Math.max(...shares.map((share) => share(own))) })).sort((a, b) => b.rank - a.rank);
  const kept: Request[][] = [];
  let covered = 0;
  for (const { own } of ranked.slice(0, MOST)) {
    if (kept.length >= USUAL && covered >= COVERED) break;
    kept.push(own);
    covered += traffic(own);
  }
  const rest = ranked.slice(kept.length).flatMap(({ own }) => own);
  const others = grouped(rest, () => '').map((own) =>
    own.every(({ title }) => title === own[0]?.title) ? own : own.map((each) => ({ ...each, title: `Other routes of ${each.entry.name}` })),
  );
  return [...kept.sort((a, b) => traffic(b) - traffic(a)), ...others];
}

/** Gives the static files one title, except for frequent ones whose latency is far from that of the usual file. */
function withStaticFiles(requests: readonly Request[]): Request[] {
  const files = grouped(requests.filter(({ title }) => STATIC_FILE.test(title))).map((own) => ({
    own,
    mean: meanOf(own.map(({ visit }) => visit.latency)),
  }));
  const usual = percentile(
    files.flatMap(({ own, mean }) => own.map(() => mean)),
    0.5,
  );
  const frequent = Math.max(FEWEST, FREQUENT * requests.length);
  const joined = new Set(files.flatMap(({ own, mean }) => (own.length >= frequent && Math.abs(mean - usual) > FAR * mean ? [] : own)));
  return requests.map((each) => (joined.has(each) ? { ...each, title: 'Static files' } : each));
}

/** The pattern of one route, or of several with the same method and first segment. */
export function patternOf(titles: readonly string[]): string | undefined {
  const [first = ''] = titles;
  const start = /^\w+ \/[^/]+\//.exec(first)?.[0] ?? '';
  const common = titles.every((each) => each.startsWith(start)) ? `${start}*` : '';
  const pattern = (titles.every((each) => each === first) ? first : common).replace(/\{(\w+)\}/g, ':$1');
  return /^[A-Z]+ \/[\w/:.-]{0,70}(?:\/\*)?$/.test(pattern) ? pattern : undefined;
}

function grouped(requests: readonly Request[], titleOf = ({ title }: Request): string => title): Request[][] {
  return [...Map.groupBy(requests, ({ entry }) => entry).values()].flatMap((own) => [
    ...Map.groupBy(own, (each) => `${each.sender} ${titleOf(each)}`).values(),
  ]);
}
