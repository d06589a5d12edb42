import { isKind, type Architecture, type Comparison, type Component, type Expectation } from '../../model/index.js';
import { callsInSteps } from '../contracts/call-graph.js';
import type { AlarmPlan, AlarmMetric, Origin, Severity } from '../aws-resources/plan.js';
import { viewsOf } from '../contracts/view.js';
import { BASELINE } from './security-defaults.js';
import { isBudget } from './budget.js';
import type { PlannedResource } from '../aws-resources/cloud-kind.js';
import type { PlanNote } from '../plan-parts/note.js';
import { alarmText } from '../aws-resources/texts.js';
import { shorten, slug } from '../plan-parts/names.js';
import { CDN_NAMESPACE, HIT_RATE } from '../aws-resources/edge-alarms.js';
import { defaultAlarms, receivedDeadLetters } from './default-alarms.js';
import { differenceOf } from './alarm-differences.js';
import { metricName, PERIOD, readingOf, rolesOf } from './alarm-metrics.js';
import { overWindow, type AlarmTimes } from './alarm-periods.js';
import { isExisting } from '../contracts/existing.js';
import { sharedBrokers } from '../kinds/messaging/message_queue/brokers.js';
import { regionOf } from '../contracts/primitives/network-distance.js';

/** The condition of an alarm: an alert that is true, or an expectation that is false. */
export interface Condition extends AlarmTimes {
  readonly name: string;
  readonly text: string;
  readonly metric: string;
  readonly subject: string | null;
  readonly subjectKind: Expectation['subjectKind'];
  readonly endpoint?: string | undefined;
  /** The comparison that raises the alarm. */
  readonly comparison: Comparison;
  readonly limit: number;
  readonly severity: Severity;
  /** The alert; null for an expectation. */
  readonly alert: Component | null;
}

/** The alarms that fire without a fault, by their keys, each with its cause. Only the solution of a first plan shows them. */
export type FalseAlarms = ReadonlyMap<string, string>;

/** An alarm with the notes that apply if it is exported. */
interface DesignedAlarm extends AlarmPlan {
  readonly notes: readonly PlanNote[];
}

/** The state of the planner that alarms need. */
export interface AlarmContext {
  readonly built: (id: string) => PlannedResource;
  readonly origin: (component: Component) => Origin;
  readonly find: (id: string) => Component | null;
  readonly take: (name: string) => string;
  /** Adds a note on a condition without an alarm. */
  readonly note: (about: string, message: string, warning?: 'action') => void;
  readonly falseAlarms: FalseAlarms;
}

/** The alarms of a design, each with the key of its component. */
export function alarmsOf(architecture: Architecture, context: AlarmContext): AlarmPlan[] {
  const alarms = new Map<string, DesignedAlarm>();
  // An alert has no other resource, so its alarm uses its key.
  const keyOf = ({ key, origin }: AlarmPlan): string => (key === origin.key ? key : context.take(key));
  for (const alarm of designedAlarms(architecture, context)) {
    const condition = conditionKey(alarm);
    const duplicate = alarms.get(condition);
    alarms.set(condition, duplicate ? merged(duplicate, alarm) : { ...alarm, key: keyOf(alarm) });
  }
  const designed = [...alarms.values()].flatMap(({ notes, ...alarm }) => {
    if (isLeftOut(alarm, context)) return [];
    for (const { component, message } of notes) context.note(component, message);
    return alarm;
  });
  return [...designed, ...defaultAlarmsOf(architecture, context, designed)];
}

function merged(first: DesignedAlarm, second: DesignedAlarm): DesignedAlarm {
  return {
    ...first,
    description: alarmText(`${first.description}; ${second.description}`),
    ofSharedEntry: first.ofSharedEntry && second.ofSharedEntry && [...first.ofSharedEntry, ...second.ofSharedEntry],
    notes: [...first.notes, ...second.notes],
  };
}

/** True for a false alarm, which gets a note. */
function isLeftOut({ key, origin, severity, ofSharedEntry = [] }: AlarmPlan, { falseAlarms, find, note }: AlarmContext): boolean {
  const cause = falseAlarms.get(key);
  const owner = find(origin.component);
  if (cause === undefined || !owner) return false;
  for (const { text, metric, entry } of ofSharedEntry) {
    const message = `There is no alarm for \`${text}\`, because it would fire without a fault: ${cause}. Write an \`alert\` on \`${metric}(${entry})\` for one.`;
    note(owner.id, message, severity === 'page' ? 'action' : undefined);
  }
  return true;
}

