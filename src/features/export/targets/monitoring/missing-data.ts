import { DEAD_SERVICE_RULE } from '../../../../catalogue/kinds/observability/dead-services.js';
import type { Condition } from '../../programs/telemetry/conditions.js';
import { selector, seriesOf, type Samples, type TestedRule } from './rules.js';

interface Series {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** Minutes without data before a ticket. A restart takes less. */
const PATIENCE = 5;

/** Alerts on missing data, without which all other alerts stay silent: a failed scrape, a dead service, a series that nothing sends. */
export function missingDataRules(jobs: readonly string[], conditions: readonly Condition[]): TestedRule[] {
  const rules = [
    ...targetDown(jobs),
    ...deadService(jobs),
    ...seriesAbsent(conditions.map((each) => ({ name: seriesOf(each), labels: each.labels }))),
  ];
  // The names of the design's alerts have no underscore.
  return rules.map((each) =>
    conditions.some(({ name }) => name === each.rule.alert) ? { ...each, rule: { ...each.rule, alert: `${each.rule.alert}_` } } : each,
  );
}

function targetDown(jobs: readonly string[]): TestedRule[] {
  const [job] = jobs;
  if (job === undefined) return [];
  const replica = (instance: string, value: number): Samples => samples({ name: 'up', labels: { job, instance } }, value);
  const expr = jobs.map((each) => `up${selector({ job: each })} == 0`).join(' or ');
  return [
    {
      ...ruleOf('TargetDown', 'ticket', 'Prometheus cannot scrape a target', expr),
      bad: [replica('a', 1), replica('b', 0)],
      good: [replica('a', 1), replica('b', 1)],
      found: { job, instance: 'b' },
    },
  ];
}

/** Dead replicas fail their scrapes, or leave the discovery. Both terms have the same labels, so that `for` continues from one to the other. */
function deadService(jobs: readonly string[]): TestedRule[] {
  const [first] = jobs;
  if (first === undefined) return [];
  const { name, severity, seconds } = DEAD_SERVICE_RULE;
  const expr = jobs.map((job) => `max by (job) (up${selector({ job })}) == 0 or absent(up${selector({ job })})`).join(' or ');
  const replica = (job: string, instance: string, value: number): Samples => samples({ name: 'up', labels: { job, instance } }, value);
  const live = jobs.map((job) => replica(job, 'a', 1));
  const dead = replica(first, 'b', 0);
  return [
    {
      ...ruleOf(name, severity, 'Prometheus reaches no target of a job', expr, seconds / 60),
      bad: [dead, ...live.slice(1)],
      good: [dead, ...live],
      found: { job: first },
    },
  ];
}

function seriesAbsent(all: readonly Series[]): TestedRule[] {
  const distinct = new Map(all.map((each) => [each.name + selector(each.labels), each]));
  const series = [...distinct.values()];
  // A selector without labels also matches the other series of its name, so the test removes one with labels.
  const missing = series.find(({ labels }) => Object.keys(labels).length > 0) ?? series[0];
  if (!missing) return [];
  return [
    {
      ...ruleOf(
        'SeriesAbsent',
        'ticket',
        'A series that an alert needs is missing',
        [...distinct.keys()].map((each) => `absent(${each})`).join(' or '),
      ),
      bad: series.filter((each) => each !== missing).map((each) => samples(each, 1)),
      good: series.map((each) => samples(each, 1)),
      found: missing.labels,
    },
  ];
}

function ruleOf(alert: string, severity: string, summary: string, expr: string, minutes = PATIENCE): Pick<TestedRule, 'rule' | 'after'> {
  return { rule: { alert, expr, for: `${minutes}m`, labels: { severity }, annotations: { summary } }, after: 60 * (minutes + 1) };
}

function samples({ name, labels }: Series, value: number): Samples {
  return { series: name + selector(labels), values: `${value}x${2 * PATIENCE}` };
}
