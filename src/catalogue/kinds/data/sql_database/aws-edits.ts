/** Settings of a database that depend on its last export, because RDS cannot change them in place. */
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import { noteKept } from '../../../aws-resources/kept-settings.js';
import type { DatabasePlan } from '../../../aws-resources/plan.js';
import { shardOrder, TWO_DIGITS } from '../../../plan-parts/shard-order.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import type { StoreSettings } from '../../../plan-parts/exported-stores.js';
import { engineOf } from './engines/index.js';

type Database = ComponentView<'sql_database'>;

/** The settings of a database in the last export. */
export function previousOf(view: Database, context: PlanContext): StoreSettings {
  return context.previous(view.component, engineOf(view).aws.store);
}

/** The engine, with the edition of SQL Server that supports the read replicas. Another edition would replace the instance. */
export function editionOf(view: Database, readers: number, context: PlanContext): DatabasePlan['engine'] {
  const { engine, enterprise } = engineOf(view).aws;
  if (!enterprise) return engine;
  const isNeeded = readers > 0;
  const isEnterprise = previousOf(view, context).enterprise ?? isNeeded;
  if (isEnterprise !== isNeeded)
    noteKept(
      view.component,
      `the ${isEnterprise ? 'Enterprise Edition' : 'Standard Edition without read replicas'}, because another edition would replace the database`,
      context,
    );
  return isEnterprise ? enterprise : engine;
}

/** The wanted version, unless it is older than that of the last export. */
export function withoutDowngrade(view: Database, wanted: string, context: PlanContext): string {
  const previous = previousOf(view, context).version ?? wanted;
  const numbers = (version: string): number[] =>
    version.split('.').slice(0, engineOf(view).aws.versionParts.compared).map(Number).filter(Number.isFinite);
  const differences = numbers(wanted).map((number, index) => number - (numbers(previous)[index] ?? number));
  if (!((differences.find((each) => each !== 0) ?? 0) < 0)) return wanted;
  noteKept(view.component, `version ${previous} instead of ${wanted}, because RDS cannot downgrade a database`, context);
  return previous;
}

/** The storage in GiB. RDS raises it by at least 10%, and never reduces it (docs.aws.amazon.com/AmazonRDS/latest/APIReference/API_ModifyDBInstance.html). */
export function grownStorage(view: Database, wanted: number, maximum: number, context: PlanContext): number {
  const previous = previousOf(view, context).storage ?? wanted;
  const storage = wanted <= previous ? previous : Math.min(maximum, Math.max(wanted, Math.ceil((previous * 11) / 10)));
  if (storage !== wanted)
    noteKept(view.component, `${storage} GiB instead of ${wanted}, because RDS can only raise the storage, by at least 10%`, context);
  return storage;
}

export function layoutOf(
  view: Database,
  shards: number,
  readers: number,
  context: PlanContext,
): Pick<DatabasePlan, 'layout' | 'resharded'> {
  const previous = previousOf(view, context);
  const isSharded = shards > 1;
  const layout = previous.layout ?? (isSharded ? 'sharded' : readers > 0 ? 'replicated' : 'single');
  return { layout, resharded: previous.resharded === true || isSharded !== (layout === 'sharded') };
}

/** The number of shards that an earlier export has sorted as text. They keep their positions. */
export function sortedAsTextOf(view: Database, context: PlanContext): number {
  const { sortedAsText = 0 } = previousOf(view, context);
  if (Math.min(view.shards, sortedAsText) >= TWO_DIGITS) {
    const prefix = context.originOf(view.component).variablePrefix.toUpperCase();
    noteKept(
      view.component,
      `the order ${shardOrder(view.shards, sortedAsText).join(', ')} of its shards in \`${prefix}_HOSTS\`, because the application finds its rows by position. \`${prefix}_N_CREDENTIALS\` belongs to the Nth host`,
      context,
    );
  }
  return sortedAsText;
}

/** True if a database was a primary in the last export. RDS cannot turn it into a replica. */
export function wasPrimary(view: Database, context: PlanContext): boolean {
  const { layout, source } = previousOf(view, context);
  return layout !== undefined && source === undefined;
}
