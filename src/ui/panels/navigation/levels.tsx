import type { JSX } from 'preact';
import { LEVEL_TITLES, LEVELS } from '../../../features/diagram/index.js';
import { consumeKey } from '../controls/keys.js';
import type { Outline } from './outline.js';

/** Start of the value of a system's option. Levels have no colon. */
const SYSTEM = 'system:';

/** The list of the levels and the systems in the toolbar. A design with a single level has none. */
export function LevelChoice({ outline }: { readonly outline: Outline }): JSX.Element | null {
  const { levels, systems } = outline.choices.value;
  if (levels.length < 2) return null;
  const place = outline.inside.value.at(-1);
  return (
    <select
      class="level"
      aria-label="Level"
      title="Level (1, 2, 3)"
      value={place?.system ? `${SYSTEM}${place.id}` : outline.level.value}
      onKeyDown={consumeKey}
      onChange={({ currentTarget: { value } }) => {
        const level = LEVELS.find((each) => each === value);
        if (level) outline.setLevel(level);
        else outline.enter(value.slice(SYSTEM.length));
      }}
    >
      {levels.map((level) => (
        <option key={level} value={level}>
          {LEVEL_TITLES[level]}
        </option>
      ))}
      {systems.length === 0 ? null : (
        <optgroup label="Systems">
          {systems.map(({ id, title, name }) => (
            <option key={id} value={`${SYSTEM}${id}`}>
              {title ?? name}
            </option>
          ))}
        </optgroup>
      )}
    </select>
  );
}

/** Breadcrumbs from the whole diagram to the place or the system that is shown on its own. */
export function Crumbs({ outline }: { readonly outline: Outline }): JSX.Element {
  const whole = outline.level.value === 'overview' ? LEVEL_TITLES.overview : 'Everything';
  const crumbs = [{ id: null, words: whole }, ...outline.inside.value.map(({ id, title, name }) => ({ id, words: title ?? name }))];
  return (
    <nav class="crumbs" aria-label="Shown part">
      {crumbs.map(({ id, words }, index) => (
        <button
          key={id}
          type="button"
          aria-current={index === crumbs.length - 1 ? 'location' : undefined}
          onClick={outline.enter.bind(outline, id)}
        >
          {words}
        </button>
      ))}
    </nav>
  );
}
