import { decode, encode, ExtData } from '@msgpack/msgpack';
import { blockOf, SERVICE, type RealProvider } from '../edits/real-provider.js';
import type { Resource } from '../terraform/facts.js';
import type { Block } from '../terraform/schema.js';
import { blank, type Values } from '../terraform/values.js';
import { listOf } from './settings.js';

/** Returns, by type, the values that the real provider plans for the arguments that these resources omit. */
export async function plannedDefaults(provider: RealProvider, resources: readonly Resource[]): Promise<Record<string, Values>> {
  const method = SERVICE.PlanResourceChange!;
  const wire = (value: unknown): object => ({ msgpack: Buffer.from(encode(value)) });
  const defaults: Record<string, Values> = {};
  // Resources that write the same arguments get the same defaults.
  const shapeOf = ({ type, configured }: Resource): string =>
    type + JSON.stringify(configured, (_, value: unknown) => (typeof value === 'object' ? value : 0));
  for (const { type, configured } of new Map(resources.map((each) => [shapeOf(each), each])).values()) {
    const block = blockOf(provider.schema.resource_schemas[type].block);
    const config = conforming(block, configured!);
    const request = { type_name: type, prior_state: wire(null), proposed_new_state: wire(config), config: wire(config) };
    const { planned_state, diagnostics } = method.responseDeserialize(
      await provider.call('PlanResourceChange', method.requestSerialize(request)),
    );
    if (!planned_state) throw new Error(`${type}: ${JSON.stringify(diagnostics)}`);
    defaults[type] = added(block, [config], [decode(planned_state.msgpack) as Values], defaults[type]);
  }
  return Object.fromEntries(Object.entries(defaults).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function conforming(block: Block, written: Values): Values {
  const values = blank(block);
  for (const { name } of block.attributes) values[name] = written[name] ?? null;
  for (const { type_name: name, block: inner } of block.block_types)
    if (Array.isArray(written[name])) values[name] = listOf(written[name]).map((each) => conforming(inner, each));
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
