import type { JSX } from 'preact';
import type { AnomalyStep } from '../../../catalogue/contracts/metrics/anomalies.js';
import { anomalyText, caseText, repairLines, requestsOf, stepTime, type Anomaly } from '../../../features/report/anomalies.js';
import { nameParts, type Titles } from '../../../features/report/titles.js';
import { withCode } from './names.js';

interface Props {
  readonly anomalies: readonly Anomaly[];
  readonly titles: Titles | undefined;
}

/** Each anomaly with its frequency. The example of the first one is open. */
export function Anomalies({ anomalies, titles }: Props): JSX.Element {
  return (
    <ul class="anomalies" aria-label="Anomalies">
      {anomalies.map((each, index) => (
        <li key={`${each.metric} ${each.component}`}>
          {(each.example ?? each.repairs) ? (
            <details open={index === 0}>
              <summary>{withCode(anomalyText(each))}</summary>
              {each.example ? <Collision steps={each.example} titles={titles} /> : null}
              {[caseText(each), ...repairLines(each)].filter(Boolean).map((line) => (
                <p key={line}>{withCode(line)}</p>
              ))}
            </details>
          ) : (
            withCode(anomalyText(each))
          )}
        </li>
      ))}
    </ul>
  );
}

/** A sequence diagram on a grid. After the column of the times, each component has two, with its lifeline between them. */
export function Collision({ steps, titles }: Pick<Props, 'titles'> & { readonly steps: readonly AnomalyStep[] }): JSX.Element {
  const ids = [...new Set(steps.flatMap(({ from, to }) => [from, to]))];
  const lineOf = (id: string): number => 2 * ids.indexOf(id) + 3;
  const around = (id: string): string => `${lineOf(id) - 1} / span 2`;
  const name = (id: string): string => nameParts(titles?.components, id).label;
  const spoken = steps.map(({ request, from, to, text }) =>
    request === null ? `${name(to)}: ${text}` : `Request ${request}, ${name(from)} to ${name(to)}: ${text}`,
  );
  return (
    <figure>
      <div class="collision" role="img" aria-label={spoken.join('. ')} style={{ '--columns': 2 * ids.length }}>
        {ids.flatMap((id) => [
          <b key={id} style={{ gridColumn: around(id) }}>
            {name(id)}
          </b>,
          <i key={`${id} line`} style={{ gridColumn: `${lineOf(id)}`, gridRow: `2 / span ${steps.length}` }} />,
        ])}
        {steps.flatMap((step, index) => {
          const [from, to, gridRow] = [lineOf(step.from), lineOf(step.to), `${index + 2}`];
          const gridColumn = from === to ? around(step.to) : `${Math.min(from, to)} / ${Math.max(from, to)}`;
          const shape = from === to ? 'alone' : from < to ? 'rightward' : 'leftward';
          return [
            <time key={`${index} time`} style={{ gridRow }}>
              {stepTime(step, steps)}
            </time>,
            <p key={index} class={`${shape} request-${step.request ?? 0}`} style={{ gridRow, gridColumn }}>
              <span>{step.text}</span>
            </p>,
          ];
        })}
      </div>
      <figcaption>
        {requestsOf(steps, titles).map(([request, text]) => (
          <span key={request} class={`request-${request}`}>
            {text}
          </span>
        ))}
      </figcaption>
    </figure>
  );
}
