import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { AFTER_FIXES, type KnownAnswer, parseAnswers, valuesFileOf } from './answers.js';

export interface CorpusDesign {
  /** `SET/NAME`, without the extension. */
  readonly name: string;
  readonly file: string;
  readonly text: string;
  readonly answers: readonly KnownAnswer[];
}

const FOLDER = path.join(import.meta.dirname, 'designs');

export function corpusDesign(name: string): CorpusDesign {
  const file = path.join(FOLDER, `${name}.arch`);
  const values = valuesFileOf(file);
  const { answers, errors } = parseAnswers(readFileSync(values, 'utf8'));
  if (errors.length > 0) throw new Error([values, ...errors].join('\n  '));
  return { name, file, text: readFileSync(file, 'utf8'), answers };
}

/** False for a draft that has errors of syntax, names or types on purpose. */
export const isValidDesign = ({ answers }: CorpusDesign): boolean => answers.every(({ section }) => section !== AFTER_FIXES);

/** True for a design of a set with high loads or many components. */
export const isCostlyDesign = (name: string): boolean => /^(?:ordinary|round-\d|jobs|systems|options|remedies|risks)\//.test(name);

export const corpusDesigns = (): CorpusDesign[] => corpusTexts().filter(isValidDesign);

/** The valid and the invalid designs, sorted by name. */
export const corpusTexts = (): CorpusDesign[] => corpusNames().map(corpusDesign);

export function corpusNames(): string[] {
  return readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.arch'))
    .map((file) => file.slice(0, -'.arch'.length).replaceAll(path.sep, '/'))
    .toSorted();
}
