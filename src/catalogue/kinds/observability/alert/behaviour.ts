import type { FaultEvent } from '../../../../model/index.js';
import type { Estimate } from '../../../../queueing/network/index.js';
import type { Behaviour, Measured, View } from '../../../contracts/behaviour.js';
import { isInPeriod, secondsInPeriod } from '../../../contracts/scenarios/period.js';
import { known, unknown } from '../../../contracts/metrics/estimate.js';
import { detectionOf, isCausedByFault, messages, measuredInRun, alertPath } from '../alarms.js';
import { unfinishedTime } from '../../../contracts/scenarios/unfinished.js';

/** An alert serves no requests. It reads the time series of a run. */
export const alert: Behaviour<'alert'> = {
  build: () => undefined,
  visit: (_, visit) => visit.then(),
  measure: (view, measured) => {
    const path = alertPath(view, measured);
    if (typeof path === 'string')
      return { detection_time: unknown(`undetected: ${path}`), pages: known(0, path), false_alarms: known(0, path) };
    const sent = messages(view, measured);
    const delay = known(path.span + path.seen + path.pending + path.sent, 'maximum: window + scrape + evaluation + `for` + group wait');
    const hasFaults = Boolean(measured.measurements.run && measured.scenario?.events.length);
    if (typeof sent === 'string')
      return { detection_time: hasFaults ? unknown(sent) : delay, pages: unknown(sent), false_alarms: unknown(sent) };
    const pages = sent.filter(({ at }) => isInPeriod(at, measured.period));
    const events = eventsInPeriod(measured);
    const faults = events.flatMap((event) => {
      const found = detectionOf(event, measured, view);
      return found ? [found.after] : [];
    });
    return {
      detection_time:
        measured.scenario === null || measured.scenario.events.length === 0
          ? delay
          : (missedByOutage(view, measured) ??
            (faults.length > 0
              ? measuredInRun(Math.max(...faults), 'longest time from a fault to its first message')
              : undetected(events))),
      pages: measuredInRun(pages.length, 'messages during the run'),
      false_alarms: measuredInRun(
        pages.filter((message) => !isCausedByFault(message, view, measured)).length,
        'messages without a fault as the cause',
      ),
    };
  },
};

/** The alert may still fire after the run. A fault can also be harmless, so the time so far is no lower bound. */
function undetected(events: readonly FaultEvent[]): Estimate {
  if (events.length === 0) return unknown('this part of the scenario has no fault');
  return unfinishedTime(unknown('undetected: its condition was never true for long enough'), Math.max(...events.map(({ at }) => at)), 0);
}

function eventsInPeriod({ scenario, period }: Measured): FaultEvent[] {
  return (scenario?.events ?? []).filter(({ at, duration }) => secondsInPeriod(at, at + (duration ?? Infinity), period) > 0);
}

/** The least detection time of a fault that only an outage hides from the alert. Null without such a fault. */
function missedByOutage(view: View<'alert'>, measured: Measured): Estimate | null {
  // A spread would compute all fields.
  const running = Object.create(measured, { stoppedSteps: { value: () => [] } }) as Measured;
  const missed = eventsInPeriod(measured).filter((event) => !detectionOf(event, measured, view) && detectionOf(event, running, view));
  if (missed.length === 0) return null;
  const end = measured.period.until ?? 0;
  return {
    ...unknown(
      'undetected: this alert is silent while its Prometheus or its Alertmanager is down, or no request reaches a scraped component',
    ),
    atLeast: Math.max(0, end - Math.max(...missed.map(({ at }) => at))),
  };
}
