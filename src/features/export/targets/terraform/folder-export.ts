import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportedStore } from '../../../../catalogue/plan-parts/exported-stores.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import type { DataLoss } from '../../edits/data-loss.js';
import type { Decisions } from '../../edits/decisions.js';
import type { ExportFile } from '../../output/files.js';
import { pathsIn } from '../../folder/manifest.js';
import { terraformModule } from './index.js';
import { modularFolder } from './roles/folder.js';
import { replacementNotes } from './roles/notes.js';
import { listReleasedCalls, listSubnetGroups } from './roles/released.js';
import { replacedStores } from './roles/replaced-stores.js';

interface History {
  readonly manifest: string | null;
  readonly earlier: PreviousExport;
  /** The stores of the new export. */
  readonly stores: readonly ExportedStore[];
  /** The stores of the last export that leave the state. */
  readonly released: readonly ExportedStore[];
}

interface TerraformExport {
  readonly files: readonly ExportFile[];
  /** The files to compare with the last export. Only code of the same layout shows the settings that an upgrade changes. */
  readonly comparable: readonly ExportFile[];
  readonly kept: Partial<PreviousExport>;
  readonly notes: readonly PlanNote[];
  readonly losses: readonly DataLoss[];
}

/** Prints a plan in the layout of its folder. */
export function terraformExport(
  plan: Plan,
  sections: string,
  { manifest, earlier, stores, released }: History,
  decisions: Decisions,
): TerraformExport {
  const { retained = [], places = [], providers = [], components, hasGivenVpc } = earlier;
  const paths = pathsIn(manifest);
  const isNew = earlier.project === null && paths.length === 0;
  const folder = modularFolder(decisions.terraform ?? {}, earlier, isNew, listSubnetGroups(released, plan));
  const releasedCalls = folder ? listReleasedCalls(released, plan, earlier, folder) : [];
  const previous = {
    retained: folder?.hasUnknownState ? searchAdministrators(plan) : [...retained, ...releasedCalls],
    places,
    providers,
    paths,
    components,
    modules: earlier.modules ?? (isNew ? [] : undefined),
  };
  const { files, layout, ...lists } = terraformModule(plan, sections, previous, folder);
  const replaced = folder && replacedStores(layout.calls, folder, earlier.stores ?? [], stores, decisions);
  const flat = (): ExportFile[] => (earlier.calls ? [] : terraformModule(plan, sections, previous, null).files.filter(isTerraformCode));
  return {
    files,
    comparable: !isNew && folder?.isRearranged ? [...flat(), ...files.filter((file) => !isTerraformCode(file))] : files,
    kept: {
      ...lists,
      ...layout.kept,
      ...(replaced && { calls: [...(layout.kept.calls ?? []), ...replaced.kept] }),
      ...(hasGivenVpc && { hasGivenVpc }),
    },
    notes: [...layout.notes, ...replacementNotes(plan.name, layout.calls, folder, decisions.terraform)],
    losses: replaced?.losses ?? [],
  };
}

/** An OpenSearch domain of version 0.2 keeps its fine-grained access control, and so needs the role of its administrators. */
function searchAdministrators({ regions }: Plan): string[] {
  const domains = regions.flatMap(({ managed }) => managed.filter(({ is }) => is === 'search'));
  return domains.map(({ origin }) => `aws_iam_role.${origin.key}_administrators`);
}

export function isTerraformCode({ path }: ExportFile): boolean {
  return path.endsWith('.tf');
}
