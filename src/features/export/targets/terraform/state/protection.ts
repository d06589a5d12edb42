import { addressOf, type Root } from '../root/root.js';
import { GAP, removedBlock } from '../syntax/blocks.js';
import type { Item } from '../syntax/hcl.js';
import type { Moves } from './moves.js';

/**
 * The blocks of `removed.tf`, and the addresses to retain in later exports. `prevent_destroy` disappears with its resource, so a `removed` block takes
 * its place when a store leaves the design.
 */
export function findRetained(root: Root, { inUse }: Moves, previous: readonly string[]): { items: Item[]; retained: string[] } {
  const removed = [...new Set(previous)].filter((address) => !inUse.has(address));
  const guarded = root.guarded.map(({ address }) => address);
  // Retained stores and final snapshots cannot be read without their keys.
  const keys = guarded.filter((address) => /(?:^|\.)aws_kms_key\./.test(address));
  // ACM uses one validation record for all certificates of a domain, so another certificate can still need it.
  const records = root.declared.filter(({ type }) => type === 'aws_route53_record').map((each) => root.current(addressOf(each)));
  return {
    items: removed.flatMap((address) => [GAP, removedBlock(address)]),
    retained: [...guarded.filter((address) => !keys.includes(address)), ...records, ...keys, ...removed],
  };
}
