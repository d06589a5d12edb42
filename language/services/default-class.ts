// The class of a default of the standard library, for the hover of a property or of a field of its record.
import { AstUtils, type AstNode, type CstNode } from 'langium';
import { isEntry, isProperty } from '../generated/ast.js';
import { inapplicableIn } from '../references/inapplicable-words.js';
import { isLibrary } from '../workspace/library.js';
import type { ArchLanguageServices } from './all-services.js';

/** Null for any other word, and where a kind of the design declares the property or gives its default. */
export async function defaultClassHover({ astNode: node, offset, text }: CstNode, { arch }: ArchLanguageServices): Promise<string | null> {
  const statement = isEntry(node) ? node.$container.$container : node;
  if (!isProperty(statement) || offset !== node.$cstNode?.offset) return null;
  const owner = arch.scopes.ownerTable(statement);
  const declaration = statement.declaration?.ref;
  const name = declaration?.name ?? '';
  if (!owner || !declaration || inapplicableIn(owner, statement.$container).properties.has(name)) return null;
  const isStandard = (each: AstNode): boolean => isLibrary(AstUtils.getDocument(each).uri);
  if (!isStandard(declaration) || !isStandard(owner.defaults.get(name) ?? declaration)) return null;
  return (await arch.context.insight?.defaultClass?.(owner.standardKinds, isEntry(node) ? `${name}.${text}` : name)) ?? null;
}
