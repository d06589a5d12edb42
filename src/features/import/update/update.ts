import { ensure, only } from '../data.js';
import { updateCaveat } from './first-line.js';
import { mergeLines } from './merge-lines.js';
import { ARROW, codeOf, masked, outlineOf, soleConstant, type Item } from './outline.js';
import { updateQuestions } from './questions.js';
import { editedRival } from './server-sizes.js';
import { comparable, respelled } from './spellings.js';

export interface Updated {
  readonly text: string;
  /** Changes of the sources that were not applied, because the design has an edit there. */
  readonly conflicts: readonly string[];
}

class Version {
  readonly items: Map<string, Item>;

  constructor(readonly text: string) {
    this.items = outlineOf(text);
  }

  /** The text of an item with its comment. */
  of({ start, lineEnd }: Item): string {
    return this.text.slice(start, lineEnd);
  }

  /** The comment on the first line of an item. */
  commentOf(item: Item): string {
    return /^.*?( \/\/.*)/.exec(this.of(item))?.[1] ?? '';
  }
}

/** Words that can be names of components and flows: not keys, operations, functions or kinds. */
const NAME = /\b(?:(?<=> *)[a-z_]\w*|(?<!> *\w+: |engine: )(?!(?<=^ *)\w+ \w)[a-z_]\w*\b(?! *[:(]))/gim;

/** The places in which names are those of tags. */
const TAGS = /(?<=\btagged: *\[)[^\]]*|(?<=\btag\()[^)]*|(?<=^tag )\w+/gm;

function withoutTags(text: string): string {
  return masked(text).replace(TAGS, (names) => names.replace(/\w/g, ' '));
}

/** The keys of the declarations that a text mentions. */
function namesIn(text: string): string[] {
  const lists = masked(text).replace(/^tag /gm, '').match(TAGS) ?? [];
  return [...(withoutTags(text).match(NAME) ?? []), ...lists.flatMap((names) => names.match(/\w+/g) ?? []).map((name) => `tag ${name}`)];
}

/** Applies the changes between two imports to a design. Whatever a person has changed in it stays. All texts have `\n` as line end. */
export function updateDesign(previous: string, design: string, current: string): Updated {
  const own = new Version(updateCaveat(previous, updateQuestions(previous, design, current), current));
  const renames = renamesOf(new Version(previous), own);
  const renamed = (text: string): Version => {
    const uses = [...withoutTags(text).matchAll(NAME)].filter(([name]) => renames.has(name));
    return new Version(
      uses.reduceRight(
        (result, { 0: name, index }) => result.slice(0, index) + (renames.get(name) ?? name) + result.slice(index + name.length),
        text,
      ),
    );
  };
  return design === previous ? { text: current, conflicts: [] } : new Update(renamed(previous), own, renamed(current)).run();
}

/**
 * A declaration was renamed when exactly one new declaration has its comment, or else takes its place in calls and objectives. Equal
 * properties are no evidence: many components have the same.
 */
function renamesOf(base: Version, own: Version): Map<string, string> {
  const missing = (from: Version, other: Version): Item[] =>
    [...from.items.values()].filter(
      ({ key, word }) => word !== 'expect' && word !== 'environment' && word !== ARROW && !other.items.has(key),
    );
  const [deleted, added] = [missing(base, own), missing(own, base)];
  const changed = new Set([...deleted, ...added].map(({ key }) => key));
  const [before, after] = [usesOf(base, changed), usesOf(own, changed)];
  const body = ({ code, word, key }: Item): string => code.slice(word.length + key.length);
  return new Map(
    deleted.flatMap((old) => {
      const alike = added.filter((each) => each.word === old.word);
      const inPlace = alike.filter(({ key }) => after.get(key)?.some((use) => before.get(old.key)?.includes(use)));
      const found =
        only(alike.filter((each) => own.commentOf(each) !== '' && own.commentOf(each) === base.commentOf(old))) ??
        only((old.word === 'flow' || old.word === 'region' ? alike : inPlace).filter((each) => body(each) === body(old))) ??
        only(inPlace);
      if (found) added.splice(added.indexOf(found), 1);
      return found ? [[old.key, found.key]] : [];
    }),
  );
}

/** The calls and objectives in which each of the names appears. The name itself is written as `@`, and the other ones as `_`. */
function usesOf({ text }: Version, names: ReadonlySet<string>): Map<string, string[]> {
  const uses = new Map<string, string[]>();
  for (const [, use = ''] of masked(text).matchAll(/\b(?=(\w+ *(?:[-~]|<?\.\.)> *\w+|expect \w+\(\w+))/g)) {
    for (const name of use.match(/\w+/g)?.filter((word) => names.has(word)) ?? []) {
      const neutral = use.replace(/\w+/g, (word) => (names.has(word) ? (word === name ? '@' : '_') : word));
      ensure(uses, name, () => []).push(codeOf(neutral));
    }
  }
  return uses;
}

class Update {
  private readonly conflicts: string[] = [];
  private edits: { start: number; end: number; text: string }[] = [];
  /** Names that the import declares and the design does not. */
  private readonly deleted: Set<string>;

  constructor(
    private readonly base: Version,
    private own: Version,
    private readonly next: Version,
  ) {
    this.deleted = new Set([...base.items.keys()].filter((key) => !own.items.has(key)));
  }

  run(): Updated {
    let anchor: Item | undefined;
    for (const theirs of this.next.items.values()) {
      const [old, mine] = [this.base.items.get(theirs.key), this.own.items.get(theirs.key)];
      if (!mine && !old) this.add(theirs, anchor);
      else if (mine && (!old || this.base.of(old) !== this.next.of(theirs))) this.change(old, mine, theirs);
      if (mine && (this.own.text[mine.start - 1] ?? '\n') === '\n') anchor = mine;
    }
    this.apply();
    this.removeObsolete();
    return { text: this.own.text, conflicts: this.conflicts };
  }

  private add(theirs: Item, anchor: Item | undefined): void {
    const text = this.next.of(theirs);
    if (!this.isUsable(theirs.key, text)) {
      this.deleted.add(theirs.key);
      return;
    }
    const objective = [...this.own.items.values()].find(({ word }) => word === 'expect');
    if (theirs.word === 'expect' && anchor?.word !== 'expect' && objective && this.own.text[objective.start - 1] === '\n') {
      this.replace(objective.start, objective.start, `${text}\n`);
      return;
    }
    const at = anchor?.lineEnd ?? this.own.text.trimEnd().length;
    this.replace(
      at,
      at,
      `${theirs.word === 'flow' || theirs.word === 'environment' || !anchor || anchor.word === 'flow' ? '\n' : ''}\n${text}`,
    );
  }

  private isUsable(key: string, text: string): boolean {
    const missing = namesIn(text).find((name) => this.deleted.has(name));
    if (missing !== undefined) this.conflicts.push(`${key}: the change needs ${missing}, which is not in the design`);
    return missing === undefined;
  }

  private change(old: Item | undefined, mine: Item, theirs: Item): void {
    const { base, own, next } = this;
    if (old && base.of(old) === own.of(mine)) {
      if (this.isUsable(mine.key, next.of(theirs))) this.replace(mine.start, mine.lineEnd, next.of(theirs));
    } else if (mine.word === 'flow' || theirs.word === 'flow' || theirs.word === 'environment') {
      if (old?.code !== theirs.code && mine.code !== theirs.code) this.changeFlow(old, mine, theirs);
    } else if (old ? old.word !== theirs.word && mine.word !== theirs.word : mine.word !== theirs.word) {
      this.conflicts.push(`${mine.key}: the sources have the kind ${theirs.word}; the design keeps ${mine.word}`);
    } else if (mine.word !== 'expect') this.changeProperties(old, mine, theirs);
  }

  private changeFlow(old: Item | undefined, mine: Item, theirs: Item): void {
    const before = old ? this.base.of(old).split('\n') : [];
    const after = this.next.of(theirs).split('\n');
    const merged = old && mergeLines(before, this.own.of(mine).split('\n'), after)?.join('\n');
    if (merged === undefined) {
      const onlyIn = (lines: string[], others: string[], verb: string): string[] =>
        lines
          .slice(1, -1)
          .filter((line) => !others.map(codeOf).includes(codeOf(line)))
          .map((line) => `${verb} \`${masked(line).trim()}\``);
      this.conflicts.push(
        `${mine.key}: the ${theirs.word === 'environment' ? 'block' : 'flow'} was edited; the sources ${[...onlyIn(after, before, 'add'), ...onlyIn(before, after, 'remove')].join(', ') || 'change its order'}`,
      );
    } else if (this.isUsable(mine.key, merged)) this.replace(mine.start, mine.lineEnd, merged);
  }

  private changeProperties(old: Item | undefined, mine: Item, theirs: Item): void {
    const { base, own, next } = this;
    const bare = ({ start, end }: Item): string => next.text.slice(start, end);
    const isExpanded = own.of(mine).includes('\n');
    const isNested = own.text[mine.start - 1] === ' ';
    const added: Item[] = [];
    const [before = [], present = [], after = []] = [old, mine, theirs].map((item) => comparable(item, theirs.word));
    for (const key of new Set([...after, ...before].map((each) => each.key))) {
      const [was, written, wanted] = [before, present, after].map((items) => items.find((each) => each.key === key));
      const is = written ?? (was ? undefined : editedRival(theirs.word, key, before, present));
      if (was?.code === wanted?.code || is?.code === wanted?.code) continue;
      if (was && is && wanted && this.changeConstant([was, is, wanted], theirs.word, is.name)) continue;
      if (was?.code !== is?.code || ((key === 'in' || key === 'system') && isNested)) {
        const isAssumed =
          wanted && (/^\w+: assumed /.test(bare(wanted)) || (next.commentOf(wanted) || next.commentOf(theirs)).includes('// assumed'));
        // A person has confirmed the value that the sources suggested. An assumed rate follows from no source.
        const isConfirmed = key !== 'rate' && was && is?.code === codeOf(base.text.slice(was.start, was.end).replace(': assumed ', ': '));
        if (!isAssumed || isConfirmed)
          this.conflicts.push(
            `${mine.key}: the sources have ${wanted ? `\`${bare(wanted)}\`` : `no ${is?.name ?? key}`}; the design keeps ${is ? `\`${own.text.slice(is.start, is.end)}\`` : 'its value'}`,
          );
      } else if (!wanted) {
        if (is) this.remove(is.start, was && base.of(was) === own.of(is) ? is.lineEnd : is.end);
      } else if (!this.isUsable(mine.key, bare(wanted))) continue;
      else if (!is) added.push(wanted);
      else if (was && base.of(was) === own.of(is) && own.text[is.lineEnd] === '\n') this.replace(is.start, is.lineEnd, next.of(wanted));
      else this.replace(is.start, is.end, bare(wanted));
    }
    if (added.length === 0) return;
    const inline = added.map(bare).join('  ');
    const indent = /\n( *)\}$/.exec(own.text.slice(mine.start, mine.end))?.[1];
    if (mine.open === undefined) this.replace(mine.end, mine.end, ` { ${inline} }`);
    else
      this.replace(
        mine.end - 1,
        mine.end - 1,
        isExpanded && indent !== undefined ? added.map((each) => `  ${next.of(each)}\n${indent}`).join('') : ` ${inline} `,
      );
  }

  /** Updates the constant that a person has put in place of an imported quantity. False when the value is anything else. */
  private changeConstant(versions: readonly Item[], kind: string, property: string): boolean {
    const [before, name, after] = versions.map(({ code }) => respelled(code, kind, property).replace(/^\w+:/, ''));
    const literal = soleConstant(this.own.text, name ?? '');
    if (!literal || after === undefined || !/^\$?\d[\w.%/]*$/.test(after)) return false;
    const current = this.own.text.slice(literal.start, literal.end);
    if (current === before) this.replace(literal.start, literal.end, after);
    return current === before || current === after;
  }

  /** Removes declarations that have left the sources, unless they were edited or the rest of the design uses them. */
  private removeObsolete(): void {
    const { base, own, next } = this;
    const obsolete = [...own.items.values()].filter(({ key }) => base.items.has(key) && !next.items.has(key));
    let removable = obsolete.filter((mine) => own.of(mine) === base.of(base.items.get(mine.key) ?? mine));
    for (let count = -1; count !== removable.length;) {
      count = removable.length;
      const used = new Set(namesIn(removable.reduceRight((text, { start, end }) => text.slice(0, start) + text.slice(end), own.text)));
      // A flow that stays keeps its objectives.
      const staying = new Set(obsolete.filter((item) => !removable.includes(item)).map(({ key }) => key));
      removable = removable.filter(({ key }) => !used.has(key) && !staying.has(/\((\w+)\)/.exec(key)?.[1] ?? ''));
    }
    for (const item of obsolete) {
      if (removable.includes(item)) this.remove(item.start, item.lineEnd);
      else if (item.word === 'flow')
        this.conflicts.push(
          `${item.key} is no longer in the sources, and gets only the traffic that other flows leave; move its edits and expectations to them, and delete it`,
        );
      else if (item.word !== 'expect')
        this.conflicts.push(`${item.key} is no longer in the sources; it stays, because the design changes or uses it`);
    }
    this.apply();
  }

  /** Removes a range with its separator, and its line if nothing else is on it. */
  private remove(start: number, end: number): void {
    const { text } = this.own;
    const lineStart = text.lastIndexOf('\n', start) + 1;
    const after = end + (/^,? */.exec(text.slice(end, end + 100))?.[0].length ?? 0);
    if (text.slice(lineStart, start).trim() !== '' || text[after] !== '\n')
      this.replace(text[after] === '}' && text[start - 2] === ' ' ? start - 1 : start, after, '');
    else this.replace(lineStart, after + (text[lineStart - 2] === '\n' && text[after + 1] === '\n' ? 2 : 1), '');
  }

  private replace(start: number, end: number, text: string): void {
    this.edits.push({ start, end, text });
  }

  private apply(): void {
    const sorted = this.edits.sort((a, b) => a.start - b.start);
    // Two removals can share a separator.
    const pieces = sorted.map(({ start, text }, index) => this.own.text.slice(sorted[index - 1]?.end ?? 0, start) + text);
    this.own = new Version(pieces.join('') + this.own.text.slice(sorted.at(-1)?.end ?? 0));
    this.edits = [];
  }
}
