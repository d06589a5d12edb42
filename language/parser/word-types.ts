import type { LexerResult } from 'langium';
import { isArrow } from './arrows.js';
import { ASSUMPTION_WORDS, assumptionMarks } from './assumed-words.js';
import { EnvironmentWords } from './environment-words.js';
import { endsOperand, followsOperator, isOperator, leadsToBrace } from './operators.js';
import { operationMarks } from './operation-words.js';
import { tagKeywords } from './tag-words.js';

type Token = LexerResult['tokens'][number];
type TokenType = Token['tokenType'];

/** The token types of names. Any other word is a keyword. */
export interface WordTypes {
  readonly name: TokenType;
  /** A name before a colon: a property, a field or a key. */
  readonly key: TokenType;
  /** A name that is the first word of its line, where a statement can begin. */
  readonly opening: TokenType;
  /** A name in a value that is followed by its argument: `head 10%`, `tail errors`. */
  readonly applied: TokenType;
  /** The metric at the beginning of a condition: `p99(checkout) > 800ms`. */
  readonly measured: TokenType;
  /** The word before the time of an endpoint: `write 5ms`. */
  readonly operation: TokenType;
  /** A name at the beginning of a chance or of the share of a fault, or a constant that a scenario sets: `misses { … }`, `fail share of api`. */
  readonly leading: TokenType;
  /** A parenthesis at the same position. */
  readonly leadingParenthesis: TokenType;
}

const BEFORE_NAMES = new Set([
  'architecture',
  'expect',
  'extends',
  'flow',
  'kind',
  'metric',
  'operation',
  'part',
  'property',
  'scenario',
  'tag',
  'type',
  'view',
]);
/** The faults of a scenario: the words after `at 60s:`. */
export const FAULTS: ReadonlySet<string> = new Set([
  'fail',
  'slow',
  'lose',
  'delay',
  'partition',
  'flush',
  'corrupt',
  'surge',
  'fill',
  'expire',
  'revoke',
  'throttle',
  'deploy',
  'restart',
  'pause',
  'stress',
  'skew',
  'poison',
  'run',
]);
/** The faults that can begin with a share. */
const WITH_SHARE = new Set(['fail', 'throttle', 'flush']);
/** The keywords that a quantity follows. */
const BEFORE_AMOUNTS = new Set(['at', 'repeat', 'else', 'any', 'after', 'until', 'slower', 'failing']);
const PREPOSITIONS = new Set(['from', 'to', 'of', 'by', 'for']);
export const COMPARISONS: ReadonlySet<string> = new Set(['<', '<=', '>', '>=', '==']);
const WORD = /^[a-z]+$/;

/** A name of the design that is also a keyword; see workspace/own-keywords.ts. */
export interface OwnWord {
  readonly is: 'kind' | 'constant' | 'function';
  readonly word: string;
}

/**
 * Determines for every word whether it is a keyword or a name, and which type of name. It uses only the adjacent words. So the grammar
 * needs no list of keywords that are also names, any word can be a name, and an incomplete line does not absorb the next one. Changes the
 * tokens in place.
 */
export function classifyWords(all: readonly Token[], types: WordTypes, own: readonly OwnWord[]): void {
  const ownKinds = own.flatMap(({ is, word }) => (is === 'kind' ? word : []));
  const tags = tagKeywords(all, (token) => isWord(token, types), ownKinds.includes('tag'));
  for (const token of all) if (token.image === 'tag' && !tags.has(token)) setType(token, types.name);
  const tokens = withoutOperations(withoutMarks(all, types, !own.some(({ is }) => is === 'function')), types);
  const classifier = new Classifier(
    tokens,
    types,
    own.some(({ is }) => is === 'constant'),
    ownKinds,
  );
  for (let index = 0; index < tokens.length; index++) classifier.classify(index);
}

