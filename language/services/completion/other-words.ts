// Offers under the words of other tools: `redis` for a cache, `const` for `let`. They appear only for the letters that are typed.
import { RUNTIMES } from '../../../src/model/index.js';
import type { KindTable } from '../../references/kinds.js';
import { keyIn, sharedSetting } from '../../references/spellings.js';
import type { Types } from '../../types/types.js';
import { productTitleOf, TECHNOLOGIES } from '../../vocabulary/technologies.js';
import { ANY_KIND, type Vocabulary } from '../../vocabulary/vocabulary.js';
import type { Software } from './kind-snippets.js';
import type { Offer } from './values.js';

/** Another word for the label of an offer. */
export interface OtherWord extends Software {
  readonly word: string;
  readonly label: string;
  /** The whole statement, for a word that is a value in another spelling. */
  readonly setting?: string;
}

/** A single letter begins too many words. */
export const MIN_TYPED = 2;

/** After the words of Arch and the names of the design. */
const RANK = 8;

/** Managed services whose nearest kind is a server. An export would deploy containers in their place. */
const WITHOUT_SNIPPET = ['step_functions', 'sagemaker'];

export function keywordWords(words: ReadonlyMap<string, string>): OtherWord[] {
  return [...words].map(([word, label]) => ({ word, label }));
}

/** The products and other names of kinds, then their engines and runtimes. So the usual kind of an engine comes first. */
export function kindWords(tables: readonly KindTable[], types: Types, vocabulary: Vocabulary): OtherWord[] {
  const known = vocabulary
    .all('generic', 'product', 'kind')
    .filter(({ word }) => !WITHOUT_SNIPPET.includes(word))
    .flatMap(({ word, type, kind, value, likeness, isSoftware }) => {
      // The text keeps the name of a product that its kind or engine only resembles.
      const technology = type === 'product' && likeness.is !== 'same' ? { word, kind, title: productTitleOf(word) } : undefined;
      return (isSoftware ? [word.replaceAll('_', ''), word] : [word]).map((each) => ({
        word: each,
        label: kind,
        engine: value,
        technology,
      }));
    });
  const engines = tables.flatMap(({ kind, properties }) => {
    const declaration = properties.get('engine');
    const names = declaration?.type && declaration.$container === kind ? [...types.of(declaration.type).members.keys()] : [];
    return names.filter((name) => name !== 'generic').map((engine) => ({ word: engine, label: kind.name ?? '', engine }));
  });
  const runtimes = RUNTIMES.flatMap((runtime) => runtime.words.map((word) => ({ word, label: runtime.kind, runtime })));
  const named = [...runtimes, ...TECHNOLOGIES.map((technology) => ({ word: technology.word, label: technology.kind, technology }))];
  const taken = new Set(named.map(({ word }) => word));
  return [...known.filter(({ word }) => !taken.has(word)), ...engines, ...named];
}

/** The other names of a kind's properties. A word has the meaning of the most specific kind that knows it. */
export function propertyWords(table: KindTable, vocabulary: Vocabulary): OtherWord[] {
  const { standardKinds, properties } = table;
  const entries = vocabulary.all('property', 'note', 'absent');
  const meanings = new Map<string, Omit<OtherWord, 'word'> | null>();
  for (const name of properties.keys()) if (keyIn(table, name) !== name) meanings.set(name, { label: keyIn(table, name) });
  for (const section of [...standardKinds, ANY_KIND]) {
    for (const { type, kind, word, target, value, likeness } of entries) {
      if (kind !== section || meanings.has(word) || properties.has(word)) continue;
      const label = keyIn(table, target);
      if (value === word && label !== target) meanings.set(word, { label, setting: sharedSetting(table, target, value).join(': ') });
      else if (type === 'property' && likeness.is === 'same' && value === 'on' && properties.has(target))
        meanings.set(word, { label, setting: `${label}: on` });
      // A word with a value of its own, such as `multi_az`, means more than the property.
      else if (type !== 'property' || value !== undefined) meanings.set(word, null);
      else if (properties.has(target)) meanings.set(word, { label });
    }
  }
  return [...meanings].flatMap(([word, meaning]) => (meaning === null ? [] : { word, ...meaning }));
}

/** Repeats each offer under the shortest of its other words that begins with the typed letters. */
export function otherWordOffers(
  typed: string,
  words: readonly OtherWord[],
  offers: readonly Offer[],
  withSoftware: (offer: Offer, software: Software) => string = ({ snippet }) => snippet,
): Offer[] {
  const start = typed.toLowerCase();
  const found = new Map<string, Offer>();
  const matching = words
    .filter(({ word }) => word.startsWith(start) || word.replaceAll('_', '').startsWith(start))
    .sort((a, b) => a.word.length - b.word.length);
  for (const { word, label, engine, runtime, technology, setting } of matching) {
    const program = engine ?? runtime?.title ?? technology?.title;
    const description = program === undefined || program === word ? (setting ?? label) : `${label} (${program})`;
    const meaning = `${label} ${technology?.title ?? program ?? ''}`;
    const offer = offers.find((each) => each.label === label && each.node?.$type !== 'Component');
    if (!offer || found.has(meaning) || label.startsWith(start) || offers.some((each) => each.label === word)) continue;
    const snippet = program === undefined ? (setting ?? offer.snippet) : withSoftware(offer, { engine, runtime, technology });
    // A whole word, such as `cpu`, comes before the properties that only begin with it.
    const rank = word === start && offer.node?.$type === 'PropertyDeclaration' ? -1 : RANK;
    // An editor puts a full match first, whatever its rank. With a longer text to match, `load` stays behind `load_balancer`.
    const yields = rank === RANK && offers.some((each) => each.label.startsWith(word));
    found.set(meaning, { ...offer, label: word, description, snippet, rank, ...(yields && { filterText: `${word}_` }) });
  }
  return [...found.values()];
}
