/** Evaluates a Terraform module and the modules that it calls, with the evaluator of the import. */
import { posix } from 'node:path';
import { memoise } from '../../../../src/base/index.js';
import type { ExportFile } from '../../../../src/features/export/index.js';
import { isUnknown, reference } from '../../../../src/features/import/aws/references.js';
import { evaluate, itemsOf, withNames, type Scope } from '../../../../src/features/import/terraform/evaluate.js';
import { parseHclBody } from '../../../../src/features/import/terraform/hcl-parser.js';
import type { HclBlock } from '../../../../src/features/import/terraform/hcl-syntax.js';
import { converted } from '../../../../src/features/import/terraform/values.js';
import { Budget } from '../../../../src/features/import/limits.js';

/** One instance of a block with `count` or `for_each`, or a block without them. */
export interface Instance {
  readonly address: string;
  readonly key: unknown;
  readonly block: HclBlock;
  readonly scope: Scope;
}

/** Returns the value that a caller gives a variable, or undefined for its default. */
export type Inputs = (variable: HclBlock, scope: Scope) => unknown;

/** Returns an attribute of a resource, of a data source or of an ephemeral resource. */
type Attributes = (instance: Instance, name: string) => unknown;

/** The attributes before an apply: an argument has its value, and any other attribute is a reference. */
export function plannedAttribute({ address, block, scope }: Instance, name: string): unknown {
  const written = block.type === 'ephemeral' ? undefined : evaluate(block.attributes.get(name), scope);
  return written ?? attributeOf(reference(address), name);
}

export const parsed = memoise(
  ({ text }: ExportFile) => text,
  ({ path, text }) => parseHclBody(text, path),
  300,
);

/** The arguments of a `module` block that are not inputs. */
export const CALL_SETTINGS = ['source', 'version', 'count', 'for_each', 'providers', 'depends_on'];

export class ModuleInstance {
  private readonly scope: Scope;
  private readonly blocks = new Map<string, HclBlock>();
  private readonly values = new Map<string, unknown>();
  private readonly called = new Map<string, ModuleInstance>();

  constructor(
    private readonly files: readonly ExportFile[],
    private readonly inputs: Inputs,
    private readonly attributes: Attributes,
    private readonly folder = '.',
    private readonly prefix = '',
    /** The attributes of all resources and the outputs of all modules, by the reference to them. */
    private readonly members = new Map<string, (name: string) => unknown>(),
  ) {
    const own = files.filter(({ path }) => path.endsWith('.tf') && !path.startsWith('moved') && posix.dirname(path) === folder);
    if (own.length === 0) throw new Error(`the export has no Terraform files in ${folder}`);
    for (const block of own.flatMap((file) => parsed(file).blocks))
      for (const address of addressesOf(block)) {
        if (this.blocks.has(address)) throw new Error(`${prefix}${address} is declared twice`);
        this.blocks.set(address, block);
      }
    this.scope = {
      names: {},
      budget: new Budget(),
      file: (path) => files.find((each) => each.path === posix.normalize(path))?.text ?? reference(path),
      declared: (address) => this.declared(address),
      member: (of, name) => (members.get(of) ?? ((): string => attributeOf(of, name)))(name),
    };
  }

  /** The resources of this module and of those below it. */
  resources(): Instance[] {
    return [...this.blocks].flatMap(([address, block]) => {
      if (block.type === 'resource') return this.instances(address, block);
      return block.type === 'module' ? this.instances(address, block).flatMap((call) => this.moduleOf(call).resources()) : [];
    });
  }

  /** Throws unless the module declares a variable for each name. */
  checkInputs(names: readonly string[]): void {
    const unknown = names.find((name) => !this.blocks.has(`var.${name}`));
    if (unknown !== undefined) throw new Error(`${this.prefix.slice(0, -1) || 'the root'} has no input ${unknown}`);
  }

  output(name: string): unknown {
    return evaluate(this.blocks.get(`output.${name}`)?.attributes.get('value'), this.scope);
  }

  private declared(address: string): unknown {
    if (!this.values.has(address)) this.values.set(address, this.valueOf(address));
    return this.values.get(address);
  }

  private valueOf(address: string): unknown {
    if (address === 'path.module') return this.folder;
    // The evaluator knows no ephemeral resources, and asks for their type alone.
    if (/^ephemeral\.\w+$/.test(address)) {
      const mark = reference(this.prefix + address);
      this.members.set(mark, (name) => this.declared(`${address}.${name}`));
      return mark;
    }
    const block = this.blocks.get(address);
    if (!block) throw new Error(`${this.prefix}${address} is not declared`);
    const scope = { ...this.scope, place: block.place };
    if (block.type === 'locals') return evaluate(block.attributes.get(address.slice('local.'.length)), scope);
    if (block.type === 'variable') {
      const given = this.inputs(block, scope);
      const value = given === undefined ? evaluate(block.attributes.get('default'), scope) : given;
      if (value === undefined) throw new Error(`${this.prefix}${address} has no value`);
      return converted(value, block.attributes.get('type'), (fallback) => evaluate(fallback, scope));
    }
    const references = this.instances(address, block).map((each) => [String(each.key), this.referenceTo(each)] as const);
    if (block.attributes.has('for_each')) return Object.fromEntries(references);
    return block.attributes.has('count') ? references.map(([, each]) => each) : references[0]![1];
  }

  private referenceTo(instance: Instance): string {
    const { address, block } = instance;
    const mark = reference(address);
    this.members.set(mark, (name) => (block.type === 'module' ? this.moduleOf(instance).output(name) : this.attributes(instance, name)));
    return mark;
  }

  private instances(own: string, block: HclBlock): Instance[] {
    const address = this.prefix + own;
    const scope = { ...this.scope, place: block.place };
    const repeated = evaluate(block.attributes.get('count') ?? block.attributes.get('for_each'), scope);
    if (repeated === undefined) return [{ address, key: null, block, scope }];
    if (isUnknown(repeated)) throw new Error(`the instances of ${address} depend on ${JSON.stringify(repeated)}`);
    return itemsOf(typeof repeated === 'number' ? Array.from({ length: repeated }) : repeated).map(([key, value]) => {
      const names = typeof repeated === 'number' ? { count: { index: key } } : { each: { key, value } };
      return { address: `${address}[${JSON.stringify(key).replace(/[⟦⟧]/g, '')}]`, key, block, scope: withNames(scope, names) };
    });
  }

  private moduleOf({ address, block: { attributes }, scope }: Instance): ModuleInstance {
    const known = this.called.get(address);
    if (known) return known;
    const folder = posix.join(this.folder, String(evaluate(attributes.get('source'), scope)));
    const inputs: Inputs = ({ labels }) => evaluate(attributes.get(labels[0]!), scope);
    const module = new ModuleInstance(this.files, inputs, this.attributes, folder, `${address}.`, this.members);
    module.checkInputs([...attributes.keys()].filter((name) => !CALL_SETTINGS.includes(name)));
    this.called.set(address, module);
    return module;
  }
}

function addressesOf({ type, labels, attributes }: HclBlock): string[] {
  if (type === 'locals') return [...attributes.keys()].map((name) => `local.${name}`);
  if (labels.length === 0 || type === 'provider') return [];
  if (type === 'resource') return [labels.join('.')];
  return [[type === 'variable' ? 'var' : type, ...labels].join('.')];
}

/** An attribute that only AWS knows. */
function attributeOf(mark: string, name: string): string {
  return mark.replace(/⟧$/, /^\d+$/.test(name) ? `[${name}]⟧` : `.${name}⟧`);
}
