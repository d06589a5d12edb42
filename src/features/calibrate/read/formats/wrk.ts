import { sum } from '../../../../base/index.js';
import { ReadError, wholeFile, type Content, type Format, type Tally } from '../format.js';
import { routeSubject } from '../names.js';
import { CLOSED_LOAD, failureNotes, WHOLE_RUN } from '../notes.js';
import { durationOf, summaryPeriod, type Summary } from './summary.js';

const RUN = /^(?=Running \S+ test @)/m;
const MAX_RUNS = 500;
/** A route during the run of another one. */
const IDLE = { requests: 0, rate: { value: 0, noise: 0 } };
const CORRECTED = {
  code: 'coordinated-omission',
  message: 'The latencies count from the time at which each request was due, as wrk2 corrects them for coordinated omission.',
};

const TIMEOUTS = {
  code: 'timeouts',
  message: 'wrk leaves answers after its timeout out of the latencies. A run with over 0.1% of them gives no latency; raise `--timeout`.',
};

function summaryOf(run: string): Summary & { readonly late: number } {
  const [corrected = ''] = run.split('Uncorrected Latency');
  const count = (pattern: RegExp): number => sum(pattern.exec(run)?.slice(1).map(Number) ?? []);
  const [, mean = '', deviation = ''] = /^ *Latency +(\d\S*) +(\d\S*)/m.exec(run) ?? [];
  const percentile = (rank: number): number =>
    durationOf(new RegExp(`^ *${rank}(?:\\.0+)?% +(\\S+)`, 'm').exec(corrected)?.[1] ?? '') ||
    Number(new RegExp(`^ *([\\d.]+) +0\\.${rank}0000 `, 'm').exec(corrected)?.[1]) / 1000;
  const rate = count(/^Requests\/sec: +([\d.]+)/m);
  const answered = count(/^ *(\d+) requests in /m);
  if (!(answered > 0 && rate > 0)) throw new ReadError('has a run of wrk without answered requests, or one that did not end');
  // A timeout is also among the answered requests.
  const lost = count(/Socket errors: connect (\d+), read (\d+), write (\d+)/);
  const isWrk2 = /Thread calibration|HdrHistogram/.test(run);
  const late = isWrk2 ? 0 : count(/, timeout (\d+)/);
  return {
    late,
    requests: answered + lost,
    failed: lost + count(/Non-2xx or 3xx responses: (\d+)/),
    rate: (rate * (answered + lost)) / answered,
    times: {
      mean: durationOf(mean),
      deviation: durationOf(deviation),
      p50: percentile(50),
      p90: percentile(90),
      p95: percentile(95),
      p99: percentile(99),
    },
    ...(late > answered / 1000 && { times: {} }),
    isApart: false,
    users: isWrk2 ? undefined : count(/ threads and (\d+) connections/),
  };
}

function readRuns(text: string, tally: Tally): Content {
  const runs = text
    .split(RUN)
    .filter((run) => run.startsWith('Running '))
    .flatMap((run) => {
      const [, host = '', path = '/'] = /@ \w+:\/\/(?:[^\s/]*@)?([^\s/?#]*)(\/\S*)?/.exec(run.slice(0, 2000)) ?? [];
      const summary = summaryOf(run);
      if (tally.isIgnored('host', host)) {
        tally.exclude('ignored', summary.requests);
        return [];
      }
      tally.label('host', host);
      // A script can change the method, so the route has none.
      return { ...summary, subject: routeSubject(path) };
    });
  if (runs.length > MAX_RUNS) throw new ReadError(`has more than ${MAX_RUNS} runs, the limit`);
  const routes = [...Map.groupBy(runs, ({ subject }) => JSON.stringify(subject)).values()].flatMap((own) =>
    own.slice(0, 1).map(({ subject }) => ({ subject, periods: runs.map((run) => (own.includes(run) ? summaryPeriod(run) : IDLE)) })),
  );
  const total = (key: 'failed' | 'requests'): number => sum(runs.map((run) => run[key] ?? 0));
  return {
    series: [{ subject: { type: 'total' }, periods: runs.map(summaryPeriod) }, ...routes],
    notes: [
      WHOLE_RUN,
      runs.some(({ users }) => users !== undefined) ? CLOSED_LOAD : CORRECTED,
      ...(runs.some(({ late }) => late > 0) ? [TIMEOUTS] : []),
      ...failureNotes(total('failed'), total('requests'), false),
    ],
  };
}

export const WRK: Format = { name: 'wrk2', load: 'test', detects: ({ text }) => RUN.test(text), reader: wholeFile(readRuns) };
