// Turns the Terraform library (src/features/export/targets/terraform/library) into a module of texts. A file of the library is one Terraform module, and
// its line `# include:` names the files of `common/` that are part of it. Run by `npm run generate`; the output is not committed.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourceText } from './source-text.js';

const library = path.join(path.dirname(fileURLToPath(import.meta.url)), '../../../src/features/export/targets/terraform/library');

/** The texts of `main.tf`, `variables.tf` and `outputs.tf`. */
function filesOf(file: string): Record<string, string> {
  const text = sourceText(path.join(library, file)).replace(/^# include: (.*)\n/m, (_, names: string) =>
    names
      .split(' ')
      .map((name) => `\n${sourceText(path.join(library, 'common', `${name}.tf`))}`)
      .join(''),
  );
  const blocks = text.trimEnd().split(/\n\n(?=\S)/);
  const matching = (start: RegExp): string => blocks.flatMap((block) => (start.test(block) ? `${block}\n` : [])).join('\n');
  return {
    main: matching(/^(?!variable |output )/).replace(/^(locals \{\n(?: .*\n|\n)*)((?:\}\n\nlocals \{\n(?: .*\n|\n)*)+)/gm, (all) =>
      all.replaceAll('\n}\n\nlocals {', '\n'),
    ),
    variables: matching(/^variable /),
    outputs: matching(/^output /),
  };
}

const files = readdirSync(library).filter((file) => file.endsWith('.tf'));
const modules = Object.fromEntries(files.sort().map((file) => [path.basename(file, '.tf'), filesOf(file)]));
mkdirSync(path.join(library, '../generated'), { recursive: true });
writeFileSync(
  path.join(library, '../generated/library.ts'),
  `// Generated from src/features/export/targets/terraform/library by .config/scripts/generate/generate-modules.ts.

export const MODULES = ${JSON.stringify(modules, null, 2)};
`,
);
