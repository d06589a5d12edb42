import { listed } from '../../../../base/index.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { connectionsSection } from '../aws-parts/connections/readme.js';
import { systemFiles, useSection } from './system.js';
import { connectionsFiles } from './connections.js';
import { accountNeeds } from '../../readme/service-quotas.js';
import type { ExportFile } from '../../output/files.js';
import { originsOf } from '../../../../catalogue/aws-plan/security-group-members.js';
import { firstDeployment, type ToolSteps } from '../../readme/first-screen.js';
import { siteOutputs } from './cdns.js';
import { lastSteps } from '../../readme/last-steps.js';
import { readme, securityDefaults } from '../../readme/readme.js';
import { listUserTemplates } from '../../programs/database-users/template.js';
import { takeOverSection } from '../aws-parts/take-over/readme.js';
import { takeOverFiles } from '../aws-parts/take-over/script.js';
import { hasTakeOverSetting } from './environment-size.js';
import { appStack, hasApp } from './app-stack.js';
import { constructFiles } from './constructs.js';
import { dataStacks } from './data-stack.js';
import { edgeStack, usesEdge } from './edge-stack.js';
import { STACKS } from './generated/library.js';
import { storeCode } from './managed.js';
import { namesStack } from './names-stack.js';
import { networkStacks } from './network-stack.js';
import { lastNetworkStack } from './stack-parts.js';
import { contextFile, ignoreFile, packageFile, tagsFile, tsconfigFile } from './project.js';
import { canBeSmall } from '../../../../catalogue/aws-plan/small-environment.js';
import { earlyReplicas, replicasStack } from './recovery.js';
import { Scope, type Division } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { appFile, backupRegions, stacksFile } from './stacks.js';
import { externalSection } from '../../programs/application/external-services.js';
import { externalSettings } from './external-services.js';
import { testFile } from './test-file.js';
import { authenticationSteps } from './authentication.js';
import { oidcSteps } from './sign-in.js';
import { packagesOf, type Replacement } from './roles.js';
import { settingsFile } from './settings-file.js';

/** Prints a plan as an AWS CDK project in TypeScript. `sections` are those on cost and on the design for its README, and `division` assigns components to stacks. */
export function cdkFiles(plan: Plan, sections: string, division: Division, replacements: readonly Replacement[]): ExportFile[] {
  const scope = new Scope(plan, division);
  const stacks = [
    ...(plan.domains.length > 0 ? [namesStack(scope)] : []),
    ...plan.regions.flatMap((region) => [
      ...networkStacks(scope, region),
      ...(earlyReplicas(region).length > 0
        ? [replicasStack(scope, region, lastNetworkStack(scope, region), (store) => storeCode(scope, region, store))]
        : []),
      ...dataStacks(scope, region),
      ...(hasApp(region) ? [appStack(scope, region)] : []),
    ]),
    ...(plan.regions.some(usesEdge) ? [edgeStack(scope)] : []),
  ];
  const wiring = [stacksFile(scope), ...connectionsFiles(plan)];
  const config = settingsFile(plan);
  const constructs = constructFiles([config, ...wiring, ...stacks], replacements);
  const context = contextFile(plan);
  const later = lastSteps(plan, { email: '`alertEmail` in `cdk.json`', outputs: '…AlertsTopic', siteOutputs });
  return [
    packageFile(plan, packagesOf(replacements, constructs)),
    context,
    tsconfigFile(),
    ...(plan.system === undefined ? [appFile(plan)] : systemFiles(plan, plan.system)),
    ...wiring,
    ...(backupRegions(plan).size > 0 ? [{ path: 'lib/copies-stack.ts', text: STACKS['copies-stack'] }] : []),
    ...(plan.peerings.length > 0 ? [{ path: 'lib/peering-stack.ts', text: STACKS['peering-stack'] }] : []),
    config,
    tagsFile(originsOf(plan)),
    ...stacks,
    ...constructs,
    testFile(plan),
    ignoreFile(plan),
    ...listUserTemplates(plan),
    ...takeOverFiles(plan, 'cdk'),
    {
      path: 'README.md',
      text: readme(plan, {
        tool: 'the AWS CDK',
        resources: 'Constructs',
        resourcesOf: (origin) => scope.constructsOf(origin),
        steps: firstDeployment(plan, projectSteps(plan, context), later),
        sections: [
          ...(plan.system === undefined ? [] : [useSection(plan, plan.system)]),
          [
            DEPLOY,
            ...oidcSteps(plan),
            ...authenticationSteps(plan),
            ...(canBeSmall(plan) ? [FOR_TESTS] : []),
            ...(division.nested.size + division.parts.size > 0 ? [DIVIDED] : []),
          ].join('\n'),
          ...(plan.domains.length > 0 ? [NEW_DOMAIN] : []),
          ...later,
          ...connectionsSection(plan, {
            input: (key) => `connections.${camel(key)}`,
            output: (key) => `${pascal(key)}Connection`,
            field: camel,
          }),
          ...externalSection(plan, externalSettings),
          accountNeeds(plan),
          sections,
          ...takeOverSection(plan, stackAlignment),
          securityDefaults(plan),
          CHECKS,
        ],
      }),
    },
  ];
}

