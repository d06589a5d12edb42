import type { Architecture, FaultEvent, Flow } from '../../../model/index.js';
import type { Estimate } from '../../../queueing/network/index.js';
import type { Measured, View } from '../../contracts/behaviour.js';
import { isInPeriod } from '../../contracts/scenarios/period.js';
import { selector } from '../../contracts/selector.js';
import { callsOf } from '../../contracts/call-graph.js';
import { compute, recordComputation, type Computed } from '../../contracts/incremental/computation.js';
import { viewAt, viewsOf } from '../../contracts/view.js';
import { episodesOf } from './alert-condition.js';
import { notificationsOf, type Notification, type FiringPeriod } from './alert-groups.js';
import { isWindowTooShort, sampledSpan } from './alert-window.js';
import { inhibitedAlerts, scrapedBy } from './telemetry.js';

type Alert = View<'alert'>;

/** The path of an alert to its receivers. */
export interface AlertPath {
  /** Seconds over which the rule takes its metric. A lasting change has its full effect after them. */
  readonly span: number;
  /** Maximum time until Prometheus sees a change of the condition, in seconds: a scrape and an evaluation. */
  readonly seen: number;
  /** Time from then until the alert fires, in seconds: `for` in whole evaluation intervals. */
  readonly pending: number;
  /** Time from then until the notification of its group is sent, in seconds. */
  readonly sent: number;
  /** The ids of the scraped components that expose its metric. */
  readonly targets: readonly string[];
  readonly prometheus: View<'prometheus'>;
  readonly manager: View<'alertmanager'> | null;
}

/** The path of an alert, or the reason why it sends no messages: its metric is scraped, its condition is evaluated and must last, and alerts are grouped. */
export function alertPath(alert: Alert, { architecture }: Pick<Measured, 'architecture'>): AlertPath | string {
  const known = paths(architecture);
  let path = known.get(alert.id);
  if (path === undefined) known.set(alert.id, (path = compute(() => findPath(alert, architecture))));
  recordComputation(path.dependencies);
  return path.value;
}

/** Paths by alert. Each alert needs those of all others in its group. */
const paths = selector(() => new Map<string, Computed<AlertPath | string>>());

function findPath(alert: Alert, architecture: Architecture): AlertPath | string {
  if (!alert.when) return 'it has no condition';
  const prometheus = evaluatorOf(alert, architecture);
  if (!prometheus) return 'no Prometheus evaluates it';
  const observed = observedComponents(alert, architecture);
  const targets = scrapedBy(prometheus, architecture).flatMap(({ id }) => (observed.has(id) ? id : []));
  if (targets.length === 0) return `${prometheus.name} scrapes no component that exposes ${alert.when.text}`;
  if (isWindowTooShort(alert, prometheus)) return `its window is too short for the scrape interval of ${prometheus.name}`;
  const managers = viewsOf(architecture, 'alertmanager');
  const manager = viewAt(architecture, prometheus.alerts_to, 'alertmanager') ?? managers[0] ?? null;
  if (receiverOf(alert, manager) === null) return 'it has no receiver: neither `notify` nor a route or default receiver';
  if (manager?.silences?.includes(alert.id) === true) return 'it is silenced';
  const { scrape_interval: scrape, evaluation_interval: evaluation } = prometheus;
  const pending = evaluation > 0 ? Math.ceil(alert.for / evaluation) * evaluation : alert.for;
  return {
    span: sampledSpan(alert, prometheus),
    seen: scrape + evaluation,
    pending,
    sent: manager?.group_wait ?? 0,
    targets,
    prometheus,
    manager,
  };
}

/** The server that evaluates the rule of an alert. */
export function evaluatorOf(alert: Alert, architecture: Architecture): View<'prometheus'> | undefined {
  return viewAt(architecture, alert.evaluated_by, 'prometheus') ?? viewsOf(architecture, 'prometheus')[0];
}

function receiverOf(alert: Alert, manager: View<'alertmanager'> | null): string | null {
  if (alert.severity === 'info') return null;
  return alert.notify ?? manager?.routes?.[alert.severity] ?? manager?.receiver ?? null;
}

