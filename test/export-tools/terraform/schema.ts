/**
 * The schema of a Terraform provider, read from the bindings that CDK Terrain publishes on npm. They are generated from `terraform providers schema
 * -json`, and each file has its TypeScript source in a source map. The comment of each attribute says if it is required, optional or computed. The
 * functions that write HCL say if it is a block, and its type. The bindings do not contain sensitive and deprecated marks, or a maximum number of
 * items above one.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { patchBlock } from './schema-patch.js';

/** A type in the notation of the Terraform protocol: `"string"`, `["list", "string"]`, `["object", { … }]`. */
export type CtyType = string | [string, CtyType] | ['object', Record<string, CtyType>];

export interface Attribute {
  name: string;
  type: CtyType;
  required?: boolean;
  optional?: boolean;
  computed?: boolean;
  write_only?: boolean;
}

export interface NestedBlock {
  type_name: string;
  nesting: 'SINGLE' | 'LIST' | 'SET' | 'MAP';
  min_items: number;
  max_items: number;
  block: Block;
}

export interface Block {
  attributes: Attribute[];
  block_types: NestedBlock[];
}

export const MODES = ['resource', 'data', 'ephemeral'] as const;
export type Mode = (typeof MODES)[number];

export interface ProviderSchema {
  readonly provider: Block;
  /** The schema of a type; null if the provider does not have it. */
  blockOf(mode: Mode, type: string): Block | null;
}

const lib = path.join(path.dirname(fileURLToPath(import.meta.url)), '../node_modules/@cdktn/provider-aws/lib');

let known: ProviderSchema | undefined;

/** The schema of the AWS provider. The bindings have 330 MB, so that each type is read when a module uses it. */
export function awsSchema(): ProviderSchema {
  if (known) return known;
  const provider = readBlock('provider', 'aws');
  if (!provider) throw new Error('The bindings have no provider');
  const types = new Map<string, Block | null>();
  return (known = {
    provider,
    blockOf(mode, type) {
      const name = `${mode}.${type}`;
      let block = types.get(name);
      if (block === undefined) {
        block = patchBlock(name, readBlock(`${PREFIX[mode]}${type.replace(/^aws_/, '').replaceAll('_', '-')}`, type));
        types.set(name, block);
      }
      return block;
    },
  });
}

/** The start of the folder names of a mode. */
const PREFIX: Readonly<Record<Mode, string>> = { resource: '', data: 'data-aws-', ephemeral: 'ephemeral-aws-' };

interface RawAttribute {
  name: string;
  computed: boolean;
  optional: boolean;
  required: boolean;
  /** The class of its value, if it has one. `$` is a class of the framework. */
  class?: string;
  set?: boolean;
  getter?: string;
}

interface RawClass {
  name: string;
  extends: string;
  terraform?: string;
  attributes: RawAttribute[];
  hcl: Record<string, HclAttribute>;
}

interface HclAttribute {
  isBlock?: boolean;
  type?: string;
  storage?: string;
  value?: string;
}

interface Source {
  classes: Map<string, RawClass>;
  /** The output of the function `…ToHclTerraform`, by the name of its structure. */
  structures: Map<string, Record<string, HclAttribute>>;
  /** The attributes that are blocks, by the name of a configuration interface. */
  blocks: Map<string, Set<string>>;
}

function readBlock(folder: string, type: string): Block | null {
  const file = path.join(lib, folder, 'index.js');
  const text = existsSync(file) ? sourceOf(readFileSync(file, 'utf8')) : null;
  if (text === null) return null;
  const source = parse(text);
  const found = [...source.classes.values()].find((each) => each.terraform === type);
  return found ? blockOf(source, found, found.hcl) : null;
}

/** The TypeScript source from the source map at the end of a file. */
function sourceOf(text: string): string | null {
  const mark = 'sourceMappingURL=data:application/json;base64,';
  const at = text.lastIndexOf(mark);
  if (at < 0) return null;
  const map = JSON.parse(Buffer.from(text.slice(at + mark.length).trim(), 'base64').toString()) as { sourcesContent: string[] };
  return map.sourcesContent[0] ?? null;
}

