import type { JSX } from 'preact';
import { fullRunSentence, quickMethodText } from '../../../features/report/quick-answer.js';
import type { StoredRun } from '../../../protocol/designs.js';
import { Timelines } from './charts.js';
import { MessageButton } from './message-button.js';
import { host, running } from './state.js';

/** Names the method of a quick answer, and offers the full run. */
export function QuickNotice({ run: { results, uri } }: { readonly run: StoredRun }): JSX.Element | null {
  const { quick, expectations } = results;
  if (!quick) return null;
  const canRun = !host.isStandalone && uri !== '';
  return (
    <div class="quick" role="note">
      <p>
        <b>Quick answer,</b> {quickMethodText(results)}. {canRun && fullRunSentence(quick)}
      </p>
      {canRun && quick.fullSeconds !== null && !running.value && (
        <MessageButton kind={expectations.some(({ passed }) => passed === null) ? 'primary' : 'button'} message={{ type: 'full' }}>
          Simulate in Full
        </MessageButton>
      )}
    </div>
  );
}

/** The charts of the first replication, while the others run. */
export function Preview({ results }: Pick<StoredRun, 'results'>): JSX.Element {
  return (
    <section aria-label="Preliminary charts">
      <p class="aside">Preliminary charts, {quickMethodText(results)}.</p>
      <div class="charts">
        <Timelines results={results} base={null} />
      </div>
    </section>
  );
}
