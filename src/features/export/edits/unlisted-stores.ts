// The manifest of version 0.1 lists no stores. Only a store whose properties and region are unchanged is known to keep its data.
import type { Plan, RegionPlan } from '../../../catalogue/aws-resources/plan.js';
import type { ExportedStore } from '../../../catalogue/plan-parts/exported-stores.js';
import { kebab } from '../../../catalogue/plan-parts/names.js';
import type { PreviousComponent, PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { Architecture } from '../../../model/index.js';
import { README } from '../output/files.js';
import { MANIFEST, textsIn } from '../folder/manifest.js';
import type { DataLoss } from './data-loss.js';
import type { Decisions } from './decisions.js';
import { hasResources, resourcesOf, type Resource } from './settings/resources.js';

const KINDS_WITH_DATA = ['data_store', 'storage', 'message_queue', 'identity_provider', 'backup', 'prometheus', 'grafana'];

/** The new export. */
interface Edited {
  readonly design: Architecture;
  readonly plan: Plan;
  readonly stores: readonly ExportedStore[];
}

/** The possible losses in a folder whose manifest lists no stores. */
export function findUnlistedLosses(
  { design, plan, stores }: Edited,
  last: PreviousExport,
  manifest: string | null,
  { acceptLoss = [], notDeployed = [] }: Decisions,
): DataLoss[] {
  if (last.project === null || last.stores !== undefined) return [];
  const lasting = stores.filter(({ removed, settings }) => !removed && settings.persistent !== false);
  const holdsData = ({ key, kind }: PreviousComponent): boolean =>
    lasting.some((store) => store.key === key) ||
    design.catalogue.kinds.some(({ name, lineage }) => name === kind && lineage.some((each) => KINDS_WITH_DATA.includes(each)));
  const hasMoved = detectMoves(plan, last, manifest);
  return last.components.filter(holdsData).flatMap((before): DataLoss | [] => {
    const after = plan.kept.components.find(({ key }) => key === before.key);
    const component = after?.id ?? before.id;
    if ([...acceptLoss, ...notDeployed].includes(component)) return [];
    if (!after) return describeLoss(component, 'It has left the design');
    if (after.kind !== before.kind || after.print !== before.print) return describeLoss(component, 'Its properties have changed');
    const own = lasting.find((store) => store.key === before.key && store.component === component);
    return own && hasMoved(own) ? describeLoss(component, `It is in ${own.region} now`) : [];
  });
}

function describeLoss(component: string, change: string): DataLoss {
  return {
    component,
    message: `Its data can be lost. ${change}, and ${MANIFEST} does not list the deployed stores.`,
    protection: 'Only the deletion protection of AWS applies, where the store has one.',
    migration: 'Export the design as it is deployed first, which records the stores. Then export the edit.',
  };
}

/** Returns a test for a store that the earlier files have in another region. Without their texts, no store has moved. */
function detectMoves({ regions }: Plan, last: PreviousExport, manifest: string | null): (store: ExportedStore) => boolean {
  const files = [...textsIn(manifest)].flatMap(([path, text]) => (path === README ? [] : { path, text }));
  const resources = files.flatMap((file) => (hasResources(file.path) ? resourcesOf(file, last.components) : []));
  return (store) => {
    const region = regions.find(({ code }) => code === store.region);
    const own = resources.filter(({ owner }) => owner?.key === store.key);
    if (!region || own.length === 0) return false;
    return !files.some(({ text }) => text.includes(region.code)) || !own.some((each) => isInRegion(each, region, last.home));
  };
}

function isInRegion({ file, settings }: Resource, { key, code }: RegionPlan, home: string | null): boolean {
  if (file.endsWith('.ts')) return file.replace(/\/[^/]+$/, '') === (key === home ? 'lib' : `lib/${kebab(key)}`);
  const place = settings.get('provider') ?? settings.get('region');
  return place === undefined ? key === home : place === `aws.${key}` || place.includes(code);
}
