import type { CloudKind } from '../../../src/catalogue/aws-resources/cloud-kind.js';
import { KINDS } from '../../../src/catalogue/kinds/registry.js';

/** Every registered kind with AWS resources of its own. */
export const CLOUD_KINDS: readonly CloudKind[] = KINDS.flatMap(({ clouds }) => {
  const plan = typeof clouds === 'symbol' ? undefined : clouds.aws?.plan;
  return plan === undefined || typeof plan === 'symbol' || 'absent' in plan ? [] : [plan];
});
