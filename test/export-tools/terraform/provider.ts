/**
 * A Terraform provider with the schema of the real one, but without a cloud. Terraform finds it through TF_REATTACH_PROVIDERS and treats it like any
 * other provider: it validates types, arguments and references. A plan leaves computed values unknown, and an apply generates them.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import loader from '@grpc/proto-loader';
import { decode, encode, ExtData } from '@msgpack/msgpack';
import { serveUnary } from './grpc.js';
import { MODES, type Block, type Mode, type ProviderSchema } from './schema.js';
import { blank, fill, plan, readOnly, UNKNOWN, type Values } from './values.js';

const NESTING = { SINGLE: 1, LIST: 2, SET: 3, MAP: 4 };
const PROTO = fileURLToPath(new URL('tfplugin5.proto', import.meta.url));
const DEFINITIONS = loader.loadSync(PROTO, { keepCase: true, longs: Number, enums: Number, defaults: true, oneofs: true });
const SERVICE = DEFINITIONS['tfplugin5.Provider'] as loader.ServiceDefinition;

export interface AttachedProvider {
  /** The value of TF_REATTACH_PROVIDERS. */
  readonly reattach: string;
  stop(): Promise<void>;
}

/** Decides whether a change of an argument replaces its resource. The schema does not say that. */
export type ForcesReplacement = (type: string, argument: string, before: unknown) => boolean;

/**
 * Starts the provider in this process. Its schema has only what `text` uses, because Terraform reads the schema with every command, and converts
 * whole resources for every step.
 */