/** The default alarms, except for metrics with an alarm in the design. */
function defaultAlarmsOf(architecture: Architecture, context: AlarmContext, designed: readonly AlarmPlan[]): AlarmPlan[] {
  const deadLetterQueues = new Set(
    architecture.components.flatMap(({ id }) => {
      const built = context.built(id);
      return built?.as === 'managed' && built.plan.is === 'queue' ? built.plan.deadLetterQueue : [];
    }),
  );
  return architecture.components.flatMap((component) => {
    const built = context.built(component.id);
    if (!built) return [];
    const origin = context.origin(component);
    const covered = new Set(
      designed.filter(({ watches, part }) => watches === origin.key && part === null).map(({ reading }) => metricName(reading)),
    );
    return [...defaultAlarms(built), ...(deadLetterQueues.has(origin.key) ? [receivedDeadLetters()] : [])]
      .filter(({ reading, part }) => !covered.has(metricName(reading)) || part !== null)
      .map(({ name, summary, reading, comparison, threshold, seconds, parts, part }): AlarmPlan => ({
        key: context.take(`${shorten(origin.key, 36)}_${name}`),
        origin,
        watches: origin.key,
        description: alarmText(`${component.id} ${summary}`),
        parts,
        part,
        reading,
        comparison,
        threshold: round(threshold),
        periodSeconds: PERIOD,
        periods: seconds / PERIOD,
        severity: 'ticket',
      }));
  });
}

/** A key that is equal for alarms with the same condition and recipients, such as those of two flows through one load balancer. */
function conditionKey({ origin, watches, part, reading, comparison, threshold, periods, severity }: AlarmPlan): string {
  return JSON.stringify([origin.key, watches, part, reading, comparison, threshold, periods, severity]);
}

/** The alarms for each alert and expectation, with the name for its key. */
function designedAlarms(architecture: Architecture, context: AlarmContext): DesignedAlarm[] {
  const conditions = conditionsOf(architecture, context)
    .filter((each) => !isOnRpo(each))
    .map((condition) => ({
      condition,
      subject: subjectOf(condition, architecture, context),
      isStandby: false,
    }));
  // The alarms of standbys come last, so that the others keep their keys.
  const standbys = conditions.flatMap(({ condition, subject }) => {
    const entry = subject && standbyEntryOf(condition, subject, architecture, context);
    return entry ? { condition, subject: entry, isStandby: true } : [];
  });
  return [...conditions, ...standbys].flatMap(({ condition, subject, isStandby }) => {
    const { text } = condition;
    const component = condition.alert?.id ?? condition.subject ?? architecture.name;
    const measure = subject && measureOf(condition, context.built(subject.id));
    const roles = subject ? rolesOf(condition.metric, context.built(subject.id)) : [];
    const drop = (reason: string): [] => {
      noteMissingAlarm(condition, reason, architecture, context);
      return [];
    };
    if (condition.endpoint !== undefined && subject && isKind(subject, 'users')) return drop('only the application can measure its pushes');
    if (condition.endpoint !== undefined) return drop('CloudWatch counts the requests of all endpoints together');
    if (!subject || !measure || roles.length === 0) return drop('the export knows no CloudWatch metric for it');
    const { comparison } = measure;
    const { reading, threshold, periodSeconds, periods } = overWindow(measure.reading, measure.limit, condition);
    const isRate = condition.metric === 'throughput';
    if (comparison === '==') return drop('CloudWatch alarms cannot test for equality');
    if (isRate && !condition.alert) return drop('it holds only at the load of the design. Write an `alert` for one');
    if (condition.alert && isExisting(architecture, subject)) return drop(`\`${subject.id}\` exists already`);
    const isLowerLimit = comparison === '<' || comparison === '<=';
    if (isLowerLimit && roles.some(({ parts }) => parts !== null))
      context.note(component, `\`${text}\` has an alarm for each instance, so one idle instance raises it.`);
    const flow = condition.subjectKind === 'flow' && flowsThrough(architecture, subject.id) > 1 ? condition.subject : null;
    const limits = [
      ...(flow === null ? [] : ['where AWS counts the requests of all flows together']),
      ...(condition.subjectKind !== 'component' && isBehindCdn(architecture, subject, context)
        ? ['without the requests that a CDN answers']
        : []),
    ];
    const notes = [differenceOf(condition, reading) ?? []].flat().map((message) => ({ component, message }));
    if (condition.window !== undefined && condition.window !== periodSeconds)
      notes.push({
        component,
        message: `Its alarm has a period of ${periodSeconds} s instead of the \`window\` of ${condition.window} s.`,
      });
    if (limits.length > 0) notes.push({ component: subject.id, message: `Alarms of flows are measured here, ${limits.join(', ')}.` });
    if (reading.is === 'metric' && reading.name === HIT_RATE)
      context.note(component, `\`${text}\` turns on the additional metrics of CloudFront. CloudWatch bills them as custom metrics.`);
    const name = condition.alert ? context.origin(condition.alert).key : shorten(slug(condition.name), 36);
    const key = isStandby ? `${name}_standby` : name;
    return roles.map((role, index): DesignedAlarm => ({
      notes,
      key: index === 0 ? key : `${key}_replicas`,
      origin: context.origin(condition.alert ?? subject),
      watches: context.origin(subject).key,
      description: alarmText(condition.alert ? `${condition.alert.id}: ${text}` : `expected: ${text}`),
      ...role,
      reading,
      comparison: OPERATORS[comparison],
      threshold: round(threshold),
      periodSeconds,
      periods,
      ...(isRate && isLowerLimit && { withoutData: 'breaching' }),
      ...(flow !== null && {
        ofSharedEntry: [
          { text, metric: condition.metric, comparison: condition.comparison, limit: condition.limit, flow, entry: subject.id },
        ],
      }),
      severity: condition.severity,
    }));
  });
}

