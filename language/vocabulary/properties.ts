import type { Property } from '../generated/ast.js';
import type { KindTable } from '../references/kinds.js';
import { keyIn } from '../references/spellings.js';
import { fieldsOf, type Shape } from '../types/shape.js';
import type { Types } from '../types/types.js';
import { guessName, PARTLY } from './names.js';
import { convertValue, isOff, isOn, type Converted } from './values.js';
import { ANY_KIND, type Entry, type Vocabulary } from './vocabulary.js';
import { hasQualifier, isSameName, isSlip, isWeak, partsOf, splitUnit, withoutFillers, wordsOf } from './words.js';
import { GUESSED, SAME, likenessOfSpelling, nearestWord, sameIf, weakest, type Likeness, type Suggestion } from './likeness.js';

/** The property that an unknown name stands for. Without `value`, the written value does not fit it. */
export interface Replacement {
  readonly is: 'property';
  readonly name: string;
  /** The field of a record, or the key of a map. */
  readonly field: string | undefined;
  readonly value: Converted | undefined;
  /** The likeness of the name and the value together. */
  readonly likeness: Likeness;
}

/** `note`: Arch says it in another way. `absent`: Spandrel does not model it. */
export type PropertyGuess =
  | Replacement
  | { readonly is: 'note'; readonly text: string; readonly type: Entry['type'] }
  | { readonly is: 'absent'; readonly assumption: string };

type Target = Pick<Entry, 'target' | 'likeness'> & Partial<Entry>;

/** The words of a name that count, the unit at its end, and their likeness to the whole name. */
type Reading = readonly [phrase: readonly string[], unit: string | undefined, likeness: Likeness];

/** Finds what the unknown properties of one kind stand for. */
export class PropertyGuesser {
  /** The sections of the vocabulary that apply, the most specific first. */
  private readonly sections: readonly string[];

  constructor(
    readonly table: KindTable,
    private readonly types: Types,
    private readonly vocabulary: Vocabulary,
  ) {
    this.sections = [...table.standardKinds, ANY_KIND];
  }

  /** Tries the whole name, then the name without its unit and its filler words, then a typing error, then the parts of the name. */
  guess(property: Property): PropertyGuess | undefined {
    const name = property.declaration?.$refText ?? '';
    const written = wordsOf(name);
    const { words, unit } = splitUnit(written) ?? { words: written, unit: undefined };
    const essential = withoutFillers(words);
    const whole: readonly Reading[] = [
      [written, undefined, SAME],
      [words, unit, SAME],
      [essential, unit, hasQualifier(words) ? PARTLY : SAME],
    ];
    const typo = nearestWord(name, this.table.properties.keys(), this.vocabulary);
    const corrected = typo && this.replacement({ target: typo.text, likeness: typo.likeness }, property, undefined);
    return (
      firstOf(whole, ([phrase, own, likeness]) => weakened(this.lookUp(phrase, property, own), likeness)) ??
      firstOf(whole.toReversed(), ([phrase, own, likeness]) => weakened(this.recordField(phrase, property, own), likeness)) ??
      firstOf(whole, ([phrase, own, likeness]) => weakened(this.replacements(phrase, this.sections, property, own)[0], likeness)) ??
      (corrected && isSlip(name, corrected.name) ? corrected : undefined) ??
      firstOf(this.table.metrics.has(name) ? [] : partsOf(essential), (parts) => {
        // `idle_timeout` and `log_level` are no kind of timeout or level.
        const guesses = parts
          .flatMap((part) => (isWeak(part) ? [] : (this.lookUp(part, property, unit) ?? [])))
          // A name that only ends in `ratio` need not be the share of the call.
          .filter((each) => each.is !== 'note' || each.type !== 'share-note');
        return (
          guesses.find(({ is }) => is === 'absent') ??
          weakened(
            guesses.find(({ is }) => is === 'property'),
            PARTLY,
          ) ??
          guesses[0]
        );
      }) ??
      corrected
    );
  }

  takesOnlyComponents(name: string): boolean {
    const shape = this.shapeOf(name, undefined);
    return shape !== undefined && shape.kinds.length > 0 && shape.members.size === 0;
  }

  /** The meaning of a phrase. A property counts only if the written value fits it. */
  private lookUp(phrase: readonly string[], property: Property, unit: string | undefined): PropertyGuess | undefined {
    const fitting = (sections: readonly string[]): Replacement | undefined => {
      const all = this.replacements(phrase, sections, property, unit);
      return all.find(({ value }) => value?.isComplete) ?? all.find(({ value }) => value);
    };
    const remarks = this.vocabulary.find(phrase, 'note', 'region-note', 'share-note', 'absent');
    const remark = firstOf(this.sections, (section) => remarks.find(({ kind }) => kind === section));
    // A remark about the kind itself overrules the properties of all kinds. A general remark does not.
    const isOwn = remark !== undefined && !GENERAL.includes(remark.kind);
    const found = fitting(isOwn ? this.sections.slice(0, this.sections.indexOf(remark.kind) + 1) : this.sections);
    if (found || !remark) return found;
    const own = this.sections.filter((section) => !GENERAL.includes(section));
    if (!isOwn && this.replacements(phrase, own, property, unit).length > 0) return undefined;
    return remark.type === 'absent' ? { is: 'absent', assumption: remark.target } : { is: 'note', text: remark.target, type: remark.type };
  }

