// The real stores and brokers.
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import type { Part } from '../../../catalogue/plan/types.js';
import { isKind } from '../../../model/index.js';
import type { Project } from '../../export/targets/compose/project.js';
import type { Ports } from '../../export/targets/compose/local/ports.js';
import type { LocalProcess, LocalProgram } from '../../export/targets/compose/local/processes.js';
import { storeProcesses } from '../../export/targets/compose/local/stores.js';

export interface Product {
  readonly name: string;
  readonly program: LocalProgram;
  readonly executables: string;
  readonly processes: readonly LocalProcess[];
}

const PRODUCTS: readonly Omit<Product, 'processes'>[] = [
  { program: 'postgres', name: 'PostgreSQL', executables: '`postgres`' },
  { program: 'redis', name: 'Redis', executables: '`redis-server` or `valkey-server`' },
  { program: 'rabbitmq', name: 'RabbitMQ', executables: '`rabbitmq-server` and `epmd`' },
];

/** Each connection is a process, so a database without a stated limit gets this one. */
export const MOST_CONNECTIONS = 500;

/** The local server that speaks the protocol of a store. */
export function productOf(store: Part, { containers }: Project, ports: Ports): Product | undefined {
  const container = containers.get(store.id);
  const processes = container && !container.own ? storeProcesses(store, container.service, ports) : [];
  const product = PRODUCTS.find(({ program }) => program === processes.at(-1)?.program);
  if (product?.program !== 'postgres') return product && { ...product, processes };
  const { connections = Infinity, pooler, shards } = viewOf<'sql_database'>(store.component);
  const limit = Math.round(Math.min(MOST_CONNECTIONS, pooler ? Infinity : connections * shards));
  const args = ['-c', `max_connections=${limit}`, '-c', 'superuser_reserved_connections=0'];
  return { ...product, processes: processes.map((each) => ({ ...each, args })) };
}

/** The calls of a store and of its topics that no real server takes or makes, such as those of users. */
export function callsBeyondProduct({ id }: Part, { architecture, plan }: Project): string[] {
  const is = (name: string, ...kinds: string[]): boolean => {
    const part = plan.parts.get(name);
    return part !== undefined && kinds.some((kind) => isKind(part.component, kind));
  };
  const isHere = (name: string): boolean => (plan.parts.get(name)?.brokers ?? name) === id;
  const hasClient = (name: string): boolean => plan.workloads.has(name) || is(name, 'cache', 'schedule', 'data_store', 'external_service');
  const calls = [...callsByCallee(architecture).values()].flat().map(({ call }) => call);
  const beyond = calls.filter(({ from, to }) => {
    if (isHere(to)) return !hasClient(from);
    return isHere(from) && !is(from, 'cache') && !(is(from, 'message_queue') && plan.workloads.has(to));
  });
  return [...new Set(beyond.map(({ from, to }) => `${from} -> ${to}`))];
}
