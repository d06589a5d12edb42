import type { FaultEvent, Flow, Scenario as Lowered, View as LoweredView } from '../../src/model/index.js';
import { levelOf } from './fault-levels.js';
import { formatQuantity, EVERYTHING } from '../../src/model/index.js';
import type { Event, Fault, Path, Property, Scenario, Value, View } from '../generated/ast.js';
import { withArticle, describeKind } from '../types/describe.js';
import { quantityShape } from '../types/quantities.js';
import type { QuantityShape } from '../types/shape.js';
import { sourceOfLoad } from '../types/value-suggestions.js';
import { replacementFix, toSpan, spanOf } from '../validation/report.js';
import { withAbout } from './about.js';
import type { Components } from './components.js';
import { lowerExpectation } from './expectations.js';
import { propertiesOf } from './properties.js';
import { evaluationContext, type LoweringContext } from './lowering-context.js';
import { targetOf } from './targets.js';

interface Amount {
  readonly shapes: readonly QuantityShape[];
  readonly expected: string;
}

const percentage = (example: string): Amount => ({
  shapes: [quantityShape('percent', { min: '0%', max: '100%' })],
  expected: `a percentage such as \`${example}\``,
});
const factor = (example: string): Amount => ({
  shapes: [quantityShape('factor'), quantityShape('number')],
  expected: `a factor such as \`${example}\``,
});

/** The quantity of each fault. */
const AMOUNTS: ReadonlyMap<string, Amount> = new Map([
  ['slow', factor('10x')],
  ['surge', { ...factor('5x'), expected: 'a factor such as `5x`, or a rate such as `500/s`' }],
  ['lose', percentage('2%')],
  ['fill', percentage('95%')],
  ['delay', { shapes: [quantityShape('duration')], expected: 'a duration such as `50ms`' }],
  ['throttle', { shapes: [quantityShape('rate')], expected: 'a rate such as `10/s`' }],
  ['stress', percentage('80%')],
  ['skew', { shapes: [quantityShape('duration')], expected: 'a duration such as `5s`' }],
  ['fail_share', percentage('20%')],
  ['throttle_share', percentage('20%')],
  ['flush', percentage('25%')],
  ['slower', factor('3x')],
  ['failing', percentage('20%')],
]);

/** Faults that are possible only for certain kinds of components, and for kinds that extend them. */
export const FAULT_TARGETS: ReadonlyMap<string, readonly string[]> = new Map([
  ['surge', ['source']],
  ['slow', ['placed', 'external_service', 'region', 'network_link']],
  ['fill', ['placed']],
  ['deploy', ['placed']],
  ['restart', ['placed', 'region']],
  ['pause', ['placed', 'external_service']],
  ['stress', ['placed']],
  ['skew', ['placed']],
  ['poison', ['message_queue']],
  ['run', ['schedule', 'job']],
  ['corrupt', ['placed', 'dataset']],
]);

/** The faults that can hit a whole system. */
export const SYSTEM_FAULTS: readonly string[] = [
  'fail',
  'slow',
  'pause',
  'deploy',
  'restart',
  'partition',
  'lose',
  'delay',
  'fail_share',
  'throttle_share',
];

const TIME: QuantityShape = quantityShape('duration');

export function lowerScenario(scenario: Scenario, flows: readonly Flow[], context: LoweringContext, components: Components): Lowered {
  const written = components.overrides.apply('scenario', scenario.name ?? '', scenario.properties);
  const properties = propertiesOf('scenario', written, context, components, null);
  const events = scenario.events.flatMap((event) => lowerEvent(event, flows, context, components) ?? []);
  const end = properties.duration;
  if (typeof end === 'number') {
    const silent = { ...evaluationContext(context, components), report: null };
    const durationOf = (value: Value | undefined): number | undefined => value && context.evaluation.quantity(value, [TIME], '', silent);
    for (const [index, event] of scenario.events.entries()) {
      const time = durationOf(event.time);
      if (event.time && time !== undefined && time >= end) {
        context.report.warning(
          'never-happens',
          `This event never happens: the scenario ends after ${formatQuantity(end, 'duration')}`,
          scenario.events[index]?.time ?? event,
        );
      }
    }
    for (const { after, until } of scenario.expectations) {
      const late = (durationOf(after) ?? 0) >= end ? after : (durationOf(until) ?? 0) > end ? until : undefined;
      if (late) context.report.error('invalid-period', `The scenario ends after ${formatQuantity(end, 'duration')}`, late);
    }
  }
  return {
    name: scenario.name ?? '',
    title: scenario.title ?? null,
    ...withAbout(properties),
    load: loadOf(written, context, components),
    events,
    expectations: scenario.expectations.flatMap((each) => lowerExpectation(each, context, components) ?? []),
    source: spanOf(scenario),
    nameSource: toSpan({ node: scenario, property: 'name' }),
  };
}

