// Turns the stand-in program (src/features/export/programs/stand-in/program) into a module of JavaScript texts, which exports copy. Run by
// `npm run generate`; the output is not committed.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { format } from 'oxfmt';
import { API, ModuleKind, NewLineKind, ScriptTarget } from 'typescript/sync';
import { sourceText } from './source-text.js';

const program = fileURLToPath(new URL('../../../src/features/export/programs/stand-in/program', import.meta.url));
/** The compiler drops empty lines, and keeps comments. */
const EMPTY_LINE = '// empty line';
const compilerOptions = { target: ScriptTarget.ES2022, module: ModuleKind.ESNext, newLine: NewLineKind.LF };
const compiler = new API();

/** The path of a file of the program, or the name of a package. */
function imported(file: string, specifier: string): string {
  if (specifier.startsWith('.')) return path.posix.join(path.posix.dirname(file), specifier);
  return specifier.split('/', specifier.startsWith('@') ? 2 : 1).join('/');
}

async function entryOf(file: string): Promise<[string, object]> {
  const name = file.replace(/\.ts$/, '.js');
  // An empty line separates the heading from an import of types, which would take it along.
  const source = sourceText(path.join(program, file))
    .replaceAll('\n\n', `\n${EMPTY_LINE}\n`)
    .replace(/^(?:\/\/.*\n)+/, '$&\n');
  const { outputText } = compiler.transpileModule(source, { compilerOptions });
  const { code, errors } = await format(name, outputText.replaceAll(EMPTY_LINE, ''), { printWidth: 140, singleQuote: true });
  if (errors.length > 0) throw new Error(`${file}: ${errors.map(({ message }) => message).join('\n')}`);
  return [name, { text: code, imports: [...code.matchAll(/ from '([^']+)';$/gm)].map(([, specifier = '']) => imported(file, specifier)) }];
}

async function generate(): Promise<void> {
  const files = ['', 'clients/'].flatMap((folder) => readdirSync(path.join(program, folder)).map((file) => folder + file));
  const entries = await Promise.all(
    files
      .filter((file) => file.endsWith('.ts'))
      .sort()
      .map(entryOf),
  );
  mkdirSync(path.join(program, '../generated'), { recursive: true });
  writeFileSync(
    path.join(program, '../generated/program.ts'),
    `// Generated from src/features/export/programs/stand-in/program by .config/scripts/generate/generate-stand-in.ts.

/** The files of the program by path, with the files and packages that each imports. */
export const PROGRAM: Readonly<Record<string, { readonly text: string; readonly imports: readonly string[] }>> = ${JSON.stringify(Object.fromEntries(entries), null, 2)};
`,
  );
}

void generate();
