import { shortList } from '../../../../base/index.js';
import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import { connectionsSection } from '../aws-parts/connections/readme.js';
import { callSection, ROOT_FILES } from './system.js';
import { printOffers } from './offers.js';
import { connectionName, printLeftOutRules } from './connections.js';
import { accountNeeds } from '../../readme/service-quotas.js';
import { externalSection } from '../aws-parts/external-services.js';
import type { ExportFile } from '../../output/files.js';
import { firstDeployment, type ToolSteps } from '../../readme/first-screen.js';
import { lastSteps } from '../../readme/last-steps.js';
import { readme, securityDefaults } from '../../readme/readme.js';
import { listUserTemplates } from '../../programs/database-users/template.js';
import { takeOverSection } from '../aws-parts/take-over/readme.js';
import { takeOverFiles } from '../aws-parts/take-over/script.js';
import { printCompute } from './compute.js';
import { printData } from './data.js';
import { printDomain } from './domain.js';
import { printEdge } from './edge.js';
import { printInstanceMoves } from './existing.js';
import { externalInputNames } from './external-services.js';
import type { Item } from './syntax/hcl.js';
import { printManaged } from './managed.js';
import { Layout, type PreviousLayout } from './modules/layout.js';
import { printNetwork } from './network.js';
import { printPeering } from './peering.js';
import { printAlarms } from './observability.js';
import { printFile } from './syntax/print.js';
import { needsProvider, testFile, TESTS } from './test-file.js';
import { backendFile, exampleFile, localsFile, terraformFile, variablesFile } from './root.js';
import { canBeSmall } from '../../../../catalogue/aws-plan/small-environment.js';
import { Scope, type FileName } from './scope.js';
import { printSecurity } from './security.js';
import { stateAlignment } from './take-over.js';
import { ALLOW_DESTROY, protectionOf, type PreviousModule } from './protection.js';
import { relocationsOf } from './relocation.js';
import { providersOf } from './providers.js';
import type { ModularFolder } from './roles/folder.js';
import { withCalls, type Arranged } from './roles/layout.js';
import { EARLIER_ADDRESSES } from './roles/moves.js';
import type { RootFiles } from './roles/printed.js';

const ORDER: readonly FileName[] = [
  'network.tf',
  'security.tf',
  'edge.tf',
  'compute.tf',
  'data.tf',
  'storage.tf',
  'messaging.tf',
  'search.tf',
  'analytics.tf',
  'observability.tf',
  'recovery.tf',
];

