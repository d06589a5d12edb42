import type { LexerResult } from 'langium';

type Token = LexerResult['tokens'][number];
type TokenType = Token['tokenType'];

/** A rule on the stack of the parser. The entry rule has no name. */
interface FollowKey {
  readonly ruleName?: string;
}

/** The members of Chevrotain's parser that choose where it resumes after an error. They are not in the public types. */
export interface Resumption {
  LA: (distance: number) => Token;
  buildFullFollowKeyStack: () => FollowKey[];
  getFollowSetFromFollowKey: (key: FollowKey) => TokenType[];
  findReSyncTokenType: () => TokenType;
  canTokenTypeBeInsertedInRecovery: (type: TokenType) => boolean;
}

/** The rules with a body in which a name begins no statement. */
const BODIES = /^(?:Scenario|View)\b/;

/** Makes the parser resume inside an indented body. Otherwise it takes an unknown word there for the next component of the file. */
export function resumeInBodies(parser: Resumption): void {
  const findAnywhere = parser.findReSyncTokenType.bind(parser);
  const findInBody = (): TokenType | undefined => {
    const stack = parser.buildFullFollowKeyStack();
    const body = stack.findIndex(({ ruleName = '' }) => BODIES.test(ruleName));
    if (body < 0) return undefined;
    const follows = stack.slice(body + 1).flatMap((key) => parser.getFollowSetFromFollowKey(key));
    for (let distance = 1; ; distance++) {
      const { tokenType, startColumn = 0 } = parser.LA(distance);
      if (tokenType.name === '}' || follows.includes(tokenType)) return tokenType;
      if (tokenType.name === 'EOF' || startColumn === 1) return undefined;
    }
  };
  parser.findReSyncTokenType = () => findInBody() ?? findAnywhere();
  parser.canTokenTypeBeInsertedInRecovery = ({ name }) =>
    name !== '}' || !BODIES.test(parser.buildFullFollowKeyStack().at(-1)?.ruleName ?? '') || findInBody() === undefined;
}
