// The requests of an `.http` file, with their file variables resolved.
import type { AttributePath } from './attribute.js';
import type { Encoding } from './encodings.js';

/** A piece of a target, a header or a body. */
export type Part =
  | { readonly type: 'text'; readonly text: string }
  /** A value from the environment. */
  | { readonly type: 'secret'; readonly text: string }
  | { readonly type: 'bytes'; readonly base64: string }
  | { readonly type: 'encoded'; readonly encoding: Encoding; readonly parts: Template }
  /** Parts with the same `key` have the same value within one request. `max` is excluded. */
  | { readonly type: 'uuid'; readonly key: string }
  | { readonly type: 'integer'; readonly key: string; readonly min: number; readonly max: number }
  | { readonly type: 'timestamp' | 'iso-timestamp' }
  | Reference;

/** A value from the answer to a set-up request. `written` is the text between its braces. */
export type Reference = { readonly written: string } & (
  | { readonly type: 'cookie'; readonly name: string }
  | { readonly type: 'header'; readonly request: string; readonly name: string }
  /** `path` has the keys in a JSON body. It is null for the whole body. */
  | { readonly type: 'body'; readonly request: string; readonly path: readonly string[] | null }
  | { readonly type: 'attribute'; readonly request: string; readonly path: AttributePath }
);

export type Template = readonly Part[];

export interface Sample {
  readonly name: string;
  /** The line of its method, from 1. */
  readonly line: number;
  /** The method and the target as in the file, without scheme and host. */
  readonly written: string;
  readonly method: string;
  /** It can start with a scheme and a host, which `pathOf` removes. */
  readonly target: Template;
  /** The names are in lower case. */
  readonly headers: readonly (readonly [name: string, value: Template])[];
  readonly body: Template | null;
  readonly status: number | null;
  /** A text that the body of each answer must have. */
  readonly includes: string | null;
}

/** A mistake in an `.http` file. Its message quotes no value, because that can be a secret. */
export class SampleError extends Error {
  constructor(
    readonly line: number,
    message: string,
  ) {
    super(message);
  }
}

/** The path and the query of a target. */
export function pathOf(target: string): string {
  const rest = target.replace(/#.*/s, '').replace(/^(?:[a-z][a-z\d+.-]*:\/\/)?[^/?]*/i, '');
  return rest.startsWith('/') ? rest : `/${rest}`;
}

/** The text of a template before the run, with `?` for each value that is not known yet. */
export function textOf(template: Template): string {
  return template.map((part) => ('text' in part ? part.text : part.type === 'bytes' ? atob(part.base64) : '?')).join('');
}

/** All parts of a sample, also the inner ones. */
export function partsOf({ target, headers, body }: Sample): Part[] {
  const flat = (parts: Template): Part[] => parts.flatMap((part) => (part.type === 'encoded' ? flat(part.parts) : part));
  return [target, ...headers.map(([, value]) => value), body ?? []].flatMap(flat);
}

export function isReference(part: Part): part is Reference {
  return 'written' in part;
}
