// Names of routes. They reach the design, so they have no query string, address, token or id.
import type { Subject } from '../measurements.js';

export const ID = ':id';
const MAX_NAME = 120;
const METHOD = /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|CONNECT|TRACE)$/;

/** True for a segment of a path that identifies a record or a person, or that may be a secret. */
export function isId(segment: string): boolean {
  if (segment.length > 40) return true;
  if (/^[a-z_-]{0,24}$/.test(segment) || /^(?:v\d{1,2}(?:\.\d)?(?:(?:alpha|beta)\d?)?|[:{<$*][\w{}<>:*]*)$/i.test(segment)) {
    // The second form is a placeholder, unless it is an IPv6 address.
    return segment.startsWith('::') || /^[a-f]{16,}$/.test(segment);
  }
  if (/[^\p{L}\d_.~-]|[a-z]{25}/u.test(segment)) return true;
  const digits = segment.replace(/\D/g, '').length;
  const capitals = segment.replace(/[^A-Z]/g, '').length;
  if (digits === 0) return segment.length >= 12 && capitals * 4 > segment.length;
  return digits > 2 || segment.length >= 12 || !/^(?:[a-z_.-]+\d+[a-z]?|\d[a-z]{2,})$/i.test(segment);
}

/** The path of a request target or a URL, without its host, its query and its parameters. */
export function pathOf(target: string): string {
  const path = target.startsWith('/') ? target : target.replace(/^[a-z][\w+.-]*:\/\/[^/?#]*/i, '');
  const end = path.search(/[?#;&\s]|%3f/i);
  return (end < 0 ? path : path.slice(0, end)) || '/';
}

export function methodOf(word: string): string {
  const method = word.toUpperCase();
  return METHOD.test(method) ? method : '';
}

/** The method and the path of a label that is a path or a URL, such as `GET /orders/12`. */
export function requestOf(label: string): { method: string; path: string } | undefined {
  const [, method = '', target] = /^(?:([A-Z]+) +)?(\/\S*|https?:\/\/\S+)(?: HTTP\/[\d.]+)?$/.exec(label) ?? [];
  return target === undefined ? undefined : { method: methodOf(method), path: pathOf(target) };
}

function foldedPath(path: string): string {
  return path.replace(/[^/]+/g, (segment) => (isId(segment) ? ID : segment));
}

/** A label that a person or a tool chose, without the parts that may be private. */
export function cleanLabel(label: string): string {
  const words = label
    .slice(0, 4 * MAX_NAME)
    .normalize()
    .replace(/\?.*|\b(?:bearer|basic) \S{12}.*/is, '')
    .split(/[\s\p{Cc}]+/u)
    .map((word) => {
      if (word.includes('/')) return foldedPath(pathOf(word));
      const isPrivate = /[@=]|\d\.\d+\.\d+\.\d|::|(?::[\da-f]{1,4}){3}/i.test(word);
      return isPrivate || word.split(/[_.:-]/).some((part) => part.length >= 12 && isId(part)) ? ID : word;
    });
  return words.join(' ').trim().slice(0, MAX_NAME);
}

/** The route with a label that can start with its method. */
export function routeSubject(label: string, knownMethod = ''): Subject {
  const request = requestOf(label);
  const name = request ? foldedPath(request.path).slice(0, MAX_NAME) : cleanLabel(label) || 'unnamed';
  const method = methodOf(knownMethod) || (request?.method ?? '');
  return method === '' ? { type: 'route', name } : { type: 'route', name, method };
}
