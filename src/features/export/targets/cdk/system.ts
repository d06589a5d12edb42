// The construct of one system, which adds its stacks to any app.
import { kebab, slug } from '../../../../catalogue/plan-parts/names.js';
import { homeOf, type Plan, type RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { connectionsOf } from '../aws-parts/connections/inputs.js';
import type { ExportFile } from '../../output/files.js';
import { EXAMPLE_VPC, exampleSubnets, usedLayers } from '../../../../catalogue/aws-plan/subnet-layers.js';
import { call, constant, create, inline, object, path, perform } from './code.js';
import { isInApp } from './offers.js';
import { printStatements } from './print.js';
import { quote } from '../../output/javascript.js';
import { camel, pascal } from '../../output/javascript.js';
import { hasFirstStep } from '../aws-parts/connections/outputs.js';

function classOf(system: string): string {
  return `${pascal(slug(system))}System`;
}

/** The regions that need a VPC, each with the name of its property. */
function vpcsOf(plan: Plan): (RegionPlan & { readonly name: string })[] {
  return plan.regions
    .filter(({ vpc }) => vpc === 'given')
    .map((region) => ({ ...region, name: region === homeOf(plan) ? 'vpc' : `${camel(region.key)}Vpc` }));
}

/** The context `existing` with example IDs, for tests. Null if the stacks can create their VPCs. */
export function exampleVpcs(plan: Plan): { existing: object } | null {
  const entries = vpcsOf(plan).map((region) => [camel(region.key), { vpc: exampleVpc(region) }] as const);
  return entries.length > 0 ? { existing: Object.fromEntries(entries) } : null;
}

export function exampleVpc(region: RegionPlan): object {
  const subnets = usedLayers(region).map((layer) => [`${layer}SubnetIds`, exampleSubnets(region, layer)] as const);
  return { id: EXAMPLE_VPC, cidr: region.network.cidr, ...Object.fromEntries(subnets) };
}

/** The construct, and an app that deploys it alone. */
export function systemFiles(plan: Plan, system: string): ExportFile[] {
  const name = classOf(system);
  const vpcs = vpcsOf(plan);
  const props = vpcs.map(
    ({ name: vpc, key, code }) =>
      `  /** The VPC in ${code}. Default: the IDs in the setting \`existing.${camel(key)}.vpc\`. */\n  readonly ${vpc}?: ec2.IVpc;\n`,
  );
  const uses = vpcs.map(
    ({ name: vpc, key }) => `    if (props.${vpc}) {
      config.existing.${camel(key)} = { ...config.existing.${camel(key)}, vpc: props.${vpc} };
      config.cidrs.${camel(key)} = props.${vpc}.vpcCidrBlock;
    }\n`,
  );
  const isStaged = hasFirstStep(plan);
  const firstStep = "String(app.node.tryGetContext('firstStep')) === 'true'";
  const created = `new ${name}(app, '${pascal(slug(system))}', { settings: app.node.getAllContext() })`;
  const construct = `import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Tags } from 'aws-cdk-lib';
${vpcs.length > 0 ? "import type * as ec2 from 'aws-cdk-lib/aws-ec2';\n" : ''}import { Construct } from 'constructs';
import { readConfig } from './config';
import { addStacks } from './stacks';

export interface ${name}Props {
${props.join('')}  /** Replaces entries of the context in the cdk.json of this folder, such as \`images\` and \`account\`. */
  readonly settings?: Record<string, unknown>;
}

/** The stacks of one system. The constructor adds its security groups and stores, which depend on no other system. */
export class ${name} extends Construct {
  /** The values of its stores and services, for \`connect\` of other systems. */
  readonly outputs: ReturnType<typeof addStacks>['outputs'];
  /** Adds its services, functions and entry points, and returns the values of the last two. Call it once. */
  readonly connect: ReturnType<typeof addStacks>['connect'];

  constructor(scope: Construct, id: string, props: ${name}Props) {
    super(scope, id);
    const { context } = JSON.parse(readFileSync(join(__dirname, '../cdk.json'), 'utf8')) as { context: object };
    for (const [name, value] of Object.entries({ ...context, ...props.settings })) this.node.setContext(name, value);
    const config = readConfig(this);
${uses.join('')}    const { outputs, connect } = addStacks(this, config);
    let isConnected = false;
    this.outputs = outputs;
    this.connect = (...connections) => {
      isConnected = true;
      return connect(...connections);
    };
    this.node.addValidation({ validate: () => (isConnected${isStaged ? ` || ${firstStep.replace('app', 'this')}` : ''} ? [] : ['Call connect() to add the services.']) });

    for (const [name, value] of Object.entries(config.tags)) Tags.of(this).add(name, value);
    Tags.of(this).add('Project', ${quote(plan.projectTag)});
    Tags.of(this).add('Environment', config.environment);
    Tags.of(this).add('ManagedBy', 'cdk');
  }
}
`;
  const app = `import { App, Validations } from 'aws-cdk-lib';
import { AwsSolutionsChecks } from 'cdk-nag';
import { ${name} } from '../lib/system';

const app = new App();
${isStaged ? `const system = ${created};\nconst isFirstStep = ${firstStep};\nif (!isFirstStep) system` : created}.connect();

Validations.of(app).addPlugins(new AwsSolutionsChecks(app));
app.synth();
`;
  return [
    { path: 'bin/app.ts', text: app },
    { path: 'lib/system.ts', text: construct },
  ];
}

const FIRST_STEP = `
- If those systems need this one too, deploy with \`-c firstStep=true\` first. That creates the outputs of its stores and services, and needs no \`connections\`.`;

/** The section of the README with the use of the construct. */
export function useSection(plan: Plan, system: string): string {
  const ends = plan.regions.flatMap(({ connected = [], offered = [] }) => [...connected, ...offered]);
  const late = new Set(ends.flatMap(({ resource }) => (resource && isInApp(resource) ? resource.plan.origin.key : [])));
  const variable = (of: string, end = 'System'): string => `${camel(slug(of))}${end}`;
  const inputs = connectionsOf(plan).flatMap(({ key, system: other }) =>
    other === null ? [] : [[camel(key), path(`${variable(other, late.has(key) ? 'App' : 'System.outputs')}.${camel(key)}`)] as const],
  );
  const connect = call(`${variable(system)}.connect`, ...(inputs.length > 0 ? [object(inputs)] : []));
  const lines = printStatements(
    [
      constant(
        variable(system),
        create(classOf(system), path('app'), pascal(slug(system)), inline(vpcsOf(plan).map(({ name }) => [name, path(name)]))),
      ),
      plan.regions.some(({ offered }) => offered?.some(({ resource }) => late.has(resource.plan.origin.key)))
        ? constant(variable(system, 'App'), connect)
        : perform(connect),
    ],
    0,
  );
  return `## Use in your app

\`\`\`ts
import { ${classOf(system)} } from './${kebab(slug(system))}/lib/system';

${lines.join('\n')}
\`\`\`

- Create all systems first, then connect them. Values that \`connect\` does not get come from \`connections\` in the \`cdk.json\` of this folder.
- Systems that call each other need the same VPC. If its stack names an account, set \`account\` to it.
- Deploy a service before its callers in other systems. Tasks resolve only the services that exist when they are deployed.
- To deploy this folder alone, set the IDs of the VPC in \`existing\`, and copy the outputs of the other systems to \`connections\`.${hasFirstStep(plan) ? FIRST_STEP : ''}`;
}
