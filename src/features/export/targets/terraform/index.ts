import type { Plan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportedStore } from '../../../../catalogue/plan-parts/exported-stores.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import type { DataLoss } from '../../edits/data-loss.js';
import type { Decisions } from '../../edits/decisions.js';
import { pathsIn } from '../../folder/manifest.js';
import type { ExportFile } from '../../output/files.js';
import { listUserTemplates } from '../../programs/database-users/template.js';
import { takeOverFiles } from '../aws-parts/take-over/script.js';
import { ALLOW_DESTROY, moduleFiles, terraformFile } from './library.js';
import { exposureNotes, replacementNotes } from './notes.js';
import { terraformReadme } from './readme.js';
import { buildRoot } from './roles/index.js';
import { backendFile, localsFile, mainFile, outputsFile, resourceFile, sortCalls } from './root/files.js';
import { providersOf } from './root/providers.js';
import { RESOURCE_FILES, type Root } from './root/root.js';
import { testFile, TESTS } from './root/test-file.js';
import { Folder } from './state/folder.js';
import { findMoves, LISTED_MOVES } from './state/moves.js';
import { findRetained } from './state/protection.js';
import { listReleasedCalls, listSubnetGroups } from './state/released.js';
import { relocationsOf } from './state/relocation.js';
import { findRenames, type Renames } from './state/renames.js';
import { replacedStores } from './state/replaced-stores.js';
import { findRetired } from './state/retired.js';
import { comment, type Item } from './syntax/hcl.js';
import { printFile } from './syntax/print.js';
import { listVariables } from './variables/index.js';
import { exampleFile, variableBlocks } from './variables/input.js';
import { unexposedFile } from './variables/unexposed.js';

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
  readonly kept: Partial<PreviousExport>;
  readonly notes: readonly PlanNote[];
  readonly losses: readonly DataLoss[];
}

/** The files that the module of one system does not have. */
const ROOT_FILES: readonly string[] = ['providers.tf', 'backend.tf.example'];

const GITIGNORE = `.terraform/
*.tfstate
*.tfstate.*
*.tfplan
*.tfvars
crash.log
crash.*.log
${ALLOW_DESTROY}
`;

/** Prints a plan as a Terraform root module with one call for each component. `sections` are those on cost and on the design for its README. */
export function terraformExport(plan: Plan, sections: string, history: History, decisions: Decisions): TerraformExport {
  const { earlier, stores, released } = history;
  const settings = decisions.terraform ?? {};
  const folder = new Folder(settings, earlier, listSubnetGroups(released, plan));
  const { relocated, places } = relocationsOf(plan, earlier.places ?? []);
  const { root, renames } = buildRenamed(plan, folder, relocated);
  const calls = sortCalls(root);
  const previous = [...(earlier.retained ?? []), ...listReleasedCalls(released, plan, earlier, folder)];
  const moves = findMoves(root, calls, renames, previous);
  const retired = findRetired(root);
  const { items: removed, retained } = findRetained(root, moves, previous);
  const replaced = replacedStores(root, earlier.stores ?? [], stores, decisions);
  const { items: providerBlocks, providers } = providersOf(root, earlier.providers ?? []);
  const { inputs, hidden } = listVariables(root);
  // The calls ask for their tags when they are printed, so they come before the locals.
  const main = mainFile(root, calls);
  const tests = testFile(root, inputs);
  const printed = [
    ...file('terraform.tf', terraformFile(plan.system === undefined ? [] : providers)),
    ...file('providers.tf', providerBlocks),
    ...file('locals.tf', localsFile(root)),
    ...file('variables.tf', variableBlocks(inputs)),
    ...unexposedFile(hidden),
    ...file('main.tf', main),
    ...RESOURCE_FILES.flatMap((path) => file(path, resourceFile(root, path))),
    ...file('moved.tf', [...moves.items, ...retired.items]),
    ...file(LISTED_MOVES, moves.listed, 'These blocks keep the resources of a state with earlier addresses. They change no other state.'),
    ...file('removed.tf', removed, 'Resources that have left the design. They stay in the account until you delete them there.'),
    { path: 'outputs.tf', text: printFile(outputsFile(root)) },
    { path: 'terraform.tfvars.example', text: printFile(exampleFile(inputs)) },
    ...file(TESTS, tests),
    ...file('backend.tf.example', backendFile(plan)),
    ...moduleFiles([...new Set(calls.map(({ role }) => role))].filter((role) => !folder.replaces(role))),
    ...listUserTemplates(plan),
    ...takeOverFiles(plan, 'terraform'),
    { path: '.gitignore', text: GITIGNORE },
    { path: 'README.md', text: terraformReadme(root, { inputs, hiddenInputs: hidden, providers, hasTests: tests.length > 0, sections }) },
  ];
  const files = printed.filter(({ path }) => plan.system === undefined || !ROOT_FILES.includes(path));
  return {
    files: [...emptyFiles(pathsIn(history.manifest), files), ...files],
    kept: {
      retained,
      places,
      providers,
      calls: [...folder.kept, ...moves.kept, ...retired.kept, ...replaced.kept],
      ...(earlier.hasGivenVpc && { hasGivenVpc: true }),
    },
    notes: [...exposureNotes(root, inputs, settings), ...replacementNotes(root, calls)],
    losses: replaced.losses,
  };
}

/** A resource of the root takes the new name of its component only if no other one has that address, which a first pass shows. */
function buildRenamed(plan: Plan, folder: Folder, relocated: ReadonlySet<string>): { root: Root; renames: Renames } {
  const draft = buildRoot(plan, folder, { relocated, renamed: new Map() });
  const renames = findRenames(draft.declared, plan.kept);
  return { root: renames.present.size === 0 ? draft : buildRoot(plan, folder, { relocated, renamed: renames.present }), renames };
}

/** No file without blocks. */
function file(path: string, items: readonly Item[], heading?: string): ExportFile[] {
  if (items.length === 0) return [];
  return [{ path, text: printFile(heading === undefined ? items : [comment(heading), ...items]) }];
}

/** An export deletes no files, so it empties the code of the root that the last export had and this one lacks. */
function emptyFiles(previous: readonly string[], files: readonly ExportFile[]): ExportFile[] {
  const current = new Set(files.map(({ path }) => path));
  const isRootCode = (path: string): boolean => path === TESTS || /^[^/]+\.tf(?:\.example)?$/.test(path);
  return previous.filter((path) => isRootCode(path) && !current.has(path)).map((path) => ({ path, text: '' }));
}
