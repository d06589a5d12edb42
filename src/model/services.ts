// The services that components are in a region of a cloud. The language applies them, so rules, engines, the bill and the export read one engine.
import { memoiseByObject } from '../base/index.js';
import type { Architecture, Component } from './architecture.js';
import { engineDefaultsOf } from './engine-defaults.js';
import { copyTable, type Fields } from './value.js';
import { statedOperatorOf } from './operator.js';

interface Service {
  /** The engine that the export builds, and the values that it implies. */
  readonly values: (properties: Fields) => Fields;
  /** The settings that the service lacks. A component with one of them describes software on its own machines. */
  readonly lacks: readonly string[];
  /** The settings of which the service has only some values. */
  readonly allows: Readonly<Record<string, RegExp>>;
}

const INSTANCE_CLASS = /^db\./;
const DISKS = ['iops', 'disk_bandwidth'];
const MACHINES = ['instance', 'replicas', 'concurrency', 'cores', 'scaling', 'zone', 'mtbf', 'mttr'];

/** By kind. */
const SERVICES: ReadonlyMap<string, Service> = new Map<string, Service>([
  [
    'load_balancer',
    {
      values: ({ layer }) => ({ engine: layer === 'l4' ? 'nlb' : 'alb', redundancy: 'active_active' }),
      lacks: [...MACHINES, 'failover', 'retry', 'passive_check'],
      allows: { type: /^software$/, redundancy: /^active_active$/, zones: /^[2-6]$/ },
    },
  ],
  [
    'document_database',
    {
      values: () => ({ engine: 'documentdb' }),
      lacks: [...DISKS, 'acks', 'read_concern'],
      allows: { shards: /^1$/, instance: INSTANCE_CLASS },
    },
  ],
  ['graph_database', { values: () => ({ engine: 'neptune' }), lacks: DISKS, allows: { instance: INSTANCE_CLASS } }],
  [
    'wide_column_database',
    {
      values: () => ({ engine: 'keyspaces' }),
      lacks: [
        ...MACHINES,
        ...DISKS,
        'zones',
        'storage',
        'replication_factor',
        'acks',
        'R',
        'consistency',
        'hinted_handoff',
        'read_repair',
        'max_record_size',
      ],
      allows: {},
    },
  ],
]);

export function hasService({ lineage }: Component): boolean {
  return lineage.some((kind) => SERVICES.has(kind));
}

function statedNames({ written, setByKind = [] }: Component): string[] {
  return [...written.map(({ name }) => name), ...setByKind];
}

/** A component as AWS runs it. An unchanged component gives the same object, because results are cached by it. */
export const asService = memoiseByObject((component: Component): Component => {
  const { lineage, properties } = component;
  const stated = statedNames(component);
  if (statedOperatorOf(component) === 'user') return component;
  const service = lineage.map((kind) => SERVICES.get(kind)).find(Boolean);
  if (!service || stated.includes('engine')) return { ...component, service: { replaced: {} } };
  const isRefused = ([name, allowed]: [string, RegExp]): boolean => {
    const value = properties[name];
    return stated.includes(name) && (typeof value === 'object' || !allowed.test(String(value)));
  };
  if (service.lacks.some((name) => stated.includes(name)) || Object.entries(service.allows).some(isRefused)) return component;
  const values = service.values(properties);
  const ofEngine = Object.entries(engineDefaultsOf(lineage, values.engine))
    .filter(([name]) => !stated.includes(name))
    .map(([name, value]) => [name, typeof value === 'number' ? value : copyTable(value)] as const);
  const replaced = Object.fromEntries(['engine', ...ofEngine.map(([name]) => name)].map((name) => [name, properties[name]]));
  return { ...component, properties: copyTable({ ...properties, ...values, ...Object.fromEntries(ofEngine) }), service: { replaced } };
});

/** A relational database in a region with one zone. */
export const inOneZone = memoiseByObject((component: Component): Component => ({
  ...component,
  service: { replaced: {}, isInOneZone: true },
}));

/** A relational database with `existing: on`, or inside such a component. */
export const asExisting = memoiseByObject((component: Component): Component => ({
  ...component,
  service: { replaced: {}, isExisting: true },
}));

/** The settings that only a balancer on the user's own machines has. */
const OWN_BALANCER = [...MACHINES, 'failover'];

/**
 * A balancer without `engine` as the product of a provider, which is redundant and checks health. It has `managed: on`, or states nothing
 * about machines of its own. Any other component stays the same object.
 */
export const asCloudBalancer = memoiseByObject((component: Component): Component => {
  const { lineage, properties } = component;
  const stated = statedNames(component);
  const operator = statedOperatorOf(component);
  if (!lineage.includes('load_balancer') || stated.includes('engine') || operator === 'user') return component;
  const redundancy = stated.includes('redundancy') ? properties.redundancy : 'active_active';
  const hasMachines = OWN_BALANCER.some((name) => stated.includes(name)) || properties.type === 'hardware' || properties.zones === 1;
  if (operator === null && (hasMachines || redundancy !== 'active_active')) return component;
  return {
    ...component,
    properties: copyTable({ ...properties, managed: true, redundancy }),
    service: { replaced: { managed: operator === 'provider' } },
  };
});

/** True for a result of `asCloudBalancer`. */
export function isCloudBalancer({ service }: Component): boolean {
  return service?.replaced.managed !== undefined;
}

/** True when the engine of a component comes from its region, and not from the design or the kind. */
export function hasEngineOfRegion({ service }: Component): boolean {
  return service?.replaced.engine !== undefined;
}

/** The design for a target outside AWS, which runs the default software of each kind. */
export const withoutServices = memoiseByObject((design: Architecture): Architecture => {
  if (!design.components.some(({ service }) => service)) return design;
  return { ...design, components: design.components.map(withoutService) };
});

/** A component with the default engine of its kind, in place of that of its region. */
export function withoutService(component: Component): Component {
  const { service, ...own } = component;
  return service ? { ...own, properties: copyTable({ ...own.properties, ...service.replaced }) } : component;
}
