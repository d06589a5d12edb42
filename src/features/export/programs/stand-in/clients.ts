// The choice of a file in program/clients for a callee.
import { isExisting } from '../../../../catalogue/contracts/existing.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { engineOfComponent } from '../../../../catalogue/kinds/engine-registry.js';
import { sharedBrokers } from '../../../../catalogue/kinds/messaging/message_queue/brokers.js';
import { isKind, type Architecture, type Component } from '../../../../model/index.js';
import { isApplication, softwareOf } from '../software.js';
import type { StandInTarget } from './target.js';

interface Protocol {
  readonly containers: string;
  readonly aws?: string;
}

/** The clients for the well-known port of a store's software. */
const PROTOCOLS: Readonly<Record<number, Protocol>> = {
  2379: { containers: 'etcd' },
  3306: { containers: 'mysql', aws: 'mysql' },
  5432: { containers: 'postgres', aws: 'postgres' },
  5672: { containers: 'rabbitmq', aws: 'rabbitmq' },
  6379: { containers: 'redis', aws: 'redis' },
  8000: { containers: 'dynamodb', aws: 'dynamodb' },
  8123: { containers: 'clickhouse' },
  9000: { containers: 's3', aws: 's3' },
  9042: { containers: 'cassandra' },
  9092: { containers: 'kafka', aws: 'msk' },
  9200: { containers: 'search' },
  9324: { containers: 'sqs', aws: 'sqs' },
  11211: { containers: 'memcached', aws: 'memcached' },
  27017: { containers: 'mongodb', aws: 'mongodb' },
};

export function isProxy(component: Component): boolean {
  return isKind(component, 'load_balancer') || isKind(component, 'api_gateway');
}

/** The component whose variables have the address: the cluster of a topic, or the component itself. */
export function hostOf(component: Component, architecture: Architecture): Component {
  return sharedBrokers(component, (id) => componentAt(architecture, id)) ?? component;
}

/** Undefined for a component that stand-ins imitate, and never call. */
export function clientOf(component: Component, architecture: Architecture, platform: StandInTarget['platform']): string | undefined {
  if ([component, hostOf(component, architecture)].some((each) => isExisting(architecture, each))) return undefined;
  if (platform === 'aws' && isKind(component, 'function')) return 'invoke';
  if (isApplication(component) || isProxy(component)) return 'http';
  const software = softwareOf(component, 'store');
  const client = PROTOCOLS[software?.port ?? 0]?.[platform === 'aws' ? 'aws' : 'containers'];
  // A search container with a login has a demo certificate, which no caller can verify.
  if (client === 'search' && platform === 'containers' && software?.account) return undefined;
  if (client === 'redis' && isKind(component, 'message_queue')) return 'redis-queue';
  if ((client === 'kafka' || client === 'msk') && platform !== 'containers' && engineOfComponent(component)?.isRegionalApi)
    return 'kinesis';
  // A number cannot have the prefix that separates the items of a stand-in from real ones.
  return client === 'dynamodb' && component.properties.partition_key_type === 'numeric' ? undefined : client;
}
