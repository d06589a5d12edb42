// Turns the CDK library (src/features/export/targets/cdk/library) into a module of texts, which the export copies into projects. The library's files are real
// TypeScript: `npm run test:exports` checks their types against aws-cdk-lib. Run by `npm run generate`; the output is not committed.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { format } from 'oxfmt';
import * as constants from '../../../src/features/export/targets/cdk/library/constants.js';
import { sourceText } from './source-text.js';

const library = path.join(path.dirname(fileURLToPath(import.meta.url)), '../../../src/features/export/targets/cdk/library');
const CONSTANTS_IMPORT = /^import \{([^}]*)\} from '\.\.?\/constants';\n/m;

/** The text of a file as it is exported: the names that it imports from `constants.ts` are replaced with their values. */
async function exportedText(file: string, text: string): Promise<string> {
  const [line = '', names = ''] = CONSTANTS_IMPORT.exec(text) ?? [];
  const values = new Map<string, unknown>(Object.entries(constants));
  let inlined = text.replace(line, '');
  for (const name of names.match(/\w+/g) ?? []) {
    if (!values.has(name)) throw new Error(`${file} imports ${name}, which constants.ts does not export`);
    inlined = inlined.replace(new RegExp(`\\b${name}\\b`, 'g'), () => JSON.stringify(values.get(name)));
  }
  // The layout that the package.json of the exported project sets for Prettier.
  const { code, errors } = await format(file, inlined, { printWidth: 120, singleQuote: true, trailingComma: 'all' });
  if (errors.length > 0) throw new Error(`${file}: ${errors.map(({ message }) => message).join('\n')}`);
  return code;
}

/** An object literal with the text of each file of a folder, by its name without extension. */
async function textsIn(folder: string): Promise<string> {
  const files = readdirSync(path.join(library, folder)).filter((file) => file.endsWith('.ts') && file !== 'constants.ts');
  const entries = files.sort().map(async (file) => {
    const text = await exportedText(file, sourceText(path.join(library, folder, file)));
    return `  ${JSON.stringify(path.basename(file, '.ts'))}: ${JSON.stringify(text)},\n`;
  });
  return `{\n${(await Promise.all(entries)).join('')}}`;
}

async function generate(): Promise<void> {
  const generated = path.join(library, '../generated');
  mkdirSync(generated, { recursive: true });
  writeFileSync(
    path.join(generated, 'library.ts'),
    `// Generated from src/features/export/targets/cdk/library by .config/scripts/generate/generate-constructs.ts.

/** Texts of the files in \`lib/constructs\` of an exported project, by file name without extension. */
export const CONSTRUCTS = ${await textsIn('constructs')};

/** Texts of the stacks that are the same for every design, by file name without extension. */
export const STACKS = ${await textsIn('.')};
`,
  );
}

void generate();