/** The load of a scenario: `load: shoppers * 2`. Errors in it are reported when the properties are evaluated. */
function loadOf(properties: readonly Property[], context: LoweringContext, components: Components): Lowered['load'] {
  for (const { declaration, value } of properties) {
    if (declaration?.$refText !== 'load') continue;
    const base = value?.$type === 'Calculation' ? sourceOfLoad(value) : value;
    const users = base?.$type === 'NameValue' && base.path ? components.of(base.path, null) : undefined;
    const factor =
      value?.$type === 'Calculation'
        ? context.evaluation.loadFactor(value, { ...evaluationContext(context, components), report: null })
        : 1;
    if (users !== undefined && factor !== undefined) return [{ users, factor }];
  }
  return [];
}

function lowerEvent(event: Event, flows: readonly Flow[], context: LoweringContext, components: Components): FaultEvent | null {
  const { evaluation } = context;
  const values = evaluationContext(context, components);
  const { fault } = event;
  const name = fault && faultOf(fault);
  const at = event.time && evaluation.quantity(event.time, [TIME], 'a duration such as `60s`', values);
  const duration = event.duration && evaluation.quantity(event.duration, [TIME], 'a duration such as `5m`', values);
  if (fault === undefined || name === undefined) return null;
  const named = fault.target?.target?.ref;
  const flow = named?.$type === 'Flow' ? flows.find((each) => each.name === named.name) : undefined;
  const whole = fault.everything ? EVERYTHING : flow?.origin;
  const target = whole !== undefined ? { component: whole, part: null, index: null } : targetOf(fault.target, context, components);
  if (target && fault.target) checkTarget(fault, fault.target, target.component, context, components);
  const other = fault.other && targetOf(fault.other, context, components);
  const level = levelOf(fault, context, components);
  if (level === undefined) return null;
  const amount = level === null ? amountOf(fault, fault.flaw ?? name, context, components) : null;
  if (at === undefined || !target || other === null || amount === undefined || (event.duration && duration === undefined)) return null;
  const flaw = fault.flaw === 'slower' || fault.flaw === 'failing' ? ({ flaw: fault.flaw } as const) : {};
  return {
    at,
    duration: duration ?? null,
    fault: name,
    ...flaw,
    target,
    other: other ?? null,
    amount,
    ...(level !== null && { level }),
    ...(flow && { flow: flow.name }),
    source: spanOf(event),
  };
}

/** `fail 20% of api` is a different fault from `fail api`, because the machines keep running. A flush of a share is still a flush. */
function faultOf({ action, share }: Fault): string | undefined {
  return action && share && action !== 'flush' ? `${action}_share` : action;
}

/** Reports a component that cannot have a fault. The simulator and the solver report faults that they do not support. */
function checkTarget(fault: Fault, path: Path, id: string, context: LoweringContext, components: Components): void {
  const { action = '' } = fault;
  if (components.get(id)?.isSystem) {
    if (!SYSTEM_FAULTS.includes(faultOf(fault) ?? ''))
      context.report.error('wrong-kind', `\`${action}\` needs a single component, but \`${id}\` is a system`, path);
    return;
  }
  const fitting = FAULT_TARGETS.get(action);
  const kind = components.get(id)?.kind;
  if (!fitting || !kind || kind.standardKinds.some((name) => fitting.includes(name))) return;
  const expected = fitting.map(describeKind);
  context.report.error(
    'wrong-kind',
    `\`${action}\` needs ${[expected.slice(0, -1).join(', '), ...expected.slice(-1)].filter(Boolean).join(' or ')}, but \`${id}\` is ${withArticle(kind.kind.name ?? '')}`,
    path,
  );
}

function amountOf(fault: Fault, name: string, context: LoweringContext, components: Components): number | null | undefined {
  const amount = AMOUNTS.get(name);
  if (!amount || (name === 'flush' && !fault.share)) return null;
  const quantity = fault.share ?? fault.amount;
  const count = quantity?.$cstNode?.text ?? '';
  if (name === 'fail_share' && quantity && !fault.other && /^[1-9]$/.test(count)) {
    const one = `fail ${fault.target?.$cstNode?.text ?? 'NAME'}.replica(1)`;
    const message = `Each lost machine is one event: \`${one}\`. A percentage before \`of\` fails a share of the calls`;
    context.report.error('wrong-dimension', message, quantity, ...(count === '1' ? [replacementFix(fault, one)] : []));
    return undefined;
  }
  return quantity && context.evaluation.quantity(quantity, amount.shapes, amount.expected, evaluationContext(context, components));
}

export function lowerView(view: View, context: LoweringContext, components: Components): LoweredView {
  return {
    name: view.name ?? '',
    title: view.title ?? null,
    properties: propertiesOf('view', view.properties, context, components, null),
    source: spanOf(view),
  };
}
