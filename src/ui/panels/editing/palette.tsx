import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { kindWords } from '../../../features/diagram/index.js';
import type { PaletteKind } from '../../../protocol/designs.js';
import type { Editing } from './editing.js';
import { KindIcon } from '../controls/icon.js';
import { consumeKey } from '../controls/keys.js';

const CUSTOM_KINDS = 'custom';

/** Palette of component kinds by family, with a search field. Arrow keys select, Enter adds, Escape closes. */
export function Palette({ editing, onClose }: { readonly editing: Editing; readonly onClose: () => void }): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState('');
  const [index, setIndex] = useState(0);
  const families = groupByFamily(filterKinds(editing.kinds.value, query));
  const kinds = families.flatMap(([, members]) => members);
  const selected = kinds[Math.min(index, kinds.length - 1)];
  // The focus moves before the next frame, so that no typed character is lost.
  useLayoutEffect(() => {
    input.current?.focus();
  }, []);
  useEffect(() => {
    list.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }, [selected]);
  const close = (): void => {
    editing.palette.value = null;
    onClose();
  };
  const handleKey = (event: KeyboardEvent): void => {
    consumeKey(event);
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (step !== 0) {
      event.preventDefault();
      setIndex((Math.min(index, kinds.length - 1) + step + kinds.length) % Math.max(1, kinds.length));
    }
    if (event.key === 'Escape') close();
    if (event.key === 'Enter' && selected) editing.add(selected.name);
  };
  const place = editing.palette.value?.place;
  return (
    <div class="palette" role="dialog" aria-label={place ? `Add a component to ${place}` : 'Add a component'}>
      <input
        ref={input}
        type="text"
        role="combobox"
        aria-expanded="true"
        aria-controls="palette-kinds"
        aria-label="Find a kind"
        aria-activedescendant={selected ? `kind-${selected.name}` : undefined}
        placeholder={place ? `Add to ${place}…` : 'Add a component…'}
        value={query}
        onInput={({ currentTarget }) => {
          setQuery(currentTarget.value);
          setIndex(0);
        }}
        onKeyDown={handleKey}
        onBlur={(event) => {
          // A click in the list moves the focus there for a moment.
          if (!(event.relatedTarget instanceof Node && list.current?.contains(event.relatedTarget))) close();
        }}
      />
      <div ref={list} id="palette-kinds" role="listbox" aria-label="Kinds" tabIndex={-1}>
        {families.map(([family, members]) => (
          <div key={family} role="group" aria-label={family}>
            <div class="family" aria-hidden="true">
              {family}
            </div>
            {members.map((kind) => (
              <Kind
                key={kind.name}
                kind={kind}
                isSelected={kind === selected}
                add={() => {
                  editing.add(kind.name);
                }}
              />
            ))}
          </div>
        ))}
        {kinds.length === 0 ? <p>No matching kind.</p> : null}
      </div>
    </div>
  );
}

interface KindProps {
  readonly kind: PaletteKind;
  readonly isSelected: boolean;
  readonly add: () => void;
}

function Kind({ kind, isSelected, add }: KindProps): JSX.Element {
  return (
    <div
      id={`kind-${kind.name}`}
      role="option"
      aria-selected={isSelected}
      class={`kind ${kind.family}`}
      title={kind.doc}
      draggable
      onDragStart={({ dataTransfer }) => {
        dataTransfer?.setData(DRAGGED_KIND, kind.name);
      }}
      // A double click must not blur the field, because that would close the palette.
      onMouseDown={(event) => {
        if (event.detail > 1) event.preventDefault();
      }}
      onClick={add}
    >
      <KindIcon name={kind.icon} size={18} />
      <span>{kindWords(kind.name)}</span>
    </div>
  );
}

/** Data type of a kind that is dragged onto the diagram. */
export const DRAGGED_KIND = 'application/x-arch-kind';

function filterKinds(kinds: readonly PaletteKind[], query: string): readonly PaletteKind[] {
  const text = query.trim().toLowerCase().replaceAll(' ', '_');
  if (text === '') return kinds;
  // Order: names that start with the query, names that contain it, descriptions that contain it.
  const rank = ({ name, doc }: PaletteKind): number =>
    name.startsWith(text) ? 0 : name.includes(text) ? 1 : doc.toLowerCase().includes(query.trim().toLowerCase()) ? 2 : 3;
  return kinds.filter((kind) => rank(kind) < 3).sort((a, b) => rank(a) - rank(b));
}

function groupByFamily(kinds: readonly PaletteKind[]): (readonly [string, PaletteKind[]])[] {
  const families = new Map<string, PaletteKind[]>();
  for (const kind of kinds) {
    const family = kind.family === '' ? CUSTOM_KINDS : kind.family;
    families.set(family, [...(families.get(family) ?? []), kind]);
  }
  return [...families];
}
