// The meaning of `{{…}}` in an `.http` file.
import { nearest } from '../../../base/index.js';
import { attributePathOf } from './attribute.js';
import type { Line } from './blocks.js';
import { SampleError, type Part, type Reference, type Template } from './sample.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Variables that use each other can double a text at each level. */
const MOST_USES = 10_000;
const MOST_LEVELS = 50;
const BRACES = /\{\{([^{}]*)\}\}/;
const BEFORE_PATH = /^(?:\w+:\/\/)?[^/?]*$/;

export class Templates {
  private uses = 0;

  constructor(
    private readonly variables: ReadonlyMap<string, Line>,
    private readonly environment: Environment,
  ) {}

  of(source: Line): Template {
    const parts: Part[] = [];
    this.add(source, parts, [], false);
    return parts;
  }

  /** The host is ignored, so its variables need no value. */
  ofTarget(source: Line): Template {
    const parts: Part[] = [];
    this.add(source, parts, [], true);
    return parts;
  }

  /** `open` has the variables whose values are being read. */
  private add({ text, line }: Line, parts: Part[], open: readonly string[], isTarget: boolean): void {
    const pieces = text.split(BRACES);
    for (const [index, piece] of pieces.entries()) {
      if (index % 2 === 0) {
        if (piece !== '') parts.push({ type: 'text', text: piece });
        continue;
      }
      if (++this.uses > MOST_USES) throw new SampleError(line, `The file uses variables more than ${MOST_USES} times`);
      const written = piece.trim();
      const name = written.replace(/^%/, '');
      const into = name === written ? parts : [];
      const value = this.variables.get(name);
      const part = value ? undefined : (referenceOf(name, line) ?? this.builtIn(name, line, `${line}.${index}`));
      if (open.includes(name)) throw new SampleError(line, `The variable ${name} uses itself`);
      if (open.length > MOST_LEVELS) throw new SampleError(line, `Variables are nested more than ${MOST_LEVELS} deep`);
      if (value?.text.includes('\\'))
        throw new SampleError(
          value.line,
          `The variable ${name} has a backslash, which only REST Client reads as an escape. Write the value in the request, or use \`{{$processEnv NAME}}\``,
        );
      if (value) this.add(value, into, [...open, name], isTarget && into === parts);
      else if (part) into.push(part);
      else if (isTarget && isBeforePath(parts))
        parts.push({ type: 'text', text: /^[a-z]/i.test(pieces[index + 1] ?? '') ? 'host/' : 'host' });
      else throw this.unknown(name, line);
      if (into !== parts) parts.push({ type: 'encoded', encoding: 'component', parts: into });
    }
  }

  private unknown(name: string, line: number): SampleError {
    const similar = nearest(name, this.variables.keys());
    const advice = similar === undefined ? `. Write \`@${name} = …\`, or \`{{$processEnv NAME}}\`` : `; did you mean ${similar}?`;
    return new SampleError(line, `The variable ${name} is not defined${advice}`);
  }

  private builtIn(written: string, line: number, key: string): Part | undefined {
    if (!written.startsWith('$')) return undefined;
    const variable = /^\$(?:processEnv\s+|env\.)(\w+)$/.exec(written)?.[1];
    if (variable !== undefined) {
      const text = this.environment[variable];
      if (typeof text !== 'string') throw new SampleError(line, `The environment variable ${variable} is not set`);
      return { type: 'secret', text };
    }
    if (['$guid', '$uuid', '$random.uuid'].includes(written)) return { type: 'uuid', key };
    if (written === '$timestamp') return { type: 'timestamp' };
    if (written === '$isoTimestamp') return { type: 'iso-timestamp' };
    const range = /^\$randomInt(?:\s+(-?\d{1,15})\s+(-?\d{1,15}))?$/.exec(written);
    if (!range)
      throw new SampleError(
        line,
        `\`{{${written}}}\` is not supported. Use $processEnv NAME, $env.NAME, $cookie NAME, $guid, $uuid, $randomInt MIN MAX, $timestamp or $isoTimestamp`,
      );
    const [min, max] = [Number(range[1] ?? 0), Number(range[2] ?? 1000)];
    if (min >= max) throw new SampleError(line, 'The second number of $randomInt is excluded, so it must be above the first');
    return { type: 'integer', key, min, max };
  }
}

function isBeforePath(parts: Template): boolean {
  return BEFORE_PATH.test(parts.map((part) => ('text' in part ? part.text : '/')).join(''));
}

function referenceOf(written: string, line: number): Reference | undefined {
  const cookie = /^\$cookie\s+(\S+)$/.exec(written)?.[1];
  if (cookie !== undefined) return { type: 'cookie', written, name: cookie };
  const [, request, rest = ''] = /^([^$].*?)\.response\.(.*)$/s.exec(written) ?? [];
  if (request === undefined) return undefined;
  const header = /^headers\.(\S+)$/.exec(rest)?.[1];
  if (header !== undefined) return { type: 'header', written, request, name: header.toLowerCase() };
  if (rest === 'body.*') return { type: 'body', written, request, path: null };
  const attribute = rest.startsWith('body.') && attributePathOf(rest.slice('body.'.length));
  if (attribute) return { type: 'attribute', written, request, path: attribute };
  // REST Client accepts a path without `$`, and `asJson.` before it.
  const rooted = rest
    .replace(/^body\.asJson\./, 'body.')
    .replace(/^body\.(?=\[)/, 'body.$$')
    .replace(/^body\.(?!asXml\.)(?=[\p{L}\d_])/u, 'body.$$.');
  const keys = /^body\.\$((?:\.[^.[\]*\s]+|\[\d+\]|\['[^']*'\])*)$/.exec(rooted)?.[1];
  if (keys === undefined)
    throw new SampleError(
      line,
      "A value of an answer has the form `NAME.response.body.$.items[0].id`, `NAME.response.body.//input[@name='token']/@value` or `NAME.response.headers.Location`",
    );
  const path = [...keys.matchAll(/\.([^.[]+)|\[(\d+)\]|\['([^']*)'\]/g)].map(([, key, index, quoted]) => key ?? index ?? quoted ?? '');
  return { type: 'body', written, request, path };
}
