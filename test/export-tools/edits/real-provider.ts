/** Runs the real AWS provider without AWS: with dummy credentials, and with every endpoint on a loopback server. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import grpc from '@grpc/grpc-js';
import loader from '@grpc/proto-loader';
import { encode } from '@msgpack/msgpack';
import type { Block } from '../terraform/schema.js';
import { blank } from '../terraform/values.js';

const PROTO = fileURLToPath(new URL('../terraform/tfplugin5.proto', import.meta.url));
export const SERVICE = loader.loadSync(PROTO, { keepCase: true, longs: Number, enums: Number, defaults: true })[
  'tfplugin5.Provider'
] as grpc.ServiceDefinition;
export const NO_LIMITS = { 'grpc.max_send_message_length': -1, 'grpc.max_receive_message_length': -1 };
export const unchanged = (bytes: Buffer): Buffer => bytes;

/** The public constant of the plugin handshake. */
const HANDSHAKE = 'd602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2';

export interface RealProvider {
  /** The response to `GetSchema`. */
  readonly schema: any;
  call(method: string, request: Buffer): Promise<Buffer>;
  /** The requests that the provider has sent to the loopback server. */
  readonly requests: readonly string[];
  stop(): void;
}

/** A block of the protocol in the form of the schema stand-in. */
export function blockOf({ attributes, block_types }: any): Block {
  return {
    attributes: attributes.map((each) => ({ ...each, type: JSON.parse(String(each.type)) })),
    block_types: block_types.map((each) => ({
      ...each,
      nesting: ['', 'SINGLE', 'LIST', 'SET', 'MAP'][each.nesting],
      block: blockOf(each.block),
    })),
  };
}

export async function startProvider(binary: string, region: string): Promise<RealProvider> {
  const requests: string[] = [];
  const standIn = createServer((request, response) => {
    requests.push(`${request.method} ${request.url}`);
    response.setHeader('Connection', 'close');
    // The plan of a table describes it. All other requests are refused.
    if (String(request.headers['x-amz-target']).endsWith('.DescribeTable')) response.end('{"Table":{"TableStatus":"ACTIVE"}}');
    else response.writeHead(400).end();
  });
  await once(standIn.listen(0, '127.0.0.1'), 'listening');
  const endpoint = `http://127.0.0.1:${(standIn.address() as AddressInfo).port}`;
  const home = mkdtempSync(path.join(os.tmpdir(), 'provider-'));
  const logs = ['SDK', 'SDK_PROTO', 'SDK_MUX', 'SDK_FRAMEWORK', 'SDK_HELPER_SCHEMA', 'PROVIDER_AWS'].map((name) => [
    `TF_LOG_${name}`,
    'off',
  ]);
  const child = spawn(binary, [], {
    stdio: ['ignore', 'pipe', 'ignore'],
    env: {
      ...Object.fromEntries(logs),
      HOME: home,
      TMPDIR: home,
      TF_PLUGIN_MAGIC_COOKIE: HANDSHAKE,
      PLUGIN_PROTOCOL_VERSIONS: '5',
      AWS_EC2_METADATA_DISABLED: 'true',
      CHECKPOINT_DISABLE: '1',
      AWS_ENDPOINT_URL: endpoint,
      HTTP_PROXY: endpoint,
      HTTPS_PROXY: endpoint,
    },
  });
  process.on('exit', () => child.kill());
  const [line] = await once(createInterface({ input: child.stdout }), 'line');
  const client = new grpc.Client(`unix:${line.split('|')[3]}`, grpc.credentials.createInsecure(), {
    ...NO_LIMITS,
    'grpc.enable_http_proxy': 0,
  });
  const call = (method: string, request: Buffer): Promise<Buffer> =>
    new Promise((resolve, reject) => {
      client.makeUnaryRequest(SERVICE[method]!.path, unchanged, unchanged, request, (error, response) => {
        if (error) reject(error);
        else resolve(response!);
      });
    });
  const ask = async (method: string, request: object) =>
    SERVICE[method]!.responseDeserialize(await call(method, SERVICE[method]!.requestSerialize(request)));
  const schema = await ask('GetSchema', {});
  const config = offlineConfig(blockOf(schema.provider.block), region, endpoint);
  const { diagnostics } = await ask('Configure', { terraform_version: '1.11.0', config: { msgpack: Buffer.from(encode(config)) } });
  const errors = diagnostics.filter(({ severity }) => severity === 1);
  if (errors.length > 0) throw new Error(JSON.stringify(errors));
  const stop = (): void => {
    client.close();
    child.kill();
    standIn.close();
    rmSync(home, { recursive: true, force: true });
  };
  return { schema, call, requests, stop };
}

function offlineConfig(block: Block, region: string, endpoint: string): object {
  const services = block.block_types.find(({ type_name }) => type_name === 'endpoints')!.block.attributes;
  return {
    ...blank(block),
    region,
    access_key: 'dummy',
    secret_key: 'dummy',
    skip_credentials_validation: true,
    skip_requesting_account_id: true,
    skip_metadata_api_check: 'true',
    s3_use_path_style: true,
    max_retries: 1,
    endpoints: [Object.fromEntries(services.map(({ name }) => [name, endpoint]))],
  };
}
