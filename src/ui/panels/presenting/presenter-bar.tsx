import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { Button } from '../controls/button.js';
import type { Outline } from '../navigation/outline.js';
import type { Presenter } from './presenter.js';

interface PresenterBarProps {
  readonly presenter: Presenter;
  readonly outline: Outline;
  readonly copy: () => void;
  /** Fits the diagram into the panel, and moves the focus to it. */
  readonly leave: () => void;
}

/** The bar of a presentation, in place of the toolbar. */
export function PresenterBar({ presenter, outline, copy, leave }: PresenterBarProps): JSX.Element {
  // The focus may be in the bar that this one replaces, and later in this one.
  useLayoutEffect(() => {
    leave();
    return leave;
  }, []);
  const [slides, index] = [presenter.slides.value, presenter.index.value];
  return (
    <div class="toolbar presenter" role="toolbar" aria-label="Presentation">
      <Button icon="previous" label="Previous Slide" shortcut="←" onPress={presenter.show.bind(presenter, index - 1)} />
      <span class="position" role="status">
        {`${index + 1} / ${slides.length}`}
        <span class="unseen">{` ${slides[index]?.title ?? ''}`}</span>
      </span>
      <Button icon="next" label="Next Slide" shortcut="→" onPress={presenter.show.bind(presenter, index + 1)} />
      <select
        class="level"
        aria-label="Slide"
        value={index}
        onChange={({ currentTarget }) => {
          presenter.show(Number(currentTarget.value));
        }}
      >
        {slides.map(({ key, title }, at) => (
          <option key={key} value={at}>
            {title}
          </option>
        ))}
      </select>
      <span class="space" />
      {SWITCHES.map(([detail, label]) => (
        <button
          key={detail}
          type="button"
          class="switch"
          title={`${label} (${label.charAt(0)})`}
          aria-pressed={!outline.hidden.value[detail]}
          onClick={outline.toggleHidden.bind(outline, detail)}
        >
          {label}
        </button>
      ))}
      <button type="button" class="switch" onClick={copy}>
        Copy as Image
      </button>
      <Button icon="close" label="End Presentation" shortcut="Esc" onPress={presenter.end.bind(presenter)} />
    </div>
  );
}

const SWITCHES = [
  ['metrics', 'Metrics'],
  ['findings', 'Findings'],
] as const;
