// Notes that several formats have.
import { counted, percent } from '../../../base/index.js';
import type { SourceNote } from '../measurements.js';

export const CLOSED_LOAD: SourceNote = {
  code: 'coordinated-omission',
  message:
    'Each user waits for its answer, so a slow system gets fewer requests (coordinated omission). The latencies hold for these users, and are too low for the same rate of independent arrivals.',
};

export const LOCAL_TIME: SourceNote = {
  code: 'time-zone',
  message: 'The timestamps have no time zone, and are read as UTC. If they are local times, the hours of the day are shifted.',
};

export const WHOLE_RUN: SourceNote = {
  code: 'summary',
  message: 'A summary covers the whole run with its warm-up and all steps of load, and does not show the noise of latencies.',
};

export const COUNTER_RESET: SourceNote = {
  code: 'counter-reset',
  message: 'Counters were reset between two readings, as by a restart. Only the requests after the reset count in that interval.',
};

export const FILE_TIMES: SourceNote = {
  code: 'file-times',
  message: 'The readings have no time of their own, so rates use the times at which the files were last changed.',
};

export const ONE_READING: SourceNote = {
  code: 'one-reading',
  message:
    'One reading of counters covers all time since their start, with the warm-up. Pass two readings to measure the time between them.',
};

/** `isApart` is true when the latencies are those of successful requests. */
export function failureNotes(failed: number, requests: number, isApart: boolean): SourceNote[] {
  if (!(failed >= 0.5)) return [];
  if (failed >= requests) return [{ code: 'all-failed', message: 'All requests failed, so there is no latency of a successful request.' }];
  const start = `${counted(Math.round(failed), 'request')} failed (${percent(failed / requests)}).`;
  return isApart
    ? [{ code: 'failed-requests', message: `${start} Failed requests count in the rate, and not in the latencies.` }]
    : [{ code: 'failures-in-latency', message: `${start} The latencies include failed requests, whose fast answers make them too low.` }];
}

export function droppedNotes(count: number): SourceNote[] {
  const message = `k6 dropped ${counted(count, 'iteration')}, because all its users were waiting (coordinated omission). The rate and the latencies are lower than under the intended load; raise \`maxVUs\`.`;
  return count > 0 ? [{ code: 'coordinated-omission', message }] : [];
}

/** `read` is the number of the other lines. */
export function skippedNotes(lines: number, read: number): SourceNote[] {
  const message = `${counted(lines, 'line')} in another format or with a damaged value ${lines === 1 ? 'is' : 'are'} left out. Any requests in them are missing in the rates.`;
  return lines > 0 ? [{ code: 'skipped-lines', message, unread: lines / (lines + read) }] : [];
}
