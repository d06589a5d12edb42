// The summaries of k6: its text, `--summary-export`, and the data of `handleSummary`.
import { isShrinkFactor } from '../../../export/folder/choices.js';
import { at, entries, number } from '../../../import/data.js';
import type { Series } from '../../measurements.js';
import { parseJson, ReadError, wholeFile, type Content, type Format } from '../format.js';
import { routeSubject } from '../names.js';
import { CLOSED_LOAD, droppedNotes, failureNotes, WHOLE_RUN } from '../notes.js';
import { durationOf, summaryPeriod, type Summary } from './summary.js';

/** The values of each metric, with the names and the milliseconds of the JSON. */
type Metrics = ReadonlyMap<string, unknown>;

/** A run in which this share of the users is active on average has one level of load. */
const NEARLY_ALL = 0.95;

function jsonMetrics(text: string): Metrics {
  return new Map(entries(parseJson(text), 'metrics').map(([name, metric]) => [name.replaceAll(' ', ''), at(metric, 'values') ?? metric]));
}

function textMetrics(text: string): Metrics {
  const metrics = new Map<string, unknown>();
  let parent = '';
  for (const line of text.replace(/\p{Cc}\[[\d;]*m/gu, '').split(/[\r\n]+/)) {
    const [, name, rest = ''] = /^[^\w{]*(\w+|\{[^}]*\})\.{2,}: (.*)/.exec(line.slice(0, 1000)) ?? [];
    if (name === undefined) continue;
    if (!name.startsWith('{')) parent = name;
    const values: Record<string, number> = {};
    for (const [, key = '', value = ''] of rest.matchAll(/([\w().]+)=(\S+)/g))
      values[key] = /\d$/.test(value) ? Number(value) : durationOf(value) * 1000;
    const counter = /^(\d+) +([\d.]+)\/s/.exec(rest);
    // `http_req_failed` counts failed requests as passes.
    const failed = /% +(?:[^\d\s]+ +)?(\d+) /.exec(rest);
    const key = name === parent ? name : parent + name.replaceAll(' ', '');
    if (!metrics.has(key)) metrics.set(key, { ...values, count: counter?.[1], rate: counter?.[2], passes: failed?.[1] });
  }
  return metrics;
}

function summaryOf(metrics: Metrics, tag: string): Summary {
  const successful = tag === '' ? metrics.get('http_req_duration{expected_response:true}') : undefined;
  const seconds = (key: string): number => (number(successful ?? metrics.get(`http_req_duration${tag}`), key) ?? NaN) / 1000;
  return {
    requests: number(metrics.get(`http_reqs${tag}`), 'count'),
    failed: number(metrics.get(`http_req_failed${tag}`), 'passes'),
    rate: number(metrics.get(`http_reqs${tag}`), 'rate'),
    times: { mean: seconds('avg'), p50: seconds('med'), p90: seconds('p(90)'), p95: seconds('p(95)'), p99: seconds('p(99)') },
    isApart: successful !== undefined,
  };
}

function readSummary(text: string): Content {
  const metrics = text.trimStart().startsWith('{') ? jsonMetrics(text) : textMetrics(text);
  const total = summaryOf(metrics, '');
  if (!total.requests) throw new ReadError('is a summary of k6 without HTTP requests');
  const dropped = number(metrics.get('dropped_iterations'), 'count') ?? 0;
  const [fewest = 0, most = 0] = ['min', 'max'].map((key) => number(metrics.get('vus'), key));
  const isClosed = dropped === 0 && most > 0 && most === number(metrics.get('vus_max'), 'max');
  // One sample during the stop lowers the minimum. Little's law gives the mean number of users.
  const active = ((number(metrics.get('iterations'), 'rate') ?? 0) * (number(metrics.get('iteration_duration'), 'avg') ?? 0)) / 1000;
  const hasSteps = /\bstep:\d|\bstep_\d|over (?:[2-9]|\d\d) stages/.test(text) || (isClosed && fewest < most && active < NEARLY_ALL * most);
  const common = hasSteps ? { unsteady: true as const } : isClosed ? { users: most } : {};
  const routes = [...metrics.keys()].flatMap((key): Series[] => {
    const [, tag, label] = /^http_req_duration(\{(?:name|flow):([^,]+)\})$/.exec(key) ?? [];
    if (tag === undefined || label === undefined) return [];
    const own = summaryOf(metrics, tag);
    const isMixed = own.failed === undefined && (total.failed ?? 0) > 0;
    return own.times.mean
      ? [{ subject: routeSubject(label), periods: [{ ...summaryPeriod(own), ...common, ...(isMixed && { includesFailures: true }) }] }]
      : [];
  });
  const advice = {
    code: 'unsteady',
    message: 'The load changed during the run, and the summary mixes its levels. Run k6 with `--out json=FILE`.',
  };
  const shrink = Number(/\{ ?shrink:([\d.]+) ?\}/.exec(text)?.[1]);
  return {
    ...(isShrinkFactor(shrink) && { shrink }),
    series: [{ subject: { type: 'total' }, periods: [{ ...summaryPeriod(total), ...common }] }, ...routes],
    notes: [
      hasSteps ? advice : WHOLE_RUN,
      ...failureNotes(total.failed ?? 0, total.requests, total.isApart),
      ...(isClosed ? [CLOSED_LOAD] : []),
      ...droppedNotes(dropped),
    ],
  };
}

export const K6_SUMMARY: Format = {
  name: 'k6 summary',
  load: 'test',
  detects: ({ text }) =>
    text.trimStart().startsWith('{')
      ? /"metrics"\s*:\s*\{/.test(text) && /"(?:root_group|http_reqs|http_req_duration)"\s*:/.test(text)
      : /http_req_duration\S{0,9}\.\.|^ +execution: \S{0,9}local/m.test(text),
  reader: wholeFile(readSummary),
};
