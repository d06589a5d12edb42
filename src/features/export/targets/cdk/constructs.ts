import type { ExportFile } from '../../output/files.js';
import { CONSTRUCTS } from './generated/library.js';
import { constructPath, replaced, type Replacement } from './roles.js';
import { withoutUnusedCode } from './unused-code.js';

/** `import { Service } from './constructs/service';` in a stack. The names may be on lines of their own. */
const STACK_IMPORT = /^(?:import|\}) .*from '\.\.?\/constructs\/([\w-]+)';$/gm;
/** `import { Managed } from './managed';` in a construct. */
const CONSTRUCT_IMPORT = /^(?:import|\}) .*from '\.\/([\w-]+)';$/gm;

const LIBRARY: ReadonlyMap<string, string> = new Map(Object.entries(CONSTRUCTS));

const importsIn = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, name = '']) => name);

/** The library files that stacks import, directly or through other library files. */
export function constructFiles(stacks: readonly ExportFile[], replacements: readonly Replacement[]): ExportFile[] {
  const texts = new Map(LIBRARY);
  const all = [...stacks, ...importedFiles(stacks, texts)];
  for (const each of replacements) {
    const pattern = new RegExp(`\\{([^{}]*)\\} from '[^']*/${each.file}';`, 'g');
    const imported = all.flatMap(({ text }) => importsIn(text, pattern)).flatMap((list) => list.match(/\w+/g) ?? []);
    texts.set(each.file, withoutUnusedCode(replaced(texts.get(each.file) ?? '', each), new Set([each.name, ...imported])));
  }
  return importedFiles(stacks, texts);
}

function importedFiles(stacks: readonly ExportFile[], texts: ReadonlyMap<string, string>): ExportFile[] {
  const names = new Set(stacks.flatMap(({ text }) => importsIn(text, STACK_IMPORT)));
  // The loop also visits the names that it adds.
  for (const name of names) for (const other of importsIn(texts.get(name) ?? '', CONSTRUCT_IMPORT)) names.add(other);
  return [...names].sort().map((name) => {
    const text = texts.get(name);
    if (text === undefined) throw new Error(`src/features/export/targets/cdk/library/constructs has no file ${name}.ts`);
    return { path: constructPath(name), text, ...(text === LIBRARY.get(name) && { isLibrary: true }) };
  });
}
