import type { Expression, Item } from './syntax/hcl.js';

type Change = (part: Expression) => Expression;

/** Replaces the path of each reference. */
export function withReferences(items: readonly Item[], path: (text: string) => string): Item[] {
  return withExpressions(items, (part) => (part.is === 'reference' ? { ...part, path: path(part.path) } : part));
}

/** Changes each expression of some items, after its parts. */
export function withExpressions(items: readonly Item[], change: Change): Item[] {
  return items.map((item) => {
    if (item.is === 'attribute') return { ...item, value: changed(item.value, change) };
    return item.is === 'block' ? { ...item, block: { ...item.block, items: withExpressions(item.block.items, change) } } : item;
  });
}

export function referencesIn(value: Expression): string[] {
  return partsOf(value).flatMap((part) => (part.is === 'reference' ? part.path : []));
}

/** An expression, after all its parts. */
export function partsOf(value: Expression): Expression[] {
  const parts: Expression[] = [];
  changed(value, (part) => {
    parts.push(part);
    return part;
  });
  return parts;
}

function changed(of: Expression, change: Change): Expression {
  return change(withParts(of, (part) => changed(part, change)));
}

function withParts(of: Expression, expression: Change): Expression {
  switch (of.is) {
    case 'literal':
    case 'reference':
      return of;
    case 'template':
      return { ...of, parts: of.parts.map((part) => (typeof part === 'string' ? part : expression(part))) };
    case 'list':
      return { ...of, items: of.items.map(expression) };
    case 'object':
      return {
        ...of,
        entries: of.entries.map(({ key, value }) => ({
          key: typeof key === 'string' ? key : expression(key),
          value: expression(value),
        })),
      };
    case 'call':
      return { ...of, arguments: of.arguments.map(expression) };
    case 'for':
      return { ...of, in: expression(of.in), key: of.key && expression(of.key), value: expression(of.value) };
    case 'access':
      return { ...of, of: expression(of.of), step: typeof of.step === 'string' ? of.step : expression(of.step) };
    case 'not':
      return { ...of, of: expression(of.of) };
    case 'binary':
      return { ...of, left: expression(of.left), right: expression(of.right) };
    case 'choice':
      return { ...of, when: expression(of.when), then: expression(of.then), otherwise: expression(of.otherwise) };
  }
}
