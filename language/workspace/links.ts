import { DocumentState, type LangiumDocument } from 'langium';

/**
 * An object that stays the same until a file or one of its imports changes, directly imported or not. The builder then unlinks the file,
 * which replaces its list of references. Null while the file is not linked.
 */
export function linksOf({ state, references }: LangiumDocument): object | null {
  return state >= DocumentState.Linked ? references : null;
}

/** Results that depend only on a file and its imports. They outlast the edits of all other files. */
export class LinkedCache<T> {
  private readonly results = new WeakMap<LangiumDocument, { readonly links: object | null; readonly value: T }>();

  get(document: LangiumDocument, compute: () => T): T {
    const links = linksOf(document);
    let known = this.results.get(document);
    if (!links || known?.links !== links) this.results.set(document, (known = { links, value: compute() }));
    return known.value;
  }
}