  private named(phrase: readonly string[]): Target[] {
    return [...this.table.properties.keys()]
      .filter((name) => isSameName(name, phrase))
      .map((target) => ({ target, likeness: likenessOfSpelling(phrase.join('_'), target, []) }));
  }

  private replacements(
    phrase: readonly string[],
    sections: readonly string[],
    property: Property,
    unit: string | undefined,
  ): Replacement[] {
    return this.targets(phrase, sections).flatMap((target) => this.replacement(target, property, unit) ?? []);
  }

  private targets(phrase: readonly string[], sections: readonly string[]): Target[] {
    const entries = this.vocabulary.find(phrase, 'property', 'complement');
    const others = sections.flatMap((section) => entries.filter(({ kind }) => kind === section));
    // `instances` is nearer to `replicas` than to `instance`, which has the same singular.
    const named = this.named(phrase);
    const exact = named.filter(({ target }) => [phrase.join('_'), `${phrase.join('_')}s`].includes(target.toLowerCase()));
    return [...exact, ...others, ...named];
  }

  /** A name that joins a record and its field: `health_check_interval`, `autoscaling_max`. */
  private recordField(phrase: readonly string[], property: Property, unit: string | undefined): Replacement | undefined {
    return firstOf([...phrase.keys()].slice(1).toReversed(), (split) =>
      firstOf(this.targets(phrase.slice(0, split), this.sections), ({ target, likeness: ofRecord }) => {
        const [name = ''] = target.split('.');
        const fields = (this.shapeOf(name, undefined)?.records ?? []).flatMap(fieldsOf).flatMap((each) => each.name ?? []);
        const rest = phrase.slice(split).join('_');
        const field = fields.includes(rest) ? { text: rest, likeness: SAME } : guessName(rest, fields, 'field', this.vocabulary);
        if (!field) return undefined;
        const likeness = weakest(ofRecord, field.likeness, sameIf(name === target));
        const found = this.replacement({ target: `${name}.${field.text}`, likeness }, property, unit);
        return found?.value && found;
      }),
    );
  }

  /** Undefined when the kind lacks the target. */
  private replacement(entry: Target, { value: written }: Property, unit: string | undefined): Replacement | undefined {
    const [name = '', field] = entry.target.split('.');
    const shape = this.shapeOf(name, field);
    if (!shape) return undefined;
    const converted = written && convertValue(written, shape, this.vocabulary, name === 'cpu_share' ? 'cpu' : (unit ?? entry.unit));
    const withValue = (value: Converted | undefined): Replacement => {
      // A word of another tool whose value does not fit has another meaning there.
      const ofValue = value?.isComplete ? value.likeness : sameIf(entry.type === undefined);
      // `storage_per_day: 5GB` is no `storage`.
      const ofUnit = unit === undefined || value?.text.endsWith(unit) ? SAME : PARTLY;
      // `pods` counts all machines, and `replicas` of a database leaves out the primary.
      const ofKind = sameIf(!GENERAL.includes(entry.kind ?? '') || keyIn(this.table, name) === name);
      return { is: 'property', name, field, value, likeness: weakest(entry.likeness, ofValue, ofUnit, ofKind) };
    };
    if (entry.type === 'complement')
      return written && withValue(complementOf(converted ?? { text: written.$cstNode?.text ?? '', likeness: GUESSED }));
    // `ssl: true` and `encrypted: true` both switch `encryption` on, with different values.
    const isCounted = converted !== undefined && written?.$type === 'Quantity';
    const isFixed = entry.value !== undefined && written !== undefined && !isOff(written) && !isCounted && (!converted || isOn(written));
    return withValue(isFixed ? { text: entry.value ?? '', likeness: sameIf(isOn(written)), isComplete: true } : converted);
  }

  private shapeOf(name: string, field: string | undefined): Shape | undefined {
    const type = this.table.properties.get(name)?.type;
    const shape = type && this.types.of(type);
    if (!shape || field === undefined) return shape;
    const inner = shape.records.flatMap(fieldsOf).find((each) => each.name === field)?.type ?? shape.maps[0]?.value;
    return inner && this.types.of(inner);
  }
}

/** The rest of a share: an error rate of 2% is an availability of 98%. */
function complementOf({ text: share, likeness }: Suggestion): Converted {
  const text = /^[\d.]+%$/.test(share) ? `${Number(Math.max(0, 100 - Number.parseFloat(share)).toFixed(10))}%` : `100% - (${share})`;
  return { text, likeness, isComplete: true };
}

function weakened(guess: PropertyGuess | undefined, likeness: Likeness): PropertyGuess | undefined {
  return guess?.is === 'property' ? { ...guess, likeness: weakest(guess.likeness, likeness) } : guess;
}

/** Sections that apply to nearly all kinds. */
const GENERAL = [ANY_KIND, 'component', 'placed', 'data_store'];

function firstOf<Item, Result>(items: readonly Item[], find: (item: Item) => Result | undefined): Result | undefined {
  for (const item of items) {
    const found = find(item);
    if (found !== undefined) return found;
  }
  return undefined;
}
