// The rules of eslint-plugin-regexp, without the analyses of a whole file that cannot find anything in it.
import plugin from 'eslint-plugin-regexp';

let last = { text: '' };

function factsOf(source) {
  const { text } = source;
  if (text === last.text) return last;
  const namesRegExp = text.includes('RegExp');
  const literals = source.ast.tokens.filter(({ type }) => type === 'RegularExpression');
  const hasStatefulFlag = literals.some(({ regex }) => /[gy]/.test(regex.flags));
  last = { text, namesRegExp, hasLiteral: literals.length > 0, hasStatefulFlag };
  return last;
}

function visitorOf(rule, context) {
  const { namesRegExp, hasLiteral, hasStatefulFlag } = factsOf(context.sourceCode);
  if (namesRegExp) return rule.create(context);
  if (!hasLiteral) return {};
  const visitor = { ...rule.create(context) };
  // This handler analyses all scopes, to find the uses of the global `RegExp`.
  delete visitor.Program;
  // These handlers need the graph of the control flow, to follow the state of an expression with the flag `g` or `y`.
  if (!hasStatefulFlag) for (const name of ['onCodePathStart', 'onCodePathEnd']) delete visitor[name];
  return visitor;
}

export default {
  meta: { name: 'regexp' },
  rules: Object.fromEntries(
    Object.entries(plugin.rules).map(([name, rule]) => [name, { ...rule, create: (context) => visitorOf(rule, context) }]),
  ),
};
