// Sends the set-up requests of an `.http` file, and keeps the cookies and the values that later requests need.
import { isAnsweredStatus } from '../../../features/export/programs/answered-status.js';
import { SETUP_SECONDS, type FailedProbe, type ProbeProblem } from '../../../features/rehearsal/probe/probe.js';
import { attributeIn } from '../../../features/rehearsal/requests/attribute.js';
import type { SamplePlan, SetupRequest } from '../../../features/rehearsal/requests/sample-plan.js';
import { isReference, partsOf, type Reference, type Sample } from '../../../features/rehearsal/requests/sample.js';
import type { Secrets } from '../../../features/rehearsal/requests/secrets.js';
import type { HttpAnswer } from '../load/connections.js';
import { identityOf, lacksText, type Requests } from '../load/requests.js';
import type { Asker } from './asking.js';

/** A failed probe without its log. */
export type Stop = Omit<FailedProbe, 'log'>;

export interface Client {
  readonly asker: Asker;
  readonly requests: Requests;
  readonly secrets: Secrets;
}

export function samplesOf({ setup, calls }: SamplePlan): Sample[] {
  return [...setup, ...calls].flatMap(({ sample }) => sample ?? []);
}

/** Returns the first failure. */
export async function setUp(plan: SamplePlan, { asker, requests, secrets }: Client): Promise<Stop | null> {
  const references = samplesOf(plan).flatMap(partsOf).filter(isReference);
  for (const [index, step] of plan.setup.entries()) {
    const { sample, entry } = step;
    const request = requests.ofSetup(sample, identityOf(index, index));
    const answer = await asker.ask(entry.port, request, SETUP_SECONDS);
    const stop = (problem: ProbeProblem, shown: Stop['answer']): Stop => ({
      ...subjectOf(step),
      sentBody: asker.sentBody(request),
      answer: shown,
      problem,
    });
    if ('type' in answer) return stop(answer, null);
    for (const header of [answer.headers['set-cookie'] ?? []].flat()) requests.cookies.store(header, request.path);
    const own = references.filter((each) => each.type !== 'cookie' && each.request === sample.name);
    for (const reference of own) {
      const value = valueIn(answer, reference);
      if (value === undefined) continue;
      requests.values.set(reference.written, value);
      secrets.add(value);
    }

    // A login usually ends with a redirect.
    const isAccepted = sample.status === null ? answer.status < 400 : isAnsweredStatus(answer.status, sample.status);
    // The body of a success can have a token under any name.
    const shown = (): Stop['answer'] => ({ ...asker.shown(answer), ...(answer.status < 400 && { body: '' }) });
    if (!isAccepted) return stop({ type: 'status', expected: sample.status, failed: 1, sent: 1 }, shown());
    if (lacksText(sample, answer.body)) return stop({ type: 'missing-text', text: sample.includes ?? '' }, shown());
    const next = plan.setup[index + 1];
    const following = next ? [next.sample] : samplesOf({ setup: [], calls: plan.calls });
    const missing =
      own.find(({ written }) => !requests.values.has(written)) ??
      following
        .flatMap(partsOf)
        .filter(isReference)
        .find((each) => each.type === 'cookie' && requests.cookies.valueOf(each.name) === undefined);
    if (missing) return stop({ type: 'missing-value', reference: missing.written }, shown());
  }
  return null;
}

function subjectOf({ sample, entry, flow }: SetupRequest): Omit<Stop, 'sentBody' | 'answer' | 'problem'> {
  return { flow, component: entry.component, setup: sample.name, request: sample.written, isSample: true, standIn: null };
}

function valueIn({ headers, body }: HttpAnswer, reference: Reference): string | undefined {
  if (reference.type === 'attribute') return attributeIn(body.toString(), reference.path);
  if (reference.type !== 'body') return Object.hasOwn(headers, reference.name) ? [headers[reference.name]].flat()[0] : undefined;
  if (reference.path === null) return body.toString();
  let value = jsonOf(body.toString());
  for (const key of reference.path) value = new Map(Object.entries(typeof value === 'object' ? (value ?? {}) : {})).get(key);
  if (value === undefined || value === null) return undefined;
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/** Undefined for another format. An ID of 64 bits becomes a string, because a number would round it. */
function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text.replace(/"(?:[^"\\]|\\.)*"|[\d.e+-]+/gi, (token) => (/^-?\d{16,}$/.test(token) ? `"${token}"` : token)));
  } catch {
    return undefined;
  }
}
