import { decode, encode, ExtData } from '@msgpack/msgpack';
import { blockOf, SERVICE, type RealProvider } from '../edits/real-provider.js';
import type { Resource } from '../terraform/facts.js';
import type { Block } from '../terraform/schema.js';
import { blank, type Values } from '../terraform/values.js';
import { listOf } from './settings.js';

/** Returns, by type, the values that the real provider plans for omitted arguments. It also omits each written argument once. */
export async function plannedDefaults(provider: RealProvider, resources: readonly Resource[]): Promise<Record<string, Values>> {
  const defaults: Record<string, Values> = {};
  // Resources that write the same arguments get the same defaults.
  const shapeOf = ({ configured }: Resource): string =>
    JSON.stringify(configured, (_, value: unknown) => (typeof value === 'object' ? value : 0));
  for (const [type, ofType] of Map.groupBy(resources, (each) => each.type)) {
    const block = blockOf(provider.schema.resource_schemas[type].block);
    const shapes = [...new Map(ofType.map((each) => [shapeOf(each), each.configured!])).values()];
    const writers = new Map(shapes.flatMap((each) => optionalNames(block, each).map((name) => [name, each] as const)));
    for (const [omitted, written] of [...shapes.map((each) => [null, each] as const), ...writers]) {
      const config = conforming(block, written, omitted);
      const planned = await planOf(provider, type, config);
      if (planned) defaults[type] = added(block, [config], [planned], defaults[type]);
      else if (omitted === null) throw new Error(`The provider refuses ${type}: ${JSON.stringify(written)}`);
    }
  }
  return Object.fromEntries(Object.entries(defaults).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Returns null if the provider refuses the arguments. */
async function planOf(provider: RealProvider, type: string, config: Values): Promise<Values | null> {
  const method = SERVICE.PlanResourceChange!;
  const wire = (value: unknown): object => ({ msgpack: Buffer.from(encode(value)) });
  const request = { type_name: type, prior_state: wire(null), proposed_new_state: wire(config), config: wire(config) };
  const { planned_state } = method.responseDeserialize(await provider.call('PlanResourceChange', method.requestSerialize(request)));
  return planned_state ? (decode(planned_state.msgpack) as Values) : null;
}

function optionalNames(block: Block, written: Values): string[] {
  return [
    ...block.attributes.filter(({ name, optional }) => optional && typeof (written[name] ?? null) !== 'object').map(({ name }) => name),
    ...block.block_types.flatMap(({ type_name: name, block: inner }) =>
      listOf(written[name]).flatMap((each) => optionalNames(inner, each)),
    ),
  ];
}

function conforming(block: Block, written: Values, omitted: string | null): Values {
  const values = blank(block);
  for (const { name, optional } of block.attributes) values[name] = optional && name === omitted ? null : (written[name] ?? null);
  for (const { type_name: name, block: inner } of block.block_types)
    if (Array.isArray(written[name])) values[name] = listOf(written[name]).map((each) => conforming(inner, each, omitted));
  return values;
}

/** A plan reorders the blocks of a set, so a default is a planned value that no block has written. */
function added(block: Block, written: readonly Values[], planned: readonly Values[], known: Values = {}): Values {
  const found = { ...known };
  for (const { name } of block.attributes.filter((each) => each.optional && each.name !== 'region')) {
    if (!written.some((each) => each[name] === null)) continue;
    const value = planned
      .map((each) => each[name])
      .find((each) => typeof each !== 'object' && each !== '' && !written.some((other) => other[name] === each));
    if (value !== undefined) found[name] = value;
  }
  for (const { type_name: name, block: inner } of block.block_types) {
    const blocks = (all: readonly Values[]): Values[] =>
      all.flatMap((each) => listOf(each[name])).filter((each) => !(each instanceof ExtData));
    if (blocks(written).length === 0) continue;
    const nested = added(inner, blocks(written), blocks(planned), found[name] as Values | undefined);
    if (Object.keys(nested).length > 0) found[name] = nested;
  }
  return found;
}
