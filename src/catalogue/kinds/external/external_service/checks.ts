import { listed } from '../../../../base/index.js';
import { formatQuantity, isKind, calledName, type CallStep, type Expectation } from '../../../../model/index.js';
import { callsIn, callsInSteps } from '../../../contracts/call-graph.js';
import { requiredAvailability, availabilityPercentText } from '../../../contracts/metrics/required-availability.js';
import { atProperty, titledFix, rule, relatedPlace, designRule, type Rule, type RuleContext } from '../../../contracts/rule.js';
import { selector } from '../../../contracts/selector.js';
import { transactionsOn } from '../../../contracts/transactions.js';
import { componentsOf } from '../../../contracts/view.js';
import { quotaRules } from './quota-checks.js';
import { hasPrice, unitNames, usagesOf, type Service } from './units.js';
import { unknownUnitsOf, unknownUnitText, withKeyRenamed } from './unknown-units.js';
import { hasLimit } from './unstated.js';
import { requiredComponents } from '../../../contracts/required-calls.js';

const ON = 'external_service';
const DEFINITION = { text: 'Definition of `external_service`', url: 'kinds/external.md#external_service' };

export const externalServiceRules: readonly Rule[] = [
  ...quotaRules,
  rule(
    'external/in-transaction',
    {
      on: ON,
      concern: 'reliability',
      severity: 'warning',
      title: 'A transaction waits for an external service',
      doc: 'The transaction holds its connection and its locks for as long as the provider takes, so a slow provider exhausts the connections of the database. A rollback does not undo the call. Call the provider before or after the transaction, or write a message to an outbox that a worker sends.',
      sources: [
        { text: 'Richardson, “Pattern: Transactional outbox”', url: 'https://microservices.io/patterns/data/transactional-outbox.html' },
      ],
    },
    (service, found, { architecture }) => {
      const reported = new Set<CallStep>();
      for (const database of componentsOf(architecture, 'sql_database')) {
        for (const transaction of transactionsOn(architecture, database.id)) {
          for (const call of callsInSteps(transaction.steps, 'awaited')) {
            if (call.to !== service.id || reported.has(call)) continue;
            reported.add(call);
            found(
              call.source,
              `${transaction.from} holds a connection to ${database.name} and its locks while it waits for ${service.name}`,
              relatedPlace(transaction.source, 'The transaction'),
            );
          }
        }
      }
    },
  ),
  rule(
    'external/objective-above-provider',
    {
      on: ON,
      concern: 'reliability',
      belongsTo: 'expectation/fails',
      severity: 'warning',
      solved: true,
      title: 'An expectation is stricter than a provider that the flow needs',
      standard: 'AWS Well-Architected REL11-BP07 (Architect your product to meet availability targets and uptime service level agreements)',
      doc: 'A flow that waits for a provider in every request is neither more available nor faster than that provider, whatever its own capacity. Add a fallback with `on failure`, call the provider through a queue, or change the expectation.',
    },
    (service, found, context) => {
      const objectives = objectivesByFlow(context.architecture);
      const needing = [...new Set(context.callsOf(service.id).map(({ flow }) => flow))].filter(
        (flow) => objectives.has(flow.name) && requiredComponents(flow, context.architecture).has(service.id),
      );
      for (const [flow, expectation] of needing.flatMap((each) => (objectives.get(each.name) ?? []).map((one) => [each, one] as const))) {
        const calls = [...callsInSteps(flow.steps, 'awaited')].filter(({ to }) => to === service.id);
        const gap = availabilityGap(service, expectation) ?? latencyGap(service, expectation, calls, context);
        if (gap)
          found(
            expectation.source,
            `${flow.name} needs ${service.name}, ${gap.text}`,
            relatedPlace(atProperty(service, gap.property), 'The provider'),
          );
      }
    },
  ),
  rule(
    'external/not-stated',
    {
      on: ON,
      concern: 'validity',
      foldsReminders: true,
      severity: 'info',
      reminder: true,
      title: 'A value of an external service is not stated',
      doc: 'Spandrel knows nothing about a provider. Without `time` it assumes 200 ms, without `availability` no outages, and without a limit any load. Expectations and grades that depend on such a value are not known, and so is the cost without a price. Take the values from your traces, your contract and the status page of the provider. A free service has `cost: $0/mo`.',
      sources: [DEFINITION],
    },
    (service, found, { architecture, callers }) => {
      const missing = [
        ...(service.time === undefined ? ['`time`'] : []),
        ...(service.availability === undefined ? ['`availability`'] : []),
        ...(hasLimit(service, architecture) ? [] : ['`rate_limit`']),
        ...(hasPrice(service) ? [] : ['`price`']),
      ];
      if (missing.length > 0 && callers(service.id).length > 0)
        found(service.component, `${listed(missing)} of ${service.name} ${missing.length > 1 ? 'are' : 'is'} not stated`);
    },
  ),
  rule(
    'external/unknown-unit',
    {
      on: ON,
      concern: 'validity',
      severity: 'warning',
      title: 'An external service and its calls have different names for a unit',
      doc: '`unit_limit`, `unit_prices` and `unit_time` apply to the names in `units`, of the service or of its calls. With another name on either side, the amount is not counted, and the expectations that depend on it are not known. Correct the name. A unit that only some calls use can have the amount 0 in the `units` of the service.',
      sources: [DEFINITION],
      fixable: true,
      safe: false,
    },
    (service, found, { architecture }) => {
      if (typeof service.unit_limit === 'number' && unitNames(service, architecture).length === 0)
        found(atProperty(service, 'unit_limit'), `${service.name} has a \`unit_limit\`, and neither it nor its calls have \`units\``);
      for (const unknown of unknownUnitsOf(service, architecture)) {
        const { unit, property, call, guess } = unknown;
        const written = (call ?? service.component).written?.findLast(({ name }) => name === property);
        const text = written && guess !== undefined ? withKeyRenamed(written.text, unit, guess) : null;
        found(
          call ? (written ?? call).source : atProperty(service, property),
          `${unknownUnitText(service, unknown)}${guess === undefined ? '' : `; did you mean \`${guess}\`?`}`,
          ...(written && text !== null
            ? [titledFix(`Change to \`${guess ?? ''}\``, { change: 'replace', source: written.valueSource, text })]
            : []),
        );
      }
    },
  ),
  designRule(
    'external/units-elsewhere',
    {
      concern: 'validity',
      severity: 'warning',
      title: 'A call has units, and its callee is not an external service',
      doc: 'Only an `external_service` counts `units`, and a component in between does not pass them on. Write them at the call that reaches the service.',
      sources: [DEFINITION],
    },
    (found, { architecture, component }) => {
      for (const flow of architecture.flows) {
        for (const { to, written, source, options } of callsIn(flow)) {
          const callee = options.units && component(to);
          if (!callee || isKind(callee, ON)) continue;
          const place = written?.find(({ name }) => name === 'units')?.source ?? source;
          found(place, `${flow.name}: the \`units\` of the call have no effect, because ${callee.name} is not an external service`);
        }
      }
    },
  ),
  rule(
    'external/consumes-queue',
    {
      on: ON,
      concern: 'validity',
      inSketch: 'note',
      severity: 'error',
      title: 'A queue calls an external service',
      doc: 'Consumers fetch messages from a queue, and a provider cannot. The metrics, the cost and the exports omit this call. Put a `worker` or a `function` between the two.',
      sources: [DEFINITION],
    },
    (service, found, { callsOf: callsTo, component }) => {
      for (const { flow, call } of callsTo(service.id)) {
        const caller = component(call.from);
        if (caller && isKind(caller, 'message_queue'))
          found(call.source, `${flow.name}: ${service.name} cannot consume ${caller.name}; it needs a worker that calls it`);
      }
    },
  ),
];

