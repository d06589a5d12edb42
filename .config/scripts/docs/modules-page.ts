// The page with the inputs and outputs of the Terraform modules.
import { MODULES } from '../../../src/features/export/targets/terraform/generated/library.js';
import { TERRAFORM_ROLES } from '../../../src/model/terraform-settings.js';

interface Block {
  /** The name, as code in Markdown. */
  readonly name: string;
  readonly hasDefault: boolean;
}

/** The variables or outputs in a file. */
function blocksOf(text: string): Block[] {
  return [...text.matchAll(/^(?:variable|output) "(\w+)"([\s\S]*?)^\}/gm)].map(([, name = '', body = '']) => ({
    name: `\`${name}\``,
    hasDefault: /^ {2}default +=/m.test(body),
  }));
}

function listOf(title: string, blocks: readonly Block[]): string[] {
  return blocks.length === 0 ? [] : [`${title}: ${blocks.map(({ name }) => name).join(', ')}.`];
}

export function modulesPage(note: string): string {
  const sections = TERRAFORM_ROLES.flatMap((role) => {
    const { main, variables, outputs } = MODULES[role];
    const inputs = blocksOf(variables);
    const required = inputs.filter(({ hasDefault }) => !hasDefault);
    const optional = inputs.filter(({ hasDefault }) => hasDefault);
    const offered = blocksOf(outputs).filter(({ name }) => name !== '`facts`');
    return [
      `## ${role}`,
      main.slice(2, main.indexOf('\n')),
      ...listOf('Required inputs', required),
      ...listOf('Optional inputs', optional),
      ...listOf('Outputs', offered),
    ];
  });
  const start =
    'These are the interfaces of the roles. `variables.tf` and `outputs.tf` of each exported module describe them, with types and defaults. [Your own module](../reference/exports.md#your-own-modules-and-constructs) needs the same inputs, defaults and outputs.';
  return `${note}\n${['# Terraform modules', start, ...sections].join('\n\n')}\n`;
}
