// Latencies give the sum of the times of each route, and a utilisation gives the sum of those of each component. These beliefs divide the
// sums where the measurements do not.
import { sum } from '../../../../base/index.js';
import { isTime, type Candidate } from '../candidates.js';
import { ENDPOINT_SCV } from '../endpoints.js';
import { shiftOf } from '../least-squares.js';
import { positionOf, type Beliefs, type Point } from '../objective.js';
import { DEVIATIONS } from '../score.js';
import type { Tie } from '../search.js';
import type { Visit } from './visits.js';

/** The standard deviations of logarithms: of the ratio of a query and of a new wait to their endpoint, among routes, and of a variance. */
const QUERY = 0.5;
const WAIT = 0.2;
const VARIANCE = 1.5;

const average = (values: readonly number[]): number => sum(values) / values.length;

/** The times of each component, and its waits. */
export function timeGroups(candidates: readonly Candidate[]): Candidate[][] {
  return [...Map.groupBy(candidates.filter(isTime), ({ component, name }) => `${component} ${name}`).values()];
}

/** The values of a group with their endpoints, if these differ. */
export function tiesOf(group: readonly Candidate[], visits: readonly Visit[]): Tie[] {
  const pairs = group.flatMap((own) => {
    const endpoint = endpointOf(own, visits);
    return endpoint ? { own, endpoint } : [];
  });
  return new Set(pairs.map(({ endpoint }) => endpoint)).size > 1 ? pairs : [];
}

/** The beliefs about the values of a point. The queries and the new waits of a component change in proportion to their endpoints. */
export function beliefsAbout(start: Point, visits: readonly Visit[]): Beliefs {
  const groups = timeGroups([...start.keys()]).map((group) => ({ group, pairs: tiesOf(group, visits) }));
  const variances = [...start.keys()].filter(({ name }) => name === 'scv');
  return (point) => [
    ...groups.flatMap(({ group, pairs }) => {
      const ratios = pairs.map(
        ({ own, endpoint }) => (shiftOf(point, own) - shiftOf(point, endpoint)) / (own.name === 'wait' ? WAIT : QUERY),
      );
      const usual = average(ratios);
      const change = average(group.map((each) => (each.designed > 0 ? shiftOf(point, each) / DEVIATIONS.guess : 0)));
      return [change, ...ratios.map((ratio) => ratio - usual)];
    }),
    ...variances.map((each) => (positionOf(point, each) - Math.log(ENDPOINT_SCV)) / VARIANCE),
  ];
}

/** The time of the endpoint that most often has a new wait, or calls a time. */
function endpointOf(candidate: Candidate, visits: readonly Visit[]): Candidate | undefined {
  const [visit] = visits
    .filter(({ time, wait }) => time.candidate === candidate || wait.candidate === candidate)
    .sort((a, b) => b.rate - a.rate);
  if (candidate.name === 'wait') return candidate.designed > 0 ? undefined : visit?.time.candidate;
  return visits.find(({ row }) => row === visit?.row.parent)?.time.candidate;
}
