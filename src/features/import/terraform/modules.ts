import { isUnknown, reference, unevaluated, unknownFrom, unsetMessages, unsetVariable } from '../aws/references.js';
import { newResource, type Resource } from '../aws/resources.js';
import { cloudModuleType } from '../clouds/catalogue.js';
import { ensure, entries, fromJson, list, number, only, text, unique, type Fields } from '../data.js';
import { folderOf, join, optionalText, readText, type Disk } from '../input/disk.js';
import { parseJson } from '../input/json.js';
import type { Source } from '../input/sources.js';
import { Budget, LimitError, LIMITS, located } from '../limits.js';
import { ImportError, leaveOut, type Notes } from '../system.js';
import { selectEnvironment } from './environment.js';
import { evaluate, evaluateBody, itemsOf, withNames, type Scope } from './evaluate.js';
import { referenceTo } from '../aws/names.js';
import { jsonBlocks, parseHcl, parseTemplate } from './hcl-parser.js';
import { dotted, literal, type Expression, type HclBlock } from './hcl-syntax.js';
import { guessedResource, typeOfInputs } from './module-inputs.js';
import { nameOfAddress } from './names.js';
import { exported, withSharedStores } from './shared-stores.js';
import { converted, isIncomplete, markIncomplete } from './values.js';
import { givenValue } from './given.js';
import { isBystander } from '../unread/resources.js';

/** The main resource of a module that is not on the disk, by the end of its source. Its inputs are mostly named like the attributes. */
const MODULE_TYPES: readonly (readonly [RegExp, string])[] = [
  [/\/[an]lb$/, 'lb'],
  [/\/elb$/, 'elb'],
  [/\/rds-(?:aurora|cluster)$/, 'rds_cluster'],
  [/\/rds$/, 'db_instance'],
  [/\/dynamodb(?:-table)?$/, 'dynamodb_table'],
  [/\/(?:elasticache[\w-]*|memory-db)$/, 'elasticache_replication_group'],
  [/\/(?:open|elastic)search$/, 'opensearch_domain'],
  [/\/s3-bucket$/, 's3_bucket'],
  [/\/sqs$/, 'sqs_queue'],
  [/\/msk[\w-]*$/, 'msk_cluster'],
  [/\/lambda(?:-function)?$/, 'lambda_function'],
  [/\/apigateway-v2$/, 'apigatewayv2_api'],
  [/\/cloudfront$/, 'cloudfront_distribution'],
  [/\/ec2-instance$/, 'instance'],
  [/\/autoscaling$/, 'autoscaling_group'],
  [/\/efs$/, 'efs_file_system'],
  [/\/security-group$/, 'security_group'],
];
/** Attributes that identify a resource. They evaluate to a reference even when their value is known. */
const IDENTITY = /^(?:name|bucket|family|identifier|cluster_identifier|cluster_id|function_name|cluster_name|domain_name)$/;

/** Resources that run programs, of providers that are not read. */
const FOREIGN_WORKLOAD =
  /^(?!aws_|azure|google_|github_|okta_)[a-z]+_(?:app|deployment|stateful_set|container|droplet|server|job|(?:compute_)?instance)(?:_v\d)?$/;
/** The name of a module or the type of a resource that is no component. */
const SUPPORTING =
  /(?<![a-z])(?:vpc|network|subnet|iam|role|policy|irsa|oidc|service.?account|kms|acm|cert|secret|label|naming|tag|region|dns|route53|ecr|alarm|alert|log|project|eks|aks)s?(?![a-z])/;

const OVERRIDE = /(?:^|[/_])override\.(?:tf|tofu)(?:\.json)?$/;

/** State shared by the modules of one configuration. */
interface Configuration {
  readonly notes: Notes;
  readonly budget: Budget;
  readonly root: string;
  readonly workspace: string;
  readonly given: Disk['variables'];
  /** True when the modules of the root are units of Terragrunt, which take the given values. */
  readonly hasUnits: boolean;
  /** The output of another root module, if only one has that name. */
  readonly remoteOutput: (name: string) => unknown;
  /** The next step for a module that is not on the disk. */
  readonly remedy: string;
  /** The entries of the manifest that `terraform init` writes. */
  readonly installed: readonly unknown[];
  /** The text of a file that an expression reads. */
  readonly textOf: (path: string) => string | undefined;
  readonly blocksOf: (folder: string) => readonly HclBlock[];
  /** Access to the attributes or outputs of each instance, by its reference. */
  readonly members: Map<string, (key: string) => unknown>;
  /** Evaluations of all instances. Running one can add more. */
  readonly pending: (() => Resource | undefined)[];
}