/** Notes on limits of CloudFormation (github.com/aws-cloudformation/cloudformation-coverage-roadmap/issues/1275). */
export function cdkNotes({ regions }: Plan): PlanNote[] {
  const message =
    'CloudFormation can create a sharded cache without replicas, but rejects every later update of it. Set `replication_factor: 2` before the first deployment.';
  return regions.flatMap(({ caches }) =>
    caches
      .filter(({ clustered, replicas }) => clustered && replicas === 0)
      .map(({ origin }) => ({ component: origin.component, message, warning: 'action' as const })),
  );
}

/** The steps of the README that bring the stacks in line with the takeover script. */
function stackAlignment(region: RegionPlan): string[] {
  const stores =
    'Leave the copies of stores and their sources in the code. CloudFormation does not undo a promotion while they are unchanged, but can replace a store whose source changes.';
  if (!hasTakeOverSetting(region)) return [stores];
  return [
    `Set \`takesOver.${camel(region.key)}\` to \`true\` in \`cdk.json\` at once, and keep it. Without it, a deployment can restore the sizes and the addresses of the standby, and the DNS records of the failed region.`,
    stores,
    `When both regions answer, check that \`cdk diff --all\` replaces no store. Then deploy the app stack of ${region.code} with \`--exclusively\`, before any other stack.`,
  ];
}

function projectSteps(plan: Plan, { text }: ExportFile): ToolSteps {
  const { context } = JSON.parse(text) as { context: Record<string, unknown> };
  // Single settings and the IDs of hosted zones are optional.
  const groups = Object.entries(context).flatMap(([name, value]) =>
    name !== 'hostedZones' && typeof value === 'object' && JSON.stringify(value).includes(':""') ? `\`${name}\`` : [],
  );
  return {
    prepare: [
      ...(groups.length > 0 ? [`In \`cdk.json\`, set the empty values of ${listed(groups)}.`] : []),
      ...(oidcSteps(plan).length > 0 ? ['Create the [secrets of your OIDC provider](#deployment).'] : []),
      'Run `npm install` with Node 26 or later. Once for each account and region, run `npx --no-install cdk bootstrap`.',
    ],
    deploy:
      plan.system === undefined
        ? 'Read `npx --no-install cdk diff --all`, and run `npx --no-install cdk deploy --all`.'
        : '[Use the system in your app](#use-in-your-app), and deploy that app.',
    lockFile: 'package-lock.json',
  };
}

const DEPLOY = `## Deployment

- The stacks go to the AWS account of your credentials.
- With \`.spandrel.json\`, the next export keeps names and settings that AWS cannot change, and reports edits that lose data.
- CloudFormation cannot delete a resource that another stack uses. To remove components or replicas, deploy the last stacks first:
  1. \`npx --no-install cdk deploy --exclusively '*-app'\`
  2. \`npx --no-install cdk deploy --exclusively '*-data*'\`
  3. Deploy all stacks.
- If a change also adds something that the app stack needs, no order works, and CloudFormation says that an export is in use. Deploy your previous commit with \`-c @aws-cdk/core:defaultCrossStackReferences=both\`, which removes the imports. Then deploy the change.`;

const NEW_DOMAIN = `### A new domain

Certificates need the hosted zone.

1. \`npx --no-install cdk deploy '*-names'\`
2. Enter the name servers from the outputs at the registrar.
3. Deploy the rest when the domain resolves.

For a domain with a hosted zone in Route 53, set its ID in \`hostedZones\` instead. A second zone of the same name would not be used.`;

const FOR_TESTS =
  '- For a small test environment: `npx --no-install cdk deploy --all -c environment=test -c small=true -c deletionProtection=false`.';

const DIVIDED =
  '- The design is above the CloudFormation limits for one stack. Networks and data are divided into numbered stacks. Components of the application have nested stacks, which `cdk diff` and `cdk deploy` include. `.spandrel.json` assigns components to stacks, so that the next export moves none.';

const CHECKS = `## Verification

\`\`\`sh
npm run build     # types
npm test          # templates against the design
npx --no-install cdk synth     # rules of CloudFormation and cdk-nag (AwsSolutions)
\`\`\`

The code acknowledges the remaining findings of cdk-nag, each with a reason. The tests of Spandrel run these commands on its examples, and compare the result with the Terraform export. They
cannot check quotas, permissions and the services of a region.`;