/** The mark of an assumption does not change the types of the words around it. */
function withoutMarks(tokens: readonly Token[], types: WordTypes, marksValues: boolean): readonly Token[] {
  const words = tokens.filter(({ image }) => ASSUMPTION_WORDS.has(image));
  if (words.length === 0) return tokens;
  const marks = assumptionMarks(tokens, marksValues);
  for (const word of words) if (!marks.has(word)) setType(word, types.name);
  return tokens.filter((token) => !marks.has(token));
}

/** The time of an endpoint has the same types of words with and without an operation before it. */
function withoutOperations(tokens: readonly Token[], types: WordTypes): readonly Token[] {
  const marks = operationMarks(tokens);
  for (const mark of marks) setType(mark, types.operation);
  return marks.size > 0 ? tokens.filter((token) => !marks.has(token)) : tokens;
}

class Classifier {
  /** The brackets that are open. */
  private readonly open: string[] = [];
  /** True between the verb of a fault and the end of the statement. There, `from`, `to`, `of`, `by` and `for` are keywords. */
  private inFault = false;
  /** Number of open braces of the flow around the token. 0 outside of flows. */
  private flowDepth = 0;
  /** The same for a scenario. */
  private scenarioDepth = 0;
  /** True when the previous token begins a statement. */
  private afterOpening = false;
  /** The line of the last `at`, until the colon after its time. */
  private timeLine: number | undefined;
  /** The index of the colon after the last time. */
  private timeEnd = -1;
  /** The line of the last `expect`. */
  private expectLine: number | undefined;
  private readonly environments: EnvironmentWords;

  constructor(
    private readonly tokens: readonly Token[],
    private readonly types: WordTypes,
    private readonly isElseConstant: boolean,
    private readonly ownKinds: readonly string[],
  ) {
    this.environments = new EnvironmentWords(tokens, (token) => isWord(token, types));
  }

  classify(index: number): void {
    const token = this.tokens[index];
    if (!token) return;
    if (!isWord(token, this.types)) {
      if (token.image === '(' && this.isLeading(index)) setType(token, this.types.leadingParenthesis);
      else if (token.image === ':' && this.timeLine === token.startLine) [this.timeLine, this.timeEnd] = [undefined, index];
      this.bracket(token.image);
      this.environments.sign(index);
      if (token.image === '{' && (this.flowDepth > 0 || this.blockAt(index) === 'flow')) this.flowDepth++;
      else if (token.image === '}' && this.flowDepth > 0) this.flowDepth--;
      if (token.image === '{' && (this.scenarioDepth > 0 || this.blockAt(index) === 'scenario')) this.scenarioDepth++;
      else if (token.image === '}' && this.scenarioDepth > 0) this.scenarioDepth--;
      this.afterOpening = false;
      return;
    }
    const before = this.tokens[index - 1];
    const next = this.tokens[index + 1];
    const first = !before || (before.endLine ?? 0) < (token.startLine ?? 0);
    const previous = before?.image ?? '';
    const joined = !first && (isArrow(previous) || previous === '.');
    const following = next && next.startLine === token.endLine ? next.image : '';
    // Names in a list are separated by commas. So a line that begins with two words is the next statement, and the lists around it were
    // never closed.
    if (first && beginsStatement(next, following, this.types)) this.open.length = 0;
    const isOperand = followsOperator(this.tokens, index);
    const listed =
      this.inBrackets() ||
      ((previous === '|' || previous === '=' || isOperand) && !(first && beginsStatement(next, following, this.types)));
    const place = { first, joined, listed, previous, following };
    const opens = (first && !listed) || previous === '{' || previous === '}';

    const endsTime = this.timeLine === token.startLine && (isOperand || this.keywordAt(index - 1) === 'at');

    if (following === ':' && (endsTime || this.endsArgument(index))) setType(token, this.types.name);
    else if (following === ':' && !joined) {
      setType(token, this.types.key);
      this.inFault = false;
    } else if (following === '.' && this.flowDepth === 0 && !this.afterOpening && this.environments.opensOverride(index)) {
      setType(token, this.types.leading);
    } else if (following === '=' && this.scenarioDepth === 1 && !joined) {
      // `fail = 2%` in a scenario gives a constant another value.
      setType(token, this.types.leading);
      this.inFault = false;
    } else if (!this.isKeyword(token, index, place)) {
      if (first && !listed) this.inFault = false;
      if (this.beginsValue(index, place)) setType(token, this.valueType(index));
      else setType(token, !joined && this.isLeading(index) ? this.types.leading : first && !listed ? this.types.opening : this.types.name);
    } else if (token.image === 'at') this.timeLine = token.startLine;
    else if (token.image === 'expect') this.expectLine = token.startLine;
    this.afterOpening = opens;
  }

