import { fromJson, texts } from '../data.js';
import { join } from '../input/disk.js';
import { replaced } from '../limits.js';

/** The image that a Dockerfile builds. */
export interface Built {
  /** The image that its stages start from. */
  readonly base: string;
  readonly variables: ReadonlyMap<string, string>;
  readonly entrypoint: readonly string[];
  readonly command: readonly string[];
  /** The files and folders of the context that it contains, each with its place in the image. */
  readonly copies: readonly { readonly path: string; readonly target: string }[];
}

const EMPTY: Built = { base: '', variables: new Map(), entrypoint: [], command: [], copies: [] };
const MAX_LENGTH = 65_536;

/** Reads the stage `target` of a Dockerfile, or the last one. `args` has the build arguments. */
export function parseDockerfile(content: string, context: string, target: string, args: ReadonlyMap<string, string>): Built {
  const stages = new Map<string, Built>();
  const known = new Map(args);
  let [stage, name] = [EMPTY, ''];
  const expanded = (written: string): string =>
    replaced(written, /\$\{(\w+)(?::?-([^}]*))?\}|\$(\w+)/g, (braced, fallback, plain) => {
      const key = braced ?? plain ?? '';
      return (stage.variables.get(key) ?? known.get(key) ?? fallback ?? '').slice(0, 4096);
    });
  const lines =
    content.length > MAX_LENGTH
      ? []
      : content
          .replace(/^[ \t]*#.*\n?/gm, '')
          .replace(/\\[ \t]*\n/g, ' ')
          .split('\n');
  for (const line of lines) {
    const [, keyword = '', rest = ''] = /^\s*(\w+)\s+(.*)/.exec(line) ?? [];
    const json = fromJson(rest);
    const words = Array.isArray(json) ? texts(json) : rest.trim().split(/\s+/);
    const plain = words.filter((word) => !word.startsWith('--'));
    const instruction = keyword.toUpperCase();
    if (instruction === 'FROM') {
      if (name !== '' && name === target) break;
      const base = expanded(plain[0] ?? '');
      [stage, name] = [stages.get(base) ?? { ...EMPTY, base }, plain[2] ?? ''];
    } else if (instruction === 'ARG') {
      for (const [key, value] of assignments(rest)) if (!args.has(key)) known.set(key, expanded(value));
    } else if (instruction === 'ENV') {
      const own = /^\S+=/.test(rest) ? assignments(rest) : [[words[0] ?? '', words.slice(1).join(' ')] as const];
      stage = { ...stage, variables: new Map([...stage.variables, ...own.map(([key, value]) => [key, expanded(value)] as const)]) };
    } else if (instruction === 'CMD') stage = { ...stage, command: words };
    else if (instruction === 'ENTRYPOINT') stage = { ...stage, entrypoint: words, command: [] };
    else if ((instruction === 'COPY' || instruction === 'ADD') && !rest.includes('--from=')) {
      const copies = plain.slice(0, -1).map((each) => ({ path: join(context, `./${expanded(each)}`), target: plain.at(-1) ?? '' }));
      stage = { ...stage, copies: [...stage.copies, ...copies] };
    }
    stages.set(name, stage);
  }
  return stage;
}

function assignments(written: string): (readonly [string, string])[] {
  return [...written.matchAll(/(?:^|\s)([\w.-]+)=(?:"([^"]*)"|'([^']*)'|(\S*))/g)].map(([, key = '', ...values]) => [
    key,
    values.find(Boolean) ?? '',
  ]);
}
