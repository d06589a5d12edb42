import { DefaultLexer, DefaultLexerErrorMessageProvider, type LangiumCoreServices, type LexerResult, type TokenizeOptions } from 'langium';
import type { LexerError } from './lexer-error.js';
import { classifyWords, type OwnWord, type WordTypes } from './word-types.js';

type Token = LexerResult['tokens'][number];

/** Langium's lexer with two more steps: it reports malformed names, texts and comments, and it determines the type of every word. */
export class ArchLexer extends DefaultLexer {
  private readonly words: WordTypes;
  private readonly text: WordTypes['name'];
  private readonly unclosedComment: WordTypes['name'];
  private ownWords: readonly OwnWord[] = [];

  constructor(services: LangiumCoreServices) {
    super(services);
    this.words = {
      name: this.type('ID'),
      key: this.type('KEY'),
      opening: this.type('OPENING'),
      applied: this.type('APPLIED'),
      measured: this.type('MEASURED'),
      operation: this.type('OPERATION'),
      leading: this.type('LEADING'),
      leadingParenthesis: this.type('LEADING_PARENTHESIS'),
    };
    this.text = this.type('STRING');
    this.unclosedComment = this.type('UNCLOSED_COMMENT');
  }

  override tokenize(text: string, options?: TokenizeOptions): LexerResult {
    const result = super.tokenize(text, options);
    for (const token of result.tokens) {
      if (token.tokenType === this.words.name) {
        const invalid = /\W/.exec(token.image);
        if (invalid) result.errors.push(invalidName(token, invalid[0]));
      } else if (token.tokenType === this.text && !isClosed(token.image)) {
        result.errors.push(errorAt(token, 'syntax', 'Unterminated text: the closing `"` is missing'));
      }
    }
    for (const comment of result.hidden) {
      if (comment.tokenType === this.unclosedComment) {
        result.errors.push({ ...errorAt(comment, 'syntax', 'Unterminated comment: the closing `*/` is missing'), length: 2 });
      }
    }
    result.errors.sort((one, other) => one.offset - other.offset);
    classifyWords(result.tokens, this.words, this.ownWords);
    return result;
  }

  /** Runs a parser for a design that has its own meaning for some keywords; see workspace/own-keywords.ts. */
  withOwnWords<T>(words: readonly OwnWord[], parse: () => T): T {
    this.ownWords = words;
    try {
      return parse();
    } finally {
      this.ownWords = [];
    }
  }

  private type(name: string): WordTypes['name'] {
    const type = this.definition[name];
    if (!type) throw new Error(`The grammar has no terminal ${name}`);
    return type;
  }
}

function isClosed(image: string): boolean {
  return image.length > 1 && image.endsWith('"') && !/(?<!\\)(?:\\\\)*\\"$/.test(image);
}

function invalidName(token: Token, character: string): LexerError {
  const replacement = token.image
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .replaceAll('-', '_');
  const correction = /^\w+$/.test(replacement) ? { replacement } : {};
  const advice = correction.replacement === undefined ? 'a title can contain any character' : `write \`${replacement}\``;
  return {
    ...errorAt(token, 'name', `A name cannot contain \`${character}\`, only letters a-z, digits and \`_\`: ${advice}`),
    ...correction,
  };
}

function errorAt(token: Token, code: string, message: string): LexerError {
  return {
    code,
    message,
    offset: token.startOffset,
    line: token.startLine ?? 1,
    column: token.startColumn ?? 1,
    length: token.image.length,
  };
}

/** The messages for characters that the lexer does not accept. */
export class LexerMessages extends DefaultLexerErrorMessageProvider {
  override buildUnexpectedCharactersMessage(fullText: string, startOffset: number, length: number): string {
    const characters = Array.from(fullText.slice(startOffset, startOffset + length));
    const shown = characters.slice(0, 10).map(printable).join('') + (characters.length > 10 ? '…' : '');
    return `Unexpected character${characters.length === 1 ? '' : 's'} \`${shown}\``;
  }

  override buildUnableToPopLexerModeMessage(): string {
    return 'The lexer has only one mode';
  }
}

function printable(character: string): string {
  return /[\p{C}\p{Z}]/u.test(character) ? `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')} ` : character;
}
