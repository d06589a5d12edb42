import type { TablePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { distantKeys } from '../references/network.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { record } from '../syntax/blocks.js';

/** A replica is part of the table that it replicates. */
export function callTable(root: Root, region: RegionPlan, plan: TablePlan): void {
  const { origin, follows, partitionKey, sortKey, capacity, ttl } = plan;
  if (follows) return;
  new Call(root, 'table', region, origin).pass({
    partition_key: record({ ...partitionKey }),
    sort_key: sortKey && record({ ...sortKey }),
    capacity: capacity && record({ ...capacity }),
    ttl: ttl && record({ attribute: ttl.attribute, enabled: ttl.isEnabled }),
    replicas: distantKeys(root, plan.replicatesTo),
  });
  root.output(`${origin.key}_table`, `Table of ${origin.component}.`, root.module(origin.key, 'name'));
}
