// Collects the properties that have no effect in a design. The `ignoredProperties` of each kind has its conditions.
// `test/catalogue/kinds/ignored-values.test.ts` finds the cases that are missing.
import {
  type KindDeclaration,
  isKind,
  propertiesOfHost,
  statedOperatorOf,
  withoutService,
  type Architecture,
  type Component,
} from '../../model/index.js';
import { operatingModelOf } from '../contracts/deployment/operating-model.js';
import { softwareProfileOf } from '../contracts/deployment/software-profiles.js';
import { ignoredCopySettings, type IgnoredProperties } from '../contracts/ignored-properties.js';
import { notApplicable, type IgnoredValue } from '../contracts/ignored-value.js';
import { standardKindNamed, kindNamed } from '../contracts/metrics/units.js';
import { componentSelector } from '../contracts/selector.js';
import { ignoredClusterTime } from './analytics/ignored-properties.js';
import { ignoredConnectionLimit, ignoredSecondaryIndexes, ignoredStoreIops } from './data/ignored-store-properties.js';
import { ignoredClusterStorage, ignoredRetainedLog } from './data/sql_database/ignored-properties.js';
import { unusedPlaces } from './edge/users/unused-places.js';
import { ignoredInheritedProperties } from './inapplicable-values.js';
import { ignoredMaximumConcurrency, ignoredPartitionThreads } from './messaging/message_queue/ignored-properties.js';
import { ignoredJobSettings } from './messaging/message_queue/jobs.js';
import { unusedLineSize } from './observability/log-bill.js';
import { unusedDecision } from './recovery/unused-decision.js';
import { ignoredPropertiesOfKind, isExported, KINDS, statementSupportOf } from './registry.js';
import { unmeteredCallsOf } from './unmetered-calls.js';
import { unusedProcessors } from './unused-processors.js';
import { unusedWorkloads } from './unused-workloads.js';
import { ignoredRouting } from './ignored-routing.js';
import { ignoredOneReplica } from './compute/schedule/ignored-properties.js';

const ONLY_MANAGED = notApplicable('only the provider can run it', 'cost');

const conditionsOf = componentSelector((component): IgnoredProperties => {
  const own = ignoredPropertiesOfKind(component);
  const inherited = ignoredInheritedProperties(component);
  if (!own) return { ...inherited, ...unusedProcessors(component) };
  return {
    ...inherited,
    ...own,
    ...unusedProcessors(component),
    ...ignoredCopySettings(component),
    ...(operatingModelOf(component).replacesService && { instance: false }),
  };
});

/** True when a component runs on machines whose type `instance` chooses. */
export function hasMachineType(component: Component): boolean {
  return isKind(component, 'placed') && !conditionsOf(component).instance;
}

const MACHINE_SETTINGS = 'replicas replication_factor min_in_sync acks storage concurrency zone mtbf mttr runs_in managed'.split(' ');

/** The properties that completion leaves out: the foreign ones, and those that the provider of a serverless engine decides. */
export function unofferedPropertiesOf(component: Component): string[] {
  const isServerless = softwareProfileOf(withoutService(component)).only === 'serverless';
  return [...foreignPropertiesOf(component), ...(isServerless ? MACHINE_SETTINGS : [])];
}

/** The properties and operations that a component cannot use, such as the settings of other engines. Editors do not offer them. */
export function foreignPropertiesOf(component: Component): string[] {
  // A property that the service of a region lacks selects the software of the kind.
  const foreign = Object.entries(conditionsOf(withoutService(component))).flatMap(([property, ignoring]) => {
    if (!ignoring || ignoring.cause === 'needs_property' || component.redeclared?.includes(property)) return [];
    return ignoring.cause === 'not_modelled' && isExported(component, property) ? [] : property;
  });
  return [...foreign, ...propertiesOfHost(component), ...(statementSupportOf(component)?.misleading ?? [])];
}

/** The values of a component that differ from the defaults of its standard kind and have no effect. */
export function ignoredValuesOf(component: Component, architecture: Architecture): IgnoredValue[] {
  const standard = component.lineage.find((name) => STANDARD.has(name)) ?? component.kind;
  const defaultOf = (owner: KindDeclaration | null, property: string): string | null =>
    owner?.properties.find(({ name }) => name === property)?.default ?? null;
  const managed = statedOperatorOf(component) === 'user' && softwareProfileOf(component).only && ONLY_MANAGED;
  const threads = ignoredPartitionThreads(component, architecture);
  const conditions = {
    iops: ignoredStoreIops(component, architecture),
    storage: ignoredClusterStorage(component, architecture),
    secondary_indexes: ignoredSecondaryIndexes(component, architecture),
    time: ignoredClusterTime(component, architecture),
    max_retained_log: ignoredRetainedLog(component, architecture),
    routing: ignoredRouting(component, architecture),
    maximum_concurrency: ignoredMaximumConcurrency(component, architecture),
    one_replica_of: ignoredOneReplica(component, architecture),
    decide: unusedDecision(component, architecture),
    ...unusedLineSize(component, architecture),
    ...unusedPlaces(component, architecture),
    ...unusedWorkloads(component, architecture),
    ...conditionsOf(component),
    ...(isKind(component, 'message_queue') && ignoredJobSettings(component, architecture)),
    ...(threads && { partition_threads: threads }),
    ...unmeteredCallsOf(component, architecture),
    connections: ignoredConnectionLimit(component, architecture),
    managed,
  };
  return Object.entries(conditions).flatMap(([property, ignoring]) => {
    if (!ignoring) return [];
    if (ignoring === ONLY_MANAGED) return [{ ...ignoring, component, property }];
    const [record, field] = property.split('.');
    if (field !== undefined)
      return component.written.findLast(({ name }) => name === record)?.fields?.includes(field)
        ? [{ ...ignoring, component, property }]
        : [];
    const written = component.written.findLast(({ name }) => name === property)?.text;
    if (written === undefined && component.kind === standard) return [];
    const value = written ?? defaultOf(kindNamed(architecture, component.kind), property);
    return value === defaultOf(standardKindNamed(architecture, standard), property) ? [] : [{ ...ignoring, component, property }];
  });
}

const STANDARD: ReadonlySet<string> = new Set(KINDS.map(({ kind }) => kind));
