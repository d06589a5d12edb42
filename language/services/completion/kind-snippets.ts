import { AstUtils } from 'langium';
import { USERS_KIND } from '../../references/well-known-kinds.js';
import { engineDefaultsOf, engineEntryOf, GLOBAL_KINDS, type Runtime } from '../../../src/model/index.js';
import { isProperty, type KindDeclaration, type PropertyDeclaration } from '../../generated/ast.js';
import type { KindTable } from '../../references/kinds.js';
import { defaultText } from '../../references/spellings.js';
import type { Types } from '../../types/types.js';
import type { Technology } from '../../vocabulary/technologies.js';
import { isLibrary } from '../../workspace/library.js';
import type { Samples } from '../samples.js';
import { assumedPlaceholder, choice } from './proposals.js';
import { HAS_STARTERS, NEEDS_ENGINE, STARTER_PROPERTIES, TITLED_KINDS } from './starter-properties.js';

/** The program that a snippet is for. */
export interface Software {
  readonly engine?: string | undefined;
  readonly runtime?: Runtime | undefined;
  readonly technology?: Technology | undefined;
}

/** The names in the current file that a snippet can refer to. */
interface AvailableNames {
  /** The first components of some kinds that a property is likely to name. */
  readonly components: (kinds: readonly KindDeclaration[], property: string) => readonly string[];
  readonly flow: string | undefined;
  /** Empty inside the braces of another component, which gives the place. */
  readonly regions: readonly string[];
}

/** Maximum number of properties that a snippet of a custom kind takes from the kind itself. Completion offers the others. */
const MAX_OWN = 2;
/** Maximum number of properties on one line. */
const MAX_INLINE = 3;
/** No runtime has a default for its CPUs. */
const STARTER_CORES = '2';

/**
 * The snippet of a component: its name and its most important properties. The first placeholder is the name, and the last is after the
 * body. A property that refers to a component is left out when the file has none that fits.
 */
export function kindSnippet(
  table: KindTable,
  types: Types,
  samples: Samples,
  available: AvailableNames,
  { engine: named, runtime, technology }: Software = {},
): string {
  const { engine = named, ...settings } = technology?.settings ?? {};
  const title = technology?.title ?? runtime?.title;
  const hasTitle = TITLED_KINDS.includes(table.kind.name ?? '');
  const head = `${table.kind.name ?? ''} \${1:name}${hasTitle ? ' "$2"' : ''}`;
  const values = new Values(table, types, samples, available, hasTitle ? 3 : 2);
  const properties = propertiesOf(table, engine).flatMap(([key, proposed]) => {
    // The default of an engine is better than that of its kind.
    if (engine !== undefined && (key === 'engine' || key in engineDefaultsOf([table.kind.name ?? ''], engine))) return [];
    const declaration = table.properties.get(key);
    const value = declaration ? values.next(key, declaration, proposed) : null;
    return value === null ? [] : [`${key}: ${value}`];
  });
  if (runtime) properties.push(...values.ofRuntime(runtime));
  properties.unshift(...Object.entries(settings).map((each) => each.join(': ')));
  if (title !== undefined) properties.unshift(`technology: "${title}"`);
  if (engine !== undefined) properties.unshift(`engine: ${engine}`);
  if (available.regions.length > 0 && needsRegion(table)) properties.push(`in: ${values.choice(available.regions)}`);
  if (properties.length === 0) return `${head}$0`;
  return properties.length > MAX_INLINE ? `${head} {\n  ${properties.join('\n  ')}\n}$0` : `${head} { ${properties.join('  ')} }$0`;
}

function needsRegion({ properties, defaults, standardKinds }: KindTable): boolean {
  return properties.has('in') && !defaults.has('in') && !standardKinds.some((name) => GLOBAL_KINDS.includes(name) || name === USERS_KIND);
}

