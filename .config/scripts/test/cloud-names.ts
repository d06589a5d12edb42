// Finds names of AWS in the code that must work on every cloud. Comments and the sources of rules may cite AWS.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { PRICES } from '../../../src/catalogue/aws-resources/prices.js';

const NEUTRAL_FOLDERS = ['src/catalogue/contracts', 'src/analysis', 'src/features/checks'];

/** The generated types repeat the `.arch` files of the kinds, and the other file has the addresses of cited standards. */
const EXEMPT = /^src\/catalogue\/contracts\/(?:generated\/|rule-sources\.ts$)/;

/** AWS and its products. Names that are also common words, such as Lambda, are left out. */
const PRODUCT =
  /\b(?:aws|amazon|aurora|cloud ?(?:formation|front|watch)|cognito|document ?db|dynamo ?db|ebs|ec2|ecs|efs|eks|elasti ?cache|fargate|keyspaces|kinesis|msk|neptune|rds|route ?53|s3|sns|sqs)\b/i;
/** A region code such as `eu-west-1`, or its start. */
const REGION = /\b(?:af|ap|ca|eu|il|me|mx|sa|us)-(?:north|south|east|west|central|$)/;
const INSTANCE_TYPE = /\b[a-z]+\d[a-z]*\.(?:nano|micro|small|medium|metal|large|\d*xlarge)\b/;

/** The name of AWS in an identifier or a string. Null without one. */
function cloudNameIn(text: string): string | null {
  // Names of prices without a dot are common words.
  if (text.includes('.') && PRICES.has(text)) return text;
  const words = text.replaceAll(/([a-z\d])([A-Z])/g, '$1 $2').replaceAll('_', ' ');
  return (PRODUCT.exec(words) ?? REGION.exec(text) ?? INSTANCE_TYPE.exec(text))?.[0] ?? null;
}

/** True for the `standard` of a rule, and for a source with its `url`. */
function isCitation(node: ts.Node): boolean {
  if (ts.isPropertyAssignment(node)) return node.name.getText() === 'standard';
  return ts.isObjectLiteralExpression(node) && node.properties.some(({ name }) => name?.getText() === 'url');
}

/** The names of AWS in the code of a file, as `file:line: name`. */
export function cloudNames(file: string, text: string): string[] {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (isCitation(node)) return;
    const isText = ts.isIdentifier(node) || ts.isLiteralExpression(node) || ts.isTemplateLiteralToken(node);
    const name = isText ? cloudNameIn(node.text) : null;
    if (name !== null) found.push(`${file}:${source.getLineAndCharacterOfPosition(node.getStart()).line + 1}: ${name}`);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

/** The names of AWS in all neutral folders of the project. */
export function cloudNamesInProject(root: string): string[] {
  return NEUTRAL_FOLDERS.flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name.replaceAll('\\', '/')}`),
  )
    .filter((file) => file.endsWith('.ts') && !EXEMPT.test(file))
    .flatMap((file) => cloudNames(file, readFileSync(path.join(root, file), 'utf8')));
}
