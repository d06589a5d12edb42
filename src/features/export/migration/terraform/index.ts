// Migrates the layout of a Terraform folder: flat resources move into modules, and the root keeps its variables.
import { listed } from '../../../../base/index.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { TERRAFORM_ROLES } from '../../../../model/terraform-settings.js';
import { ExportRefused } from '../../folder/export-lock.js';
import type { TargetExport } from '../../targets/exporter.js';
import type { MigratedPart, MigrationRequest, MigrationStep } from '../contract.js';
import type { OldFolder } from '../old-folder.js';
import { adoptResources } from './adoption.js';
import { isRootFile, readOldRoot } from './old-root.js';

const MOVED =
  'Resources move into modules. Run `terraform init`, and check that the plan replaces no store. `terraform validate` fails for your own references to them: use the outputs of the modules.';

const GUARDED =
  'unexposed.tf now declares the optional variables, and stops a plan with a value that Terraform has ignored until now. If you have declared one of its names, rename yours, or delete the name from that file.';

const OPTIONAL_NETWORK = 'The call `module.network` now has a `count`. In your own files, write `local.network` in its place.';

export function migrateLayout(old: OldFolder, kept: PreviousExport, { design, decisions }: MigrationRequest): MigratedPart {
  const rootFiles = old.paths.filter(isRootFile);
  if (rootFiles.length === 0) return { kept };
  const { calls = [] } = old.kept;
  const isFlat = calls.length === 0;
  if (isFlat) requireTexts(rootFiles, old);
  const root = readOldRoot(old.texts, old.kept.components, isFlat);
  // A folder with calls has flat resources for the roles that came after its first export.
  const adopted = calls.flatMap((entry) => (entry.startsWith('roles ') ? entry.split(' ') : []));
  const adoption = adoptResources(
    root,
    old.kept,
    TERRAFORM_ROLES.filter((role) => !adopted.includes(role)),
  );
  // A flat root had every variable, and a short one left out the optional ones.
  const isShort = !isFlat && !calls.includes('expose *') && !decisions.terraform?.expose?.includes('*');
  const steps = [...(adoption.calls.length > 0 ? [MOVED] : []), ...(isShort ? [GUARDED] : [])];
  return {
    kept: {
      ...kept,
      calls: [...calls.filter((entry) => !/^(?:roles|sources) /.test(entry)), ...(isFlat ? ['expose *'] : []), ...adoption.calls],
      retained: adoption.retained,
    },
    listUnset: (built) => listNewInputs(root.variables, built),
    review: (built): MigrationStep[] => [
      ...(!isFlat && listNewInputs(root.variables, built).includes('vpc') ? [{ component: design.name, message: OPTIONAL_NETWORK }] : []),
      ...describeNewInputs(listNewInputs(root.variables, built)).map(
        (message) => ({ component: design.name, message, harm: 'data' }) as const,
      ),
      ...steps.map((message) => ({ component: design.name, message })),
    ],
  };
}

/** Version 0.1 stored no texts. Without the addresses in a file, Terraform would destroy its resources. */
function requireTexts(paths: readonly string[], { texts }: OldFolder): void {
  const missing = paths.filter((path) => !texts.has(path));
  if (missing.length > 0)
    throw new ExportRefused(
      `the folder lacks ${listed(missing)}, whose resources must move into modules; restore each file, or create it empty if it was never applied`,
    );
}

/** The inputs for an existing account that the old root lacked. Terraform has ignored their values, and they can replace stores. */
function listNewInputs(declared: ReadonlySet<string>, { plan }: TargetExport): string[] {
  const home = plan?.regions.find(({ key }) => key === plan.home);
  if (!plan || plan.system !== undefined) return [];
  const inputs = [
    'account_id',
    'assume_role_arn',
    'name_prefix',
    'permissions_boundary',
    ...(home ? ['kms_key'] : []),
    ...(home?.vpc === 'optional' ? ['vpc', 'vpc_cidr'] : []),
    ...(home?.services.length ? ['ecs_cluster'] : []),
  ];
  return inputs.filter((name) => !declared.has(name));
}

function describeNewInputs(names: readonly string[]): string[] {
  const added = names.map((name) => `\`${name}\``);
  if (added.length === 0) return [];
  return [
    `The root module now declares ${listed(added)}. Remove your own declarations of them, and values that Terraform has ignored until now: another key, VPC or prefix replaces the stores.`,
  ];
}
