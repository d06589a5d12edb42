import { listed } from '../../../base/index.js';
import { isSameStore, STORE_NAMES, type ExportedStore, type StoreType } from '../../../catalogue/plan-parts/exported-stores.js';
import { adviseStaying } from '../../../catalogue/aws-resources/region-refusals.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';
import type { DataLoss } from './data-loss.js';

/** AWS has deletion protection for a store, deletes it only when it is empty, or offers nothing. */
type Guard = 'protection' | 'empty' | 'none';

const DRAIN = 'send new messages there until the consumers have processed the old ones';
const DMS = 'copy the data with AWS DMS';
const MIRROR = 'copy the messages with MirrorMaker';
const RECOVERY_POINTS = 'copy the recovery points with `aws backup start-copy-job`';

const STORES: Readonly<Record<StoreType, readonly [guard: Guard, copy: string]>> = {
  postgres: ['protection', DMS],
  mysql: ['protection', DMS],
  mariadb: ['protection', DMS],
  sqlserver: ['protection', DMS],
  aurora_postgres: ['protection', DMS],
  aurora_mysql: ['protection', DMS],
  valkey: ['none', 'copy the keys'],
  table: ['protection', 'copy the items from an export to S3'],
  bucket: ['empty', 'copy the objects with `aws s3 sync`'],
  files: ['none', 'copy the files with AWS DataSync'],
  volume: ['none', 'copy the data from a snapshot'],
  queue: ['none', DRAIN],
  fifo_queue: ['none', DRAIN],
  stream: ['none', DRAIN],
  kafka: ['none', MIRROR],
  topic: ['none', MIRROR],
  broker: ['none', DRAIN],
  documents: ['protection', DMS],
  graph: ['protection', 'copy the graph with neptune-export and the bulk loader'],
  keyspace: ['none', 'copy the tables with DSBulk'],
  search: ['none', 'restore a manual snapshot there'],
  backup: ['empty', RECOVERY_POINTS],
  copies: ['empty', RECOVERY_POINTS],
  users: ['protection', 'move the users with a migration trigger'],
  metrics: ['none', 'write to both for one retention period'],
  boards: ['none', 'export and import the dashboards'],
};

const TERRAFORM: Readonly<Record<Guard, string>> = {
  protection: 'AWS refuses the deletion while `deletion_protection` is true.',
  empty: 'AWS refuses the deletion until it is empty.',
  none: 'Terraform does not delete it: `prevent_destroy` stops a replacement, and removed.tf leaves a removed resource in the account.',
};
const CDK = 'CloudFormation retains it or takes a final snapshot, but the application no longer reaches the data.';
const UNPROTECTED = 'Its last export has no protection. To add one, first export and deploy the design without this edit.';

/** The data that is lost between two exports. */
export function lossesBetween(previous: readonly ExportedStore[], current: readonly ExportedStore[], tool: Tool): DataLoss[] {
  return previous.flatMap((before): DataLoss[] => {
    if (before.removed || before.settings.persistent === false) return [];
    const after = current.find((each) => isSameStore(each, before));
    const change = after ? (changeOf(before, after, tool) ?? strandedQueues(before, after)) : { effect: departureOf(before, current) };
    if (!change) return [];
    const [guard, copy] = STORES[before.type];
    // A store without protection needs an export without the edit first. Until then, each export repeats its loss in the same words.
    const twoSteps = after || before.settings.unprotected ? '' : regionAdvice(before, current) || renameAdvice(before, previous, current);
    const usual = tool === 'cdk' ? CDK : TERRAFORM[guard];
    return [
      {
        component: before.component,
        message: `Its ${STORE_NAMES[before.type]} in ${before.region} ${change.effect}.`,
        protection: change.protection ?? (before.settings.unprotected ? UNPROTECTED : usual),
        migration:
          change.migration ??
          `${twoSteps}To keep the data${twoSteps && ' in another store'}, undo the edit. Then add a second component, ${copy}, and remove the first.`,
      },
    ];
  });
}

