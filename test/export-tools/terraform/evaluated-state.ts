/**
 * The state after an apply, computed in this process with the schema and the generated values of the provider. It checks no validations of
 * variables, and no rules of Terraform's graph. exports.test.ts compares it with the state of Terraform.
 */
import { memoise } from '../../../src/base/index.js';
import type { ExportFile } from '../../../src/features/export/output/files.js';
import { isUnknown } from '../../../src/features/import/aws/references.js';
import { evaluate, itemsOf, withNames, type Scope } from '../../../src/features/import/terraform/evaluate.js';
import { dotted, type Body, type Expression } from '../../../src/features/import/terraform/hcl-syntax.js';
import { sortedEntries } from '../../../src/features/import/terraform/values.js';
import { ModuleInstance, parsed, type Inputs, type Instance } from '../../features/export/built/module-instance.js';
import { sorted } from '../facts.js';
import type { Resource } from './facts.js';
import { observed, wholeValues } from './provider.js';
import { awsSchema, type Block, type CtyType, type Mode } from './schema.js';
import { blank, type Values } from './values.js';

export interface EvaluatedState {
  readonly resources: readonly Resource[];
  output(name: string): unknown;
}

/** Equal arguments give equal data, so that two states can be compared. */
const dataOf = memoise((_: Block, type: string, configured: Values) => JSON.stringify([type, configured]), observed, Infinity);

/** A resource keeps the computed attributes that `earlier` has for its address. Throws for a value of an undeclared variable. */
export function evaluatedState(files: readonly ExportFile[], earlier: ReadonlyMap<string, Values> = new Map()): EvaluatedState {
  const resourceOf = memoise(
    ({ address }: Instance) => address,
    (instance) => applied(instance, earlier.get(instance.address) ?? {}),
    Infinity,
  );
  // That file only rejects values, as `checkInputs` does.
  const used = files.filter(({ path }) => path !== 'unexposed.tf');
  const root = new ModuleInstance(used.map(withoutFormatG), inputsIn(files), (instance, name) => resourceOf(instance).values[name]);
  root.checkInputs(files.filter(hasValues).flatMap(namesIn));
  const resources = root.resources().map((instance) => resourceOf(instance));
  return { resources: resources.sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1)), output: (name) => root.output(name) };
}

/** The evaluator of the import lacks the format `%g`. A module rounds a large number with it, which arithmetic does too. */
function withoutFormatG({ path, text }: ExportFile): ExportFile {
  const unit = 'pow(10, length(tostring(floor($2))) - $1)';
  return { path, text: text.replace(/tonumber\(format\("%\.(\d+)g", (.+)\)\)$/gm, `floor(($2) / ${unit} + 0.5) * ${unit}`) };
}

/** The values of a body. `count` and `lifecycle` belong to Terraform at the top, and to the provider in a nested block. */
function valuesOf({ attributes, blocks }: Body, scope: Scope, skipped: readonly string[] = []): Values {
  const values: Values = {};
  for (const [name, written] of attributes) if (!skipped.includes(name)) values[name] = argumentOf(written, scope);
  for (const block of blocks.filter(({ type }) => !skipped.includes(type))) {
    const name = block.labels[0] ?? block.type;
    const iterator = dotted(block.attributes.get('iterator')) || name;
    const contentFor = ([key, value]: [unknown, unknown]): Values =>
      valuesOf(block.blocks[0]!, withNames(scope, { [iterator]: { key, value } }));
    const bodies =
      block.type === 'dynamic' ? itemsOf(evaluate(block.attributes.get('for_each'), scope)).map(contentFor) : [valuesOf(block, scope)];
    values[name] = [values[name] ?? [], bodies].flat();
  }
  return values;
}

/** A state lists the resources of a module before those of the modules that it calls. */
function orderOf({ address, type }: Resource): string {
  return address.replace(new RegExp(`(?:^|\\.)${type}\\.`), ` ${type} `);
}

const hasValues = ({ path }: ExportFile): boolean => /^[^/]+\.tfvars(?:\.json)?$/.test(path);

function namesIn(file: ExportFile): string[] {
  return file.path.endsWith('.json') ? Object.keys(JSON.parse(file.text) as Values) : [...parsed(file).attributes.keys()];
}

function inputsIn(files: readonly ExportFile[]): Inputs {
  const given = files.filter(hasValues);
  // Each `.auto.tfvars` file overrides terraform.tfvars.
  given.sort((a, b) => Number(a.path === 'terraform.tfvars') - Number(b.path === 'terraform.tfvars'));
  return ({ labels: [name = ''] }, scope) =>
    given
      .map((file) =>
        file.path.endsWith('.json') ? (JSON.parse(file.text) as Values)[name] : evaluate(parsed(file).attributes.get(name), scope),
      )
      .find((value) => value !== undefined);
}

