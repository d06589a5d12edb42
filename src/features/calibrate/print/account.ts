import type { Account, DropReason } from '../calibration.js';

const REASONS: Readonly<Record<DropReason, string>> = {
  unmatched: 'without a flow or a component',
  ignored: 'ignored',
  few: 'too few to compare',
  unsteady: 'in a warm-up, a ramp or a backlog',
  unreadable: 'unreadable',
  environments: 'in a mix of environments',
  duplicate: 'counted in another record',
  outgoing: 'reported by the caller',
  connection: 'of connections without a single request',
  'set-up': 'for the set-up of tests, sessions or transactions',
  statement: 'of statements that are not known to read or write',
};

/** `100 requests: 90 matched, 4 monitoring, 0 refused, 6 dropped (6 unreadable)`. */
export function accountText({ total, matched, monitoring, refused, dropped }: Account): string {
  const part = (count: number, words: string): string => `${count.toLocaleString('en-US')} ${words}`;
  const parts = Object.entries({ matched, monitoring, refused, dropped: total - matched - monitoring - refused });
  const reasons = dropped.map(({ reason, requests }) => part(requests, REASONS[reason])).join('; ');
  return `${part(total, total === 1 ? 'request' : 'requests')}: ${parts.map(([name, count]) => part(count, name)).join(', ')}${reasons && ` (${reasons})`}`;
}

/** The most frequent fate of the requests, for a calibration that has compared nothing. */
export function mainLoss(accounts: readonly Account[]): string {
  const losses = accounts.flatMap(({ monitoring, refused, dropped }) => [
    { words: 'monitoring', requests: monitoring },
    { words: 'refused', requests: refused },
    ...dropped.map(({ reason, requests }) => ({ words: reason === 'unmatched' ? '' : REASONS[reason], requests })),
  ]);
  const [main, second] = losses.filter(({ requests }) => requests > 0).sort((a, b) => b.requests - a.requests);
  return main?.words ? `the requests are ${second ? 'mainly ' : ''}${main.words}` : 'no measurement matches the design';
}
