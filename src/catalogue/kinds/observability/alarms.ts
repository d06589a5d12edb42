import type { Architecture, FaultEvent, Flow } from '../../../model/index.js';
import type { Estimate } from '../../../queueing/network/index.js';
import type { Measured, View } from '../../contracts/behaviour.js';
import { selector } from '../../contracts/selector.js';
import { callsOf } from '../../contracts/call-graph.js';
import { compute, recordComputation, type Computed } from '../../contracts/incremental/computation.js';
import { holds } from '../../contracts/scenarios/expectations.js';
import { viewAt, viewsOf } from '../../contracts/view.js';
import { notificationsOf, type Notification, type FiringPeriod } from './alert-groups.js';
import { inhibitedAlerts, scrapedBy } from './telemetry.js';

type Alert = View<'alert'>;

/** A period in which the condition of an alert was true, in seconds from the start of the run. */
interface Episode {
  readonly from: number;
  readonly to: number;
}

/** The path of an alert to its receivers. */
export interface AlertPath {
  /** Maximum time from the start of the condition until the alert fires, in seconds. */
  readonly fires: number;
  /** Time from then until the notification of its group is sent, in seconds. */
  readonly sent: number;
  readonly prometheus: View<'prometheus'>;
  readonly manager: View<'alertmanager'> | null;
}

/** The path of an alert, or the reason why it sends no messages: its metric is scraped, its condition is evaluated and must last, and alerts are grouped. */
export function alertPath(alert: Alert, { architecture }: Measured): AlertPath | string {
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
  const servers = viewsOf(architecture, 'prometheus');
  const prometheus = viewAt(architecture, alert.evaluated_by, 'prometheus') ?? servers[0];
  if (!prometheus) return 'no Prometheus evaluates it';
  const observed = observedComponents(alert, architecture);
  if (!scrapedBy(prometheus, architecture).some(({ id }) => observed.has(id)))
    return `${prometheus.name} scrapes no component that exposes ${alert.when.text}`;
  const managers = viewsOf(architecture, 'alertmanager');
  const manager = viewAt(architecture, prometheus.alerts_to, 'alertmanager') ?? managers[0] ?? null;
  if (receiverOf(alert, manager) === null) return 'it has no receiver: neither `notify` nor a route or default receiver';
  if (manager?.silences?.includes(alert.id) === true) return 'it is silenced';
  const fires = prometheus.scrape_interval + prometheus.evaluation_interval + alert.for;
  return { fires, sent: manager?.group_wait ?? 0, prometheus, manager };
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

/** Periods of the run in which the condition of an alert was true; null when its metric has no time series. */
function episodesOf(alert: Alert, measured: Measured): readonly Episode[] | null {
  const { when } = alert;
  if (!when?.subject) return null;
  const inverse = when.metric === 'availability';
  const series = measured.timeSeries(
    `${when.subjectKind === 'flow' ? 'flows' : 'components'}.${when.subject}.${inverse ? 'errors' : when.metric}`,
  );
  if (!series) return null;
  const isTrue = series.values.map((value) => value !== null && holds(inverse ? 1 - value : value, when.comparison, when.limit));
  const episodes: Episode[] = [];
  for (let index = 0; index < isTrue.length; index++) {
    if (isTrue[index] !== true || isTrue[index - 1] === true) continue;
    const end = isTrue.indexOf(false, index);
    episodes.push({ from: index * series.step, to: (end < 0 ? isTrue.length : end) * series.step });
  }
  return episodes;
}

/** Periods in which an alert fires, or the reason why they are unknown. */
function firingPeriods(alert: Alert, measured: Measured): readonly FiringPeriod[] | string {
  const path = alertPath(alert, measured);
  if (typeof path === 'string') return path;
  const episodes = episodesOf(alert, measured);
  if (episodes === null) return `only a simulation has a time series of ${alert.when?.text ?? 'it'}, and only for some metrics`;
  return episodes.flatMap(({ from, to }) =>
    to - from >= path.fires ? [{ alert: alert.id, began: from, from: from + path.fires, to }] : [],
  );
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
  return notificationsOf(
    alerts.flatMap(firing),
    { wait: manager.group_wait, interval: manager.group_interval, repeat: manager.repeat },
    ({ alert }, at) => muting.some(({ muted, times }) => muted === alert && times.some(({ from, to }) => from <= at && at <= to)),
  );
}

/** Number of messages of a manager, or the reason why it is unknown. */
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
  return [...groups.values()].reduce((count, alerts) => count + groupMessages(alerts, manager, measured).length, 0);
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
    if (typeof sent === 'string') continue;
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
export function isCausedByFault({ began }: Message, measured: Measured): boolean {
  return (measured.scenario?.events ?? []).some((event) => {
    const end = event.duration === null ? Infinity : event.at + event.duration;
    // Queues can still be long for a minute after a fault.
    return began >= event.at - 1 && began <= end + 60;
  });
}

/** A value from the time series of a run. They are means over the replications, so there is no confidence interval. */
export function measuredInRun(value: number, method: string): Estimate {
  return { value, ci: null, accuracy: 'simulated', method };
}
