import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Box } from '../../../features/diagram/index.js';
import type { Editing } from './editing.js';
import { consumeKey } from '../controls/keys.js';

interface TitleInputProps {
  readonly editing: Editing;
  readonly title: string;
  /** Box of the component on the screen. */
  readonly box: Box;
  readonly onClose: () => void;
}

/** Text field over a component for its title. Enter applies it, Escape cancels. */
export function TitleInput({ editing, title, box, onClose }: TitleInputProps): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  // The focus moves before the next frame, so that no typed character is lost.
  useLayoutEffect(() => {
    const { style } = input.current ?? {};
    if (!style) return;
    style.left = `${box.x}px`;
    style.top = `${box.y}px`;
    style.width = `${Math.max(160, box.width)}px`;
    input.current?.select();
  }, []);
  return (
    <input
      ref={input}
      class="title-input"
      type="text"
      aria-label="Title"
      maxLength={200}
      defaultValue={title}
      onKeyDown={(event) => {
        consumeKey(event);
        if (event.key !== 'Enter' && event.key !== 'Escape') return;
        if (event.key === 'Enter') editing.retitle(event.currentTarget.value);
        editing.titleTarget.value = null;
        onClose();
      }}
      onBlur={(event) => {
        editing.retitle(event.currentTarget.value);
      }}
    />
  );
}
