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
