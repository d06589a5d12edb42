import { DocumentState, type LangiumDocument } from 'langium';
import type { Architecture, Component } from '../../src/model/index.js';
import type { Architectures } from '../lowering/architectures.js';
import { designOf } from '../workspace/designs.js';

/** The design that an editor draws and solves for a document. */
export interface ShownDesign {
  readonly architecture: Architecture;
  /** The text of the architecture. */
  readonly text: string;
  /** True when that text has errors. The architecture is then its valid part. */
  readonly partial: boolean;
  /** True when that text is an earlier one. */
  readonly stale: boolean;
}

/** The note above the metrics of a partial design, as Markdown. */
export const PARTIAL_NOTE = '**Partial:** the file has errors. These metrics come from its valid part.';

/** The design of the last text of each document that had no syntax errors. */
const lastParsed = new WeakMap<LangiumDocument, ShownDesign>();

/**
 * The design of a file, or its valid part. While a statement is half typed, the earlier design stays, because a missing brace can
 * hide the rest of the file. Null when there is nothing to show.
 */
export function shownDesignOf(file: LangiumDocument, architectures: Architectures): ShownDesign | null {
  const document = designOf(file);
  const earlier = lastParsed.get(document);
  if (document !== file && document.state < DocumentState.Validated) return earlier ? { ...earlier, stale: true } : null;
  const { architecture: whole } = architectures.of(document);
  const { validPart, hasSyntaxErrors } = architectures.remainsOf(document);
  const architecture = whole ?? validPart;
  if (earlier && (hasSyntaxErrors || !architecture)) return { ...earlier, stale: true };
  const shown = architecture && { architecture, text: document.textDocument.getText(), partial: !whole, stale: false };
  if (shown && !hasSyntaxErrors) lastParsed.set(document, shown);
  return shown;
}

/** The component of a statement in the shown design. For a statement in a composite, its first instance. */
export function componentNamed(name: string, document: LangiumDocument, architectures: Architectures): Component | null {
  const components = shownDesignOf(document, architectures)?.architecture.components ?? [];
  return components.find(({ id }) => id === name) ?? components.find((each) => each.name === name) ?? null;
}
