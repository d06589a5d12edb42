import type { JSX } from 'preact';
import type { Coverage, Weakness } from '../../../../features/weaknesses/weakness.js';
import { coverageText, MECHANISM_LABELS, remedyLines, SHOWN, weaknessSentences } from '../../../../features/weaknesses/wording.js';
import type { Scorecard } from '../../../../features/scorecard/card.js';
import { failingScenariosText } from '../../../../features/scorecard/wording.js';
import { Collision } from '../anomalies.js';
import { Button, Progress } from '../button.js';
import { hasSource, send, state } from './host.js';
import { Sentence } from './parts.js';

function stop(): void {
  send({ type: 'stop' });
}

/** The ranked list. It grows while the search runs. */
export function WeaknessesView({ weaknesses = [], search, scenarios }: Scorecard): JSX.Element {
  const ratio = state.value?.searchRatio ?? null;
  const failing = failingScenariosText(scenarios);
  const items = weaknesses.map((each, index) => (
    <Item key={each.id} weakness={each} showsRemedies={each.remedies !== null || (ratio === null && index < SHOWN)} />
  ));
  return (
    <section class="weaknesses" aria-label="Weaknesses">
      <h2>Weaknesses</h2>
      {failing === '' ? null : (
        <p>
          <Sentence text={failing} />
        </p>
      )}
      {ratio === null ? null : <Progress label="Searching" ratio={ratio} onStop={stop} />}
      {items.length > 0 ? <ol>{items.slice(0, SHOWN)}</ol> : null}
      {items.length > SHOWN ? (
        <details>
          <summary>{items.length - SHOWN} more</summary>
          <ol start={SHOWN + 1}>{items.slice(SHOWN)}</ol>
        </details>
      ) : null}
      {ratio === null && items.length === 0 ? (
        <p>{search?.tried.length ? 'None found among the tried faults.' : 'The design was not searched.'}</p>
      ) : null}
      {ratio === null && search ? <Extent {...search} /> : null}
    </section>
  );
}

function Item({ weakness, showsRemedies }: { readonly weakness: Weakness; readonly showsRemedies: boolean }): JSX.Element {
  const { id, mechanism, scenario, otherTriggers, anomaly } = weakness;
  const add = (): void => {
    send({ type: 'scenario', weakness: id });
  };
  return (
    <li>
      <div class="weakness-head">
        <span class="title">{MECHANISM_LABELS[mechanism]}</span>
        {hasSource ? (
          <Button kind="action" onPress={add}>
            Add as Scenario
          </Button>
        ) : null}
      </div>
      {[weaknessSentences(weakness), ...(showsRemedies ? remedyLines(weakness) : [])].map((text) => (
        <p key={text}>
          <Sentence text={text} />
        </p>
      ))}
      {anomaly?.example ? (
        <details class="anomalies">
          <summary>One case</summary>
          <Collision steps={anomaly.example} titles={state.value?.content?.titles} />
        </details>
      ) : null}
      <details>
        <summary>Scenario</summary>
        <pre>{scenario}</pre>
        {otherTriggers.length > 0 ? <p class="note">Also after: {otherTriggers.join('; ')}</p> : null}
      </details>
    </li>
  );
}

function Extent(coverage: Coverage): JSX.Element {
  return (
    <details>
      <summary>{coverageText(coverage)}</summary>
      <ul>
        {coverage.leftOut.map(({ fault, reason }) => (
          <li key={fault}>
            <code>{fault}</code> was left out: {reason}
          </li>
        ))}
        {coverage.tried.map((fault) => (
          <li key={fault}>
            <code>{fault}</code>
          </li>
        ))}
      </ul>
    </details>
  );
}
