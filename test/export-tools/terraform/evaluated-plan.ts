/** The plan of a changed folder, from two evaluated states and the `moved` and `removed` blocks of its root module. */
import { isDeepStrictEqual } from 'node:util';
import type { ExportFile } from '../../../src/features/export/output/files.js';
import { evaluatedState } from './evaluated-state.js';
import type { Values } from './values.js';

/** A plan, as `terraform show -json` prints it. */
export interface TerraformPlan {
  readonly resource_changes: readonly {
    readonly address: string;
    /** The address in the state, for a resource that moves. */
    readonly previous_address?: string | undefined;
    readonly type: string;
    readonly change: { readonly actions: string[]; readonly before: Values; readonly after: Values };
  }[];
  readonly output_changes?: Record<string, { readonly actions: string[] }>;
}

/** The files of a folder after `later` is written into it. */
export function writtenOver(earlier: readonly ExportFile[], later: readonly ExportFile[]): ExportFile[] {
  return [...new Map([...earlier, ...later].map((file) => [file.path, file])).values()];
}

/** Plans `files` against the state of `applied`. Each resource that stays is listed as an update, with its values before and after. */
export function evaluatedPlan(applied: readonly ExportFile[], files: readonly ExportFile[]): TerraformPlan {
  const moves = movesIn(rootOf(files));
  const retained = rootOf(files).match(/(?<=^removed \{\n +from = )\S+(?=\s+lifecycle \{\s+destroy = false)/gm) ?? [];
  const first = evaluatedState(applied);
  const sources = new Map(first.resources.map((resource) => [destinationOf(resource.address, moves), resource]));
  const before = new Map([...sources].map(([address, { values }]) => [address, values]));
  if (before.size < first.resources.length) throw new Error('two resources move to one address');
  const second = evaluatedState(files, before);
  const after = new Map(second.resources.map(({ address, values }) => [address, values]));
  const actionAt = (address: string): string => {
    if (!before.has(address)) return 'create';
    if (after.has(address)) return 'update';
    // A `removed` block names no instances.
    return retained.some((from) => `${address.replace(/\[[^\]]*\]/g, '')}.`.startsWith(`${from}.`)) ? 'forget' : 'delete';
  };
  const kept = new Set(outputsOf(files));
  const changed = outputsOf(applied).filter((name) => kept.has(name) && !isDeepStrictEqual(first.output(name), second.output(name)));
  return {
    resource_changes: [...new Set([...before.keys(), ...after.keys()])].map((address) => ({
      address,
      previous_address: sources.get(address)?.address === address ? undefined : sources.get(address)?.address,
      type: /\b(?:aws|terraform)_\w+/.exec(address)![0],
      change: { actions: [actionAt(address)], before: before.get(address) ?? {}, after: after.get(address) ?? {} },
    })),
    output_changes: Object.fromEntries(changed.map((name) => [name, { actions: ['update'] }])),
  };
}

function rootOf(files: readonly ExportFile[]): string {
  return files.flatMap(({ path, text }) => (/^[^/]+\.tf$/.test(path) ? text : [])).join('\n');
}

type Move = readonly [from: string, to: string];

/** Terraform also moves a resource that gets a `count` to its first instance, unless a `moved` block names that resource. */
function movesIn(root: string): Move[] {
  const written = [...root.matchAll(/^moved \{\n +from = (.+)\n +to += (.+)/gm)].map(([, from, to]): Move => [from!, to!]);
  const named = new Set(written.flat().map((address) => address.replace(/\[[^\]]*\]$/, '')));
  const counted = [...root.matchAll(/^resource "(\w+)" "([\w-]+)" \{\n(?:(?: .*)?\n)*? {2}count +=/gm)].map(
    ([, type, name]) => `${type}.${name}`,
  );
  return [...written, ...counted.filter((address) => !named.has(address)).map((address): Move => [address, `${address}[0]`])];
}

function outputsOf(files: readonly ExportFile[]): string[] {
  return rootOf(files).match(/(?<=^output ")[^"]+/gm) ?? [];
}

/** Follows a chain of moves. A move with a key at either end moves one instance, and any other moves all. */
function destinationOf(address: string, moves: readonly Move[]): string {
  const move = moves.find(([from, to]) => `${address}.`.startsWith(`${from}.`) || (!to.endsWith(']') && address.startsWith(`${from}[`)));
  if (!move) return address;
  const others = moves.filter((each) => each !== move);
  return destinationOf(move[1] + address.slice(move[0].length), others);
}