/** The components that an alert observes: its subject, the components of a flow, or all components of the flows. */
function observedComponents(alert: Alert, architecture: Architecture): ReadonlySet<string> {
  const { subject, subjectKind } = alert.when ?? { subjectKind: 'architecture' };
  if (subjectKind === 'component' && subject !== undefined) return new Set([subject]);
  if (subjectKind === 'architecture') return called(architecture);
  return calledIn(architecture.flows.filter(({ name }) => name === subject));
}

const called = selector(({ flows }) => calledIn(flows));

function calledIn(flows: readonly Flow[]): ReadonlySet<string> {
  return new Set(flows.flatMap(({ steps }) => [...callsOf(steps)].map(({ to }) => to)));
}

/**
 * Periods in which an alert fires, or the reason why they are unknown. The times of scrapes and evaluations are not known: an alert fires when
 * it does so for most of them, and at the latest time.
 */
function firingPeriods(alert: Alert, measured: Measured): readonly FiringPeriod[] | string {
  const path = alertPath(alert, measured);
  if (typeof path === 'string') return path;
  const found = alert.when && episodesOf(alert.when, path, measured);
  if (!found) return `only a simulation has a time series of ${alert.when?.text ?? 'it'}, and only for some metrics`;
  const { scrape_interval: scrape, evaluation_interval: evaluation } = path.prometheus;
  const shortest = path.pending + Math.max(scrape, evaluation) / 2;
  return found.episodes.flatMap(({ from, to }) => {
    const period = { alert: alert.id, began: from, from: from + path.seen + path.pending, to: Math.min(found.end, to + path.seen) };
    return to - from >= shortest && period.from <= period.to ? [period] : [];
  });
}

/** A message about an alert. Times are in seconds from the start. */
export interface Message {
  readonly at: number;
  /** Start of the alert's condition. */
  readonly began: number;
}

/** The messages that contain an alert, alone or with others of its group. Without a simulation, the reason why they are unknown. */
export function messages(alert: Alert, measured: Measured): readonly Message[] | string {
  const path = alertPath(alert, measured);
  const periods = firingPeriods(alert, measured);
  if (typeof path === 'string') return path;
  if (typeof periods === 'string') return periods;
  const { manager } = path;
  // Without Alertmanager, alerts are neither grouped nor repeated.
  if (!manager) return periods.map(({ from, began }) => ({ at: from, began }));
  const key = groupOf(alert, manager);
  const group = viewsOf(measured.architecture, 'alert').filter(
    (other) => isSentTo(manager, other, measured) && groupOf(other, manager) === key,
  );
  return groupMessages(group, manager, measured).flatMap(({ at, about }) =>
    about.filter((each) => each.alert === alert.id).map(({ began }) => ({ at, began })),
  );
}

function isSentTo(manager: View<'alertmanager'>, alert: Alert, measured: Measured): boolean {
  const path = alertPath(alert, measured);
  return typeof path !== 'string' && path.manager?.id === manager.id;
}

/** Seconds after which Prometheus sends a firing alert again: the default of `--rules.alert.resend-delay`. */
const RESEND_DELAY = 60;

/** The messages of a group of alerts. Alerts without a time series are ignored. */
function groupMessages(alerts: readonly Alert[], manager: View<'alertmanager'>, measured: Measured): readonly Notification[] {
  const firing = (alert: Alert | null): readonly FiringPeriod[] => {
    const found = alert && firingPeriods(alert, measured);
    return found === null || typeof found === 'string' ? [] : found;
  };
  const muting = inhibitedAlerts(measured.architecture).map(([by, muted]) => ({
    muted,
    times: firing(viewAt(measured.architecture, by, 'alert')),
  }));
  const stopped = measured.stoppedSteps(manager.id);
  const step = measured.measurements.timeline?.step ?? 1;
  const isStopped = (at: number): boolean => stopped[Math.min(stopped.length - 1, Math.floor(at / step))] === true;
  // A manager that is down before its first message gets the alert again after its return.
  const received = (period: FiringPeriod): FiringPeriod[] => {
    const missed = [period.from + manager.group_wait, period.from].find(isStopped);
    if (missed === undefined) return [period];
    const back = stopped.indexOf(false, Math.floor(missed / step));
    return back < 0 ? [] : received({ ...period, from: back * step + RESEND_DELAY });
  };
  return notificationsOf(
    alerts
      .flatMap(firing)
      .flatMap(received)
      .filter(({ from, to }) => from <= to),
    { wait: manager.group_wait, interval: manager.group_interval, repeat: manager.repeat },
    ({ alert }, at) =>
      isStopped(at) || muting.some(({ muted, times }) => muted === alert && times.some(({ from, to }) => from <= at && at <= to)),
  );
}

