// The changes that let a second region work without the first one. The script, the README and the switches of both tools read them.
import type { Origin, RegionPlan, Retirement } from '../../../catalogue/aws-resources/plan.js';
import { programsOf } from './application/aws-endpoints.js';

/** A read-only copy that becomes a store of its own. */
interface StoreStep {
  readonly is: 'database' | 'documents' | 'graph' | 'cache' | 'files';
  readonly origin: Origin;
  /** One for each shard of a database. */
  readonly resources: number;
}

interface ProgramStep {
  readonly is: 'service' | 'function';
  readonly origin: Origin;
  /** Null if it already has its full size. */
  readonly size: RegionPlan['services'][number]['takeOver'];
  /** The local databases whose sources get its writes until the takeover. */
  readonly redirected: readonly Origin[];
  /** The variables whose secrets can contain the hosts of those sources. */
  readonly secrets: readonly string[];
}

/** Deletes the DNS records that lead into the failed region. */
interface RecordStep extends Retirement {
  readonly is: 'records';
}

export type TakeOverStep = StoreStep | ProgramStep | RecordStep;

/** The stores come first, because the programs write to them. Buckets and tables accept writes without a step. */
export function takeOverSteps(region: RegionPlan): TakeOverStep[] {
  const records = (region.retirements ?? []).map((each): RecordStep => ({ is: 'records', ...each }));
  return [...storeSteps(region), ...programSteps(region), ...records];
}

export function storeSteps({ databases, caches, managed }: RegionPlan): StoreStep[] {
  const clusters = managed.filter((each) => each.is === 'documents' || each.is === 'graph');
  return [
    ...databases.flatMap(({ origin, follows, shards }): StoreStep[] =>
      follows ? [{ is: 'database', origin, resources: shards.length }] : [],
    ),
    ...caches.flatMap(({ origin, follows }): StoreStep[] => (follows ? [{ is: 'cache', origin, resources: 1 }] : [])),
    ...[...clusters, ...managed.filter((each) => each.is === 'files')].flatMap(({ is, origin, follows }) =>
      follows ? [{ is, origin, resources: 1 }] : [],
    ),
  ];
}

export function programSteps(region: RegionPlan): ProgramStep[] {
  const forwarding = region.databases.filter(({ forwards }) => forwards).map(({ origin }) => origin);
  return programsOf(region).flatMap((program): ProgramStep[] => {
    const isService = 'takeOver' in program;
    // A job has only a task definition.
    if (isService && program.scheduled) return [];
    const size = isService ? program.takeOver : null;
    const redirected = forwarding.filter(({ key }) => program.calls.some((call) => call.key === key));
    const composed = redirected.length > 0 ? (program.program.derived ?? []).filter(({ isComposed }) => isComposed) : [];
    const secrets = composed.map(({ name }) => name);
    return size || redirected.length > 0
      ? [{ is: isService ? 'service' : 'function', origin: program.origin, size, redirected, secrets }]
      : [];
  });
}
