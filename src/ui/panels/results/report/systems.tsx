import type { JSX } from 'preact';
import { withInterval } from '../../../../features/report/metric-text.js';
import { ownerName, type SystemSummary } from '../../../../features/report/systems.js';
import { ComponentLink, Entry, Part } from './parts.js';

/** The cost and the availability of each system, below the scorecard. */
export function SystemsView({ systems, owners }: SystemSummary): JSX.Element {
  return (
    <details>
      <summary>Systems</summary>
      <ul class="entries">
        {systems.map(({ id, around, owner, metrics: { cost, availability } }) => (
          <Entry
            key={id}
            value={cost ? withInterval(cost) : ''}
            note={[availability?.value == null ? [] : `availability ${withInterval(availability)}`, owner ?? []].flat().join(' · ')}
          >
            {around.map((outer) => `${outer} › `).join('')}
            <ComponentLink id={id} />
          </Entry>
        ))}
      </ul>
      {owners.length === 0 ? null : (
        <Part title="Cost by owner">
          <ul class="entries">
            {owners.map(({ owner, cost }, index) => (
              <Entry key={index} value={withInterval(cost)}>
                {ownerName(owner)}
              </Entry>
            ))}
          </ul>
        </Part>
      )}
    </details>
  );
}