/** Number of messages of a manager in the measured period, or the reason why it is unknown. */
export function managerMessages(manager: View<'alertmanager'>, measured: Measured): number | string {
  const groups = new Map<string, Alert[]>();
  let reason = 'no alert is sent to it';
  for (const alert of viewsOf(measured.architecture, 'alert')) {
    const path = alertPath(alert, measured);
    if (typeof path !== 'string' && path.manager?.id !== manager.id) continue;
    const periods = firingPeriods(alert, measured);
    if (typeof periods === 'string') {
      reason = periods;
      continue;
    }
    const key = groupOf(alert, manager);
    groups.set(key, [...(groups.get(key) ?? []), alert]);
  }
  if (groups.size === 0) return reason;
  return [...groups.values()]
    .flatMap((alerts) => groupMessages(alerts, manager, measured))
    .filter(({ at }) => isInPeriod(at, measured.period)).length;
}

/** The group of an alert. Alerts of a group have the same receiver, because each route has its own groups, and the same labels. */
function groupOf(alert: Alert, manager: View<'alertmanager'>): string {
  return JSON.stringify([receiverOf(alert, manager), ...(manager.group_by ?? []).map((label) => labelOf(alert, label))]);
}

/** The value of a label of an alert, or an empty text. */
function labelOf(alert: Alert, label: string): string {
  if (label === 'alertname') return alert.id;
  if (label === 'severity') return alert.severity;
  if (label === 'receiver') return alert.notify ?? '';
  return '';
}

/** False for a fault of the monitoring itself, unless a flow calls that component or the alert is about it. */
function canTrigger({ target: { component } }: FaultEvent, alert: Alert, architecture: Architecture): boolean {
  const monitor = viewAt(architecture, component, 'prometheus') ?? viewAt(architecture, component, 'alertmanager');
  return !monitor || alert.when?.subject === monitor.id || called(architecture).has(monitor.id);
}

/** The first alert that notified people of a fault, and the time from the fault to its message. Only alerts whose condition began during the fault count. */
export function detectionOf(
  event: FaultEvent,
  measured: Measured,
  alerts: readonly Alert[] = viewsOf(measured.architecture, 'alert'),
): { readonly alert: string; readonly after: number } | null {
  const end = event.duration === null ? Infinity : event.at + event.duration;
  let found: { readonly alert: string; readonly after: number } | null = null;
  for (const alert of alerts) {
    const sent = messages(alert, measured);
    if (typeof sent === 'string' || !canTrigger(event, alert, measured.architecture)) continue;
    for (const { at, began } of sent) {
      // A condition that began during the fault is caused by it, also when its message is sent after the fault.
      if (began < event.at - 1 || began > end) continue;
      const after = Math.max(0, at - event.at);
      if (!found || after < found.after) found = { alert: alert.id, after };
    }
  }
  return found;
}

/** True when a fault may be the cause of a message: its condition began during the fault or soon after. */
export function isCausedByFault({ began }: Message, alert: Alert, measured: Measured): boolean {
  return (measured.scenario?.events ?? []).some((event) => {
    const end = event.duration === null ? Infinity : event.at + event.duration;
    // Queues can still be long for a minute after a fault.
    return began >= event.at - 1 && began <= end + 60 && canTrigger(event, alert, measured.architecture);
  });
}

/** A value from the time series of a run. They are means over the replications, so there is no confidence interval. */
export function measuredInRun(value: number, method: string): Estimate {
  return { value, ci: null, accuracy: 'simulated', method };
}
