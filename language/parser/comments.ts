import { CstNodeBuilder, type CompositeCstNode, type CstNode, type LexerResult } from 'langium';

type Token = LexerResult['hidden'][number];

/** Maximum number of nodes in one function call. Every engine accepts more arguments than this. */
const BATCH_SIZE = 10_000;

/**
 * Langium's builder of concrete syntax trees, for files with many comments. It searches the place of a comment from the end, where it
 * usually is. It adds comments in batches, because the number of arguments of a function is limited.
 */
export class CommentedTreeBuilder extends CstNodeBuilder {
  override addHiddenNodes(tokens: readonly Token[]): void {
    for (let start = 0; start < tokens.length; start += BATCH_SIZE) this.add(tokens.slice(start, start + BATCH_SIZE));
  }

  private add(tokens: readonly Token[]): void {
    const nodes = tokens.map((token) => this.createLeafNode(token, true) as CstNode);
    let current = this.current as CompositeCstNode;
    if (current.content.length > 0) {
      this.appendChildren(current, nodes);
      return;
    }
    while (current.container) {
      const index = current.container.content.lastIndexOf(current);
      if (index > 0) {
        this.insertChildren(current.container, index, nodes);
        return;
      }
      current = current.container;
    }
    this.insertChildren(current, 0, nodes);
  }
}

/**
 * The comments of a file, in order. The parser takes them as it advances. Langium removes them from the start of an array, which moves all
 * others.
 */
export class Comments {
  private next = 0;

  constructor(private readonly hidden: readonly Token[]) {}

  /** Takes the comments up to an offset that were not taken before. */
  takeUntil(offset: number): Token[] {
    const start = this.next;
    while (this.next < this.hidden.length && (this.hidden[this.next]?.startOffset ?? Infinity) <= offset) this.next++;
    return this.hidden.slice(start, this.next);
  }
}

/** Matches both, because a text can contain `//`, and a comment a quotation mark. */
export const TEXTS_AND_COMMENTS = /"(?:\\.|[^"\\\n\r])*"?|\/\*[\s\S]*?(?:\*\/|$)|\/\/[^\n\r]*/g;
