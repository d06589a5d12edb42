import type { Document, KindDeclaration } from '../../generated/ast.js';
import { endpointsOf } from '../../references/endpoints.js';
import { wordsOf } from '../../vocabulary/words.js';
import { guessKindByParts, guessKinds } from '../../vocabulary/kinds.js';
import type { Declarations } from '../unknown-properties.js';
import type { Hints } from './other-languages.js';
import { SAME } from '../../vocabulary/likeness.js';

/** The facts for the explanation of one line. `above` returns the text before it. */
export function hintsOf(root: Document, row: string, above: () => string, names: Declarations): Hints {
  const { symbols, kinds } = names;
  const { vocabulary } = kinds;
  return {
    above,
    statement: () => (above() + row).match(/^\w+\b(?=.*\{)/gm)?.at(-1) ?? '',
    isKind: (word) => symbols.kind(word) !== undefined,
    kindFor: (word) => {
      if (symbols.kind(word)) return { kind: word, engine: undefined, likeness: SAME };
      const words = word.replace(/^(?:aws|azurerm|google|kubernetes)_/, '');
      const names = [...symbols.kinds()].flatMap(({ name, abstract }) => (abstract ? [] : (name ?? [])));
      const entry = guessKinds(words, null, vocabulary)[0] ?? guessKindByParts(word, null, names, vocabulary);
      return entry && entry.type !== 'kind-note' ? { kind: entry.kind, engine: entry.value, likeness: entry.likeness } : undefined;
    },
    hasProperty: (name, property) => {
      const kind = symbols.kind(name);
      return kind !== undefined && kinds.of(kind).properties.has(property);
    },
    // The parser reads any two words of a broken statement as a component, so the kind must exist.
    isSubject: (path) =>
      symbols.component(path.split('.')[0] ?? '')?.kind?.ref !== undefined || [...symbols.flows()].some(({ name }) => name === path),
    operationOf: (callee, word) => operationOf(callee, word, names),
    firstSource: () => [...symbols.components()].find(({ kind }) => kind?.ref && kinds.of(kind.ref).standardKinds.includes('users'))?.name,
    isOnlySubject: (subject) => {
      const flows = [...symbols.flows()].map(({ name }) => name);
      return subject === '' || (flows.length === 0 ? subject === 'default' : flows.every((name) => name === subject));
    },
    subjectOf: (metric) => {
      const synonyms = vocabulary.find(wordsOf(metric), 'metric').filter(({ likeness }) => likeness.is === 'same');
      const isOfArch = [...symbols.kinds()].some((kind) => kinds.of(kind).metrics.has(metric));
      const meanings = isOfArch ? [metric] : synonyms.map(({ target }) => target);
      const hasMetric = (kind: KindDeclaration | undefined): boolean =>
        kind !== undefined && meanings.some((each) => kinds.of(kind).metrics.has(each));
      if (hasMetric(symbols.standardKind('architecture'))) return '';
      const component = hasMetric(symbols.standardKind('flow'))
        ? undefined
        : [...symbols.components()].find(({ kind }) => hasMetric(kind?.ref));
      return component?.name ?? [...symbols.flows()].find(({ $container }) => $container === root)?.name ?? 'default';
    },
  };
}

function operationOf(callee: string, word: string, { symbols, kinds }: Declarations): string | undefined {
  const component = symbols.component(callee);
  const table = component?.kind?.ref && kinds.of(component.kind.ref);
  if (!table || table.components.has(word) || symbols.component(word)?.kind?.ref) return undefined;
  const meanings = [
    word,
    ...kinds.vocabulary.find(wordsOf(word), 'operation').flatMap(({ target, likeness }) => (likeness.is === 'same' ? target : [])),
  ];
  return meanings.find((each) => table.operations.has(each) || endpointsOf(table, component).has(each));
}

/** Writes `-> db: read` for `-> db.read`, so that the fix of a call leaves no error in it. */
export function withOperations(text: string, names: Declarations): string {
  return text.replace(/([-~]>[ \t]*(\w+))\.(\w+)\b(?![.:(])/g, (written, hop: string, callee: string, word: string) => {
    const operation = operationOf(callee, word, names);
    return operation === undefined ? written : `${hop}: ${operation}`;
  });
}
