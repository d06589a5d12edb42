import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { DomainPlan, Origin, Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../output/files.js';
import { call, comment, constant, create, method, object, path, perform, unpack, type Code, type Statement } from './code.js';
import { commentText, printStatements, WIDTH } from './print.js';
import { camel, pascal } from '../../output/javascript.js';

/** Division of the components between stacks. */
export interface Division {
  /** Keys of the components with a nested stack for their services, functions and alarms in the stack `app`. */
  readonly nested: ReadonlySet<string>;
  /** Numbers of the network and data stacks of components, by key. The default is 1. */
  readonly parts: ReadonlyMap<string, number>;
}

/** Names of one of several stacks of a region. */
export interface PartName {
  /** Name in code, such as `network2`. */
  readonly name: string;
  /** Name in CloudFormation and in the file name, such as `network-2`. */
  readonly stack: string;
  readonly className: string;
  /** Module path from the folder of the region. */
  readonly module: string;
}

/** State that the printers of a plan share: names of stacks, and the constructs of each component. */
export class Scope {
  private readonly constructs = new Map<string, string[]>();
  private readonly createdStacks = new Set<string>();

  constructor(
    readonly plan: Plan,
    private readonly division: Division,
  ) {}

  /** Number of the network and data stacks of a component. */
  partOf(key: string): number {
    return this.division.parts.get(key) ?? 1;
  }

  /** The scope for constructs of a component in the stack `app`: the stack itself or a nested one. */
  scopeOf(key: string): Code {
    return path(this.division.nested.has(key) ? `${camel(key)}Stack` : 'this');
  }

  /** Statements that create the nested stack of a component; empty after the first call. */
  createNestedStack(key: string): Statement[] {
    if (!this.division.nested.has(key) || this.createdStacks.has(key)) return [];
    this.createdStacks.add(key);
    const name = `${camel(key)}Stack`;
    return [
      constant(name, create('NestedStack', path('this'), `${pascal(key)}Stack`)),
      // The CDK names each parameter after its construct, and the validation takes a name with "Secret" for a password.
      acknowledge(name, 'CloudFormation-Validate::W2509', 'Its parameters have the ARNs of secrets, not their values.'),
    ];
  }

  /** True for the first region of the design. Its stacks have no region in their names. */
  isHome(region: RegionPlan): boolean {
    return region.key === this.plan.home;
  }

  /** The folder with the stacks of a region: `lib` or a subfolder. */
  folder(region: RegionPlan): string {
    return this.isHome(region) ? 'lib' : `lib/${kebab(region.key)}`;
  }

  /** Relative path from the folder of a region to `lib`. */
  pathToLib(region: RegionPlan): string {
    return this.isHome(region) ? './' : '../';
  }

  domainsOf(region: RegionPlan): readonly DomainPlan[] {
    const here = new Set([...region.balancers, ...region.managed].map(({ origin }) => origin.key));
    const certified = new Set(region.balancers.flatMap(({ certificate }) => (certificate?.from === 'domains' ? certificate.domains : [])));
    return this.plan.domains.filter(({ origin, records }) => certified.has(origin.key) || records.some(({ to }) => here.has(to)));
  }

  /** Records a construct of a component, for the README. */
  recordConstruct(origin: Origin | null, construct: string): void {
    if (origin) this.constructs.set(origin.key, [...(this.constructs.get(origin.key) ?? []), construct]);
  }

  constructsOf(origin: Origin): readonly string[] {
    return this.constructs.get(origin.key) ?? [];
  }
}

/** A comment with the source of a component: `// web (web_server), shop.arch`. */
export function sourceComment(origin: Origin): Statement {
  return comment(sourceLocation(origin));
}

export function sourceLocation(origin: Origin): string {
  return `${origin.component} (${origin.kind}), ${origin.file}`;
}

/** `tag(webService, TAGS.web)` */
export function tagged(name: string, origin: Origin): Statement {
  return perform(call('tag', path(name), path(`TAGS.${camel(origin.key)}`)));
}

/** Acknowledges a finding of cdk-nag with a reason. */
export function acknowledge(name: string, id: string, reason: string): Statement {
  return perform(
    method(
      call('Validations.of', path(name)),
      'acknowledge',
      object([
        ['id', id],
        ['reason', reason],
      ]),
    ),
  );
}

/** Modules of aws-cdk-lib by their import names. */
const MODULES: ReadonlyMap<string, string> = new Map([
  ['acm', 'aws-certificatemanager'],
  ['ec2', 'aws-ec2'],
  ['dynamodb', 'aws-dynamodb'],
  ['efs', 'aws-efs'],
  ['ecs', 'aws-ecs'],
  ['elasticache', 'aws-elasticache'],
  ['elbv2', 'aws-elasticloadbalancingv2'],
  ['iam', 'aws-iam'],
  ['kms', 'aws-kms'],
  ['rds', 'aws-rds'],
  ['route53', 'aws-route53'],
  ['s3', 'aws-s3'],
  ['secretsmanager', 'aws-secretsmanager'],
  ['targets', 'aws-route53-targets'],
]);
const CORE = ['Aws', 'CfnOutput', 'Duration', 'Fn', 'NestedStack', 'Validations'] as const;

export interface StackFile {
  readonly path: string;
  readonly name: string;
  readonly description: string;
  /** Properties of the stack, with their types. */
  readonly props: readonly (readonly [string, string])[];
  /** Public fields of the stack, with their types. */
  readonly fields: readonly (readonly [string, string])[];
  /** Names in the types above. */
  readonly types: readonly string[];
  /** Modules of the exported project, by the names that they export. */
  readonly modules: ReadonlyMap<string, string>;
  readonly body: readonly Statement[];
}

/** Prints a file with one stack. It imports only the names that its statements and types use. */
export function printStack(file: StackFile): ExportFile {
  const used = new Set([...file.body.flatMap((statement) => ('value' in statement ? rootsOf(statement.value) : [])), ...file.types]);
  const core = CORE.filter((name) => used.has(name));
  const local = new Map<string, { names: string[]; types: string[] }>();
  const values = new Set(file.body.flatMap((statement) => ('value' in statement ? rootsOf(statement.value) : [])));
  for (const [name, from] of file.modules) {
    if (!used.has(name)) continue;
    const entry = local.get(from) ?? { names: [], types: [] };
    (values.has(name) ? entry.names : entry.types).push(name);
    local.set(from, entry);
  }
  const imports = [
    `import { ${[...core, 'Stack', 'type StackProps'].sort(byName).join(', ')} } from 'aws-cdk-lib';`,
    ...[...MODULES].filter(([name]) => used.has(name)).map(([name, module]) => `import * as ${name} from 'aws-cdk-lib/${module}';`),
    `import type { Construct } from 'constructs';`,
    ...[...local]
      .sort(([a], [b]) => a.localeCompare(b))
      .map(([from, { names, types }]) =>
        names.length === 0
          ? `import type { ${types.sort(byName).join(', ')} } from '${from}';`
          : `import { ${[...names, ...types.map((name) => `type ${name}`)].sort(byName).join(', ')} } from '${from}';`,
      ),
  ];
  const fields = (entries: StackFile['props']): string[] => entries.map(fieldLine);
  const lines = [
    ...imports,
    '',
    `export interface ${file.name}Props extends StackProps {`,
    ...fields(file.props),
    '}',
    '',
    `/** ${commentText(file.description)} */`,
    `export class ${file.name} extends Stack {`,
    ...fields(file.fields),
    ...(file.fields.length > 0 ? [''] : []),
    `  constructor(scope: Construct, id: string, props: ${file.name}Props) {`,
    '    super(scope, id, props);',
    ...printStatements(file.body, 2),
    '  }',
    '}',
    '',
  ];
  return { path: file.path, text: lines.join('\n') };
}

/** Prints a field. An object type that does not fit on one line has a line for each property. */
function fieldLine([name, type]: StackFile['props'][number]): string {
  const line = `  readonly ${name}: ${type};`;
  const [, inner] = /^\{ ([^{}]*) \}$/.exec(type) ?? [];
  if (inner === undefined || line.length <= WIDTH) return line;
  return [`  readonly ${name}: {`, ...inner.split('; ').map((each) => `    ${each};`), '  };'].join('\n');
}

function byName(a: string, b: string): number {
  return a.replace('type ', '').localeCompare(b.replace('type ', ''));
}

/** First names of the paths in an expression. */
function rootsOf(code: Code): string[] {
  switch (code.is) {
    case 'literal':
      return [];
    case 'path':
      return [/^[\w$]+/.exec(code.text)?.[0] ?? ''];
    case 'array':
      return code.items.flatMap(rootsOf);
    case 'object':
      return code.entries.flatMap((entry) => rootsOf('spread' in entry ? entry.spread : entry.value));
    case 'call':
      return [...rootsOf(code.callee), ...code.arguments.flatMap(rootsOf)];
    case 'member':
      return rootsOf(code.of);
    case 'sum':
      return code.parts.flatMap(rootsOf);
    case 'choice':
      return [code.when, code.then, code.otherwise].flatMap(rootsOf);
  }
}

/** Declares the parts of the network stack that some statements use. The project does not compile with an unused name. */
export function unpackNetwork(statements: readonly Statement[]): Statement[] {
  const used = new Set(statements.flatMap((statement) => ('value' in statement ? rootsOf(statement.value) : [])));
  const names = ['groups', 'network'].filter((name) => used.has(name));
  return names.length > 0 ? [unpack(names, 'props.network')] : [];
}
