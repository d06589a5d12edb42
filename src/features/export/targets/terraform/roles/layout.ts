/** Replaces the printed blocks of each role by a call of its module. All other blocks stay in the root, and refer to outputs. */
import { TESTS } from '../test-file.js';
import type { PlanNote } from '../../../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../../../catalogue/plan-parts/previous-export.js';
import type { ModuleSource } from '../../../../../model/terraform-settings.js';
import type { ExportFile } from '../../../output/files.js';
import { comment, list, ref, type Block, type Expression, type Item } from '../syntax/hcl.js';
import type { PreviousLayout } from '../modules/layout.js';
import { readdressed, type Moves } from '../moves.js';
import type { PreviousModule } from '../protection.js';
import { referencesIn, withExpressions, withReferences } from '../references.js';
import { describeOrigin, type Scope } from '../scope.js';
import { Calls, type Call } from './call.js';
import { passConnections } from './connections.js';
import type { ModularFolder } from './folder.js';
import { inputsOf, moduleFiles } from './library.js';
import { callMoves, EARLIER_ADDRESSES, movesIn } from './moves.js';
import { layoutNotes, modulesSection } from './notes.js';
import { hiddenOptions, withDefaults } from './options.js';
import { addressIn, addressOfItem, argumentsOf, entriesOf, pathsIn, textOf, within, without, type RootFiles } from './printed.js';
import { chosenNetwork } from './regional.js';
import { withRetired } from './retired.js';
import { ROLES } from './roles.js';
import { withoutDefaults, withoutUnused } from './unused.js';

/** The printed blocks in the layout of a folder. */
export interface Arranged {
  readonly root: RootFiles;
  readonly moves: Moves;
  /** The files of the modules. */
  readonly files: readonly ExportFile[];
  /** Sections of the README. */
  readonly sections: readonly string[];
  readonly calls: readonly Call[];
  readonly notes: readonly PlanNote[];
  readonly kept: Pick<PreviousExport, 'modules' | 'calls'>;
}

export function withCalls(scope: Scope, printed: RootFiles, previous: PreviousModule & PreviousLayout, folder: ModularFolder): Arranged {
  const { modules = {} } = folder.settings;
  const calls = new Calls(scope, printed, (role) => role in modules);
  for (const region of scope.plan.regions) for (const role of folder.roles) ROLES[role](calls, region);
  passConnections(calls);
  const hidden = hiddenOptions(calls, folder);
  const isTaken = (item: Item): boolean =>
    calls.taken.has(addressOfItem(item)) || movesIn([item]).some(([from]) => calls.taken.has(addressIn(from)));
  const files = new Map([...printed].map(([path, items]) => [path, withDefaults(without(items, isTaken), hidden)]));
  files.set(
    'main.tf',
    calls.all.flatMap((each) => callItems(each, modules[each.role], hidden)),
  );
  files.set(
    TESTS,
    withoutAssertions(files.get(TESTS) ?? [], (path) => (calls.taken.get(addressIn(path))?.by.role ?? '') in modules),
  );
  const own = calls.all.filter(({ role }) => !modules[role]);
  if (!folder.exposes('*')) files.set('providers.tf', withVariablesFirst(files.get('providers.tf') ?? []));
  if (!folder.exposes('*')) files.set('variables.tf', withoutValidations(files.get('variables.tf') ?? [], own));
  const { fromFlat, ...ofCalls } = callMoves(calls, printed, previous, folder);
  const { moves, kept } = withRetired(ofCalls, calls, folder);
  const used = withoutUnused(files, calls, folder.exposes('*') ? ['local.tags', 'local.zones', 'data.aws_caller_identity.current'] : []);
  const root = new Map([...used].map(([path, items]) => [path, readdressed(withOutputs(items, calls), moves.present)]));
  if (fromFlat.length > 0)
    root.set(EARLIER_ADDRESSES, [
      comment('These blocks keep the resources in a state of Spandrel 0.2. They change no other state.'),
      ...fromFlat,
    ]);
  return {
    root,
    moves,
    files: moduleFiles([...new Set(own.map(({ role }) => role))]),
    sections: [modulesSection(hidden)],
    calls: calls.all,
    notes: layoutNotes(calls, folder),
    kept: { calls: [...folder.kept, ...kept] },
  };
}

