import { nearest } from '../../src/base/index.js';
import { ANY_KIND, type EntryType, type Vocabulary } from './vocabulary.js';
import { isSameName, isSlip, isWeak, partsOf, splitUnit, wordsOf } from './words.js';

/**
 * The name of a list that an unknown metric, field, operation or part stands for: by the vocabulary, as a typing error, or by a part of it.
 * `kinds` are the sections of the vocabulary that come before the general one.
 */
export function guessName(
  written: string,
  names: readonly string[],
  type: EntryType,
  vocabulary: Vocabulary,
  kinds: readonly string[] = [],
): string | undefined {
  const own = (phrase: readonly string[]): string | undefined => names.find((name) => isSameName(name, phrase));
  const other = (phrase: readonly string[]): string | undefined => {
    const entries = vocabulary.find(phrase, type).filter(({ target }) => names.includes(target));
    return [...kinds, ANY_KIND].flatMap((section) => entries.filter(({ kind }) => kind === section))[0]?.target;
  };
  const all = wordsOf(written);
  const words = splitUnit(all)?.words ?? all;
  const parts = partsOf(words)
    .flat()
    .filter((part) => !isWeak(part) || type === 'field');
  const typo = nearest(written, names);
  const slip = typo !== undefined && isSlip(written, typo) ? typo : undefined;
  // In `p95_latency`, the word of Arch counts.
  const guesses = [other(all), own(all), other(words), own(words), slip, ...parts.map(own), ...parts.map(other), typo];
  return guesses.find((guess) => guess !== undefined && guess !== written);
}