function regionAdvice({ key, type, region }: ExportedStore, current: readonly ExportedStore[]): string {
  return current.some((each) => each.key === key && each.type === type) ? `${adviseStaying(region)} ` : '';
}

/** A renamed component is known by its properties, so a rename beside another edit looks like a removal and a new store. */
function renameAdvice(before: ExportedStore, previous: readonly ExportedStore[], current: readonly ExportedStore[]): string {
  if (current.some(({ key }) => key === before.key)) return '';
  const added = current.filter(
    ({ key, type, region }) => type === before.type && region === before.region && !previous.some((each) => each.key === key),
  );
  if (added.length === 0) return '';
  const names = added.map(({ component }) => `\`${component}\``).join(' or ');
  return `If ${names} is its new name, export the rename alone first, and change its properties in a second export. `;
}

interface Change extends Partial<Pick<DataLoss, 'protection' | 'migration'>> {
  readonly effect: string;
}

function departureOf({ key, type }: ExportedStore, current: readonly ExportedStore[]): string {
  const candidates = current.filter((each) => each.key === key);
  const successor = candidates.find((each) => each.type === type) ?? (type === 'copies' || type === 'topic' ? undefined : candidates[0]);
  return successor
    ? `would be replaced by an empty ${STORE_NAMES[successor.type]} in ${successor.region}`
    : 'would be removed with its data';
}

/** A queue that leaves its host takes no messages with it. */
function strandedQueues({ settings: before }: ExportedStore, { settings: after }: ExportedStore): Change | null {
  const left = before.queues?.filter((key) => !after.queues?.includes(key)) ?? [];
  return left.length > 0 ? strandedMessages(left) : null;
}

export function strandedMessages(queues: readonly string[]): Required<Change> {
  return {
    effect: `would keep the messages of ${listed(queues.map((key) => `\`${key}\``))} without a consumer`,
    protection: 'The deployment deletes no message.',
    migration: `To keep the messages, undo the edit. Then add a second queue, ${DRAIN}, and remove the first.`,
  };
}

/** The loss in a store that keeps its type and its region. */
function changeOf({ type, settings: before }: ExportedStore, { settings: after }: ExportedStore, tool: Tool): Change | null {
  const differs = (name: keyof typeof before): boolean => before[name] !== undefined && String(before[name]) !== String(after[name]);
  if (type === 'kafka' && differs('zones')) return { effect: 'would be replaced by an empty one, because its zones change' };
  if (type === 'broker' && differs('brokers'))
    return { effect: 'would be replaced by an empty one, because it changes between one node and a cluster' };
  if (type === 'topic')
    return differs('source') || differs('replicas') ? { effect: 'would be replaced by an empty one, because its cluster changes' } : null;
  if (before.keys !== after.keys) return { effect: 'would be replaced by an empty one, because its keys change' };
  if (type === 'table' && tool === 'cdk' && differs('replicated'))
    return {
      effect: 'changes between a table and a global table, which are different resource types',
      protection: 'CloudFormation rejects the update.',
      migration:
        'To keep the data, deploy without the table, which retains it. Then adopt it as the new type with `cdk import`, without replicas, and deploy again.',
    };
  if (type === 'keyspace' && differs('replicated'))
    return { effect: 'would have to be replaced, because a keyspace cannot leave a region' };
  if (after.layout === undefined)
    return differs('source') && ((type !== 'bucket' && type !== 'files') || tool === 'cdk')
      ? { effect: 'would be replaced by an empty one, because it no longer follows its source' }
      : null;
  if (after.source !== undefined && after.source !== before.source)
    return { effect: 'would have to be replaced, because RDS cannot give a replica another source' };
  if (tool === 'cdk' && differs('source'))
    return { effect: 'would be replaced by an empty one, because CloudFormation does not promote a replica' };
  const [had, has] = [before.shards ?? 1, after.shards ?? 1];
  if (has >= had) return null;
  return {
    effect: `would lose ${had - has === 1 ? `shard ${had}` : `shards ${has + 1} to ${had}`}`,
    migration: 'To keep the data, move the rows to the remaining shards before you deploy.',
  };
}
