// The numbers of requests in series.
import { sumBy } from '../../base/index.js';
import type { Series } from './measurements.js';

/** The series that have each request once: the total, or else the whole components, or else the routes. */
export function topSeries(series: readonly Series[]): Series[] {
  const ofType = (type: string): Series[] => series.filter(({ subject }) => subject.type === type && !('operation' in subject));
  return ['total', 'component', 'route'].map(ofType).find(({ length }) => length > 0) ?? [];
}

/** The requests in one period, or in all. */
export function requestsIn(series: readonly Pick<Series, 'periods'>[], index?: number): number {
  return sumBy(series, ({ periods }) => sumBy(index === undefined ? periods : [periods[index]], (period) => period?.requests ?? 0));
}
