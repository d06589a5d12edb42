import { signal } from '@preact/signals';
import { h, type JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { drawMessages, drawParticipants } from '../../../features/diagram/flow/draw-sequence.js';
import { callTexts, legendOf, summaryText, type Message } from '../../../features/diagram/flow/flow.js';
import { layOutSequence } from '../../../features/diagram/flow/sequence-layout.js';
import { attributeText, FULL_DETAIL_ZOOM, tooLong, type FlowDetail, type SvgElement } from '../../../features/diagram/index.js';
import { hasEditor } from '../abilities.js';
import type { Following } from './following.js';
import { consumeKey } from '../controls/keys.js';
import { updateAttribute } from '../scene/marks.js';
import { PANEL } from '../theme.js';
import { BAR_HEIGHT } from '../scene/viewport.js';

const ZOOM = { step: 1.25, least: 0.3, most: 3 } as const;
/** Pixels of the panel's width that the sequence cannot use: its margins and a scroll bar. */
const RESERVED = 40;

/** Zoom of the sequence diagram. */
export const sequenceZoom = signal(1);
/** Zoom at which the sequence fits the width of the panel, as far as its text stays readable. */
let fittingZoom = 1;

/** Runs the action of a zoom key. Returns false for other keys. */
export function zoomSequence(key: string): boolean {
  const factor = key === '+' || key === '=' ? ZOOM.step : key === '-' ? 1 / ZOOM.step : null;
  if (factor === null && key !== '0') return false;
  sequenceZoom.value = factor === null ? fittingZoom : Math.min(ZOOM.most, Math.max(ZOOM.least, sequenceZoom.value * factor));
  return true;
}

interface SequenceProps {
  readonly following: Following;
  /** Height of the bar below the toolbar, in pixels. */
  readonly top: number;
  readonly isStale: boolean;
  readonly goTo: (message: Message) => void;
}

/** The sequence diagram of the followed flow, in place of the architecture. */
export function Sequence({ following, top, isStale, goTo }: SequenceProps): JSX.Element {
  const detail = following.sequence.value;
  const refusal = detail && tooLong(detail);
  return (
    <section
      class={`sequence-view${isStale ? ' outdated' : ''}`}
      style={{ marginTop: `${BAR_HEIGHT + top}px` }}
      aria-label="Sequence diagram"
    >
      {detail && refusal === null ? <Drawing detail={detail} following={following} goTo={goTo} /> : <p>{refusal ?? 'Drawing…'}</p>}
    </section>
  );
}

function Drawing({ detail, following, goTo }: { readonly detail: FlowDetail } & Pick<SequenceProps, 'following' | 'goTo'>): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  const { layout, head, body, texts } = useMemo(() => {
    const placed = layOutSequence(detail);
    return {
      layout: placed,
      head: toNode(drawParticipants(placed, PANEL)),
      body: toNode(drawMessages(placed, PANEL)),
      texts: callTexts(detail),
    };
  }, [detail]);
  useLayoutEffect(() => {
    const fit = (): void => {
      const wasFitted = sequenceZoom.peek() === fittingZoom;
      fittingZoom = Math.min(1, Math.max(FULL_DETAIL_ZOOM, (window.innerWidth - RESERVED) / layout.width));
      if (wasFitted) sequenceZoom.value = fittingZoom;
    };
    fit();
    window.addEventListener('resize', fit);
    return window.removeEventListener.bind(window, 'resize', fit);
  }, [layout.width]);
  const [at, zoom] = [following.at.value, sequenceZoom.value];
  const callAt = (number: number): SVGElement | null => element.current?.querySelector(`[data-call="${number}"]`) ?? null;
  useLayoutEffect(() => {
    const tabStop = texts.has(at) ? at : 1;
    for (const call of element.current?.querySelectorAll<SVGElement>('[data-call]') ?? []) {
      const number = Number(call.dataset.call);
      updateAttribute(call, 'role', 'link');
      updateAttribute(call, 'aria-label', texts.get(number) ?? '');
      updateAttribute(call, 'tabindex', number === tabStop ? '0' : '-1');
      updateAttribute(call, 'aria-current', number === at ? 'step' : null);
    }
  }, [at, texts]);
  useLayoutEffect(() => {
    if (element.current?.contains(document.activeElement)) callAt(at)?.focus({ preventScroll: true });
    callAt(at)?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [at]);

  const messageOf = ({ target }: Event): Message | undefined => {
    const number = target instanceof Element ? Number(target.closest('[data-call]')?.getAttribute('data-call')) : NaN;
    return layout.calls.find(({ message }) => message.at === number)?.message;
  };
  const activate = (message: Message | undefined): void => {
    if (!message) return;
    following.at.value = message.at;
    goTo(message);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const index = layout.calls.findIndex(({ message }) => message === messageOf(event));
    const moves: Readonly<Record<string, number>> = { ArrowDown: index + 1, ArrowUp: Math.max(0, index - 1), Home: 0, End: -1 };
    const target = moves[event.key];
    if (target !== undefined) following.at.value = layout.calls.at(target)?.message.at ?? at;
    else if (event.key === 'Enter' || event.key === ' ') activate(messageOf(event));
    else if (!zoomSequence(event.key)) return;
    event.preventDefault();
    consumeKey(event);
  };
  const frame = (height: number): Record<string, string | number> => ({
    width: layout.width * zoom,
    height: height * zoom,
    viewBox: `0 0 ${layout.width} ${height}`,
  });
  return (
    <div ref={element} class="scroller" style={{ scrollPaddingTop: `${layout.headHeight * zoom + 12}px` }} onKeyDown={onKeyDown}>
      <p class={detail.summary.verdict === 'fails' ? 'fails' : ''}>{summaryText(detail)}</p>
      <div class="head">
        <svg {...frame(layout.headHeight)} aria-hidden="true">
          {head}
        </svg>
      </div>
      <svg
        {...frame(layout.height)}
        role="group"
        aria-label={`Calls. Up and Down move between them${hasEditor ? ', Enter goes to the source' : ''}.`}
        onClick={(event) => {
          activate(messageOf(event));
        }}
      >
        {body}
      </svg>
      <p>{legendOf(detail)}</p>
    </div>
  );
}

function toNode({ tag, attributes, children, text }: SvgElement): JSX.Element {
  const values = Object.entries(attributes).map(([name, value]) => [name, attributeText(value)] as const);
  return h(tag, Object.fromEntries(values), text ?? children.map(toNode));
}
