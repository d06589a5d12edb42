// The body of a request, as REST Client and the HTTP client of JetBrains send it.
import type { Block, Line } from './blocks.js';
import { SampleError, textOf, type Part, type Template } from './sample.js';
import type { Templates } from './templates.js';

export interface BodySource {
  readonly templates: Templates;
  /** The file of a line `< PATH`. An error continues a sentence that begins with that path. */
  readonly readBody: (path: string) => Promise<{ readonly base64: string } | { readonly error: string }>;
}

const FILE = /^<\s+(\S.*)$/;

const literal = (text: string): Part => ({ type: 'text', text });

/** The header by which REST Client recognises a GraphQL query. It is not sent. */
export function isGraphQlMark({ name, text }: Block['headers'][number]): boolean {
  return name === 'x-request-type' && text.toLowerCase() === 'graphql';
}

export async function bodyOf({ headers, body, isAutoEncoded }: Block, source: BodySource): Promise<Template | null> {
  if (body.length === 0) return null;
  const filled = body.find(({ text }) => /^<@\w*\s/.test(text));
  if (filled) throw new SampleError(filled.line, '`<@` is not supported. Write the body here, or send the file unchanged with `<`');
  if (headers.some(isGraphQlMark)) return graphQlOf(body, source);
  const header = headers.find(({ name }) => name === 'content-type');
  const type = header ? textOf(source.templates.of(header)).toLowerCase() : '';
  const hasFile = body.some(({ text }) => FILE.test(text));
  if (type.includes('x-www-form-urlencoded')) {
    if (hasFile) return joined(body, '', source);
    const parts = await joined(formLines(body, isAutoEncoded), '', source);
    return isAutoEncoded ? [{ type: 'encoded', encoding: 'url', parts }] : parts;
  }
  if (type.includes('multipart/')) return [...(await joined(body, '\r\n', source)), literal('\r\n')];
  return [...(await joined(body, '\n', source)), ...(type.includes('x-ndjson') && !hasFile ? [literal('\n')] : [])];
}

async function joined(lines: readonly Line[], lineEnd: string, source: BodySource): Promise<Template> {
  const all: Template[] = [];
  for (const each of lines) {
    if (all.length > 0 && lineEnd !== '') all.push([literal(lineEnd)]);
    all.push((await fileOf(each, source)) ?? source.templates.of(each));
  }
  return all.flat();
}

async function fileOf({ text, line }: Line, { readBody }: BodySource): Promise<Template | undefined> {
  const path = FILE.exec(text)?.[1]?.trim();
  if (path === undefined) return undefined;
  const read = await readBody(path);
  if ('error' in read) throw new SampleError(line, `${path} ${read.error}`);
  return [{ type: 'bytes', base64: read.base64 }];
}

/** REST Client starts a further line with `&`. JetBrains ends a line with it, and sends no space around `&` and `=`. */
function formLines(body: readonly Line[], isAutoEncoded: boolean): Line[] {
  const lines = body.map(({ text, line }) => ({ text: text.trim(), line })).filter(({ text }) => text !== '');
  const loose = lines.find(({ text }, index) => index > 0 && !text.startsWith('&') && !lines[index - 1]?.text.endsWith('&'));
  if (loose) throw new SampleError(loose.line, 'The lines of a form need an `&` between them. Write `%0A` for a line break in a value');
  const escaped = lines.find(({ text }) => isAutoEncoded && /%[%&=+]/.test(text));
  if (escaped)
    throw new SampleError(
      escaped.line,
      'In a form, `%` before `%`, `&`, `=` or `+` is an escape for JetBrains, and data for REST Client. Write `%25`, `%26`, `%3D` or `%2B` for these characters',
    );
  const isSpaced = lines.some(({ text }) => /\s&$|(?:^|&)[^&=]*\s=/.test(text));
  const withoutSpaces = (field: string): string => {
    const [name = '', ...value] = field.split('=');
    return value.length === 0 ? name.trim() : `${name.trim()}=${value.join('=').trim()}`;
  };
  return isSpaced ? lines.map(({ text, line }) => ({ text: text.split('&').map(withoutSpaces).join('&'), line })) : lines;
}

/** The first empty line separates the query from its variables. */
async function graphQlOf(body: readonly Line[], source: BodySource): Promise<Template> {
  const gap = body.findIndex(({ text }) => text.trim() === '');
  const query = await joined(gap < 0 ? body : body.slice(0, gap), '\n', source);
  const variables = gap < 0 ? [] : body.slice(gap + 1).map(withoutJsonSpaces);
  const operation = /^\s*query\s+(\w+)/i.exec(textOf(query))?.[1];
  return [
    literal('{"query":"'),
    { type: 'encoded', encoding: 'json', parts: query },
    literal(`"${operation === undefined ? '' : `,"operationName":"${operation}"`},"variables":`),
    ...(variables.length === 0 ? [literal('{}')] : await joined(variables, '', source)),
    literal('}'),
  ];
}

function withoutJsonSpaces({ text, line }: Line): Line {
  return { text: FILE.test(text) ? text : text.replace(/\{\{[^{}]*\}\}|"(?:[^"\\]|\\.)*"|\s+/g, (token) => token.trim()), line };
}
