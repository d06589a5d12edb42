import type { Part } from '../../../../../catalogue/plan/types.js';
import type { ComposeService } from '../services.js';
import { bucketName } from '../../../programs/software.js';
import type { Ports } from './ports.js';
import type { LocalProcess } from './processes.js';

type Maker = (store: Part, service: ComposeService, ports: Ports) => LocalProcess[];

/** The processes in place of an image. */
const BY_IMAGE: Readonly<Record<string, Maker>> = {
  postgres: ({ name }, { environment: { PGDATA: _folder, ...variables } = {} }, ports) => [
    { name, program: 'postgres', ports: [ports.of(name)], variables },
  ],
  'valkey/valkey': ({ name }, { command = [] }, ports) => [{ name, program: 'redis', ports: [ports.of(name)], args: command.slice(1) }],
  rabbitmq: ({ name }, { environment }, ports) => [
    { name: `${name}.epmd`, program: 'epmd', ports: [ports.of(`${name}.epmd`)] },
    {
      name,
      program: 'rabbitmq',
      ports: [ports.of(name), ports.of(`${name}.distribution`)],
      variables: { ...environment, EPMD_ADDRESS: ports.addressOf(`${name}.epmd`) },
    },
  ],
  'versity/versitygw': ({ name }, { environment = {} }, ports) => [
    {
      name,
      program: 'minio',
      ports: [ports.of(name)],
      args: [bucketName(name)],
      variables: { MINIO_ROOT_USER: environment.ROOT_ACCESS_KEY ?? '', MINIO_ROOT_PASSWORD: environment.ROOT_SECRET_KEY ?? '' },
    },
  ],
};

/** Empty for software that the script does not start. */
export function storeProcesses(store: Part, service: ComposeService, ports: Ports): LocalProcess[] {
  return BY_IMAGE[service.image.replace(/:.*/, '')]?.(store, service, ports) ?? [];
}
