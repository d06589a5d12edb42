import { ticks } from '../../../base/index.js';
import { formatQuantity } from '../../../model/index.js';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ChartedDesign } from '../../../features/optimize/answer.js';
import { metricText } from '../../../features/report/metric-text.js';
import { axisMaximum } from '../results/axis.js';

type Role = ChartedDesign['role'];

/** In the order of drawing: the important marks lie on top. */
export const ROLES: readonly { readonly role: Role; readonly words: string }[] = [
  { role: 'fails', words: 'fails a requirement' },
  { role: 'passes', words: 'passes solver and checks, not simulated' },
  { role: 'written', words: 'as written' },
  { role: 'proposal', words: 'proposal' },
];

const [HEIGHT, LEFT, RIGHT, TOP, BOTTOM] = [210, 62, 26, 26, 28];
/** A latency above this multiple of those of the passing designs is drawn above the axis, so that these stay apart. */
const OUTLIER = 4;

/** Roles differ in shape, not only in colour. */
export function Mark({ role }: { readonly role: Role }): JSX.Element {
  const shapes = {
    fails: 'M-4-4L4 4M-4 4L4-4',
    passes: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0',
    written: 'M-5-5H5V5H-5Z',
    proposal: 'M0-7L7 0L0 7L-7 0Z',
  };
  return <path class={`mark ${role}`} d={shapes[role]} />;
}

interface ScatterProps {
  readonly title: string;
  readonly metric: 'p99' | 'availability';
  readonly designs: readonly ChartedDesign[];
  /** The metric of each design. Null when it is infinite or unknown. */
  readonly values: readonly (number | null)[];
  readonly active: number | null;
  readonly onActive: (design: number | null) => void;
  readonly onOpen: (design: number) => void;
}

/** A metric against the cost. Each point is a button. */
export function Scatter({ title, metric, designs, values, active, onActive, onOpen }: ScatterProps): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(380);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      setWidth(Math.max(240, Math.floor(entry?.contentRect.width ?? 0)));
    });
    if (frame.current) observer.observe(frame.current);
    return () => {
      observer.disconnect();
    };
  }, []);
  const unit = metric === 'p99' ? 's' : 'ratio';
  const costs = designs.map(({ cost }) => cost);
  const margin = 0.04 * (Math.max(...costs) - Math.min(...costs)) || 1;
  const [cheap, dear] = [Math.min(...costs) - margin, Math.max(...costs) + margin];
  const [low, high] = rangeOf(metric, designs, values);
  const x = (cost: number): number => LEFT + ((cost - cheap) / (dear - cheap)) * (width - LEFT - RIGHT);
  const y = (value: number | null): number =>
    value === null || value > high ? TOP - 16 : HEIGHT - BOTTOM - ((value - low) / (high - low)) * (HEIGHT - TOP - BOTTOM);
  const points = ROLES.flatMap(({ role, words }) =>
    designs.flatMap((design, index) => (design.role === role ? [{ design, index, words, value: values[index] ?? null }] : [])),
  );
  return (
    <figure class="chart">
      <figcaption>{title}</figcaption>
      <div ref={frame} class="plot">
        <svg width={width} height={HEIGHT} role="group" aria-label={title}>
          <g aria-hidden="true">
            {ticks(low, high).map((value) => (
              <g key={value} class="tick">
                <line x1={LEFT} x2={width - RIGHT} y1={y(Math.min(high, value))} y2={y(Math.min(high, value))} />
                <text x={LEFT - 6} y={y(Math.min(high, value)) + 3.5} text-anchor="end">
                  {metricText(value, unit)}
                </text>
              </g>
            ))}
            {values.some((value) => value === null || value > high) ? (
              <text x={LEFT - 6} y={y(null) + 3.5} text-anchor="end">
                {metric === 'p99' ? 'higher' : 'unknown'}
              </text>
            ) : null}
            {ticks(cheap, dear, Math.max(3, Math.floor(width / 100))).map((cost) => (
              <text key={cost} x={x(cost)} y={HEIGHT - 6} text-anchor="middle">
                {formatQuantity(cost, 'money')}
              </text>
            ))}
          </g>
          {points.map(({ design, index, words, value }) => {
            const label = `${formatQuantity(design.cost, 'price')}, ${metric} ${value === null ? 'infinite or unknown' : metricText(value, unit, 'fair')}, ${words}`;
            const activate = (): void => {
              onActive(index);
            };
            return (
              <g
                key={index}
                class={index === active ? 'point active' : 'point'}
                transform={`translate(${x(design.cost).toFixed(1)} ${y(value).toFixed(1)})`}
                role="button"
                tabindex={0}
                aria-label={`Open the design for ${label}`}
                onPointerEnter={activate}
                onFocus={activate}
                onClick={() => {
                  onOpen(index);
                }}
                onKeyDown={(event) => {
                  if (event.key !== 'Enter' && event.key !== ' ') return;
                  event.preventDefault();
                  onOpen(index);
                }}
              >
                <title>{label}</title>
                <circle class="halo" r={9} />
                <Mark role={design.role} />
              </g>
            );
          })}
        </svg>
      </div>
    </figure>
  );
}

function rangeOf(
  metric: ScatterProps['metric'],
  designs: readonly ChartedDesign[],
  values: ScatterProps['values'],
): readonly [number, number] {
  const known = values.filter((value) => value !== null);
  if (metric === 'availability') return [Math.max(0, 1 - axisMaximum(Math.max(0.0035, 1 - Math.min(1, ...known)))), 1];
  const passing = values.flatMap((value, index) => (value !== null && designs[index]?.failure === null ? [value] : []));
  const limit = passing.length === 0 ? Infinity : OUTLIER * Math.max(...passing);
  return [0, axisMaximum(Math.max(0, ...known.filter((value) => value <= limit)))];
}