/** The properties of a snippet with their proposed values. A custom kind adds its own properties and keeps its own defaults. */
function propertiesOf({ kind, properties }: KindTable, engine?: string): (readonly [key: string, proposed: string | undefined])[] {
  const custom = new Set<KindDeclaration>();
  let base: KindDeclaration | undefined = kind;
  for (; base && !custom.has(base) && !STARTER_PROPERTIES.has(base.name ?? ''); base = base.base?.ref) custom.add(base);
  const isCustom = !isLibraryKind(kind);
  const own = [...properties].filter(([, { $container }]) => isCustom && $container === kind).slice(0, MAX_OWN);
  const baseName = base?.name ?? '';
  // The other starters of such a kind depend on its engine, so the author chooses that first.
  if (!isCustom && engine === undefined && NEEDS_ENGINE.includes(baseName)) return [['engine', undefined]];
  const hasStarters = engineEntryOf(HAS_STARTERS, { lineage: [baseName], engine: engine ?? '' }) ?? true;
  const starters = hasStarters ? (STARTER_PROPERTIES.get(baseName) ?? []).map(proposalIn) : [];
  const set = new Set(
    [...custom].flatMap((each) =>
      isLibraryKind(each) ? [] : each.members.filter(isProperty).map(({ declaration }) => declaration?.$refText),
    ),
  );
  return [
    ...own.map(([key]) => [key, undefined] as const),
    ...starters.filter(([key]) => !set.has(key) && !own.some(([name]) => name === key)),
  ];
}

function proposalIn(text: string): readonly [key: string, proposed: string | undefined] {
  const [key = '', ...value] = text.split(': ');
  return [key, value.length > 0 ? value.join(': ') : undefined];
}

function isLibraryKind(kind: KindDeclaration): boolean {
  return isLibrary(AstUtils.getDocument(kind).uri);
}

/** Creates the numbered placeholders of a snippet. */
class Values {
  /** Components that earlier placeholders propose. The secondary region of a plan must differ from the primary one. */
  readonly #proposed = new Set<string>();

  constructor(
    private readonly table: KindTable,
    private readonly types: Types,
    private readonly samples: Samples,
    private readonly available: AvailableNames,
    private index: number,
  ) {}

  /** Null when there is no useful value. */
  next(key: string, declaration: PropertyDeclaration, proposed: string | undefined): string | null {
    const shape = declaration.type && this.types.of(declaration.type);
    if (!shape) return null;
    const given = defaultText(this.table, key);
    const words = shape.flag ? ['on', 'off'] : [...shape.members.keys()];
    const first = proposed ?? given;
    if (first !== undefined && words.includes(first) && shape.quantities.length === 0)
      return this.choice([first, ...words.filter((word) => word !== first)]);
    const kinds = (shape.lists.length > 0 ? this.types.items(shape) : shape)?.kinds ?? [];
    if (kinds.length > 0) {
      // A link has two ends.
      const items = Array.from(
        { length: declaration.name === 'between' ? 2 : 1 },
        () => this.#component(kinds, declaration.name ?? '') ?? [],
      ).flat();
      if (items.length === 0) return null;
      return shape.lists.length > 0 ? `[${items.join(', ')}]` : items.join('');
    }
    if (shape.condition) return this.available.flow === undefined ? null : this.#assumed(`p99(${this.available.flow}) > 1s`);
    const text = first ?? this.samples.property(declaration);
    if (text === '' || text.startsWith('{')) return null;
    return text === given || shape.isText ? this.choice([text]) : this.#assumed(text);
  }

  /** The defaults of a runtime. One that uses several CPUs would otherwise get a CPU for each of its processes or loops. */
  ofRuntime({ workers, threads, hasEventLoop }: Runtime): string[] {
    const cores = threads === 'cores' || (workers ?? 1) > 1 ? this.#assumed(STARTER_CORES) : undefined;
    return [
      ...(cores === undefined ? [] : [`cores: ${cores}`]),
      ...(hasEventLoop ? ['event_loop: on'] : []),
      ...(workers === undefined || hasEventLoop ? [] : [`workers: ${this.choice([String(workers)])}`]),
      ...(threads === undefined ? [] : [`threads: ${threads === 'cores' ? cores : this.choice([String(threads)])}`]),
    ];
  }

  #assumed(text: string): string {
    return assumedPlaceholder(this.index++, text);
  }

  #component(kinds: readonly KindDeclaration[], property: string): string | null {
    const names = this.available.components(kinds, property).filter((name) => !this.#proposed.has(name));
    if (names[0] === undefined) return null;
    this.#proposed.add(names[0]);
    return this.choice(names);
  }

  choice(words: readonly string[]): string {
    return choice(this.index++, words);
  }
}
