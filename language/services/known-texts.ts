// Completion and hover for texts that the host knows, such as the names of regions and machine types.
import { CstUtils, type CstNode, type LangiumDocument } from 'langium';
import { CompletionItemKind, type Hover } from 'vscode-languageserver';
import { unquoteText } from '../../src/model/index.js';
import { isComponent, isProperty, isText } from '../generated/ast.js';
import type { KindTable } from '../references/kinds.js';
import type { ArchLanguageServices } from './all-services.js';
import type { Offer } from './completion/values.js';
import { escapeSnippet } from './samples.js';
import { componentNamed } from './shown-design.js';

/** The title of a component, or the value of one of its properties. */
interface TextSlot {
  readonly name: string;
  readonly kind: KindTable | null | undefined;
  /** Null for the title. */
  readonly property: string | null;
}

/** The known texts for a slot. `isQuoted` is true when the cursor is behind the opening quotation mark. */
export function textOffers(
  { name, kind, property }: TextSlot,
  isQuoted: boolean,
  document: LangiumDocument,
  services: ArchLanguageServices,
): Offer[] {
  const { insight } = services.arch.context;
  if (!kind || !insight?.knownTexts) return [];
  return insight
    .knownTexts(kind.standardKinds, property, componentNamed(name, document, services.arch.architectures))
    .map(({ text, detail }) => {
      const label = isQuoted ? text : JSON.stringify(text);
      return { label, kind: CompletionItemKind.Value, snippet: escapeSnippet(label), detail, description: detail, rank: 6 };
    });
}

/** The meaning of the title or the text value at an offset. */
export function textHover(root: CstNode, offset: number, document: LangiumDocument, services: ArchLanguageServices): Hover | undefined {
  const leaf = CstUtils.findLeafNodeAtOffset(root, offset);
  if (!leaf?.text.startsWith('"')) return undefined;
  const property = isText(leaf.astNode) && isProperty(leaf.astNode.$container) ? leaf.astNode.$container : null;
  const statement = property ? property.$container : leaf.astNode;
  const component = isComponent(statement) ? componentNamed(statement.name ?? '', document, services.arch.architectures) : null;
  const name = property?.declaration?.$refText ?? null;
  // The shown design can be that of an earlier text.
  const isCurrent = (name === null ? component?.title : component?.properties[name]) === unquoteText(leaf.text);
  const value = component && isCurrent ? services.arch.context.insight?.describeText?.(component, name) : null;
  return typeof value === 'string' ? { contents: { kind: 'markdown', value }, range: leaf.range } : undefined;
}
