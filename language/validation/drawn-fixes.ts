// The fixes between the drawn and the modelled statements: a box becomes a component, a relation a call, and a call a relation. Each keeps
// the texts of the statement.
import { AstUtils, GrammarUtils } from 'langium';
import { listed } from '../../src/base/index.js';
import { quoteText, type Change, type Fix, type Span } from '../../src/model/index.js';
import { isComponent, isProperty, type Component, type Connection, type Hop, type Path, type Property } from '../generated/ast.js';
import { isBox, isRelation } from '../references/drawn.js';
import type { Kinds } from '../references/kinds.js';
import { Placement } from '../references/placement.js';
import { isSystem } from '../references/systems.js';
import type { VisibleSymbols } from '../references/visible-symbols.js';
import { CANNOT_BE_CALLED, FACT_KIND, PLACE_KIND, QUEUE_KIND, STORE_KIND } from '../references/well-known-kinds.js';
import { withArticle } from '../types/describe.js';
import { likelyKindsOf, type LikelyKind } from '../vocabulary/box-kinds.js';
import { isLibrary } from '../workspace/library.js';
import { createFix, spanOf, toSpan } from './report.js';

interface Names {
  readonly symbols: VisibleSymbols;
  readonly kinds: Kinds;
}

const MAX_KINDS = 6;
/** The number of components of a system that are offered in its place. */
const MAX_MEMBERS = 3;
/** The options that a relation has too, by their names in a call. */
const RELATION_OPTIONS: ReadonlyMap<string, string> = new Map([
  ['protocol', 'technology'],
  ['description', 'description'],
  ['tagged', 'tagged'],
]);

function replace(source: Span, text: string): Change {
  return { change: 'replace', source, text };
}

/** The fixes that give a box a kind, the likeliest first. With `isCallee`, only kinds that can be called. */
export function kindFixes(box: Component, names: Names, isCallee = false): Fix[] {
  return likelyKindsOf(box, names.symbols, names.kinds)
    .filter(({ kind }) => !isCallee || !isOf(kind, CANNOT_BE_CALLED, names))
    .slice(0, MAX_KINDS)
    .map((likely) => createFix(`Turn \`${box.name ?? ''}\` into ${kindText(likely)}`, ...kindChanges(box, likely, names)));
}

function kindText({ kind, engine }: LikelyKind): string {
  const text = kind === 'users' ? '`users`' : withArticle(kind);
  return engine === undefined ? text : `${text} with \`engine: ${engine}\``;
}

function isOf(name: string, bases: readonly string[], { symbols, kinds }: Names): boolean {
  const kind = symbols.kind(name);
  return kind !== undefined && kinds.of(kind).standardKinds.some((name) => bases.includes(name));
}

/** The shape goes, because the kind has its own. The texts that a kind of the design gave the box are written out. */
function kindChanges(box: Component, { kind, engine }: LikelyKind, { symbols, kinds }: Names): Change[] {
  const declared = symbols.kind(kind);
  const isKept = (name: string): boolean => name !== 'shape' && declared !== undefined && kinds.of(declared).properties.has(name);
  const own = box.members.filter(isProperty);
  const inherited = [...(box.kind?.ref ? kinds.of(box.kind.ref).defaults : [])].flatMap(([name, value]) =>
    isKept(name) && !isLibrary(AstUtils.getDocument(value).uri) && !own.some((each) => nameOf(each) === name)
      ? `${name}: ${value.$cstNode?.text ?? ''}`
      : [],
  );
  const added = [...(engine === undefined ? [] : [`engine: ${engine}`]), ...inherited];
  const dropped = own.filter((each) => !isKept(nameOf(each)));
  return [replace(toSpan({ node: box, property: 'kind' }), kind), ...bodyChanges(box, box.members, dropped, added)];
}

function nameOf({ declaration }: Property): string {
  return declaration?.$refText ?? '';
}

