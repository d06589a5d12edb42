import type { Architecture, Expectation } from '../../../../model/index.js';
import type { Users } from './load.js';

/** An expectation as a threshold of k6. */
export interface Threshold {
  readonly expectation: Expectation;
  /** The flows whose requests it covers. */
  readonly flows: readonly string[];
  /** A metric of the script. */
  readonly metric: string;
  /** The tags that select these requests: `flow:browse`. */
  readonly tags: string;
  readonly condition: string;
}

/** The metric of the script and its aggregation, for each metric of a design that a client can measure. */
const MEASURED: ReadonlyMap<string, readonly [metric: string, aggregation: string]> = new Map([
  ['mean', ['latency', 'avg']],
  ['p50', ['latency', 'med']],
  ['p90', ['latency', 'p(90)']],
  ['p95', ['latency', 'p(95)']],
  ['p99', ['latency', 'p(99)']],
  ['p999', ['latency', 'p(99.9)']],
  ['errors', ['http_req_failed', 'rate']],
  ['availability', ['availability', 'rate']],
  ['timed_out', ['timed_out', 'rate']],
  ['throughput', ['throughput', 'count']],
  ['goodput', ['throughput', 'count']],
  ['apdex', ['apdex', 'avg']],
]);

/** A number without the rounding errors of its calculation. */
export const numberText = (value: number): string => String(Number(value.toPrecision(12)));

/** The thresholds of a design. Each expectation without one gets a note. */
export function thresholdsOf(
  architecture: Architecture,
  users: readonly Users[],
  note: (subject: string, message: string) => void,
): Threshold[] {
  const sent = new Set(users.flatMap(({ flows }) => flows.map(({ name }) => name)));
  const thresholds = architecture.expectations.flatMap((expectation): Threshold[] => {
    const { text, subject, subjectKind, comparison, limit } = expectation;
    const skip = (reason: string): [] => {
      note(subject ?? architecture.name, `k6 cannot check \`${text}\`: ${reason}.`);
      return [];
    };
    const flows = architecture.flows
      .filter(({ name, origin }) => subject === (subjectKind === 'flow' ? name : origin))
      .map(({ name }) => name);
    const measured = MEASURED.get(expectation.metric);
    if (!measured || flows.length === 0) return skip('a client cannot measure it');
    if (expectation.window !== undefined) return skip('a threshold covers a whole step, and no window');
    if (expectation.endpoint !== undefined) return skip('the test receives no pushes');
    if (!flows.every((name) => sent.has(name))) return skip('the test does not send all of its requests');
    const [metric, aggregation] = measured;
    const tags = `${subjectKind === 'flow' ? 'flow' : 'users'}:${subject ?? ''}`;
    const condition = `${aggregation}${comparison}${numberText(metric === 'latency' ? 1000 * limit : limit)}`;
    return [{ expectation, flows, metric, tags, condition }];
  });
  for (const { name, expectations } of architecture.scenarios.filter((scenario) => scenario.expectations.length > 0))
    note(name, `k6 cannot check ${expectations.map(({ text }) => `\`${text}\``).join(', ')}: the test does not play scenarios.`);
  return thresholds;
}