export function noteMissingAlarm(condition: Condition, reason: string, architecture: Architecture, context: AlarmContext): void {
  const { alert, subject, text, severity } = condition;
  const message = `There is no alarm for \`${text}\`: ${reason}.`;
  context.note(alert?.id ?? subject ?? architecture.name, message, severity === 'page' ? 'action' : undefined);
}

function isOnRpo({ metric }: Condition): boolean {
  return metric === 'rpo';
}

/** The conditions that the alarms of copies watch. */
export function rpoConditions(architecture: Architecture, context: AlarmContext): Condition[] {
  return conditionsOf(architecture, context).filter(isOnRpo);
}

function round(value: number): number {
  return Number(value.toPrecision(6));
}

function conditionsOf(architecture: Architecture, context: AlarmContext): Condition[] {
  const alerts = viewsOf(architecture, 'alert').flatMap((view): Condition[] => {
    const { when } = view;
    if (!when) {
      context.note(view.id, 'It has no condition, so there is no alarm.', view.severity === 'page' ? 'action' : undefined);
      return [];
    }
    return [
      {
        name: view.id,
        text: when.text,
        metric: when.metric,
        subject: when.subject ?? null,
        subjectKind: when.subjectKind,
        comparison: when.comparison,
        limit: when.limit,
        window: view.window,
        seconds: view.for,
        severity: view.severity,
        alert: view.component,
      },
    ];
  });
  const alerted = new Set(alerts.map(({ metric, subject }) => `${metric} ${subject ?? ''}`));
  const expected = architecture.expectations
    .filter((expectation) => !isBudget(expectation) && !expectation.isImplied)
    // Alerts take precedence, because they have a duration and a severity.
    .filter(({ metric, subject, endpoint }) => endpoint !== undefined || !alerted.has(`${metric} ${subject ?? ''}`))
    .map(({ text, metric, subject, subjectKind, endpoint, comparison, limit }): Condition => ({
      name: `${subject ?? 'whole'}_${metric}`,
      text,
      metric,
      subject,
      subjectKind,
      endpoint,
      comparison: OPPOSITE[comparison],
      limit,
      seconds: BASELINE.alarms.usualSeconds,
      severity: 'ticket',
      alert: null,
    }));
  return [...alerts, ...expected];
}

const OPPOSITE: Readonly<Record<Comparison, Comparison>> = { '<': '>=', '<=': '>', '>': '<=', '>=': '<', '==': '==' };
const OPERATORS: Readonly<Record<Exclude<Comparison, '=='>, AlarmPlan['comparison']>> = {
  '>': 'GreaterThanThreshold',
  '>=': 'GreaterThanOrEqualToThreshold',
  '<': 'LessThanThreshold',
  '<=': 'LessThanOrEqualToThreshold',
};

/** The component that measures a condition: the component itself, or the entry of a flow or of the design. A CDN has no metric of its latency, so it comes last. */
function subjectOf(condition: Condition, architecture: Architecture, context: AlarmContext): Component | null {
  const { subject, subjectKind } = condition;
  if (subjectKind === 'system') return null;
  if (subjectKind === 'component') {
    const component = context.find(subject ?? '');
    return component && (sharedBrokers(component, context.find) ?? component);
  }
  const called = calledBy(condition, architecture, context);
  return called.find(isEntry) ?? called.find((each) => isKind(each, 'cdn')) ?? null;
}

function calledBy({ subject, subjectKind }: Condition, architecture: Architecture, context: AlarmContext): Component[] {
  const flows = architecture.flows.filter(({ name }) => subjectKind === 'architecture' || name === subject);
  return flows.flatMap(({ steps }) => [...callsInSteps(steps)]).flatMap(({ to }) => (context.built(to) && context.find(to)) ?? []);
}

