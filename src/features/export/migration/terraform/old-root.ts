// The blocks of the root module that an earlier version has exported. Its manifest lists no addresses, so they come from its texts.
import type { PreviousComponent } from '../../../../catalogue/plan-parts/previous-export.js';
import { LOCAL_MODULES } from './addresses.js';

export type Move = readonly [from: string, to: string];

export interface OldResource {
  /** Its address in the state, without the key of an instance. */
  readonly address: string;
  readonly type: string;
  /** Its label in the root with the key of its component, whatever the component's name is. */
  readonly label: string;
  /** The text of its block. A resource of a local module has that of the call. */
  readonly body: string;
}

export interface OldRoot {
  readonly resources: readonly OldResource[];
  readonly moves: readonly Move[];
  readonly variables: ReadonlySet<string>;
  /** The text of all `locals` blocks. */
  readonly locals: string;
}

interface OldBlock {
  readonly kind: string;
  readonly labels: readonly string[];
  readonly body: string;
}

export function isRootFile(path: string): boolean {
  return /^[^/]+\.tf$/.test(path);
}

/** `hasLocalModules` is false for a folder whose calls are those of the library. */
export function readOldRoot(
  texts: ReadonlyMap<string, string>,
  components: readonly PreviousComponent[],
  hasLocalModules: boolean,
): OldRoot {
  const blocks = [...texts].flatMap(([path, text]) => (isRootFile(path) ? readBlocks(text) : []));
  const blocksOf = (kind: string): OldBlock[] => blocks.filter((each) => each.kind === kind);
  const moves = blocksOf('moved').map(({ body }): Move => [readArgument(body, 'from') ?? '', readArgument(body, 'to') ?? '']);
  const destinations = new Set(moves.map(([, to]) => withoutInstance(to)));
  const inRoot = blocksOf('resource').map(({ labels: [type = '', label = ''], body }): OldResource => {
    const address = `${type}.${label}`;
    // A resource follows the rename of its component only with a `moved` block.
    return { address, type, label: destinations.has(address) ? restoreKey(label, components) : label, body };
  });
  return {
    resources: [...inRoot, ...(hasLocalModules ? blocksOf('module').flatMap((call) => listMembers(call, components)) : [])],
    moves,
    variables: new Set(blocksOf('variable').flatMap(({ labels }) => labels)),
    locals: blocksOf('locals')
      .map(({ body }) => body)
      .join('\n'),
  };
}

function readBlocks(text: string): OldBlock[] {
  return text.split(/^(?=\w+ +(?:"[^"\n]*" *)*\{)/m).map((part) => {
    const [heading = '', ...lines] = part.split(/^\}/m, 1).join('').split('\n');
    const [kind = '', ...labels] = heading.match(/[\w-]+/g) ?? [];
    return { kind, labels, body: lines.join('\n') };
  });
}

function restoreKey(label: string, components: readonly PreviousComponent[]): string {
  const [owner] = components
    .filter(({ labels }) => labels.length > 1)
    .map(({ key, labels }) => ({ key, name: labels.at(-1) ?? key }))
    .filter(({ name }) => label === name || label.startsWith(`${name}_`))
    .sort((a, b) => b.name.length - a.name.length);
  return owner ? owner.key + label.slice(owner.name.length) : label;
}

/** The resources of a call of a local module, under the labels that they would have in the root. */
function listMembers({ labels: [name = ''], body }: OldBlock, components: readonly PreviousComponent[]): OldResource[] {
  const members = LOCAL_MODULES.get(readArgument(body, 'source') ?? '') ?? {};
  const owner = components.find(({ key }) => key === name) ?? components.find(({ labels }) => labels.at(-1) === name);
  return Object.entries(members).map(([pattern, inner]) => {
    const [type = '', label = ''] = pattern.replace('*', owner?.key ?? name).split('.');
    return { address: `module.${name}.${type}.${inner}`, type, label, body };
  });
}

/** The first line of an argument of a block, without the quotes of a plain string. */
export function readArgument(body: string, name: string): string | undefined {
  const value = new RegExp(`^ {2}${name} *= *(.*)`, 'm').exec(body)?.[1]?.trim();
  return value?.replace(/^"([^"]*)"$/, '$1');
}

/** The strings in the value of an argument or a local, which can have several lines. */
export function readStrings(body: string, name: string): string[] {
  const value = new RegExp(`^ {2}${name} *=(.*(?:\\n(?: {4}| {2}[\\])}]).*)*)`, 'm').exec(body)?.[1] ?? '';
  return value.match(/(?<=[[ ]")[\w-]+(?=")/g) ?? [];
}

/** The key of the component whose tags a resource has. */
export function readTagged({ body }: OldResource): string | undefined {
  return /\blocal\.tags\.(\w+)/.exec(body)?.[1];
}

export function withoutInstance(address: string): string {
  return address.replace(/\[[^\]]*\]$/, '');
}
