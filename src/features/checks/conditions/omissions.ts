// The rules for the conditions that `failsWith` reports. Their fixes are the answers of their guesses.
import { continued, worded, type Architecture, type Expectation, type Finding, type Fix, type Related } from '../../../model/index.js';
import { omittedChoices, awaitedDeliveriesOf, typicalNetworkOf, unroutedServersOf } from '../../../analysis/probe/index.js';
import {
  omitsTypicalFailures,
  callsWithoutTimeoutOf,
  failingCaseText,
  omittedFactAdvice,
  OMITTED_FACT_TYPES,
  omittedFactText,
} from '../../../analysis/judge/index.js';
import type { Condition } from '../../../catalogue/contracts/guesses/condition.js';
import type { ExpectationResult, OmittedFactType } from '../../../catalogue/contracts/metrics/results.js';
import { relatedPlace, designRule, type Rule } from '../../../catalogue/contracts/rule.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import type { RuleCode } from '../../../catalogue/contracts/rule-code.js';

const OTHER_READING: RuleCode = 'expectation/other-reading';
const CODES: Readonly<Record<OmittedFactType, RuleCode>> = {
  network: 'expectation/no-network',
  timeout: 'expectation/no-client-timeout',
  wait: OTHER_READING,
  peak: OTHER_READING,
  routing: 'expectation/shared-queue',
  failures: 'expectation/no-failures',
};

export const omissionRules: readonly Rule[] = [
  omissionRule('expectation/no-network', {
    title: 'An expectation holds only without a network',
    doc: 'A component without `in` and users without `from` have no network distance. The expectation fails with the components in a region, and the users at the nearest location. A round trip takes 0.25 ms within a zone and 0.9 ms between zones. The fix writes these places; change them to the real ones. Ignore the finding for clients that run in the region. The verdict keeps its result.',
    sources: [
      { text: 'xkyle.com, “Measuring AWS Region and AZ Latency”', url: 'https://www.xkyle.com/Measuring-AWS-Region-and-AZ-Latency/' },
      { text: 'Expectations: omitted networks and timeouts', url: 'reference/expectations.md#omitted-networks-and-timeouts' },
    ],
  }),
  omissionRule('expectation/no-client-timeout', {
    title: 'An expectation holds only because users wait for ever',
    doc: 'A call without `timeout` counts as answered, however late the answer is. The expectation fails when users give up after 10 s, which is the default of OkHttp. Write the timeout of your clients. `spandrel check` reports solved verdicts, and the editor also simulated ones. The verdict keeps its result, unless a simulation shows that it also fails with a timeout of 60 s. It is then not known.',
    sources: [
      {
        text: 'OkHttp, “readTimeout”',
        url: 'https://square.github.io/okhttp/5.x/okhttp/okhttp3/-ok-http-client/-builder/read-timeout.html',
      },
    ],
  }),
  omissionRule('expectation/shared-queue', {
    title: 'An expectation holds only with an ideal shared queue',
    doc: 'Replicas without a load balancer share one queue, so no request waits while a replica is idle. No export has such a queue. The expectation fails when each request goes to a random replica, as with a Service of Kubernetes. Write the `routing` of your platform, or `shared_queue` for replicas that fetch their work. The verdict keeps its result.',
    sources: [
      { text: 'Kubernetes, “Virtual IPs and Service Proxies”', url: 'https://kubernetes.io/docs/reference/networking/virtual-ips/' },
      { text: 'Expectations: replicas without a load balancer', url: 'reference/expectations.md#replicas-without-a-load-balancer' },
    ],
  }),
  omissionRule('expectation/no-failures', {
    title: 'An availability holds only while nothing fails',
    doc: '`availability` counts only the machines with an `mtbf` and the stated outages of external services. The expectation fails with typical failures of the other machines, of zones and of regions. The fix writes `yearly_availability`, which counts them, and `spandrel report` ranks them. Ignore the finding if the limit is meant for the time between faults. The verdict keeps its result.',
    sources: [{ text: 'Expectations: availability', url: 'reference/expectations.md#availability' }],
  }),
  omissionRule('expectation/other-reading', {
    belongsTo: 'queue/lag-grows',
    title: 'An expectation holds only in one reading of the text',
    doc: '`->` behind a queue is a delivery, for which the publisher does not wait. Write `~>` if that is meant, or `await: on` at the publication to a job queue. In a scenario, `lag` is a mean, which a longer run lowers. Expect `oldest_age` for the worst moment, or ignore the finding if the mean is meant. The rule reports only expectations that fail with the wait or at the peak. The verdict keeps its result.',
    sources: [{ text: 'The Arch language: supported statements', url: 'reference/language.md#supported-statements' }],
  }),
];

