import { formatQuantity } from '../../../model/index.js';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Answer, ChartedDesign } from '../../../features/optimize/answer.js';
import { Mark, ROLES, Scatter } from './scatter.js';
import { sizeTitle, type Titled } from './tables.js';

/** Sizes of a design that its description lists. */
const LISTED = 6;

interface DesignsProps extends Titled {
  readonly answer: Answer;
  /** The flow that the charts show first. */
  readonly first: string | null;
  readonly onOpen: (design: number) => void;
}

/** The charts of cost against p99 and against availability, for a flow and a load that the user chooses. */
export function Designs({ answer, first, titleOf, onOpen }: DesignsProps): JSX.Element | null {
  const { designs, headroom } = answer;
  const flows = answer.flows.map(titleOf);
  const [flow, setFlow] = useState(Math.max(0, answer.flows.indexOf(first ?? '')));
  const [isHigher, setHigher] = useState(false);
  const [active, setActive] = useState<number | null>(null);
  if (designs.length < 2 || flows.length === 0) return null;
  const metrics = designs.map((design) => (isHigher ? design.flowsWithHeadroom : design.flows)[flow]);
  const shared = { designs, active, onActive: setActive, onOpen };
  const described = active === null ? undefined : designs[active];
  return (
    <div class="designs">
      <div class="actions">
        <select
          aria-label="Flow"
          onChange={(event) => {
            setFlow(event.currentTarget.selectedIndex);
          }}
        >
          {flows.map((title, index) => (
            <option key={index} selected={index === flow}>
              {title}
            </option>
          ))}
        </select>
        <select
          aria-label="Load"
          onChange={(event) => {
            setHigher(event.currentTarget.selectedIndex === 1);
          }}
        >
          <option>at the load as written</option>
          <option>{headroom === 1 ? 'at the peak load' : `at ${headroom} times the peak load`}</option>
        </select>
      </div>
      <div class="charts">
        <Scatter
          title={`p99 of ${flows[flow] ?? ''} by monthly cost`}
          metric="p99"
          values={metrics.map((each) => each?.p99 ?? null)}
          {...shared}
        />
        <Scatter
          title={`Availability of ${flows[flow] ?? ''} by monthly cost`}
          metric="availability"
          values={metrics.map((each) => each?.availability ?? null)}
          {...shared}
        />
      </div>
      <ul class="legend">
        {ROLES.filter(({ role }) => designs.some((each) => each.role === role)).map(({ role, words }) => (
          <li key={role}>
            <svg width={16} height={16} viewBox="-8 -8 16 16" aria-hidden="true">
              <Mark role={role} />
            </svg>
            {words}
          </li>
        ))}
      </ul>
      <p class="described" aria-live="polite">
        {described ? descriptionOf(described, titleOf) : 'Each point opens as a design. The values are those of the solver.'}
      </p>
      {/* Points of similar designs can cover each other. */}
      <details>
        <summary>The {designs.length} designs of the charts as a list</summary>
        <ul>
          {designs.map((design, index) => (
            <li key={index}>
              <button
                type="button"
                class="link"
                onClick={() => {
                  onOpen(index);
                }}
              >
                {descriptionOf(design, titleOf)}
              </button>
            </li>
          ))}
        </ul>
      </details>
    </div>
  );
}

function descriptionOf({ cost, sizes, failure }: ChartedDesign, titleOf: Titled['titleOf']): string {
  const listed = sizes.slice(0, LISTED).map(({ variable, value }) => `${sizeTitle(variable, titleOf)} ${value}`);
  const more = sizes.length > LISTED ? ` and ${sizes.length - LISTED} more` : '';
  return `${formatQuantity(cost, 'price')}: ${listed.length === 0 ? 'as written' : listed.join(', ') + more}.${failure === null ? '' : ` Fails: ${failure}.`}`;
}
