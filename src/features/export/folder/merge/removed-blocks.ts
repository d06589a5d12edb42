// Merges a file of Terraform from which an export removes whole blocks. By lines, a run of them and all edits in it would be one overlap.
import { unaligned } from './alignment.js';
import { merge, type Merge, type Overlap } from './merge.js';

/** A block with the empty line and the comments above it. The groups are its heading and the start of that, without the name. */
const BLOCK = /(?:^\n)?(?:^#.*\n)*^(((?:resource|data|ephemeral) "\w+"|module) "[\w-]+") \{\n[\s\S]*?^\}\n/gm;

const DELETED = '# You have deleted this block.\n';

/**
 * Gives each removed block with an edit its own overlap, at the end of the file. `mergeRest` merges all other lines. Returns null if the export
 * removes no block.
 */
export function mergeRemovedBlocks(
  base: string,
  edited: string,
  exported: string,
  calls: readonly string[],
  mergeRest: (base: string, edited: string, exported: string) => Merge,
): Merge | null {
  const removed = findRemoved(base, exported);
  if (removed.size === 0) return null;
  const mine = edited.replaceAll('\r\n', '\n');
  const withoutRemoved = (text: string, filling: (block: string) => string): string =>
    text.replace(BLOCK, (block, heading: string) => (removed.has(heading) ? filling(block) : block));
  const [baseRest = '', myRest = ''] = [base, mine].map((text) => withoutRemoved(text, () => ''));
  const rest = mergeRest(baseRest, myRest, exported);
  const marked = withoutRemoved(mine, (block) => block.replace(/.*\n/g, '\0\n')).split('\n');
  const lineNumbers = marked.flatMap((line, index) => (line === '\0' ? [] : index + 1));
  const ofRest = rest.overlaps.map(({ line, text }) => ({ line: lineNumbers[line - 1] ?? marked.length, text }));
  const ofBlocks = listEditedBlocks(removed, mine, calls);
  const text = rest.text + ofBlocks.map((each) => each.text).join('');
  return { text: mine === edited ? text : text.replaceAll('\n', '\r\n'), overlaps: [...ofRest, ...ofBlocks] };
}

/** The blocks that the export no longer has, by heading. Beside a new block of the same type, one can be renamed, which a merge by lines follows. */
function findRemoved(base: string, exported: string): Map<string, string> {
  const before = readBlocks(base);
  const after = readBlocks(exported);
  const addedTypes = new Set([...after].flatMap(([heading, [, , type]]) => (before.has(heading) ? [] : type)));
  const removed = [...before].filter(([heading, [, , type]]) => !after.has(heading) && !addedTypes.has(type));
  return new Map(removed.map(([heading, [block]]) => [heading, block]));
}

function readBlocks(text: string): Map<string, RegExpExecArray> {
  return new Map([...text.matchAll(BLOCK)].map((match) => [match[1] ?? '', match]));
}

function listEditedBlocks(removed: ReadonlyMap<string, string>, edited: string, calls: readonly string[]): Overlap[] {
  const matches = readBlocks(edited);
  return [...removed].flatMap(([heading, block]) => {
    const match = matches.get(heading);
    const [earlier, own] = [block.trimStart(), match?.[0].trimStart() ?? DELETED];
    if (unaligned(own) === unaligned(earlier)) return [];
    const line = edited.slice(0, match ? match.index + match[0].length - own.length : edited.length).split('\n').length;
    const movedTo = findNewCall(heading, calls);
    const step = movedTo
      ? `# This block is now in ${movedTo}. Take this side, and repeat your edit in that call in main.tf, or in its module.\n`
      : '';
    return merge(earlier, own, step).overlaps.map(({ text }) => ({ line, text, ...(movedTo && { movedTo }) }));
  });
}

/** The call to which an entry `moved FROM TO` takes a resource, or the resources of a module. */
function findNewCall(heading: string, calls: readonly string[]): string | undefined {
  const address = heading
    .replace(/^resource /, '')
    .replaceAll('"', '')
    .replaceAll(' ', '.');
  const move = new RegExp(`^moved ${address.replaceAll('.', '\\.')}(?:[.[]\\S*)? (module\\.[\\w-]+)`);
  return calls.map((entry) => move.exec(entry)?.[1]).find((found) => found !== undefined);
}