/** The folders of some files, and the blocks of any folder. */
function modulesOf(
  sources: readonly Source[],
  disk: Disk,
): { roots: string[] } & Record<'blocksOf' | 'validBlocksOf', (folder: string) => HclBlock[]> {
  const folders = Map.groupBy(
    sources.map(({ path }) => path),
    folderOf,
  );
  const parsed = new Map<string, HclBlock[]>();
  const blocksOf = (folder: string): HclBlock[] =>
    ensure(parsed, folder, () => {
      const paths = folders.get(folder) ?? filesIn(disk, folder, /\.(?:tf|tofu|tf\.json)$/);
      // OpenTofu reads `a.tofu` instead of `a.tf`.
      const all = new Set(paths);
      const read = paths.filter((path) => !all.has(`${path.slice(0, -2)}tofu`));
      return [...read.filter((path) => !OVERRIDE.test(path)), ...read.filter((path) => OVERRIDE.test(path))].flatMap((path) =>
        path.endsWith('.json') ? jsonBlocks(parseJson(disk, path)[0], path) : parseHcl(readText(disk, path), path),
      );
    });
  // An invalid folder is a root, whose error is reported when it is read. The modules below one would be mistaken for roots.
  const validBlocksOf = (folder: string): HclBlock[] => {
    try {
      return blocksOf(folder);
    } catch (error) {
      const hasModules = [...folders.keys()].some((other) => other !== folder && (folder === '.' || other.startsWith(`${folder}/`)));
      if (!(error instanceof ImportError) || hasModules) throw error;
      return [];
    }
  };
  const used = new Set(
    [...folders.keys()].flatMap((folder) =>
      validBlocksOf(folder)
        .filter(({ type }) => type === 'module')
        .map(({ attributes }) => join(folder, dotted(attributes.get('source')))),
    ),
  );
  return { roots: [...folders.keys()].filter((folder) => !used.has(folder)), blocksOf, validBlocksOf };
}

/** The folders that no other one uses as a module, each with the names of its variables. */
export function rootsOf(sources: readonly Source[], disk: Disk): Map<string, Set<string>> {
  const { roots, validBlocksOf } = modulesOf(sources, disk);
  return new Map(
    roots.map((root) => [root, new Set(validBlocksOf(root).flatMap(({ type, labels }) => (type === 'variable' ? labels : [])))]),
  );
}

/** A root module that is in no file. */
interface Generated extends Pick<Configuration, 'root' | 'remedy'> {
  readonly blocks: HclBlock[];
}

/** Evaluates each root module, or a generated one. `variables` has the files that `-var-file` would name. */
export function readHcl(
  sources: readonly Source[],
  variables: readonly string[],
  disk: Disk,
  notes: Notes,
  generated?: Generated,
  onNoValues?: (blocks: readonly HclBlock[], values: Map<string, Expression>) => unknown,
): Resource[][] {
  const found = modulesOf(sources, disk);
  const roots = generated ? [generated.root] : found.roots;
  const blocksOf = (folder: string): HclBlock[] => (folder === generated?.root ? generated.blocks : found.blocksOf(folder));
  const remedy = generated?.remedy ?? 'run `terraform init`, or import `terraform show -json`';
  const budget = new Budget();
  const texts = new Map<string, string | undefined>();
  const textOf = (path: string): string | undefined => ensure(texts, path, () => optionalText(disk, path));
  const modules: Module[] = [];
  const configurations = roots.map((root) => {
    const remoteOutput = (name: string): unknown => {
      const has = (other: string): boolean =>
        other !== root && blocksOf(other).some(({ type, labels }) => type === 'output' && labels[0] === name);
      const index = roots.indexOf(only(roots.filter(has)) ?? '');
      return exported(budget.read(modules[index]?.scope.declared(`output.${name}`)), index);
    };
    const installed = list(fromJson(textOf(join(root, '.terraform/modules/modules.json')) ?? ''), 'Modules');
    // A file of variables in the folder of another root module belongs to that one.
    const named = unique(variables).filter((path) => path.startsWith(`${root}/`) || !roots.some((other) => path.startsWith(`${other}/`)));
    const values = variableValues(root, named, disk);
    const hasFiles = values.size > 0;
    const unset = blocksOf(root).filter((block) => {
      const given = block.type === 'variable' ? givenValue(block, disk.variables) : undefined;
      if (given) values.set(block.labels[0] ?? '', given);
      return !given;
    });
    if (!hasFiles) onNoValues?.(unset, values);
    const inner = blocksOf(root).map(({ type, attributes }) => (type === 'module' ? dotted(attributes.get('source')) : ''));
    const files = new Map(
      unique([root, ...inner.filter((source) => source.startsWith('.')).map((source) => join(root, source))])
        .flatMap((folder) => filesIn(disk, folder, /(?:\.tf|\.tofu|^terraform\.tfvars|\.auto\.tfvars)(?:\.json)?$/))
        .map((path) => [path, textOf(path) ?? '']),
    );
    const workspace = selectEnvironment({ folder: root, blocks: blocksOf(root), files, named }, values, disk.variables, notes);
    const configuration: Configuration = {
      notes,
      budget,
      root,
      workspace,
      given: disk.variables,
      hasUnits: generated !== undefined,
      remoteOutput,
      remedy,
      installed,
      textOf,
      blocksOf,
      members: new Map(),
      pending: [],
    };
    const module: Module = new Module(
      configuration,
      [root],
      '',
      (name) => evaluate(values.get(name), module.scope),
      () => undefined,
    );
    modules.push(module);
    return configuration;
  });
  return withSharedStores(
    configurations.map(({ pending }, index) => {
      modules[index]?.expand();
      const resources: Resource[] = [];
      for (const next of pending) resources.push(...[next() ?? []].flat());
      return resources;
    }),
  );
}

