// Finds code outside of the judge that makes a verdict or changes its outcome.
import ts from 'typescript';
import type { ProjectSource } from './project-sources.js';

const JUDGE = 'src/analysis/verdict/judge.ts';

/** Every verdict has these fields. The schema of a saved run has them too. */
const FIELDS = ['text', 'limit', 'unit', 'line'];
const SCHEMA = 'src/features/report/run-file.ts';

/** The spreads that only add optional fields: a condition in parentheses, and the environment of a design. */
const OPTIONAL_FIELDS = /^(?:variantOf)?\(/;

/** True for an object with `passed` that copies another object, is merged into one, or has the fields of a verdict. */
function isVerdict(node: ts.Node): boolean {
  if (!ts.isObjectLiteralExpression(node)) return false;
  const names = node.properties.map(({ name }) => name?.getText());
  if (!names.includes('passed')) return false;
  const copies = node.properties.some((each) => ts.isSpreadAssignment(each) && !OPTIONAL_FIELDS.test(each.expression.getText()));
  return copies || isMerged(node) || FIELDS.every((field) => names.includes(field));
}

function isMerged({ parent }: ts.Node): boolean {
  if (ts.isParenthesizedExpression(parent) || ts.isBinaryExpression(parent) || ts.isConditionalExpression(parent)) return isMerged(parent);
  return (
    ts.isSpreadAssignment(parent) || (ts.isCallExpression(parent) && ['Object.assign', 'withFields'].includes(parent.expression.getText()))
  );
}

/** Returns the places as `file:line`. */
export function writtenVerdicts({ file, text }: ProjectSource): string[] {
  if (file === JUDGE || file === SCHEMA || !/[{,]\s*passed\b/.test(text)) return [];
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (isVerdict(node)) found.push(`${file}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}`);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}
