import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { hasEditor } from '../abilities.js';
import { consumeKey } from './keys.js';

type Shortcut = readonly [keys: string, action: string];

const READING: readonly Shortcut[] = [
  ['← ↑ → ↓', 'Follow a connection'],
  ['Home End', 'First or last component'],
  ['Enter', hasEditor ? 'Go to source' : 'Show details'],
  ['/', 'Find'],
  ['+ - 0', 'Zoom in, out or to fit'],
  ['C', 'Collapse or expand'],
  ['Shift+C', 'Collapse or expand all'],
  ['1 2 3', 'Overview, components, deployment'],
  ['D', 'Go into a system, place or group'],
  ['U', 'Go one level up'],
  ['G', 'Group or ungroup components'],
  ['P', 'Present: ← → change the slide, ↑ ↓ the call or time'],
  ['I', 'Show details'],
  ['W', 'What if'],
  ['Esc', 'End the comparison'],
];
const EDITING: readonly Shortcut[] = [
  ['A', 'Add component'],
  ['L', 'Connect to'],
  ['Shift+Arrows', 'Move and pin'],
  ['K', 'Pin or unpin'],
  ['R', 'Rename'],
  ['F2', 'Edit title'],
  ['Delete', 'Delete'],
  [navigator.userAgent.includes('Mac') ? '⌘Z ⇧⌘Z' : 'Ctrl+Z Ctrl+Y', 'Undo, redo'],
];
const SHORTCUTS = hasEditor ? [...READING, ...EDITING] : READING;

/** List of the diagram's keys. Escape, the question mark and a click elsewhere close it. */
export function Shortcuts({ onClose }: { readonly onClose: () => void }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    element.current?.focus();
  }, []);
  return (
    <div
      ref={element}
      class="shortcuts"
      role="dialog"
      aria-label="Keyboard shortcuts"
      tabIndex={0}
      onKeyDown={(event) => {
        consumeKey(event);
        if (event.key === 'Escape' || event.key === '?') onClose();
      }}
      onBlur={onClose}
    >
      <table>
        <caption>Keyboard Shortcuts</caption>
        <tbody>
          {SHORTCUTS.map(([keys, action]) => (
            <tr key={keys}>
              <th scope="row">{action}</th>
              <td>
                {keys.split(' ').map((key) => (
                  <kbd key={key}>{key}</kbd>
                ))}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
