import { explanation, type Mistake } from './other-languages.js';

const START = String.raw`(?<=(?:^|\{)[ \t]*)`;
const END = String.raw`(?=[ \t]*(?:$|\}|//))`;
const HOP = String.raw`[-~]>[ \t]*[\w.]+(?:[ \t]*:[ \t]*\w+)?`;
const CALL = String.raw`${START}([\w.]+[ \t]*${HOP})`;
const OPTION = String.raw`([a-z_]+)(?:[ \t]*[:=][ \t]*|[ \t]+)(\d[\w.]*)`;

/** Shares, repetitions, options and handlers of calls in the places where other tools have them. */
export const FOREIGN_CALLS: readonly Mistake[] = [
  // `flow f 85% {`, `flow f weight 85% {`.
  {
    pattern: /(?<=^[ \t]*)(flow[ \t]+\w+(?:[ \t]+"[^"]*")?)[ \t:@(]+(?:[a-z]+[ \t:=]+)?(\d[\d.]*%)\)?[ \t]*\{/,
    explain: (found, _, { 1: head = '', 2: share = '', input, index }) =>
      explanation(
        `The share of a flow is a property: \`share: ${share}\``,
        input.endsWith(found) ? `${head} {\n${input.slice(0, index)}  share: ${share}` : `${head} { share: ${share} `,
        `Move \`${share}\` into \`share\``,
      ),
  },
  // `a -> b 30%`, `a -> b (30%)`, `30% a -> b`.
  {
    pattern: new RegExp(String.raw`${CALL}[ \t:@([]+(\d[\d.]*%)[)\]]?${END}|${START}(\d[\d.]*%)[ \t:]+([\w.]+(?:[ \t]*${HOP})+)${END}`),
    explain: (_, __, [, call, share, leadingShare = '', chain = '']) => {
      const block = `${share ?? leadingShare} { ${call ?? chain} }`;
      return explanation(`A call for a share of the requests is written \`${block}\``, block);
    },
  },
  // `a -> b x3`, `a -> b * 3`, `a -> b 3 times`.
  {
    pattern: new RegExp(String.raw`${CALL}[ \t]+(?:[x*×][ \t]*(\d+)|(\d+)(?:x|[ \t]+times))${END}`),
    explain: (_, __, [, call = '', ...times]) => {
      const block = `repeat ${times.join('')} { ${call} }`;
      return explanation(`A repeated call is written \`${block}\``, block);
    },
  },
  // `loop 3 {`.
  {
    pattern: new RegExp(String.raw`${START}(?:loop|for|times)(?=[ \t]+\d+[ \t]*\{)`),
    explain: (found) => explanation(`Expected \`repeat\`, found \`${found}\``, 'repeat'),
  },
  // `a calls b`.
  {
    pattern: new RegExp(String.raw`${START}([\w.]+)[ \t]+(calls|uses|to)[ \t]+(?=[a-z_])`),
    explain: (_, { isSubject }, [, caller = '', verb = '']) =>
      isSubject(caller) ? explanation(`A call is written \`->\`, found \`${verb}\``, `${caller} -> `) : null,
  },
  // `w consumes q`, `w subscribes to q`.
  {
    pattern: new RegExp(
      String.raw`${START}([\w.]+)[ \t]+(?:consumes?|subscribes?|listens?|polls?)(?:[ \t]+(?:to|from|on))?[ \t]+([\w.]+)${END}`,
    ),
    explain: (_, { isSubject }, [, consumer = '', queue = '']) =>
      isSubject(consumer) ? explanation(`A queue calls its consumer: \`${queue} ~> ${consumer}\``, `${queue} ~> ${consumer}`) : null,
  },
  // `a -> db read`, `a -> db(read)`, `a -> db.read()`. The parser can notice it as late as in the options.
  {
    pattern: /(?<=[-~]>[ \t]*)(\w+)(?:[ \t]+(\w+)\b(?![:.])|[ \t]*[([](\w+)[)\]]|\.(\w+)\([^()]*\))([ \t]*\{[^{}]*\})?/,
    explain: (_, { operationOf }, [, callee = '', apart, bracketed, method = '', options = '']) => {
      const operation = operationOf(callee, apart ?? bracketed ?? method);
      const call = `${callee}: ${operation ?? ''}`;
      return operation === undefined ? null : explanation(`An operation follows a colon: \`${call}\``, call + options);
    },
  },
  // `a -> b { on failure -> c }`.
  {
    pattern: new RegExp(String.raw`(?<=${HOP})[ \t]*\{([^{}]*?[^{} \t,])?[ \t,]*\b(on[ \t]+(?:miss|failure))((?:[ \t]*${HOP})+)[ \t]*\}`),
    explain: (_, __, [, options = '', handler = '', hops = '']) =>
      explanation(`\`${handler}\` follows the call, outside of its braces`, `${options === '' ? '' : ` {${options} }`} ${handler}${hops}`),
  },
  // `a -> b timeout 2s`, `a -> b with retries=2`.
  {
    pattern: new RegExp(String.raw`(?<=${HOP})(?:[ \t]+with)?(?:[ \t,]+${OPTION})+${END}`),
    explain: (found, { hasProperty }) => {
      const options = [...found.matchAll(new RegExp(OPTION, 'g'))].map(([, name = '', value = '']) => ({ name, value }));
      if (!options.some(({ name }) => hasProperty('call', name))) return null;
      return explanation('Put the options of a call in braces', ` { ${options.map(({ name, value }) => `${name}: ${value}`).join(', ')} }`);
    },
  },
  // `async a -> b`, `a -> b async`.
  {
    pattern: new RegExp(String.raw`${START}async[ \t]+([\w.]+[ \t]*${HOP})|(${HOP})[ \t]+async${END}`),
    explain: (_, __, [, ...call]) => explanation('An asynchronous call is written with `~>`', call.join('').replace('->', '~>')),
  },
  // `if miss -> db`, `on cache miss: -> db`.
  {
    pattern: /\b(?:if|when|on)[ \t]+(?:cache[ \t_])?(miss|fail(?:ure|ed|s)?|error):?(?=[ \t]*[-~]>)/,
    explain: (found, _, [, event]) => {
      const handler = event === 'miss' ? 'on miss' : 'on failure';
      return found === handler ? null : explanation(`Expected \`${handler}\`, found \`${found}\``, handler);
    },
  },
];
