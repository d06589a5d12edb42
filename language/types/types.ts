import type { AstNode } from 'langium';
import type { Dimension } from '../../src/model/index.js';
import { parseQuantity } from '../../src/model/index.js';
import type { FieldType, KindDeclaration, NamedType, Quantity, RecordType, Type, TypeOption } from '../generated/ast.js';
import type { SymbolProvider } from '../references/symbol-provider.js';
import type { ResultCache } from '../workspace/result-cache.js';
import { DIMENSIONS, isBuiltin, type Limit, type MapShape, type PerShape, type QuantityShape, type Shape } from './shape.js';
import { isStandard } from '../workspace/library.js';

/** Resolves types to shapes. A shape is cached until the workspace changes. */
export class Types {
  constructor(
    private readonly cache: ResultCache,
    private readonly symbolProvider: SymbolProvider,
  ) {}

  /** The shape of a type. */
  of(type: Type): Shape {
    return this.cache.get('shape', type, () => new Collector((word, at) => this.keyTypeNamed(word, at)).shape(type));
  }

  /** The shape of the items of a list. */
  items(shape: Shape): Shape | null {
    const [type, ...others] = shape.lists;
    if (!type) return null;
    if (others.length === 0) return this.of(type);
    const collector = new Collector((word, at) => this.keyTypeNamed(word, at));
    return collector.shapes(shape.lists);
  }

  /** The shape of service times. Null without the standard library. */
  distribution(at: AstNode): Shape | null {
    const type = this.symbolProvider.atNode(at).standardType('distribution')?.type;
    return type ? this.of(type) : null;
  }

  /** The declaration that the name of a record's only field refers to. If there is one, the record is a map with such keys. */
  private keyTypeNamed(word: string, at: FieldType): KeyType {
    if (isBuiltin(word)) return { is: 'builtin' };
    const target = this.symbolProvider.atNode(at).typeOrKind(word);
    if (target?.$type === 'KindDeclaration') return { is: 'kind', kind: target };
    return target?.type ? { is: 'alias', type: target.type } : { is: 'nothing' };
  }
}

type KeyType =
  | { readonly is: 'builtin' }
  | { readonly is: 'kind'; readonly kind: KindDeclaration }
  | { readonly is: 'alias'; readonly type: Type }
  | { readonly is: 'nothing' };

class Collector {
  private readonly quantities: QuantityShape[] = [];
  private readonly per: PerShape[] = [];
  private readonly words = new Set<string>();
  private readonly members = new Map<string, NamedType>();
  private readonly calls = new Map<string, NamedType>();
  private readonly kinds: KindDeclaration[] = [];
  private readonly standardNames = new Map<string, NamedType>();
  private readonly lists: Type[] = [];
  private readonly records: RecordType[] = [];
  private readonly maps: MapShape[] = [];
  /** The type and the aliases in it. Each is visited once, so a recursive alias ends. */
  private readonly seen = new Set<Type>();

  constructor(private readonly keyTypeNamed: (word: string, at: FieldType) => KeyType) {}

  shape(type: Type): Shape {
    this.add(type);
    return this.finish(() => type.$cstNode?.text ?? '');
  }

  shapes(types: readonly Type[]): Shape {
    for (const type of types) this.add(type);
    return this.finish(() => types.map((type) => type.$cstNode?.text ?? '').join(' | '));
  }

  /** The text is computed only for messages. */
  private finish(text: () => string): Shape {
    // The loop also visits the aliases that it adds. There is no recursion, because a chain of aliases can be as long as the file.
    for (const type of this.seen) for (const option of type.options) this.option(option);
    return {
      get text() {
        return text().replace(/\s+/g, ' ');
      },
      quantities: this.quantities,
      per: this.per,
      flag: this.words.has('flag'),
      isText: this.words.has('text'),
      timeOfDay: this.words.has('time_of_day'),
      operation: this.words.has('operation'),
      condition: this.words.has('condition'),
      members: this.members,
      calls: this.calls,
      kinds: this.kinds,
      standardNames: this.standardNames,
      lists: this.lists,
      records: this.records,
      maps: this.maps,
    };
  }

  private add(type: Type): void {
    this.seen.add(type);
  }

  private option(option: TypeOption): void {
    if (option.$type === 'ListType') {
      if (option.of) this.lists.push(option.of);
    } else if (option.$type === 'RecordType') {
      const map = this.map(option);
      if (map) this.maps.push(map);
      else this.records.push(option);
    } else this.named(option);
  }

  private named(option: NamedType): void {
    const word = option.word?.$refText;
    if (word === undefined) return;
    const known = DIMENSIONS.get(word);
    if (known) {
      if (option.per !== undefined) this.per.push({ dimension: known.dimension, per: option.per });
      else this.quantities.push({ ...known, lower: limit(option.lower, known.dimension), upper: limit(option.upper, known.dimension) });
    } else if (isBuiltin(word)) {
      this.words.add(word);
    } else if (option.parameters.length > 0) {
      this.calls.set(word, option);
    } else {
      const target = option.word?.ref;
      const isStandardName = target !== option && isStandard(target);
      if (isStandardName && !isStandard(option) && option.$container.options.length > 1) this.standardNames.set(word, option);
      // A tag is not a component; references/tags.ts finds the places of its name.
      if (word === 'tag' && isStandardName) return;
      if (target?.$type === 'KindDeclaration') this.kinds.push(target);
      else if (target?.$type === 'TypeDeclaration') {
        if (target.type) this.add(target.type);
      } else this.members.set(word, option);
    }
  }

  /** A record type with one field that has the name of a type is a map: `{ component: percent }`. */
  private map(record: RecordType): MapShape | null {
    const [field, ...others] = record.fields;
    if (field?.name === undefined || field.default || others.length > 0) return null;
    const keyType = this.keyTypeNamed(field.name, field);
    if (keyType.is === 'nothing') return null;
    const key = new Collector(this.keyTypeNamed);
    if (keyType.is === 'builtin') key.words.add(field.name);
    if (keyType.is === 'kind') key.kinds.push(keyType.kind);
    if (keyType.is === 'alias') key.add(keyType.type);
    const { name } = field;
    const isAlsoKey = keyType.is !== 'builtin' && !isStandard(field) && isStandard(keyType.is === 'kind' ? keyType.kind : keyType.type);
    return { key: key.finish(() => name), value: field.type, ...(isAlsoKey && { field }) };
  }
}

function limit(quantity: Quantity | undefined, dimension: Dimension): Limit | null {
  if (quantity?.literal === undefined) return null;
  const read = parseQuantity(quantity.literal);
  return 'error' in read || read.dimension !== dimension ? null : { value: read.value, text: quantity.literal };
}
