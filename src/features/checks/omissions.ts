// The warnings for verdicts with `failsWith`, and the fixes that write the typical values.
import { shortList } from '../../base/index.js';
import { TYPICAL_TIMEOUT, type Architecture, type Change, type Expectation, type Finding, type Fix } from '../../model/index.js';
import { patientCallsOf } from '../../analysis/origins/typical-client.js';
import { typicalNetworkOf } from '../../analysis/origins/typical-network.js';
import { setCallOption } from '../../catalogue/contracts/call-options.js';
import type { ExpectationResult, Omission } from '../../catalogue/contracts/metrics/results.js';
import { wholeRule, type Rule } from '../../catalogue/contracts/rule.js';
import { omissionText, OMISSIONS } from '../../catalogue/contracts/scenarios/caveat-text.js';

const CODES = { network: 'expectation/no-network', timeout: 'expectation/no-client-timeout' };

export const omissionRules: readonly Rule[] = [
  omissionRule('network', {
    title: 'An expectation holds only without a network',
    doc: 'A component without `in` and users without `from` have no network distance. The expectation fails with the components in a region, and the users at the nearest location. A round trip takes 0.25 ms within a zone and 0.9 ms between zones. The fix writes these places; change them to the real ones. Ignore the finding for clients that run in the region. The verdict keeps its result.',
    sources: [
      { text: 'xkyle.com, “Measuring AWS Region and AZ Latency”', url: 'https://www.xkyle.com/Measuring-AWS-Region-and-AZ-Latency/' },
      { text: 'Expectations: omitted networks and timeouts', url: 'reference/expectations.md#omitted-networks-and-timeouts' },
    ],
  }),
  omissionRule('timeout', {
    title: 'An expectation holds only because users wait for ever',
    doc: 'A call without `timeout` counts as answered, however late the answer is. The expectation fails when users give up after 10 s, which is the default of OkHttp. Write the timeout of your clients. `spandrel check` reports solved verdicts, and the editor also simulated ones. The verdict keeps its result.',
    sources: [
      {
        text: 'OkHttp, “readTimeout”',
        url: 'https://square.github.io/okhttp/5.x/okhttp/okhttp3/-ok-http-client/-builder/read-timeout.html',
      },
    ],
  }),
];

function omissionRule(omission: Omission, texts: Pick<Rule, 'title' | 'doc' | 'sources'>): Rule {
  const options = { ...texts, severity: 'warning', solved: true, fixable: true, safe: false } as const;
  return wholeRule(CODES[omission], options, (found, { architecture, results }) => {
    for (const [index, expectation] of architecture.expectations.entries())
      for (const { code, source, message, fixes } of omissionFindings(architecture, expectation, results?.expectations[index]))
        if (code === CODES[omission]) found(source, message, ...fixes);
  });
}

export function isOmission({ code }: Pick<Finding, 'code'>): boolean {
  return Object.values(CODES).includes(code);
}

export function omissionFindings(design: Architecture, expectation: Expectation, result: ExpectationResult | undefined): Finding[] {
  return OMISSIONS.flatMap((omission): Finding[] => {
    const text = result && omissionText(result, omission);
    if (!text) return [];
    const fixes = fixesOf(omission, design, expectation);
    return [
      { code: CODES[omission], severity: 'warning', message: `${expectation.text} holds, but ${text}`, source: expectation.source, fixes },
    ];
  });
}

/** The findings that a simulation may still report. A comment that ignores one is in use while the values are omitted. */
export function possibleOmissions(design: Architecture): Finding[] {
  if (design.suppressions.length === 0) return [];
  const expectations = [design, ...design.scenarios].flatMap((each) => each.expectations);
  return expectations.flatMap((expectation) =>
    OMISSIONS.filter((each) =>
      each === 'network' ? typicalNetworkOf(design) !== null : patientCallsOf(design, expectation).length > 0,
    ).map((each): Finding => ({
      code: CODES[each],
      severity: 'warning',
      message: expectation.text,
      source: expectation.source,
      fixes: [],
    })),
  );
}

/** A fix makes its expectation fail, and states a fact that only a person knows. */
function fixesOf(omission: Omission, design: Architecture, expectation: Expectation): Fix[] {
  if (omission === 'network') return placement(design);
  const calls = patientCallsOf(design, expectation);
  const arrows = new Set(calls.map(({ from, to }) => `${from} -> ${to}`));
  const changes = calls.flatMap((call) => setCallOption(call, 'timeout', `${TYPICAL_TIMEOUT}s`).changes);
  return [{ title: `Add \`timeout: ${TYPICAL_TIMEOUT}s\` on ${shortList([...arrows], 2)}`, changes, interactive: true }];
}

function placement(design: Architecture): Fix[] {
  const network = typicalNetworkOf(design);
  if (!network) return [];
  const { region, isNew, users, location } = network;
  // The parts of a composite have its place.
  const places = new Map([...network.places].map(([id, place]) => [id.replace(/\..*/, ''), place]));
  const [near = ''] = places.keys();
  const changes: Change[] = [
    ...[...places].map(([component, value]): Change => ({ change: 'set', component, property: 'in', value })),
    ...[...users].map((component): Change => ({ change: 'set', component, property: 'from', value: `{ ${location}: 100% }` })),
  ];
  if (isNew) changes.push({ change: 'add', after: null, near, text: `region ${region.id} "${region.title ?? ''}"` });
  const regions = new Set(places.values());
  const place = regions.size > 1 ? 'in' : `in: ${[...regions].join('')}`;
  const parts = [
    ...(isNew ? ['a region'] : []),
    ...(places.size > 0 ? [`\`${place}\` on ${shortList([...places.keys()], 2)}`] : []),
    ...(users.size > 0 ? [`\`from: { ${location}: 100% }\` on ${shortList([...users], 2)}`] : []),
  ];
  return [{ title: `Add ${parts.join('; ')}`, changes, namesPlace: true, interactive: true }];
}