const objectivesByFlow = selector(({ expectations }) =>
  Map.groupBy(
    expectations.filter(({ subjectKind }) => subjectKind === 'flow'),
    ({ subject }) => subject,
  ),
);

interface Gap {
  readonly property: string;
  /** The end of the sentence "FLOW needs SERVICE, …". */
  readonly text: string;
}

function availabilityGap({ availability = 1 }: Service, expectation: Expectation): Gap | null {
  const minimum = requiredAvailability(expectation);
  if (minimum === null || availability >= minimum - 1e-12) return null;
  return {
    property: 'availability',
    text: `which is available ${availabilityPercentText(availability)} of the time, and ${availabilityPercentText(minimum)} are expected`,
  };
}

function latencyGap(
  service: Service,
  { metric, comparison, limit }: Expectation,
  calls: readonly CallStep[],
  context: RuleContext,
): Gap | null {
  if (!/^(?:mean|p\d+)$/.test(metric) || !comparison.startsWith('<') || service.time === undefined) return null;
  // The solved value is that of all calls to the service.
  const operations = new Set(context.callsOf(service.id).map(({ call }) => calledName(call)));
  if (operations.size > 1 || (service.unit_time && usagesOf(service, context.architecture).length > 1)) return null;
  if (calls.some(({ options }) => options.hedge_after !== undefined || (options.timeout ?? Infinity) <= limit)) return null;
  const own = context.results?.components[service.id]?.metrics[metric]?.value ?? 0;
  const hasOwnCalls = context.callees(service.id).length > 0;
  if (own <= limit || hasOwnCalls) return null;
  return {
    property: 'time',
    text: `whose ${metric} is ${formatQuantity(own, 'duration')}, and less than ${formatQuantity(limit, 'duration')} are expected`,
  };
}
