import type { Architecture } from '../model/index.js';
import type { Results } from '../modelling/metrics/results.js';

/** Titles by id, as a list of pairs. The title is null when the design gives none. */
export type TitleList = readonly (readonly [id: string, title: string | null])[];

/** The titles that the diagram shows. Results and reports show them before the ids. */
export interface Titles {
  readonly components: TitleList;
  readonly flows: TitleList;
  readonly scenarios: TitleList;
}

/** Results in the editor. Those of the command line and of older files have no titles. */
export interface TitledResults extends Results {
  readonly titles?: Titles;
}

export function titlesOf({ components, flows, scenarios }: Architecture): Titles {
  return {
    components: components.map(({ id, title }) => [id, title]),
    flows: flows.map(({ name, title }) => [name, title]),
    scenarios: scenarios.map(({ name, title }) => [name, title]),
  };
}

/** Null without a title, and when the title only repeats the id. */
export function titleIn(list: TitleList | undefined, id: string): string | null {
  const title = list?.find(([each]) => each === id)?.[1] ?? null;
  return title === id || title?.trim() === '' ? null : title;
}

/** Title and id as plain text: `Storefront (web)`. */
export function nameText(list: TitleList | undefined, id: string): string {
  const title = titleIn(list, id);
  return title === null ? id : `${title} (${id})`;
}
