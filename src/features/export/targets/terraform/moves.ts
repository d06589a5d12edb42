import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { block, comment, ref, type Block, type Item } from './syntax/hcl.js';
import { withReferences } from './references.js';
import type { Declared } from './scope.js';

/** New Terraform addresses of renamed components. */
export interface Moves {
  /** The new address by the old one, `aws_db_instance.orders`. Unchanged addresses are left out. */
  readonly present: ReadonlyMap<string, string>;
  /** `moved` blocks, for states with an earlier address. */
  readonly items: readonly Item[];
  /** The earlier addresses. */
  readonly sources: readonly string[];
}

/**
 * Computes the new addresses of renamed components. Resources are printed under their key, from which their names on AWS are made. Only the address
 * follows the name of the component, and `moved` blocks migrate the state (developer.hashicorp.com/terraform/language/moved).
 */
export function movesOf(declared: readonly Declared[], { components }: PreviousExport): Moves {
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
      for (const [from, to] of steps) if (!taken.has(from) || present.has(from)) moved.push({ is: 'gap' }, movedBlock(from, to));
    }
    if (moved.length > 0)
      items.push({ is: 'gap' }, comment(`${id}: ${labels.map((label) => `\`${label}\``).join(', then ')}`), ...moved.slice(1));
  }
  return { present, items, sources };
}

function startsWith(label: string, key: string): boolean {
  return label === key || label.startsWith(`${key}_`);
}

export function addressOf({ blockType, type, label }: Pick<Declared, 'blockType' | 'type' | 'label'>): string {
  return `${blockType === 'resource' ? '' : `${blockType}.`}${type}.${label}`;
}

export function movedBlock(from: string, to: string): Item {
  return {
    is: 'block',
    block: block(
      'moved',
      [],
      [
        ['from', ref(from)],
        ['to', ref(to)],
      ],
    ),
  };
}

/** Replaces old addresses by new ones, in declarations and references. */
export function readdressed(items: readonly Item[], present: ReadonlyMap<string, string>): readonly Item[] {
  if (present.size === 0) return items;
  const path = (text: string): string =>
    text.replace(/^(?:(?:data|ephemeral)\.)?\w+\.[\w-]+/, (address) => present.get(address) ?? address);
  const declaration = (of: Block): Block => {
    const [type, label] = of.labels;
    const declared =
      type !== undefined && label !== undefined
        ? (/[\w-]+$/.exec(path(addressOf({ blockType: of.type, type, label })))?.[0] ?? label)
        : label;
    return {
      ...of,
      labels: type === undefined || declared === undefined ? of.labels : [type, declared],
    };
  };
  return withReferences(items, path).map((item) => (item.is === 'block' ? { ...item, block: declaration(item.block) } : item));
}