/** Prints a plan as a Terraform root module. `sections` are those on cost and on the design for its README. */
export function terraformModule(
  plan: Plan,
  sections: string,
  previous: PreviousModule & PreviousLayout,
  folder: ModularFolder | null,
): { readonly files: ExportFile[]; readonly layout: Arranged } & Omit<PreviousModule, 'paths'> {
  const { relocated, places } = relocationsOf(plan, previous.places);
  const scope = new Scope(plan, relocated);
  for (const region of plan.regions) {
    printNetwork(scope, region);
    printSecurity(scope, region);
    printLeftOutRules(scope, region);
    printEdge(scope, region);
    printCompute(scope, region);
    printData(scope, region, folder?.keptGroupsIn(region) ?? []);
    printManaged(scope, region);
    printAlarms(scope, region);
    printOffers(scope, region);
  }
  for (const peering of plan.peerings) printPeering(scope, peering);
  for (const region of plan.regions) printInstanceMoves(scope, region);
  for (const domain of plan.domains) printDomain(scope, domain);
  const { files, outputs } = scope.finished();
  const { items: providerBlocks, providers } = providersOf(plan, previous.providers);
  const printed = new Map<string, readonly Item[]>([
    ['providers.tf', providerBlocks],
    ['locals.tf', localsFile(scope)],
    ['variables.tf', variablesFile(scope)],
    ...ORDER.map((path) => [path, files.get(path) ?? []] as const),
    ['outputs.tf', outputs],
    [TESTS, testFile(scope)],
  ]);
  const layout = folder ? withCalls(scope, printed, previous, folder) : flat(scope, printed, previous);
  const { moves, root } = layout;
  const resourcesOf = addresses(scope, moves.present, folder !== null);
  const protection = protectionOf(scope.declared, moves, previous);
  const file = (path: string, items = root.get(path) ?? []): ExportFile[] =>
    // An export deletes no files, so a file whose resources are gone or in modules is emptied.
    items.length > 0 || ((folder !== null || path === 'network.tf') && previous.paths.includes(path))
      ? [{ path, text: printFile(items) }]
      : [];
  const later = lastSteps(plan, {
    email: `\`alert_email\` in ${plan.system === undefined ? '`terraform.tfvars`' : 'the call of the module'}`,
    outputs: '…alerts_…_topic',
    siteOutputs: ({ origin }, { to }) => [`${to}_bucket`, `${origin.key}_distribution_id`],
  });
  const all = [
    { path: 'terraform.tf', text: printFile(terraformFile(plan.system === undefined ? [] : providers)) },
    ...['providers.tf', 'locals.tf', 'variables.tf', 'main.tf', ...ORDER].flatMap((path) => file(path)),
    ...file('moved.tf', moves.items),
    ...file(EARLIER_ADDRESSES),
    ...protection.files,
    { path: 'outputs.tf', text: printFile(root.get('outputs.tf') ?? []) },
    { path: 'terraform.tfvars.example', text: printFile(exampleFile(scope)) },
    ...file(TESTS),
    { path: 'backend.tf.example', text: printFile(backendFile(plan)) },
    ...layout.files,
    ...listUserTemplates(plan),
    ...takeOverFiles(plan, 'terraform'),
    { path: '.gitignore', text: GITIGNORE },
    {
      path: 'README.md',
      text: readme(plan, {
        tool: 'Terraform',
        resources: 'Resources',
        resourcesOf: ({ key }) => resourcesOf.get(key) ?? [],
        steps: firstDeployment(plan, plan.system === undefined ? rootSteps(scope) : MODULE_STEPS, later),
        sections: [
          plan.system === undefined ? apply(plan, moves.present) : callSection(scope, plan.system, providers),
          ...later,
          ...layout.sections,
          ...connectionsSection(plan, { input: connectionName, output: connectionName, field: (name) => name }),
          ...externalSection(plan, externalInputNames),
          accountNeeds(plan),
          sections,
          ...takeOverSection(plan, stateAlignment),
          securityDefaults(plan),
          checks(plan, root.get(TESTS)?.length !== 0),
        ],
      }),
    },
  ].filter(({ path }) => plan.system === undefined || !ROOT_FILES.includes(path));
  return { files: all, retained: protection.retained, places, providers, layout };
}

/** The layout of the folders of earlier versions. */
function flat(scope: Scope, printed: RootFiles, previous: PreviousLayout): Arranged {
  const layout = new Layout(scope, previous);
  const root = new Map([...printed].map(([path, items]) => [path, layout.arranged(items)]));
  return {
    root,
    moves: layout.moves,
    files: layout.files(),
    sections: [],
    calls: [],
    notes: [],
    kept: previous.modules ? { modules: layout.kept } : {},
  };
}

/** The Terraform addresses of the resources of each component, by its key. */
function addresses({ declared }: Scope, present: ReadonlyMap<string, string>, hasCalls: boolean): ReadonlyMap<string, readonly string[]> {
  const shown = (address: string): string => (hasCalls ? address.replace(/^(module\.[\w-]+)[.[].*/, '$1') : address);
  const byComponent = new Map<string, string[]>();
  for (const { blockType, type, label, component } of declared) {
    if (component === null || blockType !== 'resource') continue;
    const address = `${type}.${label}`;
    byComponent.set(component, [...new Set(byComponent.get(component)).add(shown(present.get(address) ?? address))]);
  }
  return byComponent;
}

const GITIGNORE = `.terraform/
*.tfstate
*.tfstate.*
*.tfplan
*.tfvars
crash.log
crash.*.log
${ALLOW_DESTROY}
`;

function rootSteps(scope: Scope): ToolSteps {
  const inputs = exampleFile(scope).flatMap((item) => (item.is === 'attribute' ? `\`${item.name}\`` : []));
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
function apply(plan: Plan, present: ReadonlyMap<string, string>): string {
  const zones = plan.domains.map(({ origin: { key } }) => present.get(`aws_route53_zone.${key}`) ?? `aws_route53_zone.${key}`);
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
