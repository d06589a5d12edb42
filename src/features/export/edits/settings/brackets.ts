/** Exported Terraform and TypeScript as a tree of brackets. The texts come from a manifest, so any text gives a tree. */
export type Node = string | Group;

export interface Group {
  readonly open: string;
  /** The parts between commas, semicolons and, in Terraform, line ends. */
  readonly items: Node[][];
}

const CLOSING: Readonly<Record<string, string>> = { '{': '}', '[': ']', '(': ')' };

/** No export has deeper brackets. The rest of such a text is not read. */
const MAX_DEPTH = 60;

const TOKEN = /(?:#|\/\/).*|\/\*[\s\S]*?(?:\*\/|$)|"(?:\\.|\$\{[^{}\n]*\}|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|-?[\w.$]+|[=!<>]=+|=>|\n|\S/g;

/** The comment above the resources of a component. */
const ORIGIN = /^(?:# [^:]+:|\/\/) (\S+) .*?\([\p{L}\p{N}_.]+\), /u;

/** The statements of a text. A comment that names a component is the item `['#', ID]`; other comments are left out. */
export function bracketsOf(text: string, endsAtLine: boolean): Node[][] {
  const root: Group = { open: '{', items: [[]] };
  const outer: Group[] = [];
  let group = root;
  for (const [token] of text.matchAll(TOKEN)) {
    if (outer.length > MAX_DEPTH) break;
    if (/^(?:#|\/[/*])/.test(token)) {
      const id = ORIGIN.exec(token)?.[1];
      if (id !== undefined) group.items.push(['#', id], []);
    } else if (Object.hasOwn(CLOSING, token)) {
      const inner: Group = { open: token, items: [[]] };
      group.items.at(-1)?.push(inner);
      outer.push(group);
      group = inner;
    } else if (token === CLOSING[group.open]) group = outer.pop() ?? root;
    else if (token === ',' || token === ';' || (token === '\n' && endsAtLine && group.open === '{')) group.items.push([]);
    else if (token !== '\n') group.items.at(-1)?.push(token);
  }
  return root.items;
}

/** An expression on one line, whatever its layout was. */
export function textOf(nodes: readonly Node[]): string {
  return nodes
    .map((node, index) => {
      if (typeof node === 'string') return index === 0 || node.startsWith('.') ? node : ` ${node}`;
      return `${node.open}${node.items
        .filter((item) => item.length > 0)
        .map(textOf)
        .join(', ')}${CLOSING[node.open] ?? ''}`;
    })
    .join('');
}

export function unquoted(text: string): string {
  return /^(["']).*\1$/.test(text) ? text.slice(1, -1) : text;
}
