import type { VolumePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { zonesVariable } from '../../aws-parts/account-zones.js';
import { hasNewVpc } from '../references/network.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { record } from '../syntax/blocks.js';
import { choice, ref, type Expression } from '../syntax/hcl.js';

export function callVolume(root: Root, region: RegionPlan, plan: VolumePlan): void {
  const volume = new Call(root, 'volume', region, plan.origin);
  if (plan.snapshots) volume.nameRole('snapshots');
  volume.guard('aws_ebs_volume.this');
  volume.pass({
    zone: realZone(root, region, plan.zone),
    type: plan.type,
    storage_gib: plan.size,
    iops: plan.iops,
    throughput_mibps: plan.throughput,
    snapshots: plan.snapshots && record({ ...plan.snapshots }),
  });
}

/** The zone that stands for a zone of the design. An account or an existing VPC can have other zones. */
function realZone(root: Root, region: RegionPlan, zone: string): Expression | string {
  const index = region.network.zones.indexOf(zone);
  const variable = zonesVariable(region);
  const own = variable === null ? zone : ref(`var.${variable}[${index}]`);
  if (region.vpc === 'none') return own;
  const given = ref(`var.${root.label(region, 'vpc')}.zones[${index}]`);
  return region.vpc === 'given' ? given : choice(hasNewVpc(root, region), own, given);
}
