// Sends the requests of a probe one after the other, and judges their answers and their calls.
import { setTimeout as sleep } from 'node:timers/promises';
import { sum } from '../../../base/index.js';
import { isAnsweredStatus } from '../../../features/export/programs/answered-status.js';
import {
  COLD_START,
  MOST_REQUESTS,
  PROBE_SECONDS,
  WANTED_ANSWERS,
  type Probe,
  type ProbeProblem,
  type RequiredCall,
} from '../../../features/rehearsal/probe/probe.js';
import { errorFieldOf } from '../../../features/rehearsal/probe/reported-error.js';
import { exceedsDesign } from '../../../features/rehearsal/probe/tolerance.js';
import type { Sample } from '../../../features/rehearsal/requests/sample.js';
import { identityOf, lacksText } from '../load/requests.js';
import type { User } from '../load/user.js';
import type { Traffic } from '../taps/index.js';
import type { Client, Stop } from './set-up.js';

export interface ProbeSite extends Client {
  /** Sends whole flows. */
  readonly user: User;
  /** By the planned port of each tap. */
  readonly traffic: () => ReadonlyMap<number, Traffic>;
}

/** Seconds in which a call that was sent before the answer still arrives at its tap. */
const GRACE = 0.02;
const POLL_MILLISECONDS = 5;
/** Five steps of this size meet each fifth of the IDs of a `route`. */
const SEED_STEP = 403;
/** A design with more failures also explains a request that hangs. */
const MOSTLY_FAILING = 0.5;
/** Fewer answers prove no missing call. */
const LEAST_ANSWERS = 2;

const now = (): number => performance.now() / 1000;

export function runProbe(probe: Probe, site: ProbeSite): Promise<Stop | null> {
  return probe.type === 'server' ? probeServer(probe, site) : probeWorker(probe, site);
}

/** Starts to watch the taps. The function returns those of the calls that are still missing after some seconds. */
function watch({
  traffic,
}: ProbeSite): (calls: readonly RequiredCall[], secondsOf: (call: RequiredCall) => number) => Promise<RequiredCall[]> {
  const before = traffic();
  const countOf = ({ taps, isWrite }: RequiredCall, all: ReadonlyMap<number, Traffic>): number =>
    sum(taps.map((port) => all.get(port)?.[isWrite ? 'writes' : 'bytes'] ?? 0));
  return async (calls, secondsOf) => {
    const start = now();
    for (;;) {
      const missing = calls.filter((call) => countOf(call, traffic()) === countOf(call, before));
      if (missing.every((call) => now() - start >= secondsOf(call))) return missing;
      await sleep(POLL_MILLISECONDS);
    }
  };
}

async function probeServer(probe: Extract<Probe, { type: 'server' }>, site: ProbeSite): Promise<Stop | null> {
  const { asker, requests } = site;
  const { flow, component, calls, patience } = probe;
  const sample = requests.sampleOf(probe.request);
  const expected = sample?.status ?? null;
  const immediate = calls.filter(({ wait }) => wait === 0);
  const missingSinceStart = watch(site);
  const failures: (number | null)[] = [];
  const missed: RequiredCall[] = [];
  let lastAnswered: Pick<Stop, 'request' | 'sentBody' | 'answer'> = { request: null, sentBody: null, answer: null };
  let [sent, end] = [0, Infinity];
  const stop = (problem: ProbeProblem, exchange: typeof lastAnswered): Stop => {
    return { flow, component, setup: null, isSample: sample !== null, standIn: probe.standIn, ...exchange, problem };
  };

  const seenOf = (call: RequiredCall): number => sent - failures.length - missed.filter((each) => each === call).length;
  // Background work can meet a few requests by chance.
  const isInDoubt = (): boolean => missed.some((call) => seenOf(call) > 1);

  while ((sent - failures.length < WANTED_ANSWERS || isInDoubt()) && sent < MOST_REQUESTS && now() < end) {
    const request = requests.of(probe.request, identityOf(SEED_STEP * sent, sent));
    const written = sample?.written ?? `${request.method} ${request.path}`;
    // Only the bytes during a request count, so the background work of the program seldom hides a missing call.
    const missingInRequest = watch(site);
    const answer = await asker.ask(probe.request.port, request, patience + (sent === 0 ? COLD_START : 0));
    if (sent++ === 0) end = now() + PROBE_SECONDS;
    if ('type' in answer) {
      failures.push(null);
      const isHanging = answer.type === 'timeout' && probe.failing < MOSTLY_FAILING;
      if (isHanging || exceedsDesign(failures, sent, probe))
        return stop(answer, { request: written, sentBody: asker.sentBody(request), answer: null });
      continue;
    }
    const exchange = { request: written, sentBody: asker.sentBody(request), answer: asker.shown(answer) };
    const problem = isAnsweredStatus(answer.status, expected)
      ? problemOfBody(sample, answer.body)
      : ({ type: 'status', expected, failed: failures.length + 1, sent } as const);
    if (problem) {
      failures.push(answer.status);
      if (exceedsDesign(failures, sent, probe)) return stop(problem, exchange);
    } else {
      missed.push(...(await missingInRequest(immediate, () => GRACE)));
      lastAnswered = exchange;
    }
  }

  const answered = sent - failures.length;
  if (answered < LEAST_ANSWERS) return null;
  const missing = immediate.find((call) => seenOf(call) < answered / 2) ?? (await missingSinceStart(calls, ({ wait }) => wait))[0];
  if (!missing) return null;
  const { from, to, isWrite } = missing;
  return {
    ...stop({ type: 'missing-call', from, to, isWrite, seen: missing.wait === 0 ? seenOf(missing) : 0, answered }, lastAnswered),
    component: from,
  };
}

/** A sample that says what a good answer has needs no guess. */
function problemOfBody(sample: Sample | null, body: Buffer): ProbeProblem | null {
  if (sample && sample.includes !== null) return lacksText(sample, body) ? { type: 'missing-text', text: sample.includes } : null;
  const field = sample?.status ? undefined : errorFieldOf(body.toString());
  return field === undefined ? null : { type: 'error-field', field };
}

/** The answers come from stand-ins, so only the calls are judged. */
async function probeWorker({ flow, step, calls, patience }: Extract<Probe, { type: 'worker' }>, site: ProbeSite): Promise<Stop | null> {
  const missingSinceStart = watch(site);
  const end = now() + PROBE_SECONDS;
  let answered = 0;
  for (let sent = 0; answered < WANTED_ANSWERS && sent < MOST_REQUESTS && now() < end; sent++) {
    const outcome = await Promise.race([site.user.request(step), sleep(1000 * patience, 'timeout', { ref: false })]);
    if (outcome === 'answered') answered++;
  }
  if (answered < WANTED_ANSWERS) return null;
  const [missing] = await missingSinceStart(calls, ({ wait }) => wait);
  if (!missing) return null;
  const problem: ProbeProblem = { type: 'missing-call', from: missing.from, to: missing.to, isWrite: missing.isWrite, seen: 0, answered };
  return {
    flow,
    component: missing.from,
    setup: null,
    request: null,
    sentBody: null,
    isSample: false,
    standIn: null,
    answer: null,
    problem,
  };
}
