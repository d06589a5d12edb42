import { areSeparateBlocks, areSiblings, createAligner, repeatedNames, unaligned } from './alignment.js';
import { merge, type Merge } from './merge.js';
import { mergeRemovedBlocks } from './removed-blocks.js';

/**
 * Merges a file of Terraform. Alignment is no change, and an added attribute or block does not overlap with a change of its neighbours. `calls` has the
 * entries of the new manifest, whose moves tell where a removed block has gone.
 */
export function mergeHcl(base: string | null, edited: string, exported: string, calls: readonly string[] = []): Merge {
  const exact = merge(base, edited, exported);
  if (exact.overlaps.length === 0) return exact;
  const byBlocks = base === null ? null : mergeRemovedBlocks(base, edited, exported, calls, mergeHcl);
  if (byBlocks) return byBlocks;
  const { text, overlaps } = merge(base && unaligned(base), unaligned(edited), unaligned(exported), areUnordered);
  const outsideMarkers = overlaps.reduce((rest, overlap) => rest.replace(overlap.text, ''), text.replaceAll('\r\n', '\n'));
  if (repeatedNames(outsideMarkers) > repeatedNames(edited)) return exact;
  const align = createAligner([exported, edited]);
  return { text: align(text), overlaps: overlaps.map((each) => ({ ...each, text: align(each.text) })) };
}

function areUnordered(lines: readonly string[]): boolean {
  return areSiblings(lines) || areSeparateBlocks(lines);
}