/** Inputs of one line come first, and each longer one has its own paragraph. */
function callItems(of: Call, source: ModuleSource | undefined, hidden: ReadonlyMap<string, Block>): Item[] {
  const printed = of.printed(source);
  const items = withDistantKeys(withOutputs(withoutDefaults(of.role, withDefaults(printed.items, hidden)), of.calls), of);
  const long = items.filter((item) => item.is === 'attribute' && textOf(item.value).includes('\n'));
  const gap: Item = { is: 'gap' };
  return [
    gap,
    ...(of.origin ? [comment(describeOrigin(of.origin))] : []),
    {
      is: 'block',
      block: { ...printed, items: [...items.filter((item) => !long.includes(item)), ...long.flatMap((item) => [gap, item])] },
    },
    ...chosenNetwork(of),
  ];
}

/** Through the context of another region, a store would depend on its topics. Their removal is then a cycle with the retained key. */
function withDistantKeys(items: Item[], of: Call): Item[] {
  if (of.calls.isReplaced('shared')) return items;
  const own = textOf(of.sibling('shared'));
  return withReferences(items, (path) => (addressIn(path) === own ? path : path.replace(/\.context(?=\.data_key_arn$)/, '')));
}

function withOutputs(items: readonly Item[], calls: Calls): Item[] {
  const dependency = (path: string): string => {
    const taken = calls.taken.get(path);
    if (taken && !('' in taken.outputs)) return `module.${taken.by.label}`;
    // Terraform takes a whole output, but no attribute of it.
    return calls.outputFor(path).replace(/(?<=^module\.[\w-]+\.\w+)\..*/, '');
  };
  // An output can stand for one attribute of all instances.
  const splat = (part: Expression): Expression => {
    if (part.is !== 'for' || part.key || part.in.is !== 'reference') return part;
    const attribute = textOf(part.value).replace(/^\w+/, '[*]');
    return attribute in (calls.taken.get(part.in.path)?.outputs ?? {}) ? ref(part.in.path + attribute) : part;
  };
  return items.flatMap((item) => {
    if (item.is === 'block') return { ...item, block: { ...item.block, items: withOutputs(item.block.items, calls) } };
    if (item.is === 'attribute' && item.name === 'depends_on')
      return { ...item, value: list([...new Set(referencesIn(item.value).map(dependency))].map(ref)) };
    return withReferences(withExpressions([item], splat), (path) => calls.outputFor(path));
  });
}

/** Owners append their own providers, where a new block would conflict with them. */
function withVariablesFirst(items: readonly Item[]): Item[] {
  const isVariable = (item: Item): boolean => item.is === 'block' && item.block.type === 'variable';
  const gap: Item = { is: 'gap' };
  return [...items.filter(isVariable).flatMap((item) => [item, gap]), ...without(items, isVariable)];
}

/** The exported tests do not look into a replaced module. */
function withoutAssertions(items: readonly Item[], isReplaced: (path: string) => boolean): Item[] {
  return within(items, 'run', (run) => without(run.items, (item) => pathsIn([item]).some(isReplaced)));
}

/** Removes the validations that a module repeats. The root has a stricter one for the image of a function. */
function withoutValidations(items: readonly Item[], calls: readonly Call[]): Item[] {
  const validated = new Set(
    calls
      .filter(({ role }) => role !== 'function')
      .flatMap((each) =>
        entriesOf(argumentsOf(each.printed())).flatMap(([name, value]) =>
          inputsOf(each.role).get(name)?.isValidated ? textOf(value) : [],
        ),
      ),
  );
  return within(items, 'variable', ({ labels, items: own }) =>
    validated.has(`var.${labels.join()}`) ? own.filter(({ is }) => is !== 'block') : own,
  );
}
