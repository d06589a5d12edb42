// The parts in which the module of one system differs from a root module.
import { kebab, slug } from '../../../catalogue/plan-parts/names.js';
import { homeOf } from '../../../catalogue/aws-resources/plan.js';
import { connectionsOf } from '../connections/inputs.js';
import { connectionName } from './connections.js';
import { block, ref, type Item } from './hcl.js';
import { printFile } from './print.js';
import { exampleFile } from './root.js';
import type { Scope } from './scope.js';

/** The files that only a root module has. */
export const ROOT_FILES: readonly string[] = ['providers.tf', 'backend.tf.example'];

/** The section of the README with the call of the module. `aliases` has those of its provider, as `ALIAS@REGION`. */
export function callSection(scope: Scope, system: string, aliases: readonly string[]): string {
  const outputs = new Map(connectionsOf(scope.plan).map(({ key, system: other }) => [connectionName(key), other]));
  const inputs = exampleFile(scope).flatMap((item): Item | [] => {
    if (item.is !== 'attribute') return [];
    const other = outputs.get(item.name);
    return other ? { ...item, value: ref(`module.${slug(other)}.${item.name}`) } : item;
  });
  const names = aliases.map((each) => `aws.${each.replace(/@.*/, '')}`);
  const call = printFile([
    { is: 'block', block: block('module', [slug(system)], [['source', `./${kebab(slug(system))}`], null, ...inputs]) },
  ]);
  const providers = names.length > 0 ? `\n  providers = { ${['aws', ...names].map((name) => `${name} = ${name}`).join(', ')} }\n` : '';
  const regions = [`\`aws\` in ${homeOf(scope.plan)?.code ?? ''}`, ...aliases.map((each) => `\`aws.${each.replace('@', '` in ')}`)];
  return `## Deployment

This folder is a module without a provider. Call it from a root module with the provider ${regions.join(', ')}:

\`\`\`hcl
${call.replace(/\}\n$/, `${providers}}`)}
\`\`\`

- Use Terraform 1.11 or later, and push the images first.
- Systems that call each other need the same VPC. Pass their outputs directly or through a remote state, without \`depends_on\` between the modules.
- Resource names start with \`${scope.plan.project}\` and the \`environment\`.
- Commit \`.spandrel.json\`. With it, the next export keeps names and settings that AWS cannot change, and reports edits that lose data.
- To destroy the system, apply \`deletion_protection = false\` first.`;
}
