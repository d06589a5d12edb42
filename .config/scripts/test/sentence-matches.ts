// Finds code that decides by reading a sentence of the product. A sentence contains the user's names, and its wording may change.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';

const NOUNS = 'message|reason|note|title|label|error|sentence|headline|remark|problem|description|advice|why|what';
/** The name of a value with a sentence: `reason`, `errorMessage`, `titleOf(…)`. */
const SENTENCE = new RegExp(`(?:^|_)(?:${NOUNS})(?:_of|_text)?$`, 'i');
/** The name of a list of sentences. */
const SENTENCES = new RegExp(`(?:^|_)(?:${NOUNS})s$`, 'i');
/** Two words. A tag such as `over-budget` is one. */
const PROSE = /[a-z`:] [a-z`]/i;

const SEARCHES = new Set(['includes', 'startsWith', 'endsWith', 'indexOf', 'lastIndexOf', 'match', 'matchAll', 'search']);
const MAY_MATCH = new RegExp(NOUNS, 'i');

/** Folders and files in which such names hold other texts: those of other tools, or identifiers. */
const OTHER_TEXTS: readonly string[] = [
  //OTHER
];

/** The expressions that may read a sentence, by their files. */
const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  //ALLOWED
};

/** True when the name of an expression says that it is a sentence, or an item of a list of sentences. */
function isSentence(node: ts.Node, pattern = SENTENCE): boolean {
  if (ts.isIdentifier(node))
    return pattern.test(node.text.replaceAll(/(?<=[a-z])(?=[A-Z])/g, '_')) || (pattern === SENTENCE && isItem(node));
  if (ts.isPropertyAccessExpression(node)) return isSentence(node.name, pattern);
  if (ts.isParenthesizedExpression(node)) return isSentence(node.expression, pattern);
  if (ts.isBinaryExpression(node)) return isSentence(node.left, pattern);
  if (ts.isElementAccessExpression(node)) return isSentence(node.expression, SENTENCES);
  if (!ts.isCallExpression(node)) return false;
  const callee = node.expression;
  if (!ts.isPropertyAccessExpression(callee)) return isSentence(callee, pattern);
  return isSentence(callee.expression, ['join', 'at'].includes(callee.name.text) ? SENTENCES : pattern);
}

/** True for `each` in `remarks.some((each) => …)`. */
function isItem(name: ts.Identifier): boolean {
  const callback = ts.findAncestor(name, (each) => ts.isArrowFunction(each) && each.parameters[0]?.name.getText() === name.text);
  const callee = callback && ts.isCallExpression(callback.parent) ? callback.parent.expression : undefined;
  return callee !== undefined && ts.isPropertyAccessExpression(callee) && isSentence(callee.expression, SENTENCES);
}

/** True for several words, and for a constant, which may stand for them. */
function isWording(node: ts.Node): boolean {
  if (ts.isIdentifier(node)) return /^[A-Z][A-Z_]+$/.test(node.text);
  return (ts.isStringLiteralLike(node) || ts.isTemplateExpression(node)) && PROSE.test(node.getText());
}

/** Printing a sentence, as with `replace`, is no match. Neither is comparing two sentences to drop a duplicate. */
function isMatch(node: ts.Node): boolean {
  if (ts.isCaseClause(node)) return isWording(node.expression) && isSentence(node.parent.parent.expression);
  if (ts.isBinaryExpression(node)) {
    const { left, right, operatorToken } = node;
    const isEquality = [ts.SyntaxKind.EqualsEqualsEqualsToken, ts.SyntaxKind.ExclamationEqualsEqualsToken].includes(operatorToken.kind);
    return isEquality && ((isWording(right) && isSentence(left)) || (isWording(left) && isSentence(right)));
  }
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return false;
  const { expression: receiver, name } = node.expression;
  const [argument] = node.arguments;
  if (!argument) return false;
  if (name.text === 'test' || name.text === 'exec') return isSentence(argument);
  if (name.text === 'has') return isWording(receiver) && isSentence(argument);
  return SEARCHES.has(name.text) && (isSentence(receiver) || (isWording(argument) && isSentence(receiver, SENTENCES)));
}

/** The matches of sentences in the code of a file, as `file:line: code`. An `allowed` expression that the file lacks is reported too. */
export function sentenceMatches(file: string, text: string, allowed: readonly string[] = []): string[] {
  const found = allowed.filter((code) => !text.includes(code)).map((code) => `${file}: the exception for ${code} is unused`);
  if (!MAY_MATCH.test(text)) return found;
  const options = { languageVersion: ts.ScriptTarget.Latest, jsDocParsingMode: ts.JSDocParsingMode.ParseNone };
  const source = ts.createSourceFile(file, text, options, true);
  const visit = (node: ts.Node): void => {
    if (isMatch(node) && !allowed.some((code) => node.getText().includes(code)))
      found.push(`${file}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}: ${node.getText()}`);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

/** The matches of sentences in all sources of the project. */
export function sentenceMatchesInProject(root: string): string[] {
  return ['src', 'language']
    .flatMap((folder) =>
      readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name.replaceAll('\\', '/')}`),
    )
    .filter((file) => /\.tsx?$/.test(file) && !file.includes('/generated/') && !OTHER_TEXTS.some((start) => file.startsWith(start)))
    .flatMap((file) => sentenceMatches(file, readFileSync(path.join(root, file), 'utf8'), ALLOWED[file]));
}
