import type { JSX } from 'preact';
import { formatQuantity } from '../../../model/index.js';
import type { Amount, MeasuredObjective, Outcome } from '../../../features/what-if/values.js';

const SIGNS = { holds: '✓', fails: '✗', unknown: '?' } as const;
const WORDS = { holds: 'holds', fails: 'fails', unknown: 'not known' } as const;

/** The verdicts of the what-if, with those of the file where they differ. */
export function Verdicts({ outcome: { file, changed } }: { readonly outcome: Outcome }): JSX.Element {
  return (
    <ul class="verdicts">
      {changed.objectives.map((objective, index) => (
        <Verdict key={index} objective={objective} before={file.objectives[index] ?? objective} />
      ))}
    </ul>
  );
}

function Verdict({ objective, before }: { readonly objective: MeasuredObjective; readonly before: MeasuredObjective }): JSX.Element {
  const { text, verdict, value, accuracy, remark } = objective;
  const values = before.value === value ? (value ?? '–') : `${before.value ?? '–'} → ${value ?? '–'}`;
  const words = before.verdict === verdict ? WORDS[verdict] : `${WORDS[verdict]}; in the file: ${WORDS[before.verdict]}`;
  return (
    <li class={verdict} title={[`${text}: ${words}`, remark?.replaceAll('`', '') ?? []].flat().join('\n')}>
      <span class="sign" role="img" aria-label={words}>
        {before.verdict === verdict ? null : <span class="before">{`${SIGNS[before.verdict]}→`}</span>}
        {SIGNS[verdict]}
      </span>
      <span class="text">{text}</span>
      <span class="values">{values}</span>
      <span class="accuracy">{accuracy}</span>
    </li>
  );
}

/** The difference of two costs: `+$120/mo`. Empty when they are equal, or when one is not known. */
export function costChange(before: Amount | undefined, after: Amount): string {
  const difference = before?.value == null || after.value === null ? 0 : after.value - before.value;
  return Math.abs(difference) < 0.005 ? '' : `${difference > 0 ? '+' : '−'}${formatQuantity(Math.abs(difference), 'price')}`;
}

/** The monthly cost of each component, with its items on demand. */
export function Bill({ outcome: { file, changed } }: { readonly outcome: Outcome }): JSX.Element {
  const before = new Map(file.bill.map(({ component, cost }) => [component, cost]));
  return (
    <div class="bill">
      <div class="row total">
        <span>Total</span>
        <span class="result">{costChange(file.cost, changed.cost)}</span>
        <span class="value">{changed.cost.text}</span>
      </div>
      {changed.bill.map(({ component, title, cost, lines }, index) => (
        <details key={component} open={index === 0}>
          <summary class="row">
            <span title={component}>{title}</span>
            <span class="result">{costChange(before.get(component) ?? { text: '', value: 0 }, cost)}</span>
            <span class="value">{cost.text}</span>
          </summary>
          {lines.length === 0 ? <p class="remark">The bill has no items for this cost.</p> : null}
          {lines.map(({ what, calculation, amount }, line) => (
            <div key={line} class="item">
              <span>{what.replaceAll('`', '')}</span>
              <span>{amount}</span>
              <span class="remark">{calculation}</span>
            </div>
          ))}
        </details>
      ))}
    </div>
  );
}
