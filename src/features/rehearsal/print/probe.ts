// The sentences of a failed probe.
import { plain } from '../../../base/index.js';
import type { FailedProbe } from '../probe/probe.js';
import { logWords, type LogWords } from './log.js';

export interface ProbeWords {
  readonly problem: string;
  /** The request and its answer, each with a label. */
  readonly exchange: readonly (readonly [label: string, text: string])[];
  readonly advice: string;
  readonly log: LogWords | null;
}

export function probeWords(failed: FailedProbe): ProbeWords {
  const { request, sentBody, answer, component, log } = failed;
  const exchange = [
    ['Request', request],
    ['Sent body', sentBody?.replaceAll('\r', '\\r').replaceAll('\n', '\\n')],
    ['Status', answer && String(answer.status)],
    ['Location', answer?.location],
    ['Body', answer?.body],
  ] as const;
  return {
    problem: problemText(failed),
    exchange: exchange.flatMap(([label, text]) => (text ? [[label, plain(text)] as const] : [])),
    advice: adviceText(failed),
    log: logWords(component, log),
  };
}

function problemText({ flow, component, setup, problem, answer }: FailedProbe): string {
  const subject = setup === null ? `the flow ${flow}` : `the set-up request ${setup}`;
  switch (problem.type) {
    case 'status': {
      const expected = problem.expected ?? (setup === null ? '2xx' : '2xx or 3xx');
      const count = setup === null ? ` ${problem.failed} of ${problem.sent} requests failed.` : '';
      return `${component} answered ${subject} with ${answer?.status}, and ${expected} is expected.${count}`;
    }
    case 'timeout':
      return `${component} did not answer ${subject} within ${Math.round(problem.seconds)} s.`;
    case 'no-answer':
      return `${component} gave no answer to ${subject} (${problem.code}).`;
    case 'missing-call':
      return `${problem.from} ${problem.isWrite ? 'wrote to' : 'called'} ${problem.to} for ${problem.seen} of ${problem.answered} requests of ${subject}, and the design has that call in each.`;
    case 'error-field':
      return `${component} answered ${subject} with ${answer?.status}, but the body has \`${problem.field}\`.`;
    case 'missing-text':
      return `The answer of ${component} to ${subject} lacks the text \`${problem.text}\`.`;
    case 'missing-value':
      return `The answers to the set-up have no value for \`{{${problem.reference}}}\`.`;
  }
}

function adviceText({ flow, component, setup, isSample, standIn, problem, answer }: FailedProbe): string {
  const sample = isSample
    ? 'Correct the request in the file of `--requests`'
    : `Give ${flow} a sample request with \`--requests FILE.http\``;
  if (problem.type === 'missing-value') return 'Correct that name, or the set-up request.';
  if (problem.type === 'error-field') return `${sample}. If this answer is right, write \`# @status ${answer?.status}\` above the request.`;
  if (problem.type === 'missing-text') return `${sample}, or its \`@includes\`.`;
  if (problem.type === 'missing-call') {
    const address = problem.seen === 0 ? `, and that ${problem.from} takes the address of ${problem.to} from its variables` : '';
    return `Check that each request does the work of the flow${address}. If only some requests make the call, write its percentage or its cache in the design.`;
  }
  if (!answer)
    return `Check that ${component} keeps running, speaks plain HTTP, and takes the addresses of its callees from its variables.`;
  if (standIn !== null)
    return `${standIn} calls ${component} with the \`route\` of the flow and with filler. Run ${standIn} with \`--run\` too, or rehearse a flow in which users call ${component}.`;
  const { status } = answer;
  const declare = `If ${status} is the right answer, write \`# @status ${status}\` above the request.`;
  if (status >= 500) return `Look for the error in the log. ${sample}, if ${component} needs other data.`;
  if (setup !== null || status < 300) return `${sample}. ${declare}`;
  if (status < 400 || status === 401 || status === 403) return `${sample}, with a login or a token if it needs one. ${declare}`;
  if (status === 404 && !isSample)
    return `Check the \`route\`, whose parameters are numbers from 1 to 1,000. ${sample}, with a record that exists.`;
  return `${sample}, with the path, the headers and the body that ${component} needs. ${declare}`;
}
