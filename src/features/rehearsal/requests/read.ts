// Reads the requests of an `.http` file.
import { blocksOf, type Block } from './blocks.js';
import { bodyOf, isGraphQlMark, type BodySource } from './body.js';
import { SampleError, textOf, type Sample, type Template } from './sample.js';
import { Templates, type Environment } from './templates.js';

export interface SampleSource extends Pick<BodySource, 'readBody'> {
  readonly text: string;
  readonly environment: Environment;
}

/** The client sets these itself. Without `host`, a file cannot choose among the sites of a server either. */
const IGNORED_HEADERS: ReadonlySet<string> = new Set(
  'host content-length connection keep-alive transfer-encoding upgrade expect traceparent baggage'.split(' '),
);

/** The schemes whose arguments a client never sends, because it computes the header from them. A computed one has `=` or a single word. */
const COMPUTED_AUTHORIZATION = /^(Digest|AWS|Cognito)\s+[^\s=]+\s+[^\s=]/i;

/** Throws a `SampleError` for the first mistake. */
export async function readSamples(source: SampleSource): Promise<Sample[]> {
  const { variables, blocks } = blocksOf(source.text);
  if (blocks.length === 0) throw new SampleError(1, 'The file has no request');
  const templates = new Templates(variables, source.environment);
  const samples: Sample[] = [];
  for (const block of blocks) {
    const { name, status, includes, method, target } = block;
    const earlier = samples.find((each) => each.name === name);
    if (earlier) throw new SampleError(target.line, `The request in line ${earlier.line} already has the name ${name}`);
    samples.push({
      name,
      line: target.line,
      written: `${method} ${target.text.replace(/^\w+:\/\/[^/?]*|^[^/?{]+(?=\/)/, '') || '/'}`,
      method,
      target: [{ type: 'encoded', encoding: block.isAutoEncoded ? 'url' : 'printable', parts: templates.ofTarget(target) }],
      headers: block.headers
        .filter((each) => !IGNORED_HEADERS.has(each.name) && !isGraphQlMark(each))
        .map((each) => [each.name, headerValue(each, templates)]),
      body: await bodyOf(block, { templates, readBody: source.readBody }),
      status,
      includes,
    });
  }
  return samples;
}

function headerValue(header: Block['headers'][number], templates: Templates): Template {
  const parts = templates.of(header);
  if (parts.some((part) => 'text' in part && /[^\t\x20-\x7e\x80-\xff]/.test(part.text)))
    throw new SampleError(header.line, `The value of ${header.name} has a line break, or another character that a header cannot have`);
  const scheme = header.name === 'authorization' ? COMPUTED_AUTHORIZATION.exec(textOf(parts))?.[1] : undefined;
  if (scheme !== undefined)
    throw new SampleError(
      header.line,
      `\`Authorization: ${scheme}\` is not supported, because the client computes that header. Use \`Basic\`, or a token from a set-up request`,
    );
  return parts;
}