/** Removes and adds properties in the braces of a statement. Its comments and its line breaks stay. */
function bodyChanges(node: Component | Hop, members: readonly unknown[], dropped: readonly Property[], added: readonly string[]): Change[] {
  const [cst, whole] = [node.$cstNode, spanOf(node)];
  if (!cst || dropped.length + added.length === 0) return [];
  const { textDocument } = AstUtils.getDocument(node);
  const text = cst.root.fullText;
  const between = (start: number, end: number): Span => ({
    ...whole,
    start: textDocument.positionAt(start),
    end: textDocument.positionAt(end),
  });
  const open = GrammarUtils.findNodeForKeyword(cst, '{');
  if (!open) return [replace(between(cst.end, cst.end), ` { ${added.join('  ')} }`)];
  const startOfSpace = (offset: number): number => text.slice(0, offset).trimEnd().length;
  const cuts = dropped.flatMap(({ $cstNode: own }) => {
    if (!own) return [];
    const [comma = '', gap = '', isEnd] = /^([ \t]*,)?([ \t]*)(\}|\r?\n|\/[/*])?/.exec(text.slice(own.end, cst.end))?.slice(1) ?? [];
    const end = own.end + comma.length;
    // A property takes the space after it along, and the last one of a line the space before it.
    return isEnd === undefined || isEnd.startsWith('/')
      ? { start: own.offset, end: end + gap.length }
      : { start: startOfSpace(own.offset), end };
  });
  const rest = cuts.reduceRight(
    (body, cut) => body.slice(0, cut.start - open.offset) + body.slice(cut.end - open.offset),
    cst.text.slice(open.offset - cst.offset),
  );
  if (members.length === dropped.length && /^\{\s*\}$/.test(rest))
    return [replace(between(startOfSpace(open.offset), cst.end), added.length > 0 ? ` { ${added.join('  ')} }` : '')];
  const lineBreak = /^\{[ \t]*(\r?\n[ \t]*)/.exec(rest)?.[1];
  const inserted = added.map((each) => (lineBreak === undefined ? ` ${each} ` : lineBreak + each)).join('');
  return [replace(between(open.offset, cst.end), `{${inserted}${rest.slice(1)}`)];
}

/** The path at which the arrow of a hop in a chain starts. */
function startOf(hop: Hop, chain: Connection): Path | undefined {
  return chain.hops[chain.hops.indexOf(hop) - 1]?.to ?? chain.from;
}

/** Ends the line of a chain before a hop, and starts the next one at a component. */
export function splitBefore(hop: Hop, before: Hop, start: string): Change {
  const { $cstNode: chain } = hop.$container;
  const lineBreak = chain?.root.fullText.includes('\r\n') ? '\r\n' : '\n';
  const gap = { ...spanOf(hop), start: spanOf(before).end, end: spanOf(hop).start };
  const comments = chain?.root.fullText.slice(before.$cstNode?.end, hop.$cstNode?.offset).trimEnd() ?? '';
  return replace(gap, `${comments}${lineBreak}${' '.repeat(chain?.range.start.character ?? 0)}${start} `);
}

/** The fix that turns a call into a relation. An operation becomes the label of a call without one. None for a call with a handler. */
export function relationFixes(hop: Hop | undefined): Fix[] {
  const chain = hop?.$container;
  if (!hop?.to || chain?.$type !== 'Connection' || isRelation(hop)) return [];
  const next = chain.hops[chain.hops.indexOf(hop) + 1];
  if (!next && chain.handlers.length > 0) return [];
  const changes = [replace(toSpan({ node: hop, property: 'arrow' }), '..>')];
  if (hop.operation) {
    const operation = { ...toSpan({ node: hop, property: 'operation' }), start: spanOf(hop.to).end };
    changes.push(replace(operation, hop.label === undefined ? ` ${quoteText(hop.operation.$refText)}` : ''));
  }
  if (hop.options.some((each) => RELATION_OPTIONS.get(nameOf(each)) !== nameOf(each))) {
    const kept = hop.options.flatMap((each) => {
      const name = RELATION_OPTIONS.get(nameOf(each));
      return name === undefined ? [] : `${name}: ${each.value?.$cstNode?.text ?? ''}`;
    });
    changes.push(...bodyChanges(hop, hop.options, hop.options, kept.length > 0 ? [kept.join(', ')] : []));
  }
  if (next && !isRelation(next)) changes.push(splitBefore(next, hop, hop.to.$cstNode?.text ?? ''));
  if (chain.assumed && chain.from && hop === chain.hops[0]) changes.push(replace({ ...spanOf(chain), end: spanOf(chain.from).start }, ''));
  return [createFix('Turn into a relation (`..>`)', ...changes)];
}

/** An end of a new call, with the kind that it has or gets. */
interface End {
  readonly text: string;
  readonly kind: string;
  readonly node: Component;
  /** Set for a box, and for a system without contents. */
  readonly becomes?: LikelyKind;
}

/**
 * The fixes that turn a relation into a call. A box at an end gets its likeliest kind, and a system gives way to its components. A relation
 * with two arrowheads can become a call in either direction. None when no call can connect the ends.
 */
export function callFixes(hop: Hop, names: Names): Fix[] {
  const chain = hop.$container;
  const start = chain.$type === 'Connection' ? startOf(hop, chain) : undefined;
  if (chain.$type !== 'Connection' || !start || !hop.to) return [];
  const pairs = (from: Path, to: Path): (readonly [End, End])[] =>
    endsAt(from, false, names).flatMap((caller) =>
      endsAt(to, true, names).flatMap((callee) => (caller.node === callee.node ? [] : [[caller, callee] as const])),
    );
  const forward = pairs(start, hop.to);
  return [...forward, ...(hop.arrow === '<..>' ? pairs(hop.to, start) : [])].flatMap(([from, to], index) => {
    const [isQueue, isOther] = [isOf(from.kind, [QUEUE_KIND], names), index > 0 || isOf(to.kind, [QUEUE_KIND], names)];
    const arrows = isQueue ? ['~>'] : isOther || isOf(from.kind, CANNOT_BE_CALLED, names) ? ['->'] : ['->', '~>'];
    const calls = arrows.map((arrow) => callFix(hop, chain, [from, arrow, to], names));
    // A call without an operation reads.
    const canWrite = !isQueue && isOf(to.kind, [STORE_KIND], names);
    return canWrite ? calls.toSpliced(1, 0, callFix(hop, chain, [from, '->', to], names, ': write')) : calls;
  });
}

function endsAt(path: Path, isCallee: boolean, names: Names): End[] {
  const node = path.target?.ref;
  if (!isComponent(node)) return [];
  const fits = (kind: string): boolean => !isOf(kind, isCallee ? CANNOT_BE_CALLED : [PLACE_KIND, FACT_KIND], names);
  // A text with errors can have a cycle of systems.
  const seen = new Set<Component>();
  const of = (each: Component, text: string): End[] => {
    if (seen.has(each)) return [];
    seen.add(each);
    const kind = each.kind?.$refText ?? '';
    const isGroup = isSystem(each) || isOf(kind, [PLACE_KIND], names);
    const members = isGroup ? [...new Placement(names.symbols).within(each)] : [];
    if (isSystem(each) && members.length === 0 && !each.members.some(isComponent))
      return [{ text, kind: 'external_service', node: each, becomes: { kind: 'external_service', engine: undefined } }];
    if (isGroup) return members.flatMap((member) => of(member, member.name ?? ''));
    if (!isBox(each)) return fits(kind) ? [{ text, kind, node: each }] : [];
    const becomes = likelyKindsOf(each, names.symbols, names.kinds).find((likely) => fits(likely.kind));
    return becomes ? [{ text, kind: becomes.kind, node: each, becomes }] : [];
  };
  return of(node, path.$cstNode?.text ?? '').slice(0, MAX_MEMBERS);
}

function callFix(hop: Hop, chain: Connection, [from, arrow, to]: readonly [End, string, End], names: Names, operation = ''): Fix {
  const index = chain.hops.indexOf(hop);
  const [before, next, end] = [chain.hops[index - 1], chain.hops[index + 1], hop.to?.$cstNode?.text ?? ''];
  const changes = [replace({ ...spanOf(hop), end: spanOf(hop.to ?? hop).end }, `${arrow} ${to.text}${operation}`)];
  if (before && (isRelation(before) || before.to?.$cstNode?.text !== from.text)) changes.push(splitBefore(hop, before, from.text));
  else if (!before && chain.from && chain.from.$cstNode?.text !== from.text) changes.push(replace(spanOf(chain.from), from.text));
  if (next && to.text !== end) changes.push(splitBefore(next, hop, end));
  for (const option of hop.options)
    if (nameOf(option) === 'technology') changes.push(replace(toSpan({ node: option, property: 'declaration' }), 'protocol'));
  const turned = [from, to].flatMap(({ node, becomes }) => (becomes ? { node, becomes } : []));
  const kinds = turned.map(({ node, becomes }) => `\`${node.name ?? ''}\` into ${kindText({ ...becomes, engine: undefined })}`);
  const title = `Turn ${listed([`into the call \`${from.text} ${arrow} ${to.text}${operation}\``, ...kinds])}`;
  return createFix(title, ...changes, ...turned.flatMap(({ node, becomes }) => kindChanges(node, becomes, names)));
}