  private isKeyword(token: Token, index: number, place: Position): boolean {
    const word = token.image;
    if (token.tokenType === this.types.name || place.joined) return false;
    const { first, listed, previous, following } = place;
    if (word === 'tag') return true;
    if (this.keywordAt(index - 1) === 'tag') return false;
    if (word === 'else')
      return (
        this.flowDepth > 0 &&
        previous === '}' &&
        (following === '{' ? !this.isElseConstant : following !== '' && leadsToBrace(this.tokens, index + 1))
      );
    if (word === 'in') return !first && !listed && this.followsLimit(index) && this.beginsWindow(index);
    if (word === 'any') return this.keywordAt(index - 1) === 'in';
    const inEnvironment = this.environments.isKeyword(index, listed);
    if (inEnvironment !== undefined) return inEnvironment;
    const isValue = listed || (!first && previous === ':');
    const atKeyword = this.keywordAt(index - 1);
    if (atKeyword === 'let' || (!first && atKeyword === 'crashing')) return false;
    if (word === 'let') return /^\w/.test(following) && this.tokens[index + 2]?.image === '=';
    if (word === 'miss' || word === 'failure') return atKeyword === 'on';
    // A line that begins with an arrow continues the previous line. In `expect mean(on)`, `on` is a component and not a flag.
    if (isArrow(this.tokens[index + 1]?.image ?? '') || following === '.' || this.keywordAt(index - 3) === 'expect') return false;
    if (FAULTS.has(word)) {
      // `at 60s: fail …`
      const fault = !first && previous === ':' && (this.timeEnd === index - 1 || isNumber(this.tokens[index - 2]?.image));
      this.inFault ||= fault;
      return fault;
    }
    if (word === 'everything') return !first && atKeyword === 'restart';
    if (word === 'slower' || word === 'failing') return !first && this.followsTarget(index, 'deploy');
    if (word === 'crashing') return !first && this.followsTarget(index, 'poison');
    if (PREPOSITIONS.has(word)) return this.inFault && !FAULTS.has(atKeyword) && !PREPOSITIONS.has(atKeyword);
    // Outside of scenarios, `after name` declares a component of a kind with that name.
    if (word === 'after' || word === 'until')
      return (
        !first && !listed && this.followsLimit(index) && (this.scenarioDepth > 0 ? /^(?:[\w$(}]|$)/ : /^(?:[\d$(}]|$)/).test(following)
      );
    if (word === 'extends') return this.keywordAt(index - 2) === 'kind';
    // Outside of flows, `transaction name { … }` declares a component of a kind with that name.
    if (word === 'transaction') return this.flowDepth > 0 && !isValue && /^[_a-z]/i.test(following);
    if (atKeyword === 'transaction') return false;
    if (word === 'off') return isValue;
    if (word === 'per') return isNumber(previous) || this.isTypeWord(index - 1) || (!first && this.isOperandEnd(index - 1));
    if (word === 'on' && isValue) return true;
    if (word === 'kind' && isValue) return following === '(';

    if (isValue || (!first && (BEFORE_AMOUNTS.has(atKeyword) || COMPARISONS.has(previous)))) return false;
    if (!first && (BEFORE_NAMES.has(atKeyword) || FAULTS.has(atKeyword) || PREPOSITIONS.has(atKeyword))) return false;
    const ends = following === '' || following === '{' || following === '}' || following.startsWith('"');
    if (!first && this.afterOpening && ends && atKeyword === '') return false;
    // `kind` stays a keyword, because it declares the kind.
    if (word !== 'kind' && this.flowDepth + this.scenarioDepth === 0 && this.ownKinds.includes(word)) return false;
    this.inFault = false;
    return true;
  }

