import { signal } from '@preact/signals';
import type { ComponentChildren, JSX } from 'preact';
import type { ShownReview } from '../../../protocol/designs.js';

/** Null while the diagram is compared with nothing. */
export const shownReview = signal<ShownReview | null>(null);

const SIGNS = { breaking: '✗', worse: '!', better: '✓', neutral: '' } as const;
const TONES = new Map([
  ['✗', 'breaking'],
  ['−', 'breaking'],
  ['!', 'worse'],
  ['~', 'worse'],
  ['✓', 'better'],
  ['+', 'better'],
]);

/** The verdict on a change, above its diagram. The tables unfold below it. */
export function Review({ onEnd }: { readonly onEnd: () => void }): JSX.Element | null {
  if (shownReview.value === null) return null;
  const { against, review } = shownReview.value;
  const { outcome, verdict, consequence, tables } = review;
  return (
    <section class={`review ${outcome}`} aria-label={`Comparison with ${against}`}>
      <header>
        <p role="status">
          <span class={outcome} aria-hidden="true">{`${SIGNS[outcome]} `}</span>
          <strong>{withCode(`${verdict}.`)}</strong>
          <span class="against">{` Compared with ${against}.`}</span>
        </p>
        <button type="button" onClick={onEnd}>
          End Comparison
        </button>
      </header>
      {consequence === null ? null : <p>{withCode(consequence)}</p>}
      {tables.length === 0 ? null : (
        <details>
          <summary>{tables.map(({ title }) => title).join(' · ')}</summary>
          <div class="tables" tabIndex={0} role="group" aria-label="Details of the change">
            {tables.map(({ title, head, align, rows }) => (
              <table key={title}>
                <caption>{title}</caption>
                <thead>
                  <tr>{head.map((text, column) => (text === '' ? <td /> : <th class={align[column]}>{text}</th>))}</tr>
                </thead>
                <tbody>
                  {rows.map((row) => (
                    <tr>
                      {row.map((text, column) => (
                        <td class={TONES.get(text) ?? align[column]}>{withCode(text)}</td>
                      ))}
                    </tr>
                  ))}
                </tbody>
              </table>
            ))}
          </div>
        </details>
      )}
    </section>
  );
}

/** Text between backticks becomes code. */
function withCode(text: string): ComponentChildren {
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? <code>{part}</code> : part));
}