function filesIn(disk: Disk, folder: string, pattern: RegExp): string[] {
  return disk.kind(folder) === 'folder'
    ? disk
        .list(folder)
        .filter(({ name, isFolder }) => !isFolder && pattern.test(name))
        .map(({ name }) => join(folder, name))
    : [];
}

function variableValues(root: string, named: readonly string[], disk: Disk): Map<string, Expression> {
  const files = [/^terraform\.tfvars(?:\.json)?$/, /\.auto\.tfvars(?:\.json)?$/].flatMap((pattern) => filesIn(disk, root, pattern));
  return new Map(
    [...files, ...named].flatMap((path): [string, Expression][] =>
      path.endsWith('.json')
        ? entries(parseJson(disk, path)[0]).map(([name, value]) => [name, literal(value)])
        : parseHcl(`locals { ${readText(disk, path)}\n}`, path).flatMap(({ attributes }) => [...attributes]),
    ),
  );
}

/** A block of an override file replaces single attributes, and all nested blocks of each type that it has. */
function overridden(base: HclBlock | undefined, block: HclBlock): HclBlock {
  if (!base || !OVERRIDE.test(block.place().replace(/:\d+$/, ''))) return block;
  const nameOf = ({ type, labels }: HclBlock): string => (type === 'dynamic' ? (labels[0] ?? '') : type);
  const replaced = new Set([...block.blocks.map(nameOf), ...block.attributes.keys()]);
  return {
    ...base,
    attributes: new Map([...[...base.attributes].filter(([name]) => !replaced.has(name)), ...block.attributes]),
    blocks: [...base.blocks.filter((each) => !replaced.has(nameOf(each))), ...block.blocks],
  };
}

/** An instance of a module. Each value is evaluated when it is first needed. */
class Module {
  readonly scope: Scope;
  private readonly folder: string;
  private readonly blocks = new Map<string, HclBlock>();
  private readonly values = new Map<string, unknown>();

  /** `folders` has the folders from the root to this module. */
  constructor(
    private readonly shared: Configuration,
    private readonly folders: readonly string[],
    private readonly prefix: string,
    private readonly input: (name: string) => unknown,
    private readonly outerRegion: (provider: string) => string | undefined,
  ) {
    this.folder = folders.at(-1) ?? '';
    for (const block of shared.blocksOf(this.folder)) {
      const { type, labels, attributes } = block;
      const alias = type === 'provider' ? dotted(attributes.get('alias')) : '';
      if (type === 'locals') for (const name of attributes.keys()) this.blocks.set(`local.${name}`, block);
      else {
        const address = [type.replace('resource', '').replace('variable', 'var'), ...labels, alias].filter(Boolean).join('.');
        this.blocks.set(address, overridden(this.blocks.get(address), block));
      }
    }
    shared.budget.spend(this.blocks.size);
    this.scope = {
      budget: shared.budget,
      names: { path: { module: this.folder, root: shared.root, cwd: shared.root }, terraform: { workspace: shared.workspace } },
      declared: (address) => this.once(address, () => this.declared(address)),
      member: (instance, key) => (shared.members.has(instance) ? shared.members.get(instance)?.(key) : instance),
      file: (path, variables) => this.file(path, variables),
    };
  }

