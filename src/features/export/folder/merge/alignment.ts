// `terraform fmt` puts the `=` of consecutive attributes in one column, so one longer name changes all their lines.

const ATTRIBUTE = /^( *(?:[\w-]+|"[^"\\]*")) +(= [^\n]*\n?)$/;
const HEREDOC = /<<-?([\w-]+)\s*$/;
const STRING_OR_COMMENT = /"(?:[^"\\]|\\.)*"|(?:#|\/\/).*/g;

/** The most spaces before a `=` that are tried for a line of which only the digest is known. */
const MAX_PADDING = 48;

/** An attribute that ends in its line. The name includes the indentation, and the value the `=` and the line end. */
interface Attribute {
  readonly name: string;
  readonly value: string;
}

/** Consecutive attributes, or one other line. */
interface Run {
  text: string;
  readonly attributes: Attribute[];
}

export function isHcl(path: string): boolean {
  return /\.(?:tf|tfvars|hcl)(?:\.example)?$/.test(path);
}

/** The text with one space before the `=` of each attribute. */
export function unaligned(text: string): string {
  return runsOf(text)
    .map((run) => padded(run, 0))
    .join('');
}

/** Returns a function that aligns the attributes of a text. Those that one of the `sources` has in the same sequence keep its spaces; the last source wins. */
export function createAligner(sources: readonly string[]): (text: string) => string {
  const known = new Map(sources.flatMap(runsOf).map((run) => [padded(run, 0), run.text]));
  return (text) =>
    runsOf(text)
      .map((run) => known.get(run.text) ?? padded(run, Math.max(...run.attributes.map(({ name }) => name.length))))
      .join('');
}

/** Each attribute of a text with every number of spaces. */
export function everyAlignment(text: string): string {
  return runsOf(text)
    .flatMap(({ attributes }) => attributes)
    .flatMap(({ name, value }) => Array.from({ length: MAX_PADDING }, (_, spaces) => `${name}${' '.repeat(spaces + 1)}${value}`))
    .join('');
}

/** True when all lines are attributes of one block or map, where their order means nothing. */
export function areSiblings(lines: readonly string[]): boolean {
  const indents = new Set(lines.map((line) => attributeIn(line)?.name.search(/\S/)));
  return indents.size === 1 && !indents.has(undefined) && !lines.some((line) => HEREDOC.test(line));
}

/** True when the lines are whole blocks of a file, whose order means nothing. Two blocks with the same labels would be declared twice. */
export function areSeparateBlocks(lines: readonly string[]): boolean {
  const code = lines.filter((line) => !/^\s*(?:#|\/\/|$)/.test(line)).join('');
  const blocks = code.match(/^\w.*\{\n(?:[ \t].*\n)*\}\n/gm) ?? [];
  const labelled = blocks.flatMap((block) => /^\w+ ".*/.exec(block)?.[0] ?? []);
  return blocks.length > 0 && blocks.join('') === code && new Set(labelled).size === labelled.length;
}

/** The number of attributes whose block or map already has their name. In a map, Terraform silently takes the last one. */
export function repeatedNames(text: string): number {
  const open = new Map<number, Set<string>>();
  let count = 0;
  for (const line of text.split('\n')) {
    if (/^\s*(?:#|\/\/|$)/.test(line)) continue;
    const indent = line.search(/\S/);
    for (const depth of open.keys()) if (depth > indent) open.delete(depth);
    const name = ATTRIBUTE.exec(line)?.[1]?.replaceAll('"', '');
    if (name === undefined) continue;
    const names = open.get(indent) ?? new Set<string>();
    if (names.has(name)) count++;
    open.set(indent, names.add(name));
  }
  return count;
}

function padded({ text, attributes }: Run, width: number): string {
  return attributes.length === 0 ? text : attributes.map(({ name, value }) => `${name.padEnd(width)} ${value}`).join('');
}

function attributeIn(line: string): Attribute | null {
  const [, name, value] = ATTRIBUTE.exec(line) ?? [];
  if (name === undefined || value === undefined) return null;
  const code = value.replace(STRING_OR_COMMENT, '');
  return code.split(/[{[(]/).length === code.split(/[}\])]/).length ? { name, value } : null;
}

/** The lines of a heredoc are text, whose spaces count. */
function runsOf(text: string): Run[] {
  const runs: Run[] = [];
  let terminator: string | undefined;
  for (const line of text.split(/(?<=\n)/)) {
    const attribute = terminator === undefined ? attributeIn(line) : null;
    const last = runs.at(-1);
    if (attribute && last && last.attributes.length > 0) {
      last.text += line;
      last.attributes.push(attribute);
    } else runs.push({ text: line, attributes: attribute ? [attribute] : [] });
    if (terminator === undefined) terminator = HEREDOC.exec(line)?.[1];
    else if (line.trim() === terminator) terminator = undefined;
  }
  return runs;
}