export async function attachProvider(whole: ProviderSchema, text: string, forces?: ForcesReplacement): Promise<AttachedProvider> {
  const schema = usedBy(text, whole);
  const folder = mkdtempSync(path.join(os.tmpdir(), 'tf-'));
  const socket = path.join(folder, 'provider.sock');
  const { GetSchema } = SERVICE;
  const message = GetSchema!.responseSerialize(schemaMessage(schema));
  // The schema is the same for every command, so it is serialised once.
  const stop = await serveUnary(
    socket,
    { ...SERVICE, GetSchema: { ...GetSchema!, responseSerialize: () => message } },
    methodsOf(schema, forces),
  );
  return {
    reattach: JSON.stringify({
      'registry.terraform.io/hashicorp/aws': {
        Protocol: 'grpc',
        ProtocolVersion: 5,
        Pid: process.pid,
        Test: true,
        Addr: { Network: 'unix', String: socket },
      },
    }),
    stop: async () => {
      await stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

interface Wire {
  msgpack?: Uint8Array;
}
type Request = Record<string, Wire> & { type_name: string; raw_state: { json: Buffer }; private: Buffer };

const read = (value: Wire | null | undefined): Values | null => (value?.msgpack?.length ? (decode(value.msgpack) as Values) : null);
const write = (value: unknown): Wire => ({ msgpack: Buffer.from(encode(value)) });

/** The schema of the types in a module. */
type Used = Readonly<Record<Mode, Record<string, Block>>> & { readonly provider: Block };

function schemaMessage({ provider, resource, data, ephemeral }: Used): object {
  return {
    provider: { version: 0, block: onWire(provider) },
    resource_schemas: schemasOf(resource),
    data_source_schemas: schemasOf(data),
    ephemeral_resource_schemas: schemasOf(ephemeral),
    server_capabilities: { plan_destroy: false, get_provider_schema_optional: true },
  };
}

function methodsOf(schema: Used, forces: ForcesReplacement | undefined): Record<string, (request: Request) => object> {
  const resource = (type: string): Block => found(schema.resource, type);
  return {
    GetSchema: () => ({}),
    PrepareProviderConfig: ({ config }) => ({ prepared_config: config }),
    Configure: () => ({}),
    Stop: () => ({}),
    ValidateResourceTypeConfig: ({ type_name, config }) => ({ diagnostics: readOnly(resource(type_name), read(config)) }),
    ValidateDataSourceConfig: () => ({}),
    ValidateEphemeralResourceConfig: () => ({}),
    UpgradeResourceState: ({ type_name, raw_state }) => ({
      upgraded_state: write({ ...blank(resource(type_name)), ...(JSON.parse(raw_state.json.toString()) as Values) }),
    }),
    ReadResource: ({ current_state, private: state }) => ({ new_state: current_state, private: state }),
    PlanResourceChange: ({ type_name, prior_state, proposed_new_state }) => ({
      requires_replace: forces
        ? changedArguments(read(prior_state), read(proposed_new_state))
            .filter((name) => forces(type_name, name, read(prior_state)?.[name]))
            .map((name) => ({ steps: [{ attribute_name: name }] }))
        : [],
      planned_state: write(planned(type_name, plan(resource(type_name), read(proposed_new_state)))),
      legacy_type_system: true,
    }),
    ApplyResourceChange: ({ type_name, planned_state, config }) => ({
      // The attributes of a state do not tell an argument from a generated value.
      private: Buffer.from(JSON.stringify(read(config))),
      new_state: write(fill(resource(type_name), read(planned_state), type_name)),
      legacy_type_system: true,
    }),
    ImportResourceState: () => ({ diagnostics: [{ severity: 1, summary: 'This provider imports nothing' }] }),
    ReadDataSource: ({ type_name, config }) => ({ state: write(observed(found(schema.data, type_name), type_name, read(config))) }),
    OpenEphemeralResource: ({ type_name, config }) => ({
      result: write(observed(found(schema.ephemeral, type_name), type_name, read(config))),
    }),
    CloseEphemeralResource: () => ({}),
  };
}

/** A state has no write-only argument. */
function changedArguments(before: Values | null, after: Values | null): string[] {
  return before && after ? Object.keys(after).filter((name) => !name.endsWith('_wo') && !isDeepStrictEqual(before[name], after[name])) : [];
}

function found(blocks: Record<string, Block>, type: string): Block {
  const block = blocks[type];
  if (!block) throw new Error(`no schema of ${type}`);
  return block;
}

/** The types in a text, and the attributes and blocks of its resources. */
function usedBy(text: string, schema: ProviderSchema): Used {
  const words = new Set(text.match(/\w+/g));
  const types = [...words].filter((word) => word.startsWith('aws_'));
  const [resource, data, ephemeral] = MODES.map((mode) =>
    Object.fromEntries(
      types.flatMap((type) => {
        const block = schema.blockOf(mode, type);
        return block ? [[type, mode === 'resource' ? withoutUnused(block, words) : block] as const] : [];
      }),
    ),
  ) as [Used['resource'], Used['data'], Used['ephemeral']];
  return { provider: schema.provider, resource, data, ephemeral };
}

function withoutUnused(block: Block, words: ReadonlySet<string>): Block {
  return {
    attributes: block.attributes.filter(({ name, required }) => required || words.has(name)),
    block_types: block.block_types
      .filter(({ type_name, min_items }) => min_items > 0 || words.has(type_name))
      .map((nested) => ({ ...nested, block: withoutUnused(nested.block, words) })),
  };
}

/** The values of an applied resource with the attributes and blocks that its module does not use, as AWS would set them. */
export function wholeValues(schema: ProviderSchema, type: string, values: Values): Values {
  const block = withoutStatements(schema.blockOf('resource', type) ?? { attributes: [], block_types: [] }, JSON.stringify(values));
  return fill(block, planned(type, plan(block, completed(block, values))), type)!;
}

/** Removes unused statements: those of WAF rules are nested, ten thousand in total. */
function withoutStatements(block: Block, text: string): Block {
  return {
    ...block,
    block_types: block.block_types
      .filter(({ type_name: name }) => !name.endsWith('_statement') || text.includes(`"${name}"`))
      .map((nested) => ({ ...nested, block: withoutStatements(nested.block, text) })),
  };
}

function completed(block: Block, values: Values): Values {
  const out: Values = { ...blank(block), ...values };
  for (const { type_name, block: inner } of block.block_types) {
    const value = out[type_name];
    if (Array.isArray(value)) out[type_name] = (value as Values[]).map((each) => completed(inner, each));
    else if (value) out[type_name] = completed(inner, value as Values);
  }
  return out;
}

function schemasOf(blocks: Record<string, Block>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(blocks).map(([type, block]) => [type, { version: 0, block: onWire(block) }]));
}

function onWire(block: Block): unknown {
  return {
    version: 0,
    attributes: block.attributes.map((attribute) => ({ ...attribute, type: Buffer.from(JSON.stringify(attribute.type)) })),
    block_types: block.block_types.map((nested) => ({ ...nested, nesting: NESTING[nested.nesting], block: onWire(nested.block) })),
  };
}

/** The real provider knows the domains of a certificate’s validation records during the plan. */
function planned(type: string, values: Values | null): Values | null {
  if (
    !values ||
    type !== 'aws_acm_certificate' ||
    !(values.domain_validation_options instanceof ExtData) ||
    typeof values.domain_name !== 'string'
  )
    return values;
  const others = Array.isArray(values.subject_alternative_names) ? (values.subject_alternative_names as string[]) : [];
  return {
    ...values,
    domain_validation_options: [values.domain_name, ...others].map((domain_name) => ({
      domain_name,
      resource_record_name: UNKNOWN,
      resource_record_type: UNKNOWN,
      resource_record_value: UNKNOWN,
    })),
  };
}

const FIXTURES: Record<string, Values> = {
  aws_caller_identity: { account_id: '123456789012' },
  aws_partition: { partition: 'aws', dns_suffix: 'amazonaws.com' },
  aws_secretsmanager_random_password: { random_password: 'correcthorsebatterystaple12345678' },
  aws_secretsmanager_secret_version: { secret_string: '{"username":"app","password":"correcthorsebatterystaple12345678"}' },
};

export function observed(block: Block, type: string, config: Values | null): Values | null {
  return fill(block, plan(block, { ...blank(block), ...config, ...FIXTURES[type] }), type);
}