  private get isUnit(): boolean {
    return this.shared.hasUnits && this.folders.length === 2;
  }

  /** Creates the instances of all resources and modules. */
  expand(): undefined {
    for (const [address, { type }] of this.blocks) if (type === 'resource' || type === 'module') this.scope.declared(address);
  }

  /** A value that depends on itself is unknown. */
  private once(key: string, compute: () => unknown): unknown {
    if (!this.values.has(key)) this.values.set(key, unknownFrom([])).set(key, compute());
    return this.values.get(key);
  }

  private declared(address: string): unknown {
    const block = this.blocks.get(address);
    // Terragrunt can generate the file that declares the variables of a unit.
    if (!block && this.isUnit && address.startsWith('var.')) {
      const input = this.input(address.slice('var.'.length));
      // Only the declaration tells whether a text in JSON is a collection.
      return input === undefined || (typeof input === 'string' && /^\s*[[{]/.test(input)) ? unknownFrom([input]) : input;
    }
    return block ? located(block.place, () => this.valueOf(block, address)) : unknownFrom([]);
  }

  private valueOf(block: HclBlock, address: string): unknown {
    const { type, attributes } = block;
    const name = address.slice(address.indexOf('.') + 1);
    const scope = { ...this.scope, place: block.place };
    const value = (key: string): unknown => evaluate(attributes.get(key), scope);
    if (type === 'locals') return value(name);
    if (type === 'output') return value('value');
    if (type === 'variable') {
      const own = this.isUnit ? givenValue(block, this.shared.given) : undefined;
      const input = own ? evaluate(own, scope) : this.input(name);
      if (value('sensitive') === true) this.shared.given?.hide(input);
      const given = input === undefined || (input === null && value('nullable') === false) ? value('default') : input;
      if (given === undefined) return unsetVariable(`${block.place()}: the variable ${name} has no value; set it with --var`);
      if (attributes.get('type')?.is === 'call') scope.budget.read(given);
      return converted(given, attributes.get('type'), (fallback) => evaluate(fallback, scope));
    }
    const instance = (index: string, names: Fields): string => this.instance(block, this.prefix + address + index, withNames(scope, names));
    const ask = (unknown: unknown, assumed: number): void => {
      if (type === 'data' || (type === 'resource' && SUPPORTING.test(block.labels[0] ?? ''))) return;
      const [cause] = unsetMessages(unknown);
      const effect = type === 'resource' && isBystander(block.labels[0] ?? '') ? 'minor' : undefined;
      this.shared.notes.questions.add(
        'component',
        `${block.place()}: how many of ${address} are there? ${assumed === 1 ? 'One is' : `${assumed} are`} assumed; import a plan for the number.`,
        [block.place()],
        effect,
      );
      if (cause !== undefined) this.shared.notes.questions.add('component', `${cause} and import again.`, [block.place()], effect);
    };
    if (attributes.has('count')) {
      const written = value('count');
      const count = number(written);
      const length = count ?? 1;
      if (length > LIMITS.instances[0]) throw new LimitError('instances', `${block.place()}: ${this.prefix}${address}`);
      if (count === undefined) ask(written, length);
      return Array.from({ length }, (_, index) => instance(`[${index}]`, { count: { index } }));
    }
    if (!attributes.has('for_each')) return instance('', {});
    const collection = value('for_each');
    const items = itemsOf(collection);
    const instances = Object.fromEntries(
      items.map(([index, item], position) => {
        const key = text(typeof index === 'number' ? item : index);
        return [key, instance(isUnknown(key) ? `[${position}]` : `["${key}"]`, { each: { key, value: item } })];
      }),
    );
    if (!isUnknown(collection) && !isIncomplete(collection)) return instances;
    ask(Object.keys(instances), items.length);
    return markIncomplete(instances);
  }

  private instance(block: HclBlock, address: string, scope: Scope): string {
    const { members, pending, budget } = this.shared;
    budget.addResource();
    budget.read(address);
    const own = reference(address);
    const attribute = (key: string): unknown => this.once(`${address} ${key}`, () => evaluate(block.attributes.get(key), scope));
    const regionOf = (provider: string): string | undefined => {
      const map = block.attributes.get('providers');
      const passed = map?.is === 'call' ? map.args.map(dotted) : [];
      const name = passed.find((_, index) => index % 2 === 1 && passed[index - 1] === provider) ?? provider;
      return text(evaluate(this.blocks.get(`provider.${name}`)?.attributes.get('region'), this.scope)) || this.outerRegion(name);
    };
    const folder = block.type === 'module' ? this.moduleFolder(block, address) : undefined;
    if (folder !== undefined) {
      const module = new Module(this.shared, [...this.folders, folder], `${address}.`, attribute, regionOf);
      members.set(own, (key) => module.scope.declared(`output.${key}`));
      pending.push(module.expand.bind(module));
      return own;
    }
    const deployed = (key: string): string => referenceTo(address, block.labels[0] ?? '', key);
    if (block.type !== 'module') members.set(own, (key) => (IDENTITY.test(key) ? deployed(key) : (attribute(key) ?? deployed(key))));
    if (block.labels[0] === 'terraform_remote_state')
      members.set(own, (key) => (key === 'outputs' ? own : (this.shared.remoteOutput(key) ?? own)));
    if (block.type === 'resource' && FOREIGN_WORKLOAD.test(block.labels[0] ?? ''))
      this.shared.notes.gaps.set(block.place(), `the resource ${block.labels[0] ?? ''}`);
    const resource = (): Resource => {
      const inputs = budget.read(evaluateBody(block, scope));
      const stated =
        block.type === 'module' ? this.moduleType(block, inputs) : `${block.type === 'data' ? 'data.' : ''}${block.labels[0] ?? ''}`;
      const guess = stated === 'module' ? guessedResource(inputs, (name) => this.blocks.has(`provider.${name}`)) : undefined;
      const { type, values } = guess ?? { type: stated, values: inputs };
      const provider = dotted(block.attributes.get('provider')) || (type.startsWith('google_') ? 'google' : 'aws');
      const region = regionOf(provider) ?? regionOf(provider.replace(/-beta$/, ''));
      return { ...newResource(address, type, nameOfAddress(address), values, region), place: block.place, isGuessed: type !== stated };
    };
    pending.push(() => located(block.place, resource));
    return own;
  }

  /** The folder of a local module, or of one that `terraform init` has installed. */
  private moduleFolder(block: HclBlock, address: string): string | undefined {
    const { root, blocksOf } = this.shared;
    const source = dotted(block.attributes.get('source'));
    const key = address.replace(/\[[^\]]*\]|\bmodule\./g, '');
    const installed = this.shared.installed.find((each) => text(each, 'Key') === key);
    if (!source.startsWith('.') && installed === undefined) return undefined;
    const folder = source.startsWith('.') ? join(this.folder, source) : join(root, text(installed, 'Dir'));
    if (this.folders.includes(folder)) throw new ImportError(`${block.place()}: the module contains itself; correct its source`);
    return blocksOf(folder).length > 0 ? folder : undefined;
  }

  private moduleType(block: HclBlock, inputs: Fields): string {
    const source = text(inputs, 'source')
      .replace(/\/aws$|(?:\.git)?\?.*|\.git$/, '')
      .replace(/terraform-aws-(?!modules)/, '');
    const aws = inputs.container_definitions ? 'ecs_service' : MODULE_TYPES.find(([pattern]) => pattern.test(source))?.[1];
    const type = cloudModuleType(text(inputs, 'source')) ?? (aws && `aws_${aws}`) ?? typeOfInputs(inputs, source);
    if ([inputs.create, inputs.enabled, inputs.create_service].includes(false)) return 'module';
    const effect = type === undefined ? '' : ', so only its inputs are read';
    leaveOut(this.shared.notes, `the module ${block.labels[0] ?? ''} is not on the disk${effect}`, this.shared.remedy, block.place());
    const hasInputs = Object.keys(inputs).some((key) => key !== 'source' && key !== 'version');
    if (type === undefined && hasInputs && !SUPPORTING.test(source.replace(/^.*\/(?!(?:azurerm|google|null)$)/, '')))
      this.shared.notes.gaps.set(block.place(), source.startsWith('.') ? 'a missing module' : 'a remote module');
    return type ?? 'module';
  }

  private file(path: string, variables: unknown): unknown {
    const { textOf, root, budget } = this.shared;
    // Looking for a file takes as long as many expressions.
    budget.spend(50);
    const content = textOf(join(root, budget.read(path))) ?? textOf(join('.', path));
    // An archive or a script that is too long for a value has no part in the design.
    if (content === undefined || content.length > LIMITS.characters[0])
      return unknownFrom([budget.read(variables), unevaluated(`${this.folder}: a file that an expression reads is missing or too long`)]);
    if (variables === undefined) return content;
    budget.spend(content.length / 8);
    return evaluate(parseTemplate(content, path), {
      ...this.scope,
      names: Object.fromEntries(entries(variables)),
      file: () => unknownFrom([]),
    });
  }
}
