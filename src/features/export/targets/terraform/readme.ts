import { shortList } from '../../../../base/index.js';
import { canBeSmall } from '../../../../catalogue/aws-plan/small-environment.js';
import { homeOf, type Plan } from '../../../../catalogue/aws-resources/plan.js';
import { kebab, slug } from '../../../../catalogue/plan-parts/names.js';
import { externalSection } from '../../programs/application/external-services.js';
import { firstDeployment, type ToolSteps } from '../../readme/first-screen.js';
import { lastSteps } from '../../readme/last-steps.js';
import { readme, securityDefaults } from '../../readme/readme.js';
import { accountNeeds } from '../../readme/service-quotas.js';
import { connectionsOf } from '../aws-parts/connections/inputs.js';
import { hasFirstStep } from '../aws-parts/connections/outputs.js';
import { connectionsSection } from '../aws-parts/connections/readme.js';
import { takeOverSection } from '../aws-parts/take-over/readme.js';
import { ALLOW_DESTROY } from './library.js';
import { FIRST_STEP } from './resources/offers.js';
import type { Root } from './root/root.js';
import { needsProvider } from './root/test-file.js';
import { block, ref } from './syntax/hcl.js';
import { printFile } from './syntax/print.js';
import { connectionName } from './variables/connections.js';
import { listExamples, type Input } from './variables/input.js';
import { externalInputNames } from './variables/programs.js';
import { stateAlignment } from './variables/take-over.js';

/** The facts about a folder that its README needs beside the root. */
interface Contents {
  readonly inputs: readonly Input[];
  readonly hiddenInputs: readonly string[];
  /** The aliases of the provider, as `ALIAS@REGION`. */
  readonly providers: readonly string[];
  readonly hasTests: boolean;
  /** The sections on cost and on the design. */
  readonly sections: string;
}

export function terraformReadme(root: Root, { inputs, hiddenInputs, providers, hasTests, sections }: Contents): string {
  const { plan } = root;
  const later = lastSteps(plan, {
    email: `\`alert_email\` in ${plan.system === undefined ? '`terraform.tfvars`' : 'the call of the module'}`,
    outputs: '…alerts_…_topic',
    siteOutputs: ({ origin }, { to }) => [`${to}_bucket`, `${origin.key}_distribution_id`],
  });
  return readme(plan, {
    tool: 'Terraform',
    resources: 'Resources',
    resourcesOf: ({ key }) => [...(root.addresses.get(key) ?? [])],
    steps: firstDeployment(plan, plan.system === undefined ? rootSteps(inputs) : MODULE_STEPS, later),
    sections: [
      plan.system === undefined ? apply(root) : callSection(root, inputs, plan.system, providers),
      ...later,
      modulesSection(root, hiddenInputs),
      ...connectionsSection(plan, { input: connectionName, output: connectionName, field: (name) => name }),
      ...externalSection(plan, externalInputNames),
      accountNeeds(plan),
      sections,
      ...takeOverSection(plan, stateAlignment),
      securityDefaults(plan),
      checks(plan, hasTests),
    ],
  });
}

function rootSteps(all: readonly Input[]): ToolSteps {
  const inputs = listExamples(all).map(([name]) => `\`${name}\``);
  return {
    prepare: [
      ...(inputs.length > 0 ? [`Run \`cp terraform.tfvars.example terraform.tfvars\`, and set ${shortList(inputs)}.`] : []),
      'To store the state in your own bucket, copy `backend.tf.example` to `backend.tf`, and fill it in.',
      'Run `terraform init`, with Terraform 1.11 or later.',
    ],
    deploy: 'Run `terraform plan -out=out.tfplan`, read the plan, and run `terraform apply out.tfplan`.',
    lockFile: '.terraform.lock.hcl',
  };
}

const MODULE_STEPS: ToolSteps = {
  prepare: ['[Call this module](#deployment) from a root module.'],
  deploy: 'Apply that root module, with Terraform 1.11 or later.',
};

/**
 * The section on deployment. Terraform stops waiting for a certificate after 75 minutes (registry.terraform.io/providers/hashicorp/aws,
 * aws_acm_certificate_validation).
 */
function apply(root: Root): string {
  const { plan } = root;
  const zones = plan.domains.map(({ origin }) => `module.${root.callLabel(origin.key)}.aws_route53_zone.this`);
  const names =
    zones.length === 0
      ? ''
      : `

### A new domain

Certificates need the hosted zone, and \`apply\` waits for them for at most 75 minutes.

1. \`terraform apply ${zones.map((zone) => `-target=${zone}`).join(' ')}\`
2. Enter the name servers from the output \`…_name_servers\` at the registrar.
3. Apply the rest when the domain resolves.

For a domain with a hosted zone in Route 53, set the variable \`…_zone_id\` to its ID instead. A second zone of the same name would not be used.`;
  const small = canBeSmall(plan)
    ? '\n- For a small test environment, set `small` to true, and use a separate `environment` and state.'
    : '';
  return `${APPLY}${small}${names}`;
}

