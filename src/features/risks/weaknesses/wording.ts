// The words that all outputs of the weaknesses share. This file does not load the trials.
import { counted, wholePercent } from '../../../base/index.js';
import { fixText } from '../../report/fix-text.js';
import { priceText } from '../../fixes/record/price-text.js';
import type { WeaknessFix } from '../../fixes/record/report-views.js';
import type { Coverage, Mechanism, Weakness } from './weakness.js';
import { skippedSentences } from '../../../base/skipped-candidates.js';

export const MECHANISM_LABELS: Readonly<Record<Mechanism, string>> = {
  'peak-overload': 'Overload without a fault',
  'retry-storm': 'Retry storm',
  'health-check-cascade': 'Health check cascade',
  'out-of-memory': 'Out of memory',
  'liveness-restarts': 'Restarts by a probe',
  'startup-dependency': 'Dependency at start-up',
  'bad-release': 'Unguarded release',
  'no-recovery': 'No recovery',
  'cold-cache': 'Cold cache',
  spread: 'Spreading fault',
  'noisy-client': 'Noisy client',
  release: 'Disruptive release',
  rebalances: 'Repeated rebalances',
  'poison-message': 'Poison message',
  'no-reserve': 'No reserve',
  'full-queue': 'Full queue',
  'full-disk': 'Full disk',
  'data-loss': 'Data loss',
  'wrong-data': 'Wrong data',
  'no-alert': 'No alert',
};

export function weaknessSentences({ text, why, isConfirmed }: Weakness): string {
  return `${text} ${why}${isConfirmed ? '' : ' Only an aborted run or a scaled system has shown this.'}`;
}

export function remedyText(remedy: WeaknessFix): string {
  return fixText(remedy.title, [`${remedy.outcome}, ${priceText(remedy)}`, ...remedy.remarks]);
}

export function loadText(load: number, hasPeak = false): string {
  return `at ${load === 1 ? '' : `${wholePercent(load)} of `}the ${hasPeak ? 'peak' : 'stated'} load`;
}

export function coverageText({ tried, leftOut, load, hasPeak, skipped }: Coverage): string {
  const omissions = [...Map.groupBy(leftOut, ({ reason }) => reason)].map(([reason, faults]) => ` Left out ${faults.length}: ${reason}.`);
  const extent =
    tried.length === 0
      ? 'The search for weaknesses tried no fault.'
      : `Tried ${counted(tried.length, 'fault')} ${loadText(load, hasPeak)}.`;
  return [extent + omissions.join(''), ...skippedSentences(skipped)].join(' ');
}

/** The number of faults without a result after an internal error. */
export function skippedFaultsIn({ leftOut }: Coverage): number {
  return leftOut.filter(({ cause }) => cause === 'internal-error').length;
}

/** The number of faults that more events could judge. */
export function unsearchedIn(search: Coverage | undefined): number {
  return search?.leftOut.filter(({ cause }) => cause === 'over-budget').length ?? 0;
}
