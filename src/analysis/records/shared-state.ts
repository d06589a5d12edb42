// The evidence that a record keeps a state between requests, which the anomaly metrics do not follow.
import type { Caveat, LimitEstimate } from '../../catalogue/contracts/scenarios/caveat.js';
import type { Architecture, Expectation } from '../../model/index.js';
import { sameRecordOf } from '../sites/sites.js';
import { sharedStatesOf, type SharedState } from './proofs/scope.js';

/** A reconciliation can only lower the count. Every other state can only raise it. */
export function sharedStateCaveat({ meets }: LimitEstimate, expectation: Expectation, architecture: Architecture): Caveat | null {
  if (meets === null) return null;
  const isTooHigh = expectation.comparison.startsWith('>') ? meets : !meets;
  const state = sharedStatesOf(architecture, expectation).find(({ type }) => (type === 'reconciliation') === isTooHigh);
  return state ? { type: 'shared-state', effect: 'opens', text: textOf(state) } : null;
}

/** The reason why a design without a counted anomaly can have wrong data. It needs a `record` on both calls. A later read counts as a stale one. */
export function uncountedStateText(architecture: Architecture): string | undefined {
  const state = sharedStatesOf(architecture).find(
    ({ type, site, other }) => type !== 'reconciliation' && type !== 'later-read' && sameRecordOf(site, other) === 'stated',
  );
  return state && textOf(state);
}

function textOf({ type, site, other }: SharedState): string {
  const [flow, otherFlow] = [site.flow.name, other.flow.name];
  switch (type) {
    case 'form':
      return `${flow} can overwrite a change made since ${otherFlow} read the record from ${other.store}, and no run counts that; write \`conditional: on\` on the write, or \`atomic\` or \`insert\` if it does not depend on that read`;
    case 'poll':
      return `another request of ${flow} can read the same record from ${other.store} and repeat the write to ${site.store}, and no run counts that; write \`idempotency_key: on\` on that write, or claim the record before it with \`conditional: on\``;
    case 'later-read':
      return `${flow} can miss what the same user wrote to ${other.store} in ${otherFlow}, and no run counts that; put both calls into one flow, or expect \`stale_reads\``;
    case 'separate-copy':
      return `${flow} writes the record to ${site.store} and ${otherFlow} to ${other.store}, and no run compares two requests; put both writes into one flow`;
    case 'reconciliation':
      return `${otherFlow} repairs ${other.store} later, and this value is that before the repair; remove ${otherFlow} to judge ${flow} alone`;
  }
}
