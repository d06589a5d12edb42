/** Stores the state of a module in this process. With a local file, Terraform would write all of it again after each resource. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ExportFile } from '../../../src/features/export/output/files.js';
import type { Resource } from './facts.js';

export interface StateKeeper {
  /** Configures a module to store its state here. */
  readonly file: ExportFile;
  /** The resources in the state. */
  resources(): Resource[];
  /** The state as Terraform has sent it. */
  text(): string;
  stop(): void;
}

/** The state format of Terraform. The attributes are those of the provider schema. */
interface State {
  readonly resources: readonly {
    readonly module?: string;
    readonly mode: string;
    readonly type: string;
    readonly name: string;
    readonly instances: readonly {
      readonly index_key?: string | number;
      readonly attributes: Resource['values'];
      readonly private?: string;
    }[];
  }[];
}

export async function keepState(first?: Buffer): Promise<StateKeeper> {
  let state = first ?? null;
  const server = createServer((request, response) => {
    const parts: Buffer[] = [];
    request.on('data', (part: Buffer) => parts.push(part));
    request.on('end', () => {
      if (request.method === 'POST') state = Buffer.concat(parts);
      else if (state === null) response.statusCode = 404;
      response.end(request.method === 'GET' ? state : null);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    file: { path: 'state_override.tf', text: `terraform {\n  backend "http" {\n    address = "${address}"\n  }\n}\n` },
    resources: () => {
      const { resources } = JSON.parse(state?.toString() ?? '{"resources":[]}') as State;
      return resources.flatMap(({ module, mode, type, name, instances }) =>
        mode !== 'managed'
          ? []
          : instances.map(({ index_key: index, attributes: values, private: stored }) => ({
              address: `${module ? `${module}.` : ''}${type}.${name}${index === undefined ? '' : `[${JSON.stringify(index)}]`}`,
              type,
              name,
              ...(index === undefined ? {} : { index: String(index) }),
              values,
              ...(stored && { configured: JSON.parse(Buffer.from(stored, 'base64').toString()) as Resource['values'] }),
            })),
      );
    },
    text: () => String(state),
    stop: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}
