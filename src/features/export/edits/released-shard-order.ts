import type { Architecture } from '../../../model/index.js';
import { plan } from '../../../catalogue/aws-plan/plan.js';
import type { ExportedStore } from '../../../catalogue/plan-parts/exported-stores.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { TWO_DIGITS } from '../../../catalogue/plan-parts/shard-order.js';
import { storesIn } from './stores.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';

/** Adds the order of shards to a manifest of version 0.2 or earlier. Terraform sorted them as text, and the CDK by number. */
export function withShardOrder(last: PreviousExport, architecture: Architecture, tool: Tool): PreviousExport {
  const ordered = (store: ExportedStore): ExportedStore => {
    const { shards = 1, sortedAsText = tool === 'terraform' ? shards : 0 } = store.settings;
    return hasManyShards(store) ? { ...store, settings: { ...store.settings, sortedAsText } } : store;
  };
  const history = last.history?.map((revision) => revision.map((state) => ({ ...state, stores: state.stores.map(ordered) })));
  return { ...last, stores: storesOf(last, architecture, tool).map(ordered), ...(history && { history }) };
}

/** Version 0.1 listed neither stores nor extras. Its databases count as deployed with the shards of the design. */
function storesOf(last: PreviousExport, architecture: Architecture, tool: Tool): readonly ExportedStore[] {
  const { stores = [], extras, components } = last;
  if (stores.length > 0 || extras !== undefined || components.length === 0) return stores;
  return storesIn(plan(architecture, last), tool)
    .filter((store) => hasManyShards(store) && components.some(({ key }) => key === store.key))
    .map((store) => {
      const { sortedAsText: _, ...settings } = store.settings;
      return { ...store, settings };
    });
}

function hasManyShards({ settings: { layout, shards = 1 } }: ExportedStore): boolean {
  return layout !== undefined && shards >= TWO_DIGITS;
}
