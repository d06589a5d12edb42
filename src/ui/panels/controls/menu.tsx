import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Point } from '../../../features/diagram/index.js';
import { consumeKey } from './keys.js';

export interface MenuItem {
  readonly label: string;
  /** Keyboard shortcut, as it is shown. */
  readonly shortcut?: string;
  /** State of an option; absent for an action. */
  readonly isChecked?: boolean;
  /** Runs the action. Items that it returns replace the menu. */
  readonly run: () => MenuSections | undefined;
}

/** Items of a menu, with a line between two sections. */
export type MenuSections = readonly (readonly MenuItem[])[];

export interface OpenMenu {
  /** Position of the top left corner. The menu moves as far as necessary to stay in the panel. */
  readonly at: Point;
  readonly sections: MenuSections;
  /** Returns the focus to the element that opened the menu. */
  readonly restoreFocus: () => void;
}

/** Menu with keyboard navigation. `onChange` replaces it by another menu, or closes it with null. */
export function Menu({ menu, onChange }: { readonly menu: OpenMenu; readonly onChange: (menu: OpenMenu | null) => void }): JSX.Element {
  const { at, sections, restoreFocus } = menu;
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const { current } = element;
    if (!current) return;
    const viewport = document.documentElement;
    current.style.left = `${Math.max(4, Math.min(at.x, viewport.clientWidth - current.offsetWidth - 4))}px`;
    current.style.top = `${Math.max(4, Math.min(at.y, viewport.clientHeight - current.offsetHeight - 4))}px`;
    current.querySelector('button')?.focus();
  }, [menu]);
  const moveFocus = (step: number): void => {
    const items = [...(element.current?.querySelectorAll('button') ?? [])];
    const next = items.findIndex((item) => item === document.activeElement) + step;
    items.at(next % items.length)?.focus();
  };
  const choose = ({ run }: MenuItem): void => {
    restoreFocus();
    const next = run();
    onChange(next ? { ...menu, sections: next } : null);
  };
  return (
    <div
      ref={element}
      class="menu"
      role="menu"
      aria-label="Actions"
      onKeyDown={(event) => {
        consumeKey(event);
        if (event.key === 'ArrowDown') moveFocus(1);
        else if (event.key === 'ArrowUp') moveFocus(-1);
        else if (event.key === 'Escape' || event.key === 'Tab') restoreFocus();
        else return;
        event.preventDefault();
      }}
      onFocusOut={({ relatedTarget }) => {
        if (!(relatedTarget instanceof Node && element.current?.contains(relatedTarget))) onChange(null);
      }}
    >
      {sections
        .filter((items) => items.length > 0)
        .map((items, section) => (
          <div key={section} role="group">
            {items.map((item) => (
              <button
                key={item.label}
                type="button"
                role={item.isChecked === undefined ? 'menuitem' : 'menuitemcheckbox'}
                aria-checked={item.isChecked}
                tabIndex={-1}
                onClick={() => {
                  choose(item);
                }}
              >
                <span class="check" aria-hidden="true">
                  {item.isChecked === true ? '✓' : ''}
                </span>
                {item.label}
                <kbd aria-hidden="true">{item.shortcut}</kbd>
              </button>
            ))}
          </div>
        ))}
    </div>
  );
}
