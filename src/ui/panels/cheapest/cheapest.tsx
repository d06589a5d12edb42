import { signal } from '@preact/signals';
import { render, type JSX } from 'preact';
import { withVariant } from '../../../model/index.js';
import { effortText, headline } from '../../../features/optimize/answer-text.js';
import type { FromCheapest, ToCheapest } from '../../../protocol/designs.js';
import './cheapest.css';
import { Designs } from './designs.js';
import { Edits, Expectations, Kept, Whiteboard } from './tables.js';

declare const acquireVsCodeApi: () => { postMessage(message: FromCheapest): void };

const root = document.getElementById('cheapest');
if (!root) throw new Error('the page has no element #cheapest');

const vscode = acquireVsCodeApi();
const shown = signal<(ToCheapest & { readonly count: number }) | null>(null);

window.addEventListener('message', ({ data }: MessageEvent<ToCheapest | { readonly type?: undefined } | null>) => {
  if (data?.type === 'answer') shown.value = { ...data, count: (shown.value?.count ?? 0) + 1 };
});
vscode.postMessage({ type: 'ready' });

function Page(): JSX.Element | null {
  if (!shown.value) return null;
  const { answer, flow, count } = shown.value;
  const titles = new Map(shown.value.titles);
  const titleOf = (id: string): string => titles.get(id) ?? id;
  const { architecture, verdict, edits, obstacles } = answer;
  return (
    // The choices in the charts belong to one answer.
    <main key={count}>
      <h1>{withVariant(architecture, answer)}: the cheapest design</h1>
      <p class={verdict === 'impossible' || verdict === 'unknown' ? 'headline bad' : 'headline'}>{headline(answer)}</p>
      {edits.length === 0 ? null : (
        <div class="actions">
          <button
            type="button"
            class="button primary"
            onClick={() => {
              vscode.postMessage({ type: 'preview' });
            }}
          >
            Preview Edits…
          </button>
        </div>
      )}
      {obstacles.length === 0 ? null : (
        <ul class="story" aria-label="Obstacles">
          {obstacles.map(({ text, isRemoved }) => (
            <li key={text} class={isRemoved ? 'good' : 'bad'}>
              <span>{isRemoved ? '✓ Fixed by the edits:' : '✗'}</span> {text}
            </li>
          ))}
        </ul>
      )}
      <Edits edits={edits} titleOf={titleOf} />
      <Designs
        answer={answer}
        first={flow}
        titleOf={titleOf}
        onOpen={(design) => {
          vscode.postMessage({ type: 'open', design });
        }}
      />
      <Whiteboard whiteboard={answer.whiteboard} titleOf={titleOf} />
      <Expectations expectations={answer.expectations} />
      <Kept kept={answer.kept} titleOf={titleOf} />
      <p class="occasion">{effortText(answer)}</p>
    </main>
  );
}

render(<Page />, root);
