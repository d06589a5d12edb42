// Finds code that diagnoses a run beside src/analysis/diagnosis. It goes by names.
import type { ProjectSource } from './project-sources.js';

const OWNERS = ['src/analysis/diagnosis/', 'src/queueing/'];

/** The code that says why a run has failed, or chooses a fix by that. */
const VIEWS = /^src\/(?:analysis\/causes|features\/(?:weaknesses|repairs|suggest))\//;
/** The raw course of a run, its backlogs and saturations, and the events from which the owner derives a mechanism. */
const EVIDENCE = /\.series\b|\.stories\b|\}\.(?:queue_length|saturation)`|[!=]== '(?:crashed|starved|lag_peaked|backlog_peaked)'/g;

/** The facts that no other code reads, each with the files and folders that declare, measure or print it. */
const FACTS: Readonly<Record<string, readonly string[]>> = {
  faultRuns: [
    'src/analysis/metrics/',
    'src/analysis/schedules/',
    'src/analysis/scenarios/unsimulated.ts',
    'src/analysis/verdict/guest-memory.ts',
  ],
  "'flow_not_recovered'": ['src/catalogue/contracts/metrics/story.ts', 'src/features/report/story'],
};

/** Returns the forbidden reads as `file: text`. */
export function rivalDiagnoses({ file, text }: ProjectSource): string[] {
  const isIn = (paths: readonly string[]): boolean => paths.some((path) => file.startsWith(path));
  if (isIn(OWNERS)) return [];
  const facts = Object.entries(FACTS).flatMap(([name, allowed]) => (text.includes(name) && !isIn(allowed) ? name : []));
  return [...facts, ...(VIEWS.test(file) ? (text.match(EVIDENCE) ?? []) : [])].map((found) => `${file}: ${found}`);
}
