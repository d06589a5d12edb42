// Writes the notes that explain why metrics of a run have no value. A missing metric has its reason in `method`. Each reason gives one
// note, which lists the components, systems and flows that it affects.
import { memoiseByObject } from '../../../base/index.js';
import type { MetricValues, RunResults } from '../../../catalogue/contracts/metrics/results.js';

/** The reason for a null value of a metric that the standard library declares and no behaviour measures. */
export const NOT_MEASURED = 'not measured yet';

/** Maximum number of components and flows that a note lists. */
const MAX_SUBJECTS = 20;

/** The names of the missing metrics by their reason. Most components keep the same metrics object between two keystrokes. */
const missingByReason = memoiseByObject((metrics: MetricValues) => {
  const names = Object.keys(metrics).filter((name) => metrics[name]?.value === null && !metrics[name].unbounded);
  return [...Map.groupBy(names, (name) => metrics[name]?.method ?? '')].map(([reason, all]) => ({ reason, names: all }));
});

/** A note for each reason of missing metrics. */
export function missingMetricNotes(figures: Pick<RunResults, 'components' | 'systems' | 'flows' | 'whole'>): string[] {
  const subjects = new Map<string, { readonly named: string[]; count: number }>();
  const collect = (subject: string, metrics: MetricValues): void => {
    for (const { reason, names } of missingByReason(metrics)) {
      let found = subjects.get(reason);
      if (!found) subjects.set(reason, (found = { named: [], count: 0 }));
      if (found.count++ < MAX_SUBJECTS) found.named.push(`${subject} (${names.length > 4 ? `${names.length} metrics` : names.join(', ')})`);
    }
  };
  for (const [id, { metrics }] of Object.entries(figures.components)) collect(id, metrics);
  for (const [id, { metrics }] of Object.entries(figures.systems ?? {})) collect(id, metrics);
  for (const [name, metrics] of Object.entries(figures.flows)) collect(name, metrics);
  collect('the architecture', figures.whole);
  return [...subjects].map(([reason, { named, count }]) => {
    const names = [...named, ...(count > named.length ? [`and ${count - named.length} more`] : [])].join(', ');
    return reason === NOT_MEASURED ? `Not measured yet: ${names}` : `Not defined for ${names}: ${reason}`;
  });
}

/** The notes of some results, without those that their missing metrics give. */
export function notesWithoutMissingMetrics(results: RunResults): string[] {
  const aboutMissing = new Set(missingMetricNotes(results));
  return results.notes.filter((note) => !aboutMissing.has(note));
}
