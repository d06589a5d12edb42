import type { ExportFile } from '../../../output/files.js';
import { block, comment, object, ref, type Block, type Body, type Item } from '../syntax/hcl.js';
import { printFile } from '../syntax/print.js';
import { withReferences } from '../references.js';
import { terraformFile } from '../root.js';
import { argumentOf, commonItems, SELF } from './common-block.js';
import { Inputs, textOf } from './inputs.js';
import type { Member, ModuleKind } from './kinds.js';

/** A component whose resources come from a module. */
export interface Caller {
  readonly key: string;
  /** The label of its `module` block. */
  readonly label: string;
  /** Its resources as the printers return them, in the order of the members. */
  readonly blocks: readonly Block[];
}

/** The address of a resource at a place. A place is the label of a component in the root, `api`, or its call of a module, `module.api`. */
export function addressAt(place: string, { type, suffix, label }: Member): string {
  return place.startsWith('module.') ? `${place}.${type}.${label}` : `${type}.${place}${suffix}`;
}

/** The module of some callers. */
export class LocalModule {
  private readonly inputs: Inputs;
  private readonly resources: readonly Item[];
  private readonly outputs = new Map<string, Body>();

  constructor(
    readonly kind: ModuleKind,
    readonly callers: readonly Caller[],
  ) {
    this.inputs = new Inputs(kind);
    const resources = kind.members.flatMap(({ name, type, label }, index) => {
      const blocks = callers.flatMap(({ key, blocks: own }) => own.slice(index, index + 1).map((each) => this.neutral(each, key)));
      return top('resource', [type, label], commonItems(blocks, [name], this.inputs));
    });
    this.resources = this.resolved(resources, ({ type, label }) => `${type}.${label}`);
  }

  /** The `module` block of a caller. Its references are still those of the flat layout. */
  callOf(caller: Caller): Item[] {
    const index = this.callers.indexOf(caller);
    const provider = caller.blocks.map((each) => argumentOf(each, 'provider')).find(Boolean);
    const given = this.inputs.all.map(({ name, values }) => [name, values[index]] as const);
    const long = given.filter(([, value]) => textOf(value).includes('\n'));
    const body: Body = [
      ['source', `./modules/${this.kind.name}`],
      ['providers', provider && object([['aws', provider]])],
      null,
      ...given.filter((each) => !long.includes(each)),
      ...long.flatMap((each) => [null, each]),
    ];
    return this.resolved([{ is: 'block', block: block('module', [caller.label], body) }], (member) => addressAt(caller.key, member));
  }

  /** Declares the output for an attribute of a member, or for all of it, and returns its name. */
  output({ name, type, label }: Member, attribute: string | undefined): string {
    const title = name.replaceAll('_', ' ');
    const output = attribute === undefined ? name : `${name}_${attribute.replace(`${name}_`, '')}`;
    this.outputs.set(output, [
      ['description', attribute === undefined ? `The ${title}.` : `\`${attribute}\` of the ${title}.`],
      ['value', ref([type, label, attribute ?? []].flat().join('.'))],
    ]);
    return output;
  }

  /** Its files, with the outputs that are declared so far. */
  files(): ExportFile[] {
    const contents: Record<string, readonly Item[]> = {
      main: [comment(this.kind.summary), ...this.resources],
      variables: this.inputs.all.flatMap((input) =>
        top(
          'variable',
          [input.name],
          [
            ['description', input.description],
            ['type', input.type],
            ['default', input.default],
          ],
        ),
      ),
      outputs: [...this.outputs].sort(([a], [b]) => (a < b ? -1 : 1)).flatMap(([name, body]) => top('output', [name], body)),
      terraform: terraformFile().slice(0, 1),
    };
    return Object.entries(contents).map(([name, items]) => ({ path: `modules/${this.kind.name}/${name}.tf`, text: printFile(items) }));
  }

  /** A block without its provider, and with the same references to its module for all callers. */
  private neutral(of: Block, key: string): Block {
    const own = new Map(this.kind.members.map((member) => [addressAt(key, member), SELF + member.name]));
    const items = of.items.filter((item) => item.is !== 'attribute' || item.name !== 'provider');
    return { ...of, items: replaced(items.slice(items.findIndex(({ is }) => is !== 'gap')), own) };
  }

  private resolved(items: readonly Item[], addressOf: (member: Member) => string): Item[] {
    return replaced(items, new Map(this.kind.members.map((member) => [SELF + member.name, addressOf(member)])));
  }
}

function replaced(items: readonly Item[], addresses: ReadonlyMap<string, string>): Item[] {
  return withReferences(items, (path) => path.replace(/^\w+\.[\w-]+/, (address) => addresses.get(address) ?? address));
}

function top(type: string, labels: readonly string[], body: Body): Item[] {
  return [{ is: 'gap' }, { is: 'block', block: block(type, labels, body) }];
}
