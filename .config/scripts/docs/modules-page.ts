// The page with the inputs and outputs of the Terraform modules.
import { MODULES } from '../../../src/features/export/terraform/generated/library.js';
import { TERRAFORM_ROLES } from '../../../src/model/terraform-settings.js';

/** An input of more roles than this is described once. */
const MAX_REPEATED = 3;

/** The table rows of the variables or outputs in a file. */
function rowsOf(text: string): string[] {
  return [...text.matchAll(/^(variable|output) "(\w+)"([\s\S]*?)^\}/gm)].map(([, kind, name = '', body = '']) => {
    const value = (key: string): string | undefined => new RegExp(`^  ${key} += (.*(?:\\n {2}[ }].*)*)`, 'm').exec(body)?.[1];
    const code = (key: string): string => `\`${(value(key) ?? '').replace(/(?<!\{)\n {4}/g, ', ').replace(/\s+/g, ' ')}\``;
    const typed = kind === 'variable' ? [code('type'), value('default') === undefined ? 'Required' : code('default')] : [];
    return `| ${[`\`${name}\``, value('description')?.slice(1, -2), ...typed].join(' | ')} |`;
  });
}

function table(heads: readonly string[], rows: readonly string[]): string[] {
  return rows.length === 0 ? [] : [[`| ${heads.join(' | ')} |`, `|${' --- |'.repeat(heads.length)}`, ...rows].join('\n')];
}

export function modulesPage(note: string): string {
  const all = TERRAFORM_ROLES.flatMap((role) => rowsOf(MODULES[role].variables));
  const isCommon = (row: string): boolean => all.filter((each) => each === row).length > MAX_REPEATED;
  const heads = ['Input', 'Meaning', 'Type', 'Default'];
  const sections = TERRAFORM_ROLES.flatMap((role) => {
    const { main, variables, outputs } = MODULES[role];
    const inputs = rowsOf(variables);
    const common = inputs.filter(isCommon).map((row) => row.split(' ')[1]);
    return [
      `## ${role}`,
      `${main.slice(2, main.indexOf('\n'))} Common inputs: ${common.join(', ')}.`,
      ...table(
        heads,
        inputs.filter((row) => !isCommon(row)),
      ),
      ...table(
        ['Output', 'Meaning'],
        rowsOf(outputs).filter((row) => !row.startsWith('| `facts`')),
      ),
    ];
  });
  const start =
    'These are the interfaces of the roles. [Your own module](export-layout.md#your-own-modules) needs the same inputs, defaults and outputs.';
  return `${note}\n${['# Terraform modules', start, '## Common inputs', ...table(heads, [...new Set(all.filter(isCommon))]), ...sections].join('\n\n')}\n`;
}
