import type { Flow } from './architecture.js';

/** The requests of a flow. `path` is a path such as `/orders/:id`, or the label of a request in a load test. */
export interface Route {
  /** In upper case. Null stands for every method. */
  readonly method: string | null;
  readonly path: string;
}

export function parseRoute(text: string): Route {
  const [, method, path] = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)\s+(\S.*)$/is.exec(text.trim()) ?? [];
  // A label such as "Get order" has no method.
  const hasMethod = method !== undefined && path !== undefined && (path.startsWith('/') || method === method.toUpperCase());
  return hasMethod ? { method: method.toUpperCase(), path } : { method: null, path: text.trim() };
}

/** Null for a flow without `route`. */
export function routeOf({ properties: { route } }: Flow): Route | null {
  return typeof route === 'string' && route.trim() !== '' ? parseRoute(route) : null;
}

/** A part of a path between slashes. `rest` is a final `*`. */
export type PathSegment =
  | { readonly type: 'literal' | 'rest'; readonly text: string }
  | { readonly type: 'parameter'; readonly text: string; readonly name: string };

/** The start of a segment that is a parameter: `:id`, `{id}`, `${id}`, `<id>` or `[id]`. */
const PARAMETER = /^(?::(.+)|\$?\{+([^{}]*)|<([^>]*)|\[+([^[\]]*))/s;

/** A path without its query, its segments with the empty ones, and the query with its `?`. */
export function parsePath(path: string): { readonly bare: string; readonly segments: readonly PathSegment[]; readonly query: string } {
  const [bare = ''] = path.split('?', 1);
  const texts = bare.split('/');
  const last = texts.findLastIndex((text) => text !== '');
  const segments = texts.map((text, index): PathSegment => {
    const name = PARAMETER.exec(text)?.slice(1).join('');
    if (name !== undefined) return { type: 'parameter', text, name: name || 'id' };
    return { type: text === '*' && index === last ? 'rest' : 'literal', text };
  });
  return { bare, segments, query: path.slice(bare.length) };
}