function isEntry(component: Component): boolean {
  return isKind(component, 'load_balancer') || isKind(component, 'api_gateway');
}

/** The entry of the same flows in a written standby region. It has no requests before a failover, so their rate gets no alarm. */
function standbyEntryOf(condition: Condition, entry: Component, architecture: Architecture, context: AlarmContext): Component | undefined {
  const home = regionOf(architecture, entry)?.id;
  const plan = viewsOf(architecture, 'disaster_recovery').find(({ primary, secondary = home }) => primary === home && secondary !== home);
  if (!plan || condition.subjectKind === 'component' || condition.metric === 'throughput') return undefined;
  return calledBy(condition, architecture, context).find((each) => isEntry(each) && regionOf(architecture, each)?.id === plan.secondary);
}

function isBehindCdn({ components }: Architecture, entry: Component, context: AlarmContext): boolean {
  return components.some(({ id }) => {
    const built = context.built(id);
    return built?.as === 'managed' && built.plan.is === 'cdn' && built.plan.origins.some(({ to }) => to === context.origin(entry).key);
  });
}

function flowsThrough(architecture: Architecture, id: string): number {
  return architecture.flows.filter(({ steps }) => [...callsInSteps(steps)].some(({ to }) => to === id)).length;
}

const PERCENTILES: Readonly<Record<string, string>> = { p50: 'p50', p90: 'p90', p95: 'p95', p99: 'p99', p999: 'p99.9', mean: 'Average' };

interface Measure {
  readonly reading: AlarmMetric;
  readonly limit: number;
  readonly comparison: Comparison;
}

/**
 * The CloudWatch metric for a condition (docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/aws-services-cloudwatch-metrics.html); null without
 * one.
 */
function measureOf({ metric, subject, limit, comparison }: Condition, built: PlannedResource): Measure | null {
  const listed = readingOf(metric, subject, built);
  if (listed) return { reading: listed.reading, limit: limit * listed.factor, comparison };
  const singleMetric = (namespace: string, name: string, statistic: string, at = limit): Measure => ({
    reading: { is: 'metric', namespace, name, statistic },
    limit: at,
    comparison,
  });
  const statistic = PERCENTILES[metric];
  const share = (namespace: string, part: readonly string[], of: readonly string[]): Measure | null => {
    const reading: AlarmMetric = { is: 'share', namespace, part, of };
    if (metric === 'errors') return { reading, limit, comparison };
    // Availability is 1 minus the share of errors.
    return metric === 'availability' ? { reading, limit: 1 - limit, comparison: MIRROR[comparison] } : null;
  };
  switch (built?.as) {
    case 'balancer':
      if (built.plan.type !== 'application') return null;
      if (statistic !== undefined) return singleMetric('AWS/ApplicationELB', 'TargetResponseTime', statistic);
      // A load balancer counts its own errors separately. Requests without a healthy target (503) are not in `RequestCount`
      // (docs.aws.amazon.com/elasticloadbalancing/latest/application/load-balancer-cloudwatch-metrics.html).
      return share(
        'AWS/ApplicationELB',
        ['HTTPCode_Target_5XX_Count', 'HTTPCode_ELB_5XX_Count'],
        ['RequestCount', 'HTTPCode_ELB_503_Count'],
      );
    case 'service':
      return metric === 'utilisation' ? singleMetric('AWS/ECS', 'CPUUtilization', 'Average', limit * 100) : null;
    case 'managed': {
      if (built.plan.is === 'function') {
        if (statistic !== undefined) return singleMetric('AWS/Lambda', 'Duration', statistic, limit * 1000);
        // A throttled request is neither an error nor an invocation (docs.aws.amazon.com/lambda/latest/dg/monitoring-metrics-types.html).
        return share('AWS/Lambda', ['Errors', 'Throttles'], ['Invocations', 'Throttles']);
      }
      if (built.plan.is === 'gateway') {
        if (statistic !== undefined) return singleMetric('AWS/ApiGateway', 'Latency', statistic, limit * 1000);
        return share('AWS/ApiGateway', ['5xx'], ['Count']);
      }
      if (built.plan.is === 'cdn') {
        if (metric === 'hit_ratio') return singleMetric(CDN_NAMESPACE, HIT_RATE, 'Average', limit * 100);
        const errors = singleMetric(CDN_NAMESPACE, '5xxErrorRate', 'Average', limit * 100);
        if (metric === 'availability') return { ...errors, limit: 100 - errors.limit, comparison: MIRROR[comparison] };
        return metric === 'errors' ? errors : null;
      }
      return null;
    }
    default:
      return null;
  }
}

const MIRROR: Readonly<Record<Comparison, Comparison>> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=', '==': '==' };