const APPLY = `## Deployment

- Passwords are write-only arguments, so they are in neither the state nor a plan file.
- Databases have only a major version, such as \`17\`, because RDS upgrades the minor version automatically.
- With \`.spandrel.json\`, the next export keeps names, addresses and settings that AWS cannot change, and reports edits that lose data.
- To destroy an environment, apply \`deletion_protection = false\` first. For stores with \`prevent_destroy\`, also copy \`${ALLOW_DESTROY}.example\` to \`${ALLOW_DESTROY}\`.
- \`apply\` waits until the services run, and fails if they do not.`;

/** The section of the README with the call of the module. `aliases` has those of its provider, as `ALIAS@REGION`. */
function callSection(root: Root, all: readonly Input[], system: string, aliases: readonly string[]): string {
  const outputs = new Map(connectionsOf(root.plan).map(({ key, system: other }) => [connectionName(key), other]));
  const inputs = listExamples(all).map(([name, example]) => {
    const other = outputs.get(name);
    return [name, other ? ref(`module.${slug(other)}.${name}`) : example] as const;
  });
  const names = aliases.map((each) => `aws.${each.replace(/@.*/, '')}`);
  const call = printFile([
    { is: 'block', block: block('module', [slug(system)], [['source', `./${kebab(slug(system))}`], null, ...inputs]) },
  ]);
  const providers = names.length > 0 ? `\n  providers = { ${['aws', ...names].map((name) => `${name} = ${name}`).join(', ')} }\n` : '';
  const regions = [`\`aws\` in ${homeOf(root.plan)?.code ?? ''}`, ...aliases.map((each) => `\`aws.${each.replace('@', '` in ')}`)];
  return `## Deployment

This folder is a module without a provider. Call it from a root module with the provider ${regions.join(', ')}:

\`\`\`hcl
${call.replace(/\}\n$/, `${providers}}`)}
\`\`\`

- Systems that call each other need the same VPC. Pass their outputs directly or through a remote state, without \`depends_on\` between the modules.
- Resource names start with \`${root.plan.project}\` and the \`environment\`.
- With \`.spandrel.json\`, the next export keeps names and settings that AWS cannot change, and reports edits that lose data.
- To destroy the system, apply \`deletion_protection = false\` first.${hasFirstStep(root.plan) ? firstStepText(root, slug(system)) : ''}`;
}

function firstStepText(root: Root, module: string): string {
  const targets = root.plan.regions.map((region) => `-target=module.${module}.terraform_data.${root.label(region, FIRST_STEP)}`);
  return `

Systems with separate states that need each other start in three steps:

1. Pass \`null\` for the connections that do not exist yet, and run \`terraform apply ${targets.join(' ')}\`.
2. Give the other systems the fields of the output \`${FIRST_STEP}\`. It has all connections except those of functions.
3. Apply each system completely, a service before its callers.`;
}

function modulesSection(root: Root, hiddenInputs: readonly string[]): string {
  const options = Object.entries({ variables: hiddenInputs, outputs: root.hiddenOutputs }).flatMap(([kind, hidden]) => {
    const names = hidden.map((name) => `\`${name}\``);
    return names.length === 0
      ? []
      : `\n- These ${kind} exist only when \`terraform.expose\` in \`.archrc.json\` lists them: ${names.join(', ')}.`;
  });
  return `## Modules

\`main.tf\` has the calls. The files in \`modules/\` are the same for every design, and \`variables.tf\` of a module describes its inputs.

- Edit a call to change one component, or a module to change all its callers. The next export merges both.
- \`terraform.modules\` in \`.archrc.json\` replaces a module with your own.
- Run \`terraform init\` after an export that adds or renames a call.
- A module with \`prevent_destroy\` has its own \`${ALLOW_DESTROY}.example\`.${options.join('')}`;
}

/** The section on verification. The tests of the module need an account or not, and some designs have none. */
function checks(plan: Plan, tested: boolean): string {
  const real = needsProvider(plan);
  const test = tested ? '\nterraform test        # compares the plan with the design, and creates nothing' : '';
  const needs = !tested
    ? 'This module has no tests, because the design has no values to check.'
    : real
      ? '`terraform test` needs credentials for an AWS account: Terraform cannot mock generated passwords or the validation of certificates.'
      : '`terraform test` uses a mock provider and needs no AWS account.';
  return `## Verification

\`\`\`sh
terraform fmt -check -recursive
terraform validate${test}
\`\`\`

${needs}

The tests of Spandrel run these commands on its examples, with the schema of the AWS provider 6.66. They check encryption, public access and security group rules against the design, and
compare the result with the CDK export. They cannot check quotas, permissions and the services of a region.`;
}
