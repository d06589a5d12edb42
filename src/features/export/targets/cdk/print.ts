import type { Code, Entry, Statement } from './code.js';
import { quote } from '../../output/javascript.js';

const INDENT = '  ';
/** Line width of the exported project, as in its settings for Prettier. The printer lays out code as Prettier does. */
export const WIDTH = 120;

/** Prints statements at an indentation depth, with at most one empty line between them. */
export function printStatements(statements: readonly Statement[], depth: number): string[] {
  const pad = INDENT.repeat(depth);
  const lines: string[] = [];
  for (const statement of statements) {
    switch (statement.is) {
      case 'gap':
        if (lines.length > 0 && lines.at(-1) !== '') lines.push('');
        break;
      case 'comment':
        lines.push(`${pad}// ${commentText(statement.text)}`);
        break;
      case 'const':
        lines.push(statementLine(pad, `const ${statement.name} = `, statement.value, depth));
        break;
      case 'unpack':
        lines.push(`${pad}const { ${statement.names.join(', ')} } = ${statement.from};`);
        break;
      case 'assign':
        lines.push(statementLine(pad, `${statement.to} = `, statement.value, depth));
        break;
      case 'do':
        if (statement.unless) {
          const condition = statement.unless.map((flag) => `!${printCode(flag, depth, 0, 0)}`).join(' && ');
          lines.push(`${pad}if (${condition}) {`, statementLine(pad + INDENT, '', statement.value, depth + 1), `${pad}}`);
        } else lines.push(statementLine(pad, '', statement.value, depth));
        break;
    }
  }
  while (lines.at(-1) === '') lines.pop();
  return lines;
}

function statementLine(pad: string, head: string, value: Code, depth: number): string {
  return `${pad}${head}${printCode(value, depth, pad.length + head.length, 1)};`;
}

/** The text of a comment on one line, without characters that could end the comment. */
export function commentText(text: string): string {
  return text
    .replace(/[\p{Cc}\p{Cf}\u2028\u2029]+/gu, ' ')
    .replaceAll('*/', '* /')
    .trim();
}

/**
 * Prints an expression that begins in a column and has `after` characters behind it on its last line. An expression that does not fit on one line breaks
 * from the outside in.
 */
export function printCode(value: Code, depth: number, column: number, after: number): string {
  const flat = printFlat(value);
  if (flat !== null && column + flat.length + after <= WIDTH) return flat;
  return printBroken(value, depth, column, after);
}

/** Prints an expression on one line; null if a part of it needs several lines. */
function printFlat(value: Code): string | null {
  switch (value.is) {
    case 'literal':
      return typeof value.value === 'string' ? quote(value.value) : String(value.value);
    case 'path':
      return value.text;
    case 'array':
      return flatAll(value.items, (items) => `[${items.join(', ')}]`);
    case 'object': {
      if (value.wide && value.entries.length > 0) return null;
      if (value.entries.length === 0) return '{}';
      return flatAll(
        value.entries.map((entry) => ('spread' in entry ? entry.spread : entry.value)),
        (values) => `{ ${value.entries.map((entry, index) => `${headOf(entry)}${values[index] ?? ''}`).join(', ')} }`,
      );
    }
    case 'call': {
      const callee = printFlat(value.callee);
      return callee === null ? null : flatAll(value.arguments, (given) => `${value.isNew ? 'new ' : ''}${callee}(${given.join(', ')})`);
    }
    case 'member':
      return flatAll([value.of], ([of]) => `${of ?? ''}.${value.name}`);
    case 'sum':
      return flatAll(value.parts, (parts) => parts.join(' + '));
    case 'choice':
      return flatAll(
        [value.when, value.then, value.otherwise],
        ([when, then, otherwise]) => `${when ?? ''} ? ${then ?? ''} : ${otherwise ?? ''}`,
      );
  }
}

function flatAll(values: readonly Code[], join: (printed: readonly string[]) => string): string | null {
  const printed = values.map(printFlat);
  return printed.includes(null) ? null : join(printed as string[]);
}

/** The text before a value: `key: `, `...` for a spread, or nothing for a shorthand property. */
function headOf(entry: Entry): string {
  if ('spread' in entry) return '...';
  return isShorthand(entry) ? '' : `${keyText(entry.key)}: `;
}

function isShorthand(entry: Entry): boolean {
  return 'key' in entry && entry.value.is === 'path' && entry.value.text === entry.key;
}

function keyText(key: string): string {
  return /^[a-z_$][\w$]*$/i.test(key) && key !== '__proto__' ? key : key === '__proto__' ? `[${quote(key)}]` : quote(key);
}

function printBroken(value: Code, depth: number, column: number, after: number): string {
  const pad = INDENT.repeat(depth + 1);
  const end = INDENT.repeat(depth);
  switch (value.is) {
    case 'literal':
    case 'path':
      return printFlat(value) ?? '';
    case 'array':
      return `[\n${value.items.map((item) => `${pad}${printCode(item, depth + 1, pad.length, 1)},\n`).join('')}${end}]`;
    case 'object':
      return `{\n${value.entries.map((entry) => `${pad}${printEntry(entry, depth + 1)},\n`).join('')}${end}}`;
    case 'member':
      return `${printCode(value.of, depth, column, after)}.${value.name}`;
    case 'choice':
      return `${printCode(value.when, depth, column, 2)}\n${pad}? ${printCode(value.then, depth + 1, pad.length + 2, 1)}\n${pad}: ${printCode(value.otherwise, depth + 1, pad.length + 2, after)}`;
    case 'sum':
      return value.parts
        .map((part, index) => (index === 0 ? printCode(part, depth, column, 2) : `${pad}${printCode(part, depth + 1, pad.length, 2)}`))
        .join(' +\n');
    case 'call': {
      const callee = `${value.isNew ? 'new ' : ''}${printCode(value.callee, depth, column, 1)}`;
      const first = value.arguments.slice(0, -1);
      const last = value.arguments.at(-1);
      const flat = first.map(printFlat);
      // A last argument that is an object or a list begins on the line of the call, if the other arguments fit there.
      if (last && (last.is === 'object' || last.is === 'array') && !flat.includes(null)) {
        const head = `${callee}(${flat.map((each) => `${each ?? ''}, `).join('')}`;
        if (column + lastLine(head).length < WIDTH) return `${head}${printBroken(last, depth, column + head.length, after + 1)})`;
      }
      return `${callee}(\n${value.arguments.map((given) => `${pad}${printCode(given, depth + 1, pad.length, 1)},\n`).join('')}${end})`;
    }
  }
}

function printEntry(entry: Entry, depth: number): string {
  const head = headOf(entry);
  const sum = 'value' in entry && entry.value.is === 'sum' ? printFlat(entry.value) : null;
  const pad = INDENT.repeat(depth + 1);
  // A sum that fits only on a line of its own goes there.
  if (sum !== null && INDENT.length * depth + head.length + sum.length >= WIDTH && pad.length + sum.length < WIDTH)
    return `${head.trimEnd()}\n${pad}${sum}`;
  return `${head}${printCode('spread' in entry ? entry.spread : entry.value, depth, INDENT.length * depth + head.length, 1)}`;
}

function lastLine(text: string): string {
  return text.slice(text.lastIndexOf('\n') + 1);
}
