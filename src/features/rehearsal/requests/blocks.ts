// The syntax of an `.http` file, as VS Code's REST Client and the HTTP client of JetBrains share it.
import { SampleError } from './sample.js';

export interface Line {
  readonly text: string;
  /** From 1. */
  readonly line: number;
}

/** A request as it is written. */
export interface Block {
  readonly name: string;
  readonly status: number | null;
  readonly includes: string | null;
  readonly method: string;
  readonly target: Line;
  readonly headers: readonly (Line & { readonly name: string })[];
  readonly body: readonly Line[];
  /** False with `@no-auto-encoding` of JetBrains. */
  readonly isAutoEncoded: boolean;
}

export interface WrittenFile {
  readonly variables: ReadonlyMap<string, Line>;
  readonly blocks: readonly Block[];
}

const METHODS: readonly string[] = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'];
const COMMENT = /^\s*(?:#|\/\/)/;
const TAG = /^\s*(?:#|\/\/)\s*@(name|status|includes)(?![\w-])(?:\s*=)?(.*)$/s;
const VARIABLE = /^\s*@([^\s=]+)\s*=(.*)$/s;
const HEADER = /^\s*([\w!$%&'*+.^`|~-]+)\s*:(.*)$/s;
const NO_ENCODING = /^\s*(?:#|\/\/)\s*@no-auto-encoding\s*$/;
const SCRIPT = /^(?:[<>]\s*\{%|>\s+\S+\.js\s*$|\{\{(?:@\w.*|\s*)$)/;
/** JetBrains stores an answer with `>>`, and names an earlier one with `<>`. */
const STORED_ANSWER = /^(?:>>!?|<>)\s+\S/;

export function blocksOf(text: string): WrittenFile {
  const sections: { readonly title: string; readonly lines: Line[] }[] = [{ title: '', lines: [] }];
  for (const [index, each] of text.split(/\r\n|\r|\n/).entries()) {
    if (each.startsWith('###')) sections.push({ title: each.replace(/^#+/, '').trim(), lines: [] });
    else sections.at(-1)?.lines.push({ text: each, line: index + 1 });
  }
  const variables = new Map<string, Line>();
  return { variables, blocks: sections.flatMap(({ title, lines }) => blockOf(title, lines, variables) ?? []) };
}

/** Null for a section with only comments and variables. */
function blockOf(title: string, all: readonly Line[], variables: Map<string, Line>): Block | null {
  const script = all.find(({ text }) => SCRIPT.test(text));
  if (script)
    throw new SampleError(
      script.line,
      'Scripts are never run. Remove this one, and write `{{NAME.response.body.$.FIELD}}` for a value of an answer, or `# @status 200` for a check',
    );
  const asserted = all.filter(({ text }) => text.startsWith('?? ')).map(assertionAsTag);
  const lines = all.filter(({ text }) => !text.startsWith('?? ') && !STORED_ANSWER.test(text));
  const start = lines.findIndex(({ text }) => text.trim() !== '' && !COMMENT.test(text) && !VARIABLE.test(text));
  for (const { text, line } of start < 0 ? lines : lines.slice(0, start)) {
    const [, name, value = ''] = VARIABLE.exec(text) ?? [];
    if (name === undefined) continue;
    const earlier = variables.get(name);
    // REST Client gives the last value to all requests, which a reader of the first one does not expect.
    if (earlier && earlier.text !== value.trim())
      throw new SampleError(line, `The variable ${name} is already defined in line ${earlier.line}. Give each value a name of its own`);
    variables.set(name, { text: value.trim(), line });
  }
  const first = lines[start];
  if (!first) return null;

  const gap = lines.findIndex(({ text }, index) => index > start && text.trim() === '');
  const end = gap < 0 ? lines.length : gap;
  const body = withoutMargins(lines.slice(end).filter(({ text }) => !COMMENT.test(text)));
  const tags = [...lines.slice(0, end), ...lines.slice(end).filter(({ line }) => line > (body.at(-1)?.line ?? 0)), ...asserted];
  const name = tagOf('name', tags)?.text ?? title;
  if (name === '') throw new SampleError(first.line, 'This request has no name. Write `### NAME` above it, with the name of its flow');
  const declared = tagOf('status', tags);
  const head = lines.slice(start + 1, end).filter(({ text }) => !COMMENT.test(text));
  const firstHeader = head.findIndex((each) => !continuesUrl(each));
  const continued = head.splice(0, firstHeader < 0 ? head.length : firstHeader);
  return {
    name,
    status: declared ? statusOf(declared) : null,
    includes: includedText(tagOf('includes', tags)),
    ...requestLineOf({
      text: [first, ...continued].map(({ text }) => text.trim().replace(/^HTTP\/[\d.]+$/, ' $&')).join(''),
      line: first.line,
    }),
    headers: head.map(headerOf),
    body,
    isAutoEncoded: !tags.some(({ text }) => NO_ENCODING.test(text)),
  };
}

/** JetBrains continues a URL in any indented line. One that looks like a header is a header, as in REST Client. */
function continuesUrl({ text }: Line): boolean {
  return /^\s*[?&]|^\s+\//.test(text) || (/^\s+[^\s"]+(?:\s+HTTP\/[\d.]+)?\s*$/.test(text) && !HEADER.test(text));
}

function withoutMargins(lines: readonly Line[]): Line[] {
  const last = lines.findLastIndex(({ text }) => text.trim() !== '');
  const first = lines.findIndex(({ text }) => text.trim() !== '');
  return lines.slice(first, last + 1);
}

function tagOf(tag: 'name' | 'status' | 'includes', lines: readonly Line[]): Line | undefined {
  const [found, second] = lines.flatMap(({ text, line }): Line | [] => {
    const [, name, value = ''] = TAG.exec(text) ?? [];
    return name === tag ? { text: value.trim(), line } : [];
  });
  if (second) throw new SampleError(second.line, `This request has a second \`@${tag}\`. Separate requests with \`###\``);
  return found;
}

function statusOf({ text, line }: Line): number {
  if (!/^[2-5]\d\d$/.test(text)) throw new SampleError(line, 'A status is one number from 200 to 599');
  return Number(text);
}

function includedText(tag: Line | undefined): string | null {
  if (tag?.text === '') throw new SampleError(tag.line, '`@includes` needs the text of a good answer');
  return tag?.text ?? null;
}

/** httpYac writes the checks as assertions. */
function assertionAsTag({ text, line }: Line): Line {
  const [, status, included] = /^\?\?\s+(?:status\s*==(.*)|body\s+(?:includes|contains)\s(.*))$/s.exec(text) ?? [];
  if (status === undefined && included === undefined)
    throw new SampleError(line, 'The only assertions that are checked have the forms `?? status == 200` and `?? body includes TEXT`');
  return { text: status === undefined ? `# @includes ${included}` : `# @status ${status}`, line };
}

function requestLineOf({ text, line }: Line): Pick<Block, 'method' | 'target'> {
  const [, word, rest = text] = /^([a-z]+)(?:\s|$)(.*)$/is.exec(text) ?? [];
  const method = word?.toUpperCase() ?? 'GET';
  const target = rest.replace(/\sHTTP\/[\d.]+$/i, '').trim();
  if (!METHODS.includes(method) || !/\/|\{\{/.test(target))
    throw new SampleError(line, `Expected a request such as \`GET /orders/1\`. The methods are ${METHODS.join(', ')}`);
  return { method, target: { text: target, line } };
}

function headerOf({ text, line }: Line): Block['headers'][number] {
  const [, name, value = ''] = HEADER.exec(text) ?? [];
  if (name === undefined)
    throw new SampleError(line, 'Expected a header such as `Accept: text/html`. An empty line starts the body, and `###` the next request');
  return { name: name.toLowerCase(), text: value.trim(), line };
}
