/** Prints evaluated blocks. A value that is known only after a deployment is a reference with its whole address. */
import type { Expression, Item } from '../../../../src/features/export/targets/terraform/syntax/hcl.js';
import { isUnknown, unsetMessages } from '../../../../src/features/import/aws/references.js';
import { fromJson } from '../../../../src/features/import/data.js';
import { evaluate, itemsOf, withNames, type Scope } from '../../../../src/features/import/terraform/evaluate.js';
import { dotted, type Body, type HclBlock } from '../../../../src/features/import/terraform/hcl-syntax.js';

/** Throws for a value that Terraform would reject. The evaluator lacks some functions and the format `%g`, whose results stay unknown. */
export function checked<T>(value: T): T {
  const error = unsetMessages(value).find((message) => !/`(?:cidrsubnet|timestamp|format|formatdate)`/.test(message));
  if (error !== undefined) throw new Error(error);
  return value;
}

/** The address in a mark, or the call of a function that the evaluator lacks. */
export function pathOf(mark: string): string {
  return mark.startsWith('?') ? `${/`(\w+)`/.exec(mark)![1]!}()` : mark.replaceAll("'", '"');
}

export function evaluatedItems({ attributes, blocks }: Body, scope: Scope): Item[] {
  const own = [...attributes].flatMap(([name, written]): Item[] => {
    if (/^(?:count|for_each|provider|condition|error_message)$/.test(name)) return [];
    const hasNames = name === 'ignore_changes' && written.is === 'call';
    const value = hasNames ? written.args.map((each) => `⟦${dotted(each)}⟧`) : checked(evaluate(written, scope));
    return value === null ? [] : [{ is: 'attribute', name, value: expressionOf(name === 'depends_on' ? leavesOf(value) : value) }];
  });
  return [...own, ...blocks.flatMap((block) => nestedItems(block, scope))];
}

function nestedItems(block: HclBlock, scope: Scope): Item[] {
  if (block.type !== 'dynamic') return [{ is: 'block', block: { type: block.type, labels: [], items: evaluatedItems(block, scope) } }];
  const type = block.labels[0]!;
  const iterator = dotted(block.attributes.get('iterator')) || type;
  const all = evaluate(block.attributes.get('for_each'), scope);
  if (isUnknown(all)) throw new Error(`${block.place()}: the blocks depend on ${String(all)}`);
  return itemsOf(all).flatMap(([key, value]) =>
    nestedItems({ ...block.blocks[0]!, type }, withNames(scope, { [iterator]: { key, value } })),
  );
}

function leavesOf(value: unknown): unknown[] {
  return typeof value === 'object' ? Object.values(value ?? {}).flatMap(leavesOf) : [value];
}

/** The value in a text of `jsonencode`. Undefined for any other text. */
export function decoded(text: string): unknown {
  return /^[[{]/.test(text) ? fromJson(text) : undefined;
}

function expressionOf(value: unknown): Expression {
  if (Array.isArray(value)) return { is: 'list', items: value.map(expressionOf), wide: false };
  if (typeof value === 'object' && value !== null)
    return {
      is: 'object',
      entries: Object.entries(value).flatMap(([key, each]) => (each === null ? [] : { key, value: expressionOf(each) })),
    };
  if (typeof value !== 'string') return { is: 'literal', value: value as number | boolean | null };
  const json = decoded(value);
  if (json !== undefined) return { is: 'call', name: 'jsonencode', arguments: [expressionOf(json)] };
  const parts = value
    .split(/[⟦⟧]/)
    .map((part, index): string | Expression => (index % 2 === 0 ? part : { is: 'reference', path: pathOf(part) }))
    .filter((part) => part !== '');
  return parts.length === 1 && typeof parts[0] === 'object' ? parts[0] : { is: 'template', parts };
}
