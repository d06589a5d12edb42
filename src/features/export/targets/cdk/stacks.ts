import { copiesName } from './managed.js';
import { constant, object, perform } from './code.js';
import { appOffers, earlyOffers } from './offers.js';
import { hasConnections } from './connections.js';
import { listTokenReplicas } from '../../../../catalogue/aws-resources/closed-origins.js';
import { EDGE_REGION } from '../../../../catalogue/aws-resources/managed-services.js';
import { homeOf, type Plan, type RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../output/files.js';
import { hasApp } from './app-stack.js';
import { needsData } from './callers.js';
import { remoteBuckets } from './cdns.js';
import { edgeNeedsNames, usesEdge } from './edge-stack.js';
import { dataIn, dataParts, networkParts, partName } from './stack-parts.js';
import { callingRegions, peeringLines } from './peerings.js';
import { printCode, printStatements } from './print.js';
import { quote } from '../../output/javascript.js';
import { fileCopiesOf, followerOf, needsSource, earlyReplicas, sourceOf } from './recovery.js';
import type { Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

type Kind = 'network' | 'replicas' | 'data' | 'app';

/** A stack of a region, with its names in `lib/stacks.ts`. */
interface StackInstance {
  readonly kind: Kind;
  readonly region: RegionPlan;
  /** The part of the region that the stack contains: some of the data stores if there are several data stacks. */
  readonly contents: RegionPlan;
  /** Name of the class in its own file. Classes of other regions can have the same name. */
  readonly ownClassName: string;
  readonly name: string;
  readonly className: string;
  readonly stack: string;
  readonly module: string;
}

function stacksOf(scope: Scope, region: RegionPlan): StackInstance[] {
  const kinds: (readonly [Kind, number])[] = [
    ...networkParts(scope, region).map((part) => ['network', part] as const),
    ...(earlyReplicas(region).length > 0 ? ([['replicas', 1]] as const) : []),
    // Data stacks are deployed from the highest number to the lowest.
    ...dataParts(scope, region)
      .reverse()
      .map((part) => ['data', part] as const),
    ...(hasApp(region) ? ([['app', 1]] as const) : []),
  ];
  const folder = region.key.replaceAll('_', '-');
  return kinds.map(([kind, part]) => {
    const { name, stack, className, module } = partName(kind, part);
    const common = {
      kind,
      region,
      contents: kind === 'data' ? dataIn(scope, region, (each) => each === part) : region,
      ownClassName: className,
    };
    if (scope.isHome(region)) return { ...common, name, className, stack, module };
    return {
      ...common,
      name: `${camel(region.key)}${pascal(name)}`,
      className: `${pascal(region.key)}${className}`,
      stack: `${folder}-${stack}`,
      module: `./${folder}/${stack}-stack`,
    };
  });
}

/** All stacks in deployment order: by region, or by type if regions depend on each other. */
function inOrder(scope: Scope): StackInstance[] {
  const { regions } = scope.plan;
  const all = regions.flatMap((region) => stacksOf(scope, region));
  if (scope.plan.peerings.length === 0 && !regions.some((region) => followerOf(scope, region) !== null || remoteBuckets(region).size > 0))
    return all;
  const rank = ({ kind, region }: StackInstance): number =>
    kind === 'data' && needsSource(region) ? 3 : { network: 0, replicas: 1, data: 2, app: 4 }[kind];
  return all.sort((a, b) => rank(a) - rank(b));
}

/** Regions that receive copies of backups, each with the keys of the backups. */
export function backupRegions(plan: Plan): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  for (const each of plan.regions.flatMap(({ managed }) => managed)) {
    if (each.is === 'backup' && each.copyTo !== null) copies.set(each.copyTo, [...(copies.get(each.copyTo) ?? []), each.origin.key]);
  }
  return copies;
}

/** The file that creates all stacks and connects them. */
export function stacksFile(scope: Scope): ExportFile {
  const { plan } = scope;
  const edge = plan.regions.some(usesEdge);
  const across =
    plan.peerings.length > 0 ||
    plan.regions.some((region) => followerOf(scope, region) !== null) ||
    (plan.regions.length > 1 && plan.domains.length > 0) ||
    (edge && plan.regions.some(({ code }) => code !== EDGE_REGION));
  const imports = ["import { fillEmptyStacks, limitRoles, targetOf } from './constructs/account';"];
  const lines: string[] = [];
  const isSystem = plan.system !== undefined;
  /** The stacks `app` of a system, which are added when it is connected. */
  const later: string[] = [];
  const options = (region: string): string => `...target(${quote(region)}), config${across ? ', crossRegionReferences: true' : ''}`;
  if (plan.domains.length > 0) {
    imports.push("import { NamesStack } from './names-stack';");
    lines.push(
      `  const names = new NamesStack(scope, prefix + '-names', {`,
      `    ${options(homeOf(plan)?.code ?? '').replaceAll(', ', ',\n    ')},`,
      '    terminationProtection: config.deletionProtection,',
      '  });',
    );
  }
  if (plan.peerings.length > 0) imports.push("import { PeeringStack, PeerRoutesStack } from './peering-stack';");
  if (edge) {
    imports.push("import { EdgeStack } from './edge-stack';");
    lines.push(
      `  const edge = new EdgeStack(scope, prefix + '-edge', {`,
      ...`${options(EDGE_REGION)}${edgeNeedsNames(plan) ? ', names' : ''}`.split(', ').map((entry) => `    ${entry},`),
      '  });',
    );
  }
  const stacks = inOrder(scope);
  // The last of several stacks of a type gives access to all of them.
  const nameOf = (region: RegionPlan | null, kind: Kind): string =>
    stacks.findLast((each) => each.kind === kind && each.region === region)?.name ?? '';
  const property = (as: string, value: string): string => (as === value ? as : `${as}: ${value}`);
  let connected = plan.peerings.length === 0;
  for (const [index, { kind, region, contents, ownClassName, name, className, stack, module }] of stacks.entries()) {
    if (!connected && kind !== 'network') {
      connected = true;
      lines.push(...plan.peerings.flatMap((peering) => peeringLines(plan, peering, (each) => nameOf(each, 'network'))));
    }
    imports.push(`import { ${className === ownClassName ? ownClassName : `${ownClassName} as ${className}`} } from '${module}';`);
    const follower = kind === 'data' ? followerOf(scope, contents) : null;
    const replicas = earlyReplicas(contents).length > 0 ? nameOf(region, 'replicas') : '';
    const before = stacks.slice(0, index).findLast((each) => each.kind === kind && each.region === region)?.name;
    const buckets = [...remoteBuckets(region)].map(([key, place]) => {
      const there = plan.regions.find((each) => each.key === place) ?? null;
      return `${camel(key)}: ${nameOf(there, 'data')}.managed.${camel(key)}`;
    });
    const extra = [
      ...(kind === 'network' ? [] : [property('network', nameOf(region, 'network'))]),
      ...(before === undefined ? [] : [property(kind === 'network' ? 'network' : 'more', before)]),
      ...(kind === 'app' && needsData(region) ? [property('data', nameOf(region, 'data'))] : []),
      ...(kind === 'app' && scope.domainsOf(region).length > 0 ? ['names'] : []),
      ...(kind === 'app' && usesEdge(region) ? ['edge'] : []),
      ...(kind === 'data' && callingRegions(plan, contents).length > 0
        ? [
            `callerKeys: { ${callingRegions(plan, contents)
              .map(({ region: caller }) => `${camel(caller.key)}: ${nameOf(caller, 'network')}.network.dataKey`)
              .join(', ')} }`,
          ]
        : []),
      ...(kind === 'app' && region.distant.length > 0
        ? [
            `distant: { ${region.distant
              .map(({ region: key, database: { origin } }) => {
                const there = plan.regions.find((each) => each.key === key) ?? null;
                return `${camel(origin.key)}: ${nameOf(there, 'data')}.databases.${camel(origin.key)}`;
              })
              .join(', ')} }`,
          ]
        : []),
      ...(kind === 'app' && buckets.length > 0 ? [`buckets: { ${buckets.join(', ')} }`] : []),
      ...(kind === 'app' && isSystem && hasConnections(region) ? ['connections'] : []),
      ...(follower ? [`recoveryKey: ${nameOf(follower, 'network')}.network.dataKey`] : []),
      ...(follower && fileCopiesOf(contents).length > 0 ? [`fileCopies: ${nameOf(follower, 'replicas')}.files`] : []),
      ...(kind === 'data' && needsSource(contents) ? [`source: ${nameOf(sourceOf(scope, region), 'data')}`] : []),
      ...(kind === 'data' && replicas !== '' ? [property('replicas', replicas)] : []),
      ...(kind === 'data' || kind === 'replicas' ? ['terminationProtection: config.deletionProtection'] : []),
    ];
    const head = kind === 'app' && !(isSystem && hasOutputs(region)) ? 'new' : `const ${name} = new`;
    (kind === 'app' && isSystem ? later : lines).push(
      `  ${head} ${className}(scope, prefix + '-${stack}', {`,
      ...[`...target(${quote(region.code)})`, 'config', ...(across ? ['crossRegionReferences: true'] : []), ...extra].map(
        (entry) => `    ${entry},`,
      ),
      '  });',
    );
    // The name of a keyspace is no reference, so it orders no stacks.
    if (kind === 'data' && contents.managed.some((each) => each.is === 'keyspace' && each.follows))
      lines.push(`  ${name}.addStackDependency(${nameOf(sourceOf(scope, region), 'data')});`);
    // S3 replicates only to an existing bucket.
    const replicaStack = nameOf(follower, 'replicas');
    if (replicaStack !== '') lines.push(`  ${name}.addStackDependency(${replicaStack});`);
  }
  // The name of the token is no reference either.
  for (const region of listTokenReplicas(plan))
    lines.push(`  ${nameOf(region, 'network')}.addStackDependency(${nameOf(homeOf(plan) ?? null, 'network')});`);
  const copies = backupRegions(plan);
  if (copies.size > 0) imports.push("import { CopiesStack } from './copies-stack';");
  for (const [code, keys] of copies) {
    const vaults = keys.map((key) => copiesName(key, 'config'));
    const backups = plan.regions.flatMap(({ managed }) => managed.filter((each) => each.is === 'backup'));
    const lockDays = keys.map((key) => backups.find(({ origin, lock }) => origin.key === key && lock)?.lockDays ?? 0);
    lines.push(
      `  new CopiesStack(scope, prefix + '-copies-${code}', {`,
      `    ...target(${quote(code)}),`,
      `    vaults: ${printCode({ is: 'array', items: vaults }, 2, '    vaults: '.length, 1)},`,
      ...(lockDays.some((days) => days > 0) ? [`    lockDays: [${lockDays.join(', ')}],`] : []),
      '    terminationProtection: config.deletionProtection,',
      '  });',
    );
  }
  const offers = plan.regions.flatMap((region) =>
    earlyOffers(region, { network: nameOf(region, 'network'), data: nameOf(region, 'data') }),
  );
  if (offers.length > 0) imports.push("import { offer } from './constructs/connected';");
  const hasInputs = isSystem && plan.regions.some(hasConnections);
  if (hasInputs) imports.push("import type { Connections } from './connections';");
  const lateOutputs = plan.regions.filter(hasOutputs).map((region) => `...${nameOf(region, 'app')}.outputs`);
  const body = isSystem
    ? [
        ...lines,
        ...printStatements([constant('outputs', object(offers))], 1),
        `  const connect = (${hasInputs ? 'connections?: Connections' : ''}) => {`,
        ...later.map((line) => `  ${line}`),
        `    return ${lateOutputs.length > 0 ? `{ ${lateOutputs.join(', ')} }` : '{}'};`,
        '  };',
        '  return { outputs, connect };',
      ].flatMap(withStackName)
    : [
        ...lines,
        ...printStatements(
          offers.map(([, offer]) => perform(offer)),
          1,
        ),
      ];
  return {
    path: 'lib/stacks.ts',
    text: `import type { Construct } from 'constructs';
import type { Config } from './config';
${imports.sort(byModule).join('\n')}

/** Creates all stacks of ${plan.project}. */
export function addStacks(scope: Construct, config: Config)${isSystem ? '' : ': void'} {
  const prefix = config.namePrefix + '-' + config.environment;
  const target = targetOf(config);
  limitRoles(scope, config);
  fillEmptyStacks(scope);
${body.join('\n')}
}
`,
  };
}

function hasOutputs(region: RegionPlan): boolean {
  return appOffers(region).fields.length > 0;
}

/** Names a stack after its first line. Inside a construct, the name would depend on the path of that construct. */
function withStackName(line: string): string[] {
  const [, indent, name] = /^( +)\S.*\(scope, (prefix \+ '[\w-]+'), \{$/.exec(line) ?? [];
  return name === undefined ? [line] : [line, `${indent ?? ''}  stackName: ${name},`];
}

function byModule(a: string, b: string): number {
  const from = (line: string): string => line.slice(line.indexOf(' from '));
  return from(a).localeCompare(from(b));
}

export function appFile(plan: Plan): ExportFile {
  return {
    path: 'bin/app.ts',
    text: `import { App, Tags, Validations } from 'aws-cdk-lib';
import { AwsSolutionsChecks } from 'cdk-nag';
import { readConfig } from '../lib/config';
import { addStacks } from '../lib/stacks';

const app = new App();
const config = readConfig(app);
addStacks(app, config);

for (const [name, value] of Object.entries(config.tags)) Tags.of(app).add(name, value);
Tags.of(app).add('Project', ${quote(plan.projectTag)});
Tags.of(app).add('Environment', config.environment);
Tags.of(app).add('ManagedBy', 'cdk');
Validations.of(app).addPlugins(new AwsSolutionsChecks(app));
app.synth();
`,
  };
}