  /** The keyword of the statement that a brace opens, as in `flow name {` or `flow name "title" {`. */
  private blockAt(index: number): string {
    return this.keywordAt(index - (this.tokens[index - 1]?.image.startsWith('"') ? 3 : 2));
  }

  /** True after the target of a fault. */
  private followsTarget(index: number, fault: string): boolean {
    let start = index - 1;
    while (this.tokens[start - 1]?.image === '.') start -= 2;
    return this.keywordAt(start - 1) === fault;
  }

  /** True at `in any 5m`. Outside of scenarios, `in any` alone declares a component of a kind with the name `in`. */
  private beginsWindow(index: number): boolean {
    const [word, length, next] = [1, 2, 3].map((distance) => {
      const token = this.tokens[index + distance];
      return token?.startLine === this.tokens[index]?.startLine ? (token?.image ?? '') : '';
    });
    if (word !== 'any') return false;
    return (
      this.scenarioDepth > 0 || /^[\d(]/.test(length ?? '') || (/^\w/.test(length ?? '') && /^(?:[(*/+-]|after|until)?$/.test(next ?? ''))
    );
  }

  /** True after the limit of an expectation, after its window, and after the start of its period. */
  private followsLimit(index: number): boolean {
    const isInExpectation = this.expectLine === this.tokens[index]?.startLine;
    const isAfterSign = COMPARISONS.has(this.tokens[index - 2]?.image ?? '') || /^(?:any|after)$/.test(this.keywordAt(index - 2));
    if (isNumber(this.tokens[index - 1]?.image) && isAfterSign) return true;
    return isInExpectation && (isAfterSign ? endsOperand(this.tokens[index - 1]?.image) : this.isOperandEnd(index - 1));
  }

  /** True for the last token of an operand in a calculation, in brackets or after `=`. */
  private isOperandEnd(index: number): boolean {
    const image = this.tokens[index]?.image;
    return (
      image === ')' || (endsOperand(image) && (followsOperator(this.tokens, index) || /^[=([,]$/.test(this.tokens[index - 1]?.image ?? '')))
    );
  }

  /** True for a name or a parenthesis at the beginning of a chance, or of the share of a fault. */
  private isLeading(index: number): boolean {
    if (this.flowDepth === 0 && !this.inFault) return false;
    const [before, token, next] = [this.tokens[index - 1], this.tokens[index], this.tokens[index + 1]];
    const isParenthesis = token?.image === '(';
    if (this.keywordAt(index - 1) === 'else') return true;
    if (WITH_SHARE.has(this.keywordAt(index - 1))) return isParenthesis || next?.image === 'of' || isOperator(next?.image);
    if (this.flowDepth === 0 || this.inBrackets() || this.afterOpening) return false;
    if (this.keywordAt(index - 1) !== '' && this.tokens[index - 2]?.image !== ':') return false;
    // On the same line, a parenthesis directly after a name belongs to it.
    const isAttached = isParenthesis && (before?.endOffset ?? 0) + 1 === token.startOffset && endsOperand(before?.image);
    const followsEverything = before?.image === '*' && this.tokens[index - 2]?.image === ':';
    return !isAttached && (followsEverything || /^[\w$"{}),\]]/.test(before?.image ?? '')) && leadsToBrace(this.tokens, index);
  }

  /** True for `age` in `[after age: cold]`. A list has no keys. */
  private endsArgument(index: number): boolean {
    return this.open.at(-1) === '[' && /^[,\]]$/.test(this.tokens[index + 3]?.image ?? '') && endsOperand(this.tokens[index + 2]?.image);
  }

  /** True after the colon of a property or field, after the `=` of a default, and in a list. */
  private beginsValue(index: number, { first, joined, previous }: Position): boolean {
    if (first || joined) return false;
    if (previous === ':') return this.tokens[index - 2]?.tokenType === this.types.key;
    return previous === '=' || ((previous === '[' || previous === ',') && this.open.at(-1) === '[');
  }

  /** The type of a name that begins a value. It depends on the words after it on the same line. */
  private valueType(index: number): TokenType {
    const line = this.tokens[index]?.endLine;
    const at = (distance: number): Token | undefined => {
      const token = this.tokens[index + distance];
      return token?.startLine === line ? token : undefined;
    };
    const [next, after] = [at(1), at(2)];
    if (next?.image === '(') return this.isMeasured(index + 2) ? this.types.measured : this.types.name;
    if (isNumber(next?.image)) return after?.image === '..' || after?.image === '{' ? this.types.name : this.types.applied;
    if (next && isWord(next, this.types) && (isOperator(after?.image) || (after?.image === ':' && this.endsArgument(index + 1))))
      return this.types.applied;
    // The next declaration can follow on the same line: `property a: duration property b: rate`.
    if (!next || !isWord(next, this.types) || BEFORE_NAMES.has(next.image) || after?.image === ':') return this.types.name;
    const ends = !after || after.image === '}' || after.image === ']' || after.image === ',' || at(3)?.image === ':';
    return ends ? this.types.applied : this.types.name;
  }

  /** True if a comparison follows the parenthesis that was opened before an index. The parentheses can only contain a path. */
  private isMeasured(start: number): boolean {
    let depth = 1;
    for (let index = start; depth > 0; index++) {
      const token = this.tokens[index];
      if (!token) return false;
      if (token.image === '(') depth++;
      else if (token.image === ')') depth--;
      else if (!isWord(token, this.types) && token.image !== '.' && !isNumber(token.image)) return false;
      if (depth === 0) return COMPARISONS.has(this.tokens[index + 1]?.image ?? '');
    }
    return false;
  }

  /** The keyword at an index that is classified already. Empty for a name and for any other token. */
  private keywordAt(index: number): string {
    const token = this.tokens[index];
    return token && token.tokenType.name === token.image && WORD.test(token.image) ? token.image : '';
  }

  private isTypeWord(index: number): boolean {
    const before = this.tokens[index - 1]?.image;
    return this.tokens[index]?.tokenType === this.types.name && (before === ':' || before === '|');
  }

  private inBrackets(): boolean {
    const innermost = this.open.at(-1);
    return innermost === '[' || innermost === '(';
  }

  private close(): void {
    while (this.inBrackets()) this.open.pop();
  }

  private bracket(image: string): void {
    if (image === '{' || image === '[' || image === '(') this.open.push(image);
    else if (image === '}') {
      // A list that was never closed ends with the body around it.
      this.close();
      this.open.pop();
      this.inFault = false;
    } else if (image === ']' || image === ')') {
      if (this.inBrackets()) this.open.pop();
    }
  }
}

interface Position {
  /** True for the first word of a line. */
  readonly first: boolean;
  /** True after an arrow or a dot on the same line. */
  readonly joined: boolean;
  /** True inside brackets or parentheses, and after `|` or `=`. */
  readonly listed: boolean;
  readonly previous: string;
  /** The next word on the same line. */
  readonly following: string;
}

function isWord(token: Token, types: WordTypes): boolean {
  return token.tokenType === types.name || (token.tokenType.name === token.image && WORD.test(token.image));
}

function beginsStatement(next: Token | undefined, following: string, types: WordTypes): boolean {
  return following !== '' && next !== undefined && (isWord(next, types) || isArrow(following) || following === '{' || isNumber(following));
}

function isNumber(image: string | undefined): boolean {
  return image !== undefined && /^[$\d]/.test(image);
}

function setType(token: Token, type: TokenType): void {
  token.tokenType = type;
  token.tokenTypeIdx = type.tokenTypeIdx ?? 0;
}
