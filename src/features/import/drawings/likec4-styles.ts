// The colours and the shapes that a LikeC4 model gives to its kinds, its tags and the nodes of its views.
import { entries, list, text, texts, unique } from '../data.js';
import type { TagStyle } from './drawing.js';

/** The names of LikeC4 that Arch lacks, each with a similar colour. */
const COLORS = new Map(
  Object.entries({
    amber: '#d99114',
    crimson: '#e93d82',
    grass: '#46a758',
    indigo: '#6366f1',
    lime: '#9bcf3c',
    muted: '#64748b',
    ruby: '#e54666',
    secondary: '#0284c7',
    sky: '#38b2e8',
    slate: '#64748b',
    tomato: '#e54d2e',
    violet: '#6e56cf',
  }),
);

/** The colour of an element without a style. */
const DEFAULT_COLOR = 'primary';

interface Looks {
  readonly styles: ReadonlyMap<string, TagStyle>;
  /** The shapes of an element, in its kind and in the views. */
  readonly shapesOf: (id: string, element: unknown) => string[];
  /** The kind of an element, when it has the colour of that kind. */
  readonly kindTagOf: (element: unknown) => string[];
}

/** A tag has the colour that the views give to most of its elements, or else its own. */
export function looksOf(model: unknown): Looks {
  const kinds = new Map(entries(model, 'specification', 'elements'));
  const ofKind = (element: unknown, key: string): string => text(kinds.get(text(element, 'kind')), 'style', key);
  const nodes = Map.groupBy(
    entries(model, 'views').flatMap(([, view]) => list(view, 'nodes')),
    (node) => text(node, 'modelRef'),
  );
  const inViews = (id: string, key: string): string[] => unique(nodes.get(id)?.map((node) => text(node, key)) ?? []);
  const members = Map.groupBy(
    entries(model, 'elements').flatMap(([id, element]) =>
      texts(element, 'tags').map((tag) => ({
        tag,
        colors: inViews(id, 'color').filter((color) => ![DEFAULT_COLOR, '', ofKind(element, 'color')].includes(color)),
      })),
    ),
    ({ tag }) => tag,
  );
  const drawnColorOf = (tag: string): string | undefined => {
    const own = members.get(tag) ?? [];
    const counts = Map.groupBy(
      own.flatMap(({ colors }) => colors),
      (color) => color,
    );
    return [...counts].find(([, { length }]) => length > own.length / 2)?.[0];
  };
  const styled = (name: string, color: string): [string, TagStyle] => [name, { color: COLORS.get(color) ?? color }];
  return {
    styles: new Map([
      ...[...kinds].map(([kind, spec]) => styled(kind, text(spec, 'style', 'color'))),
      ...entries(model, 'specification', 'tags').map(([tag, spec]) => styled(tag, drawnColorOf(tag) ?? text(spec, 'color'))),
    ]),
    shapesOf: (id, element) => [ofKind(element, 'shape'), ...inViews(id, 'shape')],
    kindTagOf: (element) => {
      const color = ofKind(element, 'color');
      return color !== '' && color !== DEFAULT_COLOR && ['', color].includes(text(element, 'style', 'color'))
        ? [text(element, 'kind')]
        : [];
    },
  };
}