function applied(instance: Instance, earlier: Values): Resource {
  const { address, key, block, scope } = instance;
  const [type = '', name = ''] = block.labels;
  const written = valuesOf(block, scope, ['count', 'for_each', 'provider', 'depends_on', 'lifecycle']);
  if (type === 'terraform_data') return { address, type, name, values: { ...written, output: written.input } as Values } as Resource;
  const schema = awsSchema().blockOf(block.type as Mode, type);
  if (!schema) throw new Error(`the provider has no ${type}`);
  const configured = { ...blank(schema), ...conformed(schema, written, address) };
  const values =
    block.type === 'resource'
      ? wholeValues(awsSchema(), type, withComputed(schema, configured, earlier))
      : dataOf(schema, type, configured);
  return { address, type, name, ...(key !== null && { index: String(key as string) }), values, configured } as Resource;
}

function withComputed(schema: Block, configured: Values, earlier: Values): Values {
  const values = { ...configured };
  for (const { name, computed } of schema.attributes) if (computed && name in earlier) values[name] ??= earlier[name];
  for (const { type_name: name, block } of schema.block_types) {
    const [own, before] = [values[name], earlier[name]];
    if (Array.isArray(own) && Array.isArray(before))
      values[name] = own.map((each, index) => withComputed(block, each, before[index] ?? {}));
  }
  return values;
}

/** The evaluator of the import lacks `cidrsubnet`, the clock and digests. Times and digests stand in names, and get fixed digits. */
function argumentOf(written: Expression, scope: Scope): unknown {
  if (written.is === 'call' && written.name === 'cidrsubnet')
    return subnetOf(...(written.args.map((each) => evaluate(each, scope)) as [string, number, number]));
  const value = evaluate(written, scope);
  if (typeof value === 'string' && /^⟦[^⟧]*`filebase64sha256`[^⟧]*⟧$/.test(value)) return `${'A'.repeat(43)}=`;
  return typeof value === 'string' ? value.replace(/(?:⟦[^⟧]*`(?:timestamp|formatdate|sha256)`[^⟧]*⟧)+/g, '20250101000000') : value;
}

function subnetOf(cidr: string, bits: number, index: number): string {
  const [address = '', length] = cidr.split('/');
  const prefix = Number(length) + bits;
  const start = address.split('.').reduce((sum, octet) => sum * 256 + Number(octet), 0) + index * 2 ** (32 - prefix);
  return `${[24, 16, 8, 0].map((shift) => (start >>> shift) & 255).join('.')}/${prefix}`;
}

/** Converts arguments to the types of their schema. Throws for an argument that the schema lacks, and for a value that stays unknown. */
function conformed(schema: Block, values: Values, where: string): Values {
  const valueOf = (name: string, value: unknown): unknown => {
    const attribute = schema.attributes.find((each) => each.name === name);
    if (attribute) return ofType(attribute.type, value, `${where}.${name}`);
    const nested = schema.block_types.find((each) => each.type_name === name);
    if (!nested) throw new Error(`${where} has no ${name}`);
    const blocks = (value as Values[]).map((each) => conformed(nested.block, each, `${where}.${name}`));
    if (blocks.length === 0) return null;
    if (nested.nesting === 'SINGLE') return blocks[0];
    return nested.nesting === 'SET' ? sorted(blocks) : blocks;
  };
  const entries = Object.keys(values)
    .sort()
    .map((name) => [name, valueOf(name, values[name])] as const);
  return Object.fromEntries(entries.filter(([, value]) => value !== null));
}

function ofType(type: CtyType, value: unknown, where: string): unknown {
  if (value === null) return null;
  if (isUnknown(value)) throw new Error(`${where} is not known: ${value as string}`);
  if (type === 'string') return String(value as string);
  if (type === 'number') return Number(value);
  if (!Array.isArray(type)) return value;
  const [kind, element] = type;
  if (Array.isArray(value)) {
    const items = value.map((each) => ofType(element as CtyType, each, where));
    return kind === 'set' && element === 'string' ? [...new Set(items as string[])].sort() : items;
  }
  const typeOf = (key: string): CtyType => (kind === 'object' ? (element as Record<string, CtyType>)[key]! : (element as CtyType));
  return Object.fromEntries(sortedEntries(value).map(([key, each]) => [key, ofType(typeOf(key), each, where)]));
}
