import { DocumentState, URI, type LangiumDocument } from 'langium';
import type { Diagnostic } from 'vscode-languageserver';
import { haveSameElements, isDeepEqual } from '../../src/base/index.js';
import { isPart, partsOf } from '../workspace/designs.js';
import type { ArchLanguageServices } from './all-services.js';

/** Renews the diagnostics of a built file, and sends them to the client. */
export async function publish(document: LangiumDocument, services: ArchLanguageServices): Promise<void> {
  if (!isValidated(document)) return;
  const diagnostics = await services.validation.DocumentValidator.validateDocument(document);
  // If the text has changed in the meantime, the next build publishes.
  if (!isValidated(document)) return;
  const before = document.diagnostics ?? [];
  document.diagnostics = diagnostics;
  // Most edits leave the findings of most parts as they are.
  if (isPart(document) && areEqual(before, diagnostics)) return;
  await services.shared.lsp.Connection?.sendDiagnostics({ uri: document.uri.toString(), diagnostics });
}

/** Renews the diagnostics of the parts after each build of their design. */
export function publishPartsWithDesigns(services: ArchLanguageServices): void {
  const { DocumentBuilder: builder, LangiumDocuments: documents, TextDocuments: texts } = services.shared.workspace;
  builder.onDocumentPhase(DocumentState.Validated, async (design) => {
    await Promise.all(partsOf(design, documents).map((part) => publish(part, services)));
  });
  // Only an open part has the note about errors of its design.
  texts.onDidClose(({ document: { uri } }) => {
    const document = documents.getDocument(URI.parse(uri));
    if (document && isPart(document)) void publish(document, services);
  });
}

export function isValidated({ state }: LangiumDocument): boolean {
  return state === DocumentState.Validated;
}

function areEqual(one: readonly Diagnostic[], other: readonly Diagnostic[]): boolean {
  return haveSameElements(one, other) || isDeepEqual(one.toSorted(byPlace), other.toSorted(byPlace));
}

function byPlace(a: Diagnostic, b: Diagnostic): number {
  const [one, other] = [a.range.start, b.range.start];
  return one.line - other.line || one.character - other.character || Number(a.message > b.message) - Number(a.message < b.message);
}
