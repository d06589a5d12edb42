import { CstUtils } from 'langium';
import type {
  Component,
  Connection,
  Flow,
  KindDeclaration,
  MetricDeclaration,
  OperationDeclaration,
  PartDeclaration,
  PropertyDeclaration,
  Value,
} from '../generated/ast.js';
import type { Shape } from '../types/shape.js';
import type { Vocabulary } from '../vocabulary/vocabulary.js';
import type { ResultCache } from '../workspace/result-cache.js';
import { beginsWithCall, hasRelation, relationsInFlow } from './drawn.js';
import { isStandard } from '../workspace/library.js';

const BOOLEANS = ['flag', 'isText', 'timeOfDay', 'operation', 'condition'] as const;
const ARRAYS = ['lists', 'records', 'maps'] as const;

/** Maximum number of ancestors of a kind. */
export const MAX_ANCESTORS = 50;

/** The members of a kind, own and inherited. An own declaration hides an inherited one of the same name. */
export interface KindTable {
  readonly kind: KindDeclaration;
  /** The kind and its ancestors, nearest first. The list ends before a cycle, and at the maximum number of ancestors. */
  readonly lineage: readonly KindDeclaration[];
  /** The names of the standard kinds in the lineage. Only these say what a component is, because a design's own kind can have any name. */
  readonly standardKinds: readonly string[];
  readonly properties: ReadonlyMap<string, PropertyDeclaration>;
  readonly metrics: ReadonlyMap<string, MetricDeclaration>;
  /** The standard declarations whose names a kind of the design declares too. */
  readonly hiddenProperties: ReadonlyMap<string, PropertyDeclaration>;
  readonly hiddenMetrics: ReadonlyMap<string, MetricDeclaration>;
  readonly operations: ReadonlyMap<string, OperationDeclaration>;
  /** The parts that a path can address in a component of the kind: `primary`, `zone(1)`. */
  readonly parts: ReadonlyMap<string, PartDeclaration>;
  /** The default values of properties. The nearest kind that sets a default determines it. */
  readonly defaults: ReadonlyMap<string, Value>;
  /** The inner components of a composite kind. */
  readonly components: ReadonlyMap<string, Component>;
  readonly connections: readonly Connection[];
  /** The statements that contain a relation. */
  readonly relations: readonly Connection[];
  readonly flows: readonly Flow[];
}

/** Words that users write when they do not know the name of a kind. In lower case. */
interface KindSynonyms {
  /** The words of the name, and their initials. */
  readonly name: ReadonlySet<string>;
  /** The possible values of `engine`. */
  readonly engines: ReadonlySet<string>;
  /** Capitalised words in the comment before the kind, such as names of products. */
  readonly mentioned: ReadonlySet<string>;
}

/** Finds the members of kinds. The results are cached until the workspace changes. */
export class Kinds {
  constructor(
    private readonly cache: ResultCache,
    readonly vocabulary: Vocabulary,
  ) {}

  of(kind: KindDeclaration): KindTable {
    return this.cache.get('kind', kind, () => collect(lineageOf(kind)));
  }

  /** The words that users write when they do not know the name of the kind. */
  synonyms(kind: KindDeclaration): KindSynonyms {
    return this.cache.get('words', kind, () => {
      const parts = (kind.name ?? '').split('_');
      const engine = this.of(kind).properties.get('engine')?.type?.options ?? [];
      const comment = CstUtils.findCommentNode(kind.$cstNode, ['ML_COMMENT'])?.text ?? '';
      return {
        name: new Set([...parts, parts.map((part) => part.charAt(0)).join('')]),
        engines: new Set(engine.flatMap((option) => (option.$type === 'NamedType' ? (option.word?.$refText ?? []) : []))),
        mentioned: new Set(Array.from(comment.matchAll(/\b[A-Z][A-Za-z0-9]*\b/g), ([name]) => name.toLowerCase())),
      };
    });
  }

