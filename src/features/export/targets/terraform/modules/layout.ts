import { groupBy } from '../../../../../base/index.js';
import type { Plan } from '../../../../../catalogue/aws-resources/plan.js';
import type { PreviousComponent } from '../../../../../catalogue/plan-parts/previous-export.js';
import type { ExportFile } from '../../../output/files.js';
import type { Block, Item } from '../syntax/hcl.js';
import { movedBlock, movesOf, readdressed, type Moves } from '../moves.js';
import { printBlock } from '../syntax/print.js';
import { withReferences } from '../references.js';
import type { Scope } from '../scope.js';
import { argumentOf, nestedOf } from './common-block.js';
import { MODULE_KINDS, type Member, type ModuleKind } from './kinds.js';
import { addressAt, LocalModule, type Caller } from './local-module.js';

/** The layout of the last export. */
export interface PreviousLayout {
  /** `PreviousExport.modules`. Undefined for a folder that stays flat. */
  readonly modules: readonly string[] | undefined;
  readonly components: readonly PreviousComponent[];
}

/** Places the resources that the printers have returned: in the root, or in a local module. */
export class Layout {
  readonly moves: Moves;
  private readonly modules: LocalModule[] = [];
  /** The resources in modules, by their address from the printers. */
  private readonly taken = new Map<string, { readonly module: LocalModule; readonly caller: Caller; readonly member: Member }>();
  /** The places of each component that has called a module, by `MODULE:KEY`. The last one is current. */
  private readonly places = new Map<string, readonly string[]>();

  constructor(scope: Scope, previous: PreviousLayout) {
    for (const [id = '', ...places] of previous.modules?.map((each) => each.split(/[=,]/)) ?? []) this.places.set(id, places);
    const items = [...scope.finished().files.values()].flat();
    const resources = new Map(items.flatMap((item) => (item.is === 'block' ? [[addressOf(item), item.block] as const] : [])));
    const present = new Map<string, string>();
    const moved: Item[] = [];
    for (const kind of previous.modules ? MODULE_KINDS : []) {
      const candidates = candidatesOf(kind, scope.plan, resources);
      const callers = this.addModule(kind, alike(candidates));
      const placeOf = (each: Caller): string => (callers.includes(each) ? `module.${each.label}` : each.label);
      const inUse = new Set(candidates.map(placeOf));
      for (const each of candidates) {
        const id = `${kind.name}:${each.key}`;
        if (!callers.includes(each) && !this.places.has(id)) continue;
        const earlier = this.places.get(id) ?? previous.components.find(({ key }) => key === each.key)?.labels ?? [];
        // Terraform rejects a `moved` block whose source is still declared, and two with the same source.
        const places = [...earlier.filter((place) => !inUse.has(place)), placeOf(each)];
        for (const place of places) inUse.add(place);
        this.places.set(id, places);
        for (const member of kind.members) present.set(addressAt(each.key, member), addressAt(placeOf(each), member));
        moved.push(...movesAlong(places, kind));
      }
    }
    const others = scope.declared.filter(({ blockType, type, label }) => blockType !== 'resource' || !present.has(`${type}.${label}`));
    const renamed = movesOf(others, scope.plan.kept);
    this.moves = { ...renamed, present: new Map([...renamed.present, ...present]), items: [...renamed.items, ...moved] };
  }

  /** `PreviousExport.modules` for the next export. */
  get kept(): string[] {
    return [...this.places].map(([id, places]) => `${id}=${places.join(',')}`);
  }

  /** The items of a file of the root, with calls and outputs of modules in place of their resources, and with the current addresses. */
  arranged(items: readonly Item[]): readonly Item[] {
    const called = items.flatMap((item) => {
      const found = this.taken.get(addressOf(item));
      if (!found) return [item];
      return found.member === found.module.kind.members[0] ? found.module.callOf(found.caller) : [];
    });
    const outputOf = (whole: string, address: string, attribute: string | undefined): string => {
      const found = this.taken.get(address);
      return found ? `module.${found.caller.label}.${found.module.output(found.member, attribute)}` : whole;
    };
    return readdressed(
      withReferences(called, (path) => path.replace(/^(\w+\.[\w-]+)(?:\.(\w+))?/, outputOf)),
      this.moves.present,
    );
  }

  /** The files of the modules. They have the outputs that the arranged items need. */
  files(): ExportFile[] {
    return this.modules.flatMap((module) => module.files());
  }

  /** A module starts with its second caller, and stays for a single one. Returns its callers. */
  private addModule(kind: ModuleKind, callers: readonly Caller[]): readonly Caller[] {
    const exists = [...this.places.keys()].some((id) => id.startsWith(`${kind.name}:`));
    if (callers.length < (exists ? 1 : 2)) return [];
    const module = new LocalModule(kind, callers);
    this.modules.push(module);
    for (const caller of callers)
      for (const member of kind.members) this.taken.set(addressAt(caller.key, member), { module, caller, member });
    return callers;
  }
}

/** Empty for an item that is not a resource. */
function addressOf(item: Item): string {
  return item.is === 'block' && item.block.type === 'resource' ? item.block.labels.join('.') : '';
}

/** The components that have all resources of a module. A renamed one has its new label, unless that is the key of another. */
function candidatesOf(kind: ModuleKind, { regions, kept }: Plan, resources: ReadonlyMap<string, Block>): Caller[] {
  const labels = new Map(kept.components.map((each) => [each.key, each.labels.at(-1)]));
  return regions.flatMap(kind.callersIn).flatMap(({ origin: { key } }) => {
    const blocks = kind.members.flatMap((member) => resources.get(addressAt(key, member)) ?? []);
    const label = labels.get(key) ?? key;
    return blocks.length === kind.members.length ? [{ key, label: labels.has(label) ? key : label, blocks }] : [];
  });
}

/** The largest group of components that can share a module. No input can replace a `lifecycle`, or a value with an iterator. */
function alike(candidates: readonly Caller[]): Caller[] {
  const lifecycleOf = ({ blocks }: Caller): string =>
    JSON.stringify(blocks.map((each) => nestedOf(each, 'lifecycle').map((one) => printBlock(one, 0))));
  const fit = candidates.filter((each) => !each.blocks.some(iterates) && !/condition|replace_triggered_by/.test(lifecycleOf(each)));
  return [...groupBy(fit, lifecycleOf).values()].sort((a, b) => b.length - a.length)[0] ?? [];
}

function iterates(of: Block): boolean {
  return ['count', 'for_each'].some((name) => argumentOf(of, name)) || of.items.some((item) => item.is === 'block' && iterates(item.block));
}

function movesAlong(places: readonly string[], { members }: ModuleKind): Item[] {
  return places
    .slice(1)
    .flatMap((to, index) =>
      members.flatMap((member): Item[] => [{ is: 'gap' }, movedBlock(addressAt(places[index] ?? to, member), addressAt(to, member))]),
    );
}
