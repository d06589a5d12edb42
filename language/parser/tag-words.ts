import type { LexerResult } from 'langium';

type Token = LexerResult['tokens'][number];

/**
 * Finds the tokens at which `tag` is a keyword: the start of a declaration outside of all brackets, and `tag(` in a view. Any other `tag`
 * is a name. A design with a kind of that name declares no tags; workspace/own-keywords.ts finds such a kind in the imports.
 */
export function tagKeywords(tokens: readonly Token[], isWord: (token: Token) => boolean, hasOwnKind: boolean): ReadonlySet<Token> {
  const keywords = new Set<Token>();
  if (!tokens.some(({ image }) => image === 'tag')) return keywords;
  const imageAt = (index: number): string => tokens[index]?.image ?? '';
  const isOnLineOf = (index: number, other: number): boolean => tokens[index]?.startLine === tokens[other]?.endLine;
  const isWordAt = (index: number): boolean => tokens[index] !== undefined && isWord(tokens[index]);
  const isKind =
    hasOwnKind || tokens.some(({ image }, index) => image === 'kind' && imageAt(index + 1) === 'tag' && isOnLineOf(index + 1, index));
  let depth = 0;
  let isInView = false;
  let lastDeclaration = NaN;
  for (const [index, token] of tokens.entries()) {
    const previous = imageAt(index - 1);
    if (token.image === '{' && depth++ === 0) isInView = imageAt(index - (previous.startsWith('"') ? 3 : 2)) === 'view';
    else if (token.image === '}') depth = Math.max(0, depth - 1);
    else if (token.image !== 'tag' || !isOnLineOf(index + 1, index)) continue;
    else if (depth > 0) {
      if (isInView && imageAt(index + 1) === '(' && previous !== '.') keywords.add(token);
    } else if (!isKind && isWordAt(index + 1)) {
      const isFirst = !isOnLineOf(index, index - 1) && lastDeclaration !== index - 1;
      if (!isFirst && previous !== '}' && !previous.startsWith('"') && lastDeclaration !== index - 2) continue;
      keywords.add(token);
      lastDeclaration = index;
    }
  }
  return keywords;
}
