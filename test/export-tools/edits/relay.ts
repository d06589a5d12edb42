/**
 * A provider between Terraform and the real one. The real provider validates and plans. This one answers all that would need AWS: an apply generates
 * the unknown values, and data sources have fixed ones.
 */
import { createHash } from 'node:crypto';
import grpc from '@grpc/grpc-js';
import { decode, encode } from '@msgpack/msgpack';
import { observed } from '../terraform/provider.js';
import { fill, type Values } from '../terraform/values.js';
import { blockOf, NO_LIMITS, SERVICE, startProvider, unchanged, type RealProvider } from './real-provider.js';

export interface Relay {
  /** The value of TF_REATTACH_PROVIDERS. */
  readonly reattach: string;
  /** Limits the schema to the types in a text, because Terraform reads it with every command. */
  use(text: string): void;
  hasArgument(type: string, name: string): boolean;
  /** Ends the providers, and returns their requests to the loopback server. */
  stop(): Promise<string[]>;
}

const read = ({ msgpack }): Values | null => decode(msgpack) as Values | null;
const write = (value: unknown): object => ({ msgpack: Buffer.from(encode(value)) });
const FORWARDED = ['ValidateResourceTypeConfig', 'PlanResourceChange', 'UpgradeResourceState'];
const HOME = 'us-east-1';

function cached<T>(cache: Map<string, T>, key: string, make: () => T): T {
  if (!cache.has(key)) cache.set(key, make());
  return cache.get(key)!;
}

export async function startRelay(binary: string): Promise<Relay> {
  const providers = new Map<string, Promise<RealProvider>>();
  const providerIn = (region: string): Promise<RealProvider> => cached(providers, region, () => startProvider(binary, region));
  const { schema } = await providerIn(HOME);
  /** Terraform opens one connection for each provider block. */
  const regions = new Map<string, string>();
  const responses = new Map<string, Promise<Buffer>>();
  let offered = schema;
  const own: Record<string, (request: any, peer: string) => object> = {
    GetSchema: () => offered,
    PrepareProviderConfig: ({ config }) => ({ prepared_config: config }),
    Configure: ({ config }, peer) => {
      regions.set(peer, String(read(config)!.region));
      return {};
    },
    ApplyResourceChange: ({ type_name: type, planned_state, planned_private }) => ({
      new_state: write(applied(type, read(planned_state), blockOf(schema.resource_schemas[type].block))),
      private: planned_private,
      legacy_type_system: true,
    }),
    ReadDataSource: ({ type_name: type, config }) => ({
      state: write(observed(blockOf(schema.data_source_schemas[type].block), type, read(config))),
    }),
    OpenEphemeralResource: ({ type_name: type, config }) => ({
      result: write(observed(blockOf(schema.ephemeral_resource_schemas[type].block), type, read(config))),
    }),
  };
  const respond = async (method: string, request: Buffer, peer: string): Promise<Buffer> => {
    const { requestDeserialize, responseSerialize } = SERVICE[method]!;
    if (!FORWARDED.includes(method)) return responseSerialize(own[method]?.(requestDeserialize(request), peer) ?? {});
    const region = regions.get(peer) ?? HOME;
    const key = `${method} ${region} ${createHash('sha256').update(request).digest('hex')}`;
    return cached(responses, key, async () => (await providerIn(region)).call(method, request));
  };
  const server = new grpc.Server(NO_LIMITS);
  for (const [method, { path }] of Object.entries(SERVICE)) {
    const handle = (call, reply): void => {
      respond(method, call.request, call.getPeer()).then((response) => reply(null, response), reply);
    };
    server.register(path, handle, unchanged, unchanged, 'unary');
  }
  const port = await new Promise<number>((resolve, reject) => {
    server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (error, bound) => {
      if (error) reject(error);
      else resolve(bound);
    });
  });
  const address = {
    Protocol: 'grpc',
    ProtocolVersion: 5,
    Pid: process.pid,
    Test: true,
    Addr: { Network: 'tcp', String: `127.0.0.1:${port}` },
  };
  return {
    reattach: JSON.stringify({ 'registry.terraform.io/hashicorp/aws': address }),
    use: (text) => {
      const types = new Set(text.match(/aws_\w+/g));
      const used = (name: string) => [name, Object.fromEntries(Object.entries(schema[name]).filter(([type]) => types.has(type)))];
      offered = { ...schema, ...Object.fromEntries(['resource_schemas', 'data_source_schemas', 'ephemeral_resource_schemas'].map(used)) };
    },
    hasArgument: (type, name) => schema.resource_schemas[type].block.attributes.some((each) => each.name === name),
    stop: async () => {
      server.forceShutdown();
      const all = await Promise.all(providers.values());
      for (const each of all) each.stop();
      return all.flatMap(({ requests }) => requests);
    },
  };
}

/** Applied databases by ARN and identifier. RDS gives a replica the settings of its source. */
const databases = new Map<unknown, Values>();
const INHERITED = ['engine', 'engine_version', 'db_name', 'username', 'allocated_storage'];

/** The state after an apply. Generated values have the forms that the provider validates. */
function applied(type: string, planned: Values | null, block: ReturnType<typeof blockOf>): Values | null {
  const state = fill(block, planned, type);
  if (!state || !planned) return null;
  for (const [name, value] of Object.entries(state)) {
    if (typeof value === 'string' && value !== planned[name])
      state[name] = /policy$|policies$|^fifo_|^deduplication_scope$|^stream_view_type$/.test(name) ? '' : value.replaceAll('_', '-');
  }
  if (type === 'aws_msk_configuration') state.latest_revision = 1;
  if (type === 'aws_ecs_cluster') state.id = state.arn;
  if (type === 'aws_acm_certificate')
    for (const option of state.domain_validation_options as Values[]) option.resource_record_type = 'CNAME';
  if (type === 'aws_lb_target_group' && String(state.protocol).startsWith('HTTP')) state.protocol_version = 'HTTP1';
  if (type === 'aws_lb_target_group')
    for (const check of state.health_check as Values[]) if (check.protocol === 'TCP') Object.assign(check, { matcher: '', path: '' });
  if (type === 'aws_cognito_user_pool') state.id = 'us-east-1_pool';
  if (type === 'aws_db_instance') {
    const source = databases.get(state.replicate_source_db);
    if (source) for (const name of INHERITED) state[name] = source[name];
    databases.set(state.arn, state).set(state.identifier, state);
  }
  return state;
}
