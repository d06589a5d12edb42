import type { Machine, Offer } from '../tables.js';
import { cacheNodeMemory } from './cache-nodes.js';
import { sizesOfFamily } from './instance-sizes.js';
import { plainType, awsMachine } from './instance-types.js';
import { isServiceType } from './instance-classes.js';

type Sizes = Offer['sizes'];

function sized(type: string): Machine & { readonly type: string } {
  return { type, cores: 0, memory: null, ...awsMachine(type) };
}

/** The types of some families with at least `least` vCPUs, from the smallest. */
function sizesOf(least: number, ...families: string[]): Sizes {
  return families
    .flatMap((family) => (sizesOfFamily(family) ?? []).map((size) => sized(`${family}.${size}`)))
    .filter(({ cores }) => cores >= least)
    .sort((a, b) => a.cores - b.cores);
}

function offer(service: string | null, sizes: Sizes, prefix = '', suffix = ''): Offer {
  return { service, sizes, nameOf: (type) => prefix + plainType(type) + suffix };
}

const GENERAL = sizesOf(2, 'm7g');
const MEMORY = sizesOf(2, 'r7g');
/** DocumentDB and Neptune have this family, so the export of MongoDB or Neo4j gets the type of its bill. */
const CLUSTER = sizesOf(2, 'r6g');
/** Burstable nodes are left out: they are throttled without CPU credits, which the solver does not model. */
const CACHE = [sized('m7g.large'), ...MEMORY].map((size) => ({ ...size, memory: cacheNodeMemory(size.type) ?? 0 }));
const ELASTICACHE: Offer = { ...offer('ElastiCache', CACHE, 'cache.'), usableMemory: cacheNodeMemory };

function aurora(engine: string): Offer {
  return { ...offer('RDS', MEMORY, 'db.'), lacks: (type) => !isServiceType(engine, plainType(type)) };
}

/** By kind, or by kind and engine. Software that is missing here runs in containers, unless the design names a machine type. */
const OFFERS: ReadonlyMap<string, Offer> = new Map(
  Object.entries({
    sql_database: offer('RDS', GENERAL, 'db.'),
    'sql_database sqlserver': offer('RDS', sizesOf(4, 'm6i'), 'db.'),
    'sql_database aurora_postgres': aurora('aurora-postgresql'),
    'sql_database aurora_mysql': aurora('aurora-mysql'),
    'document_database documentdb': offer('DocumentDB', CLUSTER, 'db.'),
    'graph_database neptune': offer('Neptune', CLUSTER, 'db.'),
    cache: ELASTICACHE,
    'message_queue redis': ELASTICACHE,
    'key_value_store redis': ELASTICACHE,
    message_queue: offer('MSK', GENERAL, 'kafka.'),
    search_engine: offer('OpenSearch Service', MEMORY, '', '.search'),
    analytics_cluster: offer('EMR', sizesOf(4, 'm5', 'r5')),
    load_balancer: offer('Elastic Load Balancing', []),
    'message_queue rabbitmq': offer(null, GENERAL),
    key_value_store: offer(null, GENERAL),
    'search_engine solr': offer(null, MEMORY),
    document_database: offer(null, CLUSTER),
    graph_database: offer(null, CLUSTER),
    wide_column_database: offer(null, MEMORY),
    time_series_database: offer(null, MEMORY),
  }),
);

export function awsOffer(software: readonly string[]): Offer | null {
  return OFFERS.get(software.find((name) => OFFERS.has(name)) ?? '') ?? null;
}

/** EC2 instances in place of a service. */
export function awsPlainMachines(replaced: Offer | null): Offer {
  return offer(null, replaced && replaced.sizes.length > 0 ? replaced.sizes : GENERAL);
}

/** The smallest node type of ElastiCache for an amount of data; null when none is large enough. */
export function cacheNode(bytes: number): string | null {
  const node = CACHE.find(({ memory }) => bytes <= memory);
  return node ? `cache.${node.type}` : null;
}

export const AWS_PRODUCTS = [
  ['sql_database aurora_postgres', 'managed'],
  ['sql_database aurora_mysql', 'managed'],
  ['document_database documentdb', 'managed'],
  ['graph_database neptune', 'managed'],
  ['key_value_store dynamodb', 'serverless'],
  ['wide_column_database keyspaces', 'serverless'],
  ['message_queue sqs', 'serverless'],
  ['message_queue kinesis', 'serverless'],
  ['load_balancer alb', 'serverless'],
  ['load_balancer nlb', 'serverless'],
] as const;
