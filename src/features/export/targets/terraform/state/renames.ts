import type { PreviousExport } from '../../../../../catalogue/plan-parts/previous-export.js';
import { addressOf, type Declared } from '../root/root.js';
import { GAP, movedBlock } from '../syntax/blocks.js';
import { comment, type Item } from '../syntax/hcl.js';

/** The addresses of the root's resources after renames of their components. */
export interface Renames {
  /** The new address by that with the key, `aws_acm_certificate.entry`. Unchanged addresses are left out. */
  readonly present: ReadonlyMap<string, string>;
  /** `moved` blocks, for states with an earlier address. */
  readonly items: readonly Item[];
  /** The earlier addresses. */
  readonly sources: readonly string[];
}

/**
 * Computes the new addresses of renamed components. Resources are declared under their key, from which their names on AWS are made. Only the address
 * follows the name of the component, and `moved` blocks migrate the state (developer.hashicorp.com/terraform/language/moved).
 */
export function findRenames(declared: readonly Declared[], { components }: PreviousExport): Renames {
  const taken = new Set(declared.map(addressOf));
  const present = new Map<string, string>();
  const items: Item[] = [];
  const sources: string[] = [];
  for (const { id, key, labels } of components) {
    const now = labels.at(-1) ?? key;
    if (labels.length < 2 && now === key) continue;
    const moved: Item[] = [];
    for (const each of declared.filter((one) => one.component === key && startsWith(one.label, key))) {
      const addressFor = (label: string): string => addressOf({ ...each, label: label + each.label.slice(key.length) });
      if (now !== key) {
        if (taken.has(addressFor(now))) continue;
        taken.add(addressFor(now));
        present.set(addressOf(each), addressFor(now));
      }
      if (each.blockType !== 'resource') continue;
      const steps = labels.slice(1).map((label, index) => [addressFor(labels[index] ?? key), addressFor(label)] as const);
      sources.push(...steps.map(([from]) => from));
      // Terraform rejects a `moved` block whose source is still declared.
      for (const [from, to] of steps) if (!taken.has(from) || present.has(from)) moved.push(GAP, movedBlock(from, to));
    }
    if (moved.length > 0) items.push(GAP, comment(`${id}: ${labels.map((label) => `\`${label}\``).join(', then ')}`), ...moved.slice(1));
  }
  return { present, items, sources };
}

function startsWith(label: string, key: string): boolean {
  return label === key || label.startsWith(`${key}_`);
}
