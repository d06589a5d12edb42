import { shortList } from '../../base/index.js';
import { variantText, type Variant } from '../../model/index.js';
import { decode, encode } from './codec.js';

/** One of several equal shares of the work, counted from 1. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** The result of one shard. */
export interface Part<Job = unknown, Result = unknown> {
  /** The version of Spandrel that wrote it. Another version may compute other results. */
  readonly spandrel: string;
  readonly verb: 'simulate' | 'sweep';
  readonly shard: Shard;
  /** The name, a hash and the variant of the design. */
  readonly design: Variant & { readonly name: string; readonly hash: string };
  /** The options that change the results, by their flags. */
  readonly options: Readonly<Record<string, string>>;
  /** The data that the merge needs apart from the results. Only the first shard has it. */
  readonly job: Job | null;
  readonly result: Result;
}

export interface NamedPart {
  readonly file: string;
  readonly part: Part;
}

/** A cryptographic hash of a text. */
export type Digest = (text: string) => string;

const FORMAT = 'spandrel-part';
const PART_VERSION = 2;

/** The text of a part file: JSON with a checksum. */
export function partText(part: Part, digest: Digest): string {
  const content = encode(part);
  return `{"format":"${FORMAT}","version":${PART_VERSION},"checksum":"${digest(content)}","part":${content}}\n`;
}

/** Reads a part file that this `version` of Spandrel wrote, or returns the reason why it is none. */
export function readPart(file: string, text: string, digest: Digest, version: string): Part | string {
  const damaged = `${file} is incomplete or damaged; run its shard again`;
  let stored: { readonly format?: unknown; readonly version?: unknown; readonly checksum?: unknown; readonly part?: unknown } | null;
  try {
    stored = JSON.parse(text) as typeof stored;
  } catch {
    if (text.trim() === '' || text.slice(0, 100).includes(FORMAT)) return damaged;
    stored = null;
  }
  if (stored?.format !== FORMAT) return `${file} is not a part; \`spandrel simulate --shard\` and \`spandrel sweep --shard\` write parts`;
  const content = JSON.stringify(stored.part ?? null);
  // The checksum shows that Spandrel wrote the content, so its structure needs no further check.
  if (digest(content) !== stored.checksum) return damaged;
  const { spandrel } = Object(stored.part) as Partial<Part>;
  if (stored.version === PART_VERSION && spandrel === version) return decode(content) as Part;
  const writer = spandrel === version ? 'another build of Spandrel' : `Spandrel ${spandrel ?? 'of another version'}`;
  return `${file} was written by ${writer}, and this is ${version}; merge with that one, or run the shards again`;
}

/** The parts in the order of their shards, or the reason why they are not all the parts of one run. */
export function orderedParts(parts: readonly NamedPart[]): Part[] | string {
  const [first] = parts;
  if (!first) return 'there are no parts';
  const byIndex = new Map<number, NamedPart>();
  for (const each of parts) {
    const difference = differenceOf(each.part, first.part);
    if (difference) return `${each.file} and ${first.file} belong to different runs: ${difference}`;
    const { index, count } = each.part.shard;
    const twin = byIndex.get(index);
    if (twin)
      return twin.file === each.file
        ? `${each.file} is named twice`
        : `${twin.file} and ${each.file} are both shard ${index}/${count}; remove one of them`;
    byIndex.set(index, each);
  }
  const { count } = first.part.shard;
  const indices = Array.from({ length: count }, (_, index) => index + 1);
  const missing = indices.filter((index) => !byIndex.has(index)).map((index) => `${index}/${count}`);
  if (missing.length === 0) return indices.flatMap((index) => byIndex.get(index)?.part ?? []);
  const listed = shortList(missing, 10);
  return missing.length === 1
    ? `shard ${listed} is missing; run it, and merge again`
    : `the shards ${listed} are missing; run them, and merge again`;
}

function differenceOf(one: Part, other: Part): string | null {
  if (one.verb !== other.verb) return `one was written by \`${one.verb}\`, the other by \`${other.verb}\``;
  if (one.design.name !== other.design.name) return `one is of ${one.design.name} and one of ${other.design.name}`;
  const [own, others] = [one, other].map(({ design }) => variantText(design) || 'the base design');
  if (own !== others) return `one is for ${own} and one for ${others}`;
  if (one.design.hash !== other.design.hash) return `the text of ${one.design.name} differs`;
  if (one.shard.count !== other.shard.count) return `one is a shard of ${one.shard.count} and one of ${other.shard.count}`;
  const flag = Object.keys({ ...one.options, ...other.options }).find((name) => one.options[name] !== other.options[name]);
  return flag === undefined ? null : `${flag} is ${one.options[flag] ?? 'absent'} and ${other.options[flag] ?? 'absent'}`;
}

/** The first of `0, 1, …` that a shard takes, when units are dealt out in turn and `before` have been dealt already. It takes every `count`-th from there. */
export function firstUnit({ index, count }: Shard, before = 0): number {
  return (((index - 1 - before) % count) + count) % count;
}
