// The parts in which the module of one system differs from a root module.
import { kebab, slug } from '../../../../catalogue/plan-parts/names.js';
import { homeOf, type RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { connectionsOf } from '../aws-parts/connections/inputs.js';
import { connectionName } from './connections.js';
import { block, ref, type Expression, type Item } from './syntax/hcl.js';
import { printFile } from './syntax/print.js';
import { exampleFile } from './root.js';
import type { Scope } from './scope.js';
import { hasFirstStep } from '../aws-parts/connections/outputs.js';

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

- Systems that call each other need the same VPC. Pass their outputs directly or through a remote state, without \`depends_on\` between the modules.
- Resource names start with \`${scope.plan.project}\` and the \`environment\`.
- With \`.spandrel.json\`, the next export keeps names and settings that AWS cannot change, and reports edits that lose data.
- To destroy the system, apply \`deletion_protection = false\` first.${hasFirstStep(scope.plan) ? firstStepText(scope, slug(system)) : ''}`;
}

const FIRST_STEP = 'first_step';

/** A target for the resources that other systems need. They depend on no input of another system. */
export function printFirstStep(scope: Scope, region: RegionPlan, values: Expression, after: readonly Expression[]): void {
  const label = scope.label(region, FIRST_STEP);
  scope.about(null);
  scope.resource('security.tf', 'terraform_data', label, [['input', values], after.length > 0 && ['depends_on', after]]);
  scope.output(label, 'The connections that exist before those of other systems.', ref(`terraform_data.${label}.input`));
}

function firstStepText(scope: Scope, module: string): string {
  const targets = scope.plan.regions.map((region) => `-target=module.${module}.terraform_data.${scope.label(region, FIRST_STEP)}`);
  return `

Systems with separate states that need each other start in three steps:

1. Pass \`null\` for the connections that do not exist yet, and run \`terraform apply ${targets.join(' ')}\`.
2. Give the other systems the fields of the output \`${FIRST_STEP}\`. It has all connections except those of functions.
3. Apply each system completely, a service before its callers.`;
}