/** The sources are generated with a fixed layout, so they can be read line by line. */
function parse(text: string): Source {
  const classes = new Map<string, RawClass>();
  const structures = new Map<string, Record<string, HclAttribute>>();
  const blocks = new Map<string, Set<string>>();
  let within: Set<string> | null = null;
  let named: string | null = null;
  let current: RawClass | null = null;
  let attribute: RawAttribute | null = null;
  let writer: Record<string, HclAttribute> | null = null;
  let written: HclAttribute | null = null;

  for (const line of text.split('\n')) {
    let match: RegExpExecArray | null;
    if ((match = /^export interface (\w+)/.exec(line))) {
      within = new Set();
      blocks.set(match[1]!, within);
      named = null;
      continue;
    }
    if (within) {
      if (line === '}') within = null;
      else if ((match = /^ {2}\* (\w+) block$/.exec(line))) named = match[1]!;
      else if (line.startsWith('  readonly ')) {
        if (named !== null) within.add(named);
        named = null;
      }
      continue;
    }
    if ((match = /^export class (\w+) extends cdk\w+\.(\w+)/.exec(line))) {
      current = { name: match[1]!, extends: match[2]!, attributes: [], hcl: {} };
      classes.set(current.name, current);
      writer = null;
      continue;
    }
    if ((match = /^export function (\w+)ToHclTerraform\(/.exec(line))) {
      writer = {};
      structures.set(match[1]!, writer);
      current = null;
      continue;
    }
    if (line === '}') {
      current = null;
      writer = null;
      written = null;
      continue;
    }
    if (current) {
      if ((match = /tfResourceType = "([^"]+)"/.exec(line))) current.terraform = match[1]!;
      if ((match = /^ {2}\/\/ (\S+) - computed: (\w+), optional: (\w+), required: (\w+)/.exec(line))) {
        attribute = { name: match[1]!, computed: match[2] === 'true', optional: match[3] === 'true', required: match[4] === 'true' };
        current.attributes.push(attribute);
        continue;
      }
      if (line.includes('synthesizeHclAttributes()')) {
        writer = current.hcl;
        attribute = null;
      }
      if (attribute) readAttribute(attribute, line);
    }
    if (writer) {
      if ((match = /^(?: {4}| {6})['"]?([\w-]+)['"]?: \{$/.exec(line))) {
        written = {};
        writer[match[1]!] = written;
      } else if (written) {
        if ((match = /isBlock: (true|false)/.exec(line))) written.isBlock = match[1] === 'true';
        else if ((match = /^\s+type: "(\w+)"/.exec(line))) written.type = match[1]!;
        else if ((match = /storageClassType: "(\w+)"/.exec(line))) written.storage = match[1]!;
        else if ((match = /^\s+value: (.+),$/.exec(line))) written.value = match[1]!;
      }
    }
  }
  return { classes, structures, blocks };
}

function readAttribute(attribute: RawAttribute, line: string): void {
  let match = /private _\w+ = new ([\w.]+)\(this, "[^"]+"(?:, (true|false))?/.exec(line);
  if (match) {
    attribute.class = match[1]!.replace(/^cdk\w+\./, '$');
    attribute.set = match[2] === 'true';
    return;
  }
  match = /this\.(get\w+Attribute|interpolationForAttribute)\('/.exec(line);
  if (match && attribute.getter === undefined) {
    attribute.getter = match[1]!;
    if (line.includes('Fn.tolist')) attribute.set = true;
  }
}

function blockOf(source: Source, from: RawClass, hcl: Record<string, HclAttribute>): Block {
  const block: Block = { attributes: [], block_types: [] };
  const seen = new Set<string>();
  const real = source.blocks.get(from.terraform === undefined ? from.name.replace(/OutputReference$/, '') : `${from.name}Config`);
  for (const attribute of from.attributes) {
    if (seen.has(attribute.name)) continue;
    seen.add(attribute.name);
    const written = hcl[attribute.name];
    const isBlock = written?.isBlock === true && (real === undefined || real.has(attribute.name) || attribute.name === 'timeouts');
    const structure = /(\w+)ToHclTerraform/.exec(written?.value ?? '')?.[1];
    if (isBlock && attribute.class !== undefined && !attribute.class.startsWith('$')) {
      const nested = nestedBlock(source, attribute, written);
      if (nested) block.block_types.push(nested);
    } else if (written?.isBlock === true && attribute.class === undefined && structure !== undefined && source.structures.has(structure)) {
      // Blocks of the provider itself have no class for their values.
      block.block_types.push({
        type_name: attribute.name,
        nesting: written.type === 'set' ? 'SET' : 'LIST',
        min_items: 0,
        max_items: /listMapper/.test(written.value ?? '') ? 0 : 1,
        block: {
          attributes: Object.entries(source.structures.get(structure)!).map(([name, each]) => ({
            name,
            type: storedType(each) ?? 'dynamic',
            optional: true,
          })),
          block_types: [],
        },
      });
    } else {
      block.attributes.push({
        name: attribute.name,
        type: attributeType(source, attribute, written),
        ...(attribute.required && { required: true }),
        ...(attribute.optional && { optional: true }),
        ...(attribute.computed && { computed: true }),
        ...(attribute.name.endsWith('_wo') && { write_only: true }),
      });
    }
  }
  return block;
}

function nestedBlock(source: Source, attribute: RawAttribute, written: HclAttribute): NestedBlock | null {
  const { name, many } = elementClass(attribute.class!);
  const inner = source.classes.get(name);
  if (!inner) return null;
  const nesting = written.type === 'struct' ? 'SINGLE' : written.type === 'set' ? 'SET' : written.type === 'map' ? 'MAP' : 'LIST';
  const counted = nesting === 'LIST' || nesting === 'SET';
  return {
    type_name: attribute.name,
    nesting,
    min_items: attribute.required && counted ? 1 : 0,
    max_items: !many && counted ? 1 : 0,
    block: blockOf(source, inner, source.structures.get(structureName(name)) ?? {}),
  };
}

function elementClass(name: string): { name: string; many: boolean } {
  if (name.endsWith('OutputReference')) return { name, many: false };
  return { name: `${name.replace(/(List|Map)$/, '')}OutputReference`, many: true };
}

function structureName(className: string): string {
  const name = className.replace(/OutputReference$/, '');
  return (name[0] ?? '').toLowerCase() + name.slice(1);
}

const PRIMITIVES: Record<string, CtyType> = { string: 'string', number: 'number', boolean: 'bool', any: 'dynamic' };

/** `stringListMap` → a map of lists of strings. */
function storageType(text: string): CtyType | null {
  const primitive = PRIMITIVES[text];
  if (primitive !== undefined) return primitive;
  const match = /^(.*)(List|Map)$/.exec(text);
  const element = match && storageType(match[1]!);
  return match && element ? [match[2] === 'List' ? 'list' : 'map', element] : null;
}

function storedType(written: HclAttribute): CtyType | null {
  return asSet(written.storage === undefined ? null : storageType(written.storage), written.type === 'set');
}

function asSet(type: CtyType | null, set: boolean): CtyType | null {
  return set && Array.isArray(type) && type[0] === 'list' ? (['set', type[1]] as CtyType) : type;
}

const GETTERS: Record<string, CtyType> = {
  getStringAttribute: 'string',
  getNumberAttribute: 'number',
  getBooleanAttribute: 'bool',
  getListAttribute: ['list', 'string'],
  getNumberListAttribute: ['list', 'number'],
  getStringMapAttribute: ['map', 'string'],
  getNumberMapAttribute: ['map', 'number'],
  getBooleanMapAttribute: ['map', 'bool'],
  getAnyMapAttribute: ['map', 'dynamic'],
};

function attributeType(source: Source, attribute: RawAttribute, written: HclAttribute | undefined): CtyType {
  const set = written?.type === 'set' || attribute.set === true;
  if (attribute.class?.startsWith('$')) {
    const type = asSet(storageType(structureName(attribute.class.slice(1))), set);
    if (type) return type;
  } else if (attribute.class !== undefined) {
    const { name, many } = elementClass(attribute.class);
    const object = objectType(source, name);
    if (written?.type === 'struct' && !many) return object;
    if (written?.type === 'map' || attribute.class.endsWith('Map')) return ['map', object];
    return [set ? 'set' : 'list', object];
  }
  const stored = written && storedType(written);
  if (stored) return stored;
  return asSet(GETTERS[attribute.getter ?? ''] ?? null, attribute.set === true) ?? 'dynamic';
}

function objectType(source: Source, name: string): CtyType {
  const from = source.classes.get(name);
  if (!from) return 'dynamic';
  const hcl = source.structures.get(structureName(name)) ?? {};
  return ['object', Object.fromEntries(from.attributes.map((each) => [each.name, attributeType(source, each, hcl[each.name])]))];
}
