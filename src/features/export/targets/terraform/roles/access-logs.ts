import type { BalancerPlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { Call } from '../root/call.js';
import { PREFIX_LENGTH } from '../root/names.js';
import type { Root } from '../root/root.js';
import { mapOf } from '../syntax/blocks.js';

/** The bucket for the access logs of the load balancers and buckets of a region. */
export function callAccessLogs(root: Root, region: RegionPlan): void {
  const buckets = region.managed.filter(({ is }) => is === 'bucket').map(({ origin }) => origin.key);
  const balancers = region.balancers.filter(({ logs }) => logs);
  if (buckets.length + balancers.length === 0) return;
  const logs = new Call(root, 'access_logs', region);
  const folders = (of: BalancerPlan['type']): string[] =>
    balancers.filter(({ type }) => type === of).map(({ origin }) => kebab(origin.key));
  logs.name('bucket', 'logs', PREFIX_LENGTH, { end: '-' });
  logs.pass({
    load_balancers: folders('application'),
    network_load_balancers: folders('network'),
    buckets: mapOf(buckets.map((key) => [kebab(key), root.module(key, 'arn')])),
  });
}
