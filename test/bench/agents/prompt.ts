import { quantityLiteral, type Expectation, type Scenario } from '../../../src/model/index.js';
import { SCALING_DELAY } from './judge.js';
import { choicesOf, factsOf, sourceText, type Task } from './task.js';
import { requiredIds, workOf, workText } from './work.js';

const METRICS: Readonly<Record<string, string>> = {
  p50: 'median latency',
  p95: '95th percentile of the latency',
  p99: '99th percentile of the latency',
  cost: 'total monthly cost',
  lag_time: 'consumer lag',
  cold_starts: 'share of cold starts',
  stale_reads: 'share of stale reads',
  lost_writes: 'number of lost writes',
  lost_messages: 'number of lost messages',
};

const COMPARISONS = { '<': 'below', '<=': 'at most', '>': 'above', '>=': 'at least', '==': 'exactly' };

/** The task as a model gets it. Its numbers come from the design that the judge uses. */
export function promptOf(task: Task): string {
  const { reference } = task;
  const required = requiredIds(reference);
  const components = reference.components.map((component) => {
    const facts = factsOf(task, component).map(({ name, text }) => `${name} ${text}`);
    const choices = choicesOf(task, component);
    return [
      `- ${component.id}${component.title === null ? '' : ` "${component.title}"`} (${component.kind}${required.has(component.id) ? '' : ', optional'}).`,
      ...(facts.length > 0 ? [`Given: ${facts.join('; ')}.`] : []),
      ...(choices.length > 0 ? [`You may choose: ${choices.join(', ')}.`] : []),
    ].join(' ');
  });
  const flows = reference.flows.map(
    (flow) => `- ${flow.name} takes all requests of ${flow.origin}: ${workOf(flow, reference).map(workText).join('; ')}.`,
  );
  return [
    task.story,
    ['Use these components, with these names:', ...components].join('\n'),
    ['Write these flows. Each request needs the listed calls, in any order or in parallel:', ...flows].join('\n'),
    [
      'A simulation checks these objectives:',
      `- Without faults: ${objectives(reference.expectations)}.`,
      ...reference.scenarios.map((each) => scenarioText(task, each)),
    ].join('\n'),
    `Reply with the design in the Arch language of Spandrel, in one fenced block. Calls may have a timeout, retries, a backoff and hedging, but no fallback. Other properties are reset to the given values or to their defaults. An autoscaled replica takes ${SCALING_DELAY} s to start.`,
  ].join('\n\n');
}

function objectives(expectations: readonly Expectation[]): string {
  return expectations
    .map(({ metric, subject, comparison, text }) => {
      const name = METRICS[metric] ?? metric.replaceAll('_', ' ');
      return `the ${name}${subject === null ? '' : ` of ${subject}`} is ${COMPARISONS[comparison]} ${text.split(comparison).at(-1)?.trim() ?? ''}`;
    })
    .join('; ');
}

function scenarioText(task: Task, { title, name, properties: { duration }, load, events, expectations }: Scenario): string {
  const conditions = [
    ...(typeof duration === 'number' ? [`measured over ${quantityLiteral(duration, 'duration')}`] : []),
    ...load.map(({ users, factor }) => `${factor} times the load of ${users}`),
    ...events.map(({ source }) => sourceText(task.text, source)),
  ];
  return `- ${title ?? name} (${conditions.join('; ')}): ${objectives(expectations)}.`;
}