  /** True if a shape allows all values that another one allows, apart from limits. */
  covers(shape: Shape, other: Shape): boolean {
    const all = <T>(items: Iterable<T>, has: (item: T) => boolean): boolean => [...items].every(has);
    return (
      all(other.quantities, ({ dimension }) => shape.quantities.some((each) => each.dimension === dimension)) &&
      all(other.per, ({ dimension, per }) => shape.per.some((each) => each.dimension === dimension && each.per === per)) &&
      all(other.members.keys(), (name) => shape.members.has(name)) &&
      all(other.calls.keys(), (name) => shape.calls.has(name)) &&
      all(other.kinds, (kind) => shape.kinds.some((each) => this.is(kind, each))) &&
      all(BOOLEANS, (key) => !other[key] || shape[key]) &&
      all(ARRAYS, (key) => other[key].length === 0 || shape[key].length > 0)
    );
  }

  /** True if a kind is another one, or extends it. */
  is(kind: KindDeclaration, other: KindDeclaration): boolean {
    return this.of(kind).lineage.includes(other);
  }
}

function lineageOf(kind: KindDeclaration): [KindDeclaration, ...KindDeclaration[]] {
  const lineage: [KindDeclaration, ...KindDeclaration[]] = [kind];
  for (let base = kind.base?.ref; base && !lineage.includes(base) && lineage.length <= MAX_ANCESTORS; base = base.base?.ref)
    lineage.push(base);
  return lineage;
}

/** Records the standard declaration that a member of a design's kind hides. True if there is one. */
function hide<T extends PropertyDeclaration | MetricDeclaration>(member: T, visible: Map<string, T>, hidden: Map<string, T>): boolean {
  const inherited = visible.get(member.name ?? '');
  if (!inherited || !isStandard(inherited) || isStandard(member)) return false;
  hidden.set(member.name ?? '', inherited);
  return true;
}

function collect(lineage: [KindDeclaration, ...KindDeclaration[]]): KindTable {
  const properties = new Map<string, PropertyDeclaration>();
  const metrics = new Map<string, MetricDeclaration>();
  const hiddenProperties = new Map<string, PropertyDeclaration>();
  const hiddenMetrics = new Map<string, MetricDeclaration>();
  const operations = new Map<string, OperationDeclaration>();
  const parts = new Map<string, PartDeclaration>();
  const defaults = new Map<string, Value>();
  const components = new Map<string, Component>();
  const connections: Connection[] = [];
  const relations: Connection[] = [];
  const flows: Flow[] = [];
  const declare = <T extends { readonly name?: string }>(map: Map<string, T>, node: T): void => {
    if (node.name !== undefined) map.set(node.name, node);
  };
  // Nesting determines the place of an inner component, and not its name.
  const declareComponent = (node: Component): void => {
    declare(components, node);
    for (const member of node.members) {
      if (member.$type === 'Component') declareComponent(member);
      else if (member.$type === 'Connection' && hasRelation(member)) relations.push(member);
    }
  };
  // From the farthest ancestor to the kind itself, so that a nearer declaration replaces a farther one.
  for (const { members } of lineage.toReversed()) {
    for (const member of members) {
      switch (member.$type) {
        case 'PropertyDeclaration':
          // A design's own property takes no default from the standard one.
          if (hide(member, properties, hiddenProperties)) defaults.delete(member.name ?? '');
          declare(properties, member);
          if (member.name !== undefined && member.default) defaults.set(member.name, member.default);
          break;
        case 'MetricDeclaration':
          hide(member, metrics, hiddenMetrics);
          declare(metrics, member);
          break;
        case 'OperationDeclaration':
          declare(operations, member);
          break;
        case 'PartDeclaration':
          declare(parts, member);
          break;
        case 'Property':
          if (member.declaration && member.value) defaults.set(member.declaration.$refText, member.value);
          break;
        case 'Component':
          declareComponent(member);
          break;
        case 'Connection':
          if (beginsWithCall(member)) connections.push(member);
          if (hasRelation(member)) relations.push(member);
          break;
        case 'Flow':
          flows.push(member);
          relations.push(...relationsInFlow(member));
          break;
      }
    }
  }
  const standardKinds = lineage.filter(isStandard).flatMap(({ name }) => name ?? []);
  return {
    kind: lineage[0],
    lineage,
    standardKinds,
    properties,
    metrics,
    hiddenProperties,
    hiddenMetrics,
    operations,
    parts,
    defaults,
    components,
    connections,
    relations,
    flows,
  };
}
