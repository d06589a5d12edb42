import type { ComponentView } from '../../../contracts/behaviour.js';
import { cloudKind, isWritten, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';
import type { SearchPlan } from '../../../aws-resources/managed-services.js';
import { engineOf } from './engines/index.js';
import { evenlyInZones, dedicatedMastersCause, dedicatedMasters } from '../../../contracts/deployment/roles.js';
import { exportedType } from '../../../aws-resources/exported-type.js';
import { SEARCH_MASTER } from '../../../aws-resources/offerings.js';
import { plainType } from '../../../providers/aws/instance-types.js';
import { hasSearchVolume, searchLimits } from '../../../providers/aws/search-nodes.js';
import { explaining } from '../../../plan-parts/note.js';
import { searchDisk, unitsIn } from '../../../aws-resources/service-sizes.js';

export const searchEngineOnAws = cloudKind<'search_engine'>({
  kind: 'search_engine',
  opensNoConnections: 'A managed search engine',
  plan: planSearch,
  describe: (built) => {
    if (built?.as !== 'managed' || built.plan.is !== 'search') return null;
    const { nodes, instance, masters, storage } = built.plan;
    return `OpenSearch domain: ${nodes} × ${instance} with ${storage} GiB${masters > 0 ? `, ${masters} dedicated master nodes` : ''}`;
  },
});

function planSearch(view: ComponentView<'search_engine'>, context: PlanContext): PlannedResource {
  const { component } = view;
  const { unsupported, substitute } = engineOf(view).aws;
  if (unsupported) return null;
  if (substitute) context.note(component, substitute);
  if (isWritten(component, 'replication_factor'))
    context.note(
      component,
      explaining(
        ['replication_factor'],
        '`replication_factor` is set by the application when it creates an index. The number of nodes is `nodes`.',
      ),
    );
  const instance = instanceOf(view, context);
  const limits = searchLimits(plainType(instance));
  const place = context.placeOf(component);
  // Up to three zones, with the same number of nodes in each.
  const zones = place.zones.slice(0, view.nodes >= 3 ? 3 : view.nodes >= 2 ? 2 : 1);
  const wanted = Math.max(1, Math.round(view.nodes));
  const nodes = Math.min(limits.nodes, evenlyInZones(wanted, zones.length));
  if (nodes !== wanted)
    context.note(
      component,
      `OpenSearch has the same number of nodes in each zone, and at most ${limits.nodes}: ${nodes} instead of ${wanted}.`,
    );
  const { wanted: size, built: storage } = unitsIn(view.storage, searchDisk(instance));
  if (storage !== size)
    context.note(component, `OpenSearch supports ${limits.least} to ${limits.most} GiB per node here: ${storage} instead of ${size} GiB.`);
  const cause = dedicatedMastersCause(view);
  const masters = cause === null ? 0 : dedicatedMasters(nodes, view);
  if (cause === 'master_eligible' && masters !== view.master_eligible)
    context.note(
      component,
      `The export has 3 or 5 dedicated master nodes from 3 nodes on, and none below: ${masters} instead of ${view.master_eligible}.`,
    );
  const plan: SearchPlan = {
    is: 'search',
    origin: context.originOf(component),
    port: 443,
    version: 'OpenSearch_2.19',
    instance,
    nodes,
    masters,
    masterType: SEARCH_MASTER,
    mapsRoles: mapsRoles(view, context),
    storage,
    zones,
  };
  return { as: 'managed', plan };
}

/** Roles can only be mapped from inside the VPC, which no deployment reaches. So only a domain that was deployed with them has them. */
function mapsRoles({ component }: ComponentView<'search_engine'>, context: PlanContext): boolean {
  if (context.hadStore(component, 'search') && !context.previous(component, 'search').iamOnly) {
    context.note(
      component,
      'Map the IAM role of each new caller in OpenSearch, as its administrators’ role from the security group of a caller. An earlier export enabled fine-grained access control, which AWS cannot disable.',
      'step',
    );
    return true;
  }
  context.note(
    component,
    'Callers sign their requests, and IAM admits them to all indexes. Queries need `POST`, so a reader can also write.',
  );
  return false;
}

function instanceOf({ component }: ComponentView<'search_engine'>, context: PlanContext): string {
  return exportedType(
    component,
    {
      what: 'a node type of OpenSearch with gp3 volumes',
      service: 'OpenSearch',
      allows: hasSearchVolume,
    },
    context,
  );
}