function omissionRule(own: RuleCode, declared: Pick<Rule, 'title' | 'doc' | 'sources' | 'belongsTo'>): Rule {
  const options = { ...declared, concern: 'expectation', severity: 'warning', solved: true, fixable: true, safe: false } as const;
  return designRule(own, options, (found, { architecture, results }) => {
    for (const [index, expectation] of architecture.expectations.entries())
      for (const { code, source, message, advised, fixes, related = [] } of omissionFindings(
        architecture,
        expectation,
        results?.expectations[index],
      ))
        if (code === own) found(source, advised ?? message, ...fixes, ...related.map((each) => relatedPlace(each.source, each.message)));
  });
}

export function isOmission({ code }: Pick<Finding, 'code'>): boolean {
  return omissionRules.some((rule) => rule.code === code);
}

export function omissionFindings(design: Architecture, expectation: Expectation, result: ExpectationResult | undefined): Finding[] {
  return OMITTED_FACT_TYPES.flatMap((omission): Finding[] => {
    const problem = result && describeOmission(expectation, result, omission);
    if (!problem || (omission === 'peak' && !isPossible(omission, design, expectation))) return [];
    const fixes = fixesOf(omission, design, expectation, result.conditions);
    return [
      {
        code: CODES[omission],
        severity: 'warning',
        ...worded(CODES[omission] === OTHER_READING ? continued(problem, ': ', omittedFactAdvice(omission)) : problem),
        source: expectation.source,
        fixes,
        ...(omission === 'wait' && { related: consumersOf(design, expectation, result.conditions) }),
      },
    ];
  });
}

/** Null when the omission does not decide the verdict. Late answers in a simulation leave it open. */
function describeOmission({ text }: Expectation, result: ExpectationResult, omission: OmittedFactType): string | null {
  const late = omission === 'timeout' && result.passed === null ? result.failsWith?.timeout : undefined;
  if (typeof late === 'number') return `${text} is not known: it ${failingCaseText(omission, late, result)}`;
  const failing = omittedFactText(result, omission);
  return failing && `${text} holds, but ${failing}`;
}

function consumersOf(design: Architecture, expectation: Expectation, conditions: readonly Condition[] = []): Related[] {
  const queues = conditions.find(({ property }) => property === 'await')?.parts;
  const consumers = new Set(awaitedDeliveriesOf(design, expectation, queues).flatMap(({ call }) => componentAt(design, call.to) ?? []));
  return [...consumers].map(({ name, nameSource }) => ({ message: `${name} processes the messages`, source: nameSource }));
}

/** The findings that a simulation may still report. A comment that ignores one is in use while the values are omitted. */
export function possibleOmissions(design: Architecture): Finding[] {
  if (design.suppressions.length === 0) return [];
  const expectations = [design, ...design.scenarios].flatMap((each) => each.expectations);
  return expectations.flatMap((expectation) =>
    OMITTED_FACT_TYPES.filter((each) => isPossible(each, design, expectation)).map((each): Finding => ({
      code: CODES[each],
      severity: 'warning',
      message: expectation.text,
      source: expectation.source,
      fixes: [],
    })),
  );
}

function isPossible(omission: OmittedFactType, design: Architecture, expectation: Expectation): boolean {
  switch (omission) {
    case 'network':
      return typicalNetworkOf(design) !== null;
    case 'timeout':
      return callsWithoutTimeoutOf(design, expectation).length > 0;
    case 'wait':
      return awaitedDeliveriesOf(design, expectation).length > 0;
    case 'routing':
      return unroutedServersOf(design, expectation).length > 0;
    case 'failures':
      return omitsTypicalFailures(expectation) && design.expectations.includes(expectation);
    case 'peak':
      // A mean time is chosen over `oldest_age` and the percentiles, so the remark of its verdict is enough.
      return expectation.metric === 'lag' && !design.expectations.includes(expectation);
  }
}

/** A fix states a fact that only a person knows. */
function fixesOf(omission: OmittedFactType, design: Architecture, expectation: Expectation, conditions: readonly Condition[] = []): Fix[] {
  const guess = omittedChoices(design).find((each) => each.omission === omission);
  const parts = conditions.find(({ property }) => property === guess?.property)?.parts;
  return ((parts && guess?.limitedTo?.(parts)) ?? guess)?.answers(expectation).map((answer) => ({ ...answer, interactive: true })) ?? [];
}
