import { CompletionItemKind } from 'vscode-languageserver';
import { TAGGED } from '../../../src/model/index.js';
import type { PropertyDeclaration } from '../../generated/ast.js';
import type { VisibleSymbols } from '../../references/visible-symbols.js';
import type { Slot } from './site.js';
import type { Offer } from './values.js';
import { isStandard } from '../../workspace/library.js';

/** The declared tags that are not `written` yet. */
export function tagOffers(symbols: VisibleSymbols, written: readonly string[]): Offer[] {
  return [...symbols.tags()].flatMap((node): Offer[] => {
    const { name = '', title } = node;
    const detail = title === undefined ? 'tag' : `tag ${JSON.stringify(title)}`;
    return written.includes(name) ? [] : [{ label: name, kind: CompletionItemKind.EnumMember, snippet: name, detail, node, rank: 1 }];
  });
}

/** The tags in `tagged`, and `tag(…)` in the selection of a view. */
export function taggedOffers(
  { body, property, into }: Slot,
  declaration: PropertyDeclaration | undefined,
  symbols: VisibleSymbols,
  written: readonly string[] = [],
): Offer[] {
  const isTagged = property === TAGGED && isStandard(declaration);
  if (!isTagged && (body.of !== 'view' || !['include', 'exclude'].includes(property))) return [];
  const tags = tagOffers(symbols, isTagged ? written : []);
  if (isTagged) return into.length > 0 ? tags : tags.map((each) => ({ ...each, label: `[${each.label}]`, snippet: `[${each.label}]` }));
  return tags.map((each) => ({ ...each, label: `tag(${each.label})`, snippet: `tag(${each.label})`, rank: 3 }));
}
