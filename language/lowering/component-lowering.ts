// Lowers the instance of a component to the model: evaluates its properties over the defaults of its kind, and caches the result.
import { memoiseByObject } from '../../src/base/index.js';
import { copyTable, table, type Component as Lowered, type Value, type WrittenProperty } from '../../src/model/index.js';
import type { Component, KindDeclaration, Path, Property } from '../generated/ast.js';
import { isComposite } from '../references/composites.js';
import type { KindTable } from '../references/kinds.js';
import { isExternalKind } from '../references/external-services.js';
import { PLACE_PROPERTY } from '../references/placement.js';
import { SERVER_KIND } from '../references/well-known-kinds.js';
import { toSpan, spanOf } from '../validation/report.js';
import type { Owner, ComponentInstance } from './component-instance.js';
import { CompositeProperties, dependsOnComponent } from './composite-properties.js';
import { evaluationContext, type ComponentIds, type LoweringContext } from './lowering-context.js';
import { environmentOf, statedPropertiesOf, type Overrides } from './overrides.js';
import { loweredName, withOwnNames } from './own-names.js';
import { taggedOf } from './tags.js';
import { originOf } from './value-origin.js';
import { ZONE, zoneIn } from './zones.js';
import { markOf } from './assumptions.js';
import { isStandard } from '../workspace/library.js';
import { applyEngineDefaults } from './engine-defaults.js';
import { applyWorkload } from './workloads.js';
import { keyIn } from '../references/spellings.js';
import { withoutAliases } from './spellings.js';
import { ComponentPlacement } from './component-placement.js';
import type { DesignComponents } from './incremental.js';
import { withAbout } from './about.js';

/** Defaults that refer to other properties or to inner components. They are evaluated for each component. */
const dependentDefaultsOf = memoiseByObject((kind: KindTable) => [...kind.defaults].filter(([, value]) => dependsOnComponent(value)));

/** The defaults that the kinds of the design set. */
const ownDefaultsOf = memoiseByObject((kind: KindTable): Pick<Lowered, 'setByKind'> => {
  const setByKind = [...kind.defaults].flatMap(([name, value]) => (isStandard(value) ? [] : loweredName(kind, keyIn(kind, name))));
  return setByKind.length > 0 ? { setByKind } : {};
});

/** The part of `Components` that the lowering of one component uses. */
interface LoweringScope extends ComponentIds, DesignComponents {
  readonly overrides: Overrides;
  readonly zones: Path[];
  globalReads: number;
}

export class ComponentLowering {
  private readonly defaults = new Map<KindDeclaration, Readonly<Record<string, Value>>>();
  /** Kinds with defaults that depend on all components together. */
  private readonly globalDefaults = new Set<KindDeclaration>();
  private readonly compositeProperties: CompositeProperties;
  private readonly placement: ComponentPlacement;

  private readonly isCacheableKind = memoiseByObject(
    (kind: KindTable): boolean => !isComposite(kind) && this.context.statementCache.isFixed(kind) && dependentDefaultsOf(kind).length === 0,
  );

  constructor(
    private readonly context: LoweringContext,
    private readonly components: LoweringScope,
  ) {
    this.compositeProperties = new CompositeProperties(context.report);
    this.placement = new ComponentPlacement(components);
  }

  /** Lowers a component. The result is cached when it depends only on the component's own text and on the library. */
  cached(instance: ComponentInstance): Lowered {
    const { node, kind, parent, nestedIn } = instance;
    const { statementCache, constants, report } = this.context;
    const system = nestedIn ? null : this.placement.placingSystem(instance);
    const container = system
      ? `in ${this.placement.containerOf(system) ?? ''} ${this.placement.zoneOf(system) ?? ''}`
      : (nestedIn?.id ?? null);
    const isCacheable = parent === null && !this.components.overrides.changes('component', instance.id) && this.isCacheableKind(kind);
    const known = isCacheable ? (statementCache.get(node, container, constants, this.components) as Lowered | undefined) : undefined;
    if (known) return known;
    this.defaultsOf(kind);
    const before = report.count + this.components.globalReads;
    const lowered = this.lower(instance);
    if (isCacheable && !this.globalDefaults.has(kind.kind) && report.count + this.components.globalReads === before)
      statementCache.store(node, container, constants, lowered);
    return lowered;
  }

  lower(instance: ComponentInstance): Lowered {
    const { context } = this;
    const { node, id, kind, parent } = instance;
    const nestedIn = this.placement.nestingOf(instance);
    const composite = isComposite(kind);
    const values = copyTable(this.defaultsOf(kind));
    const statements: WrittenProperty[] = [];
    const stated = statedPropertiesOf(instance, this.components.overrides);
    for (const member of stated) {
      const lowered = this.property(member, parent);
      if (!lowered) continue;
      statements.push(lowered.written);
      if (lowered.value !== undefined) values[lowered.written.name] = lowered.value;
    }
    for (const [name, value] of dependentDefaultsOf(kind)) {
      if (statements.some((each) => each.name === name)) continue;
      const type = kind.properties.get(name)?.type;
      const data =
        type && context.evaluation.evaluate(value, context.types.of(type), evaluationContext(context, this.components, instance));
      if (data !== undefined) values[name] = data;
    }
    const settings = withOwnNames(kind, { properties: values, written: statements }, () => this.standardDefaults(kind));
    const { properties, written } = settings;
    applyEngineDefaults(properties, kind, written);
    applyWorkload(properties, kind, written);
    const zone = this.placement.zoneOf(instance);
    if (zone !== undefined) properties[ZONE] ??= zone;
    if (composite) this.compositeProperties.check(instance, written);
    const place = properties[PLACE_PROPERTY];
    if (nestedIn && written.some(({ name }) => name === PLACE_PROPERTY)) {
      context.report.error('two-places', `\`${id}\` has two places: it is nested in \`${nestedIn.id}\`, and it sets \`in\``, {
        node,
        property: 'name',
      });
    }
    const container = nestedIn?.id ?? (typeof place === 'string' ? place : null) ?? this.placement.inheritedContainer(instance);
    return {
      id,
      name: node.name ?? '',
      title: node.title ?? null,
      kind: kind.kind.name ?? '',
      lineage: context.symbols.lineageNames(kind.lineage).filter((name) => !composite || name !== SERVER_KIND),
      parent: parent?.id ?? null,
      container: isExternalKind(kind) ? null : container,
      ...withoutAliases(kind, { ...settings, ...withAbout(properties, (name) => !isStandard(kind.properties.get(name))) }),
      ...(properties.tagged !== undefined && taggedOf(stated, ...kind.lineage.map(({ members }) => members))),
      ...ownDefaultsOf(kind),
      source: spanOf(node),
      nameSource: toSpan({ node, property: 'name' }),
    };
  }

  private property(member: Property, owner: Owner): { readonly written: WrittenProperty; readonly value: Value | undefined } | null {
    const { declaration, value } = member;
    if (!declaration || !value) return null;
    const fields = value.$type === 'Entries' ? { fields: value.entries.flatMap(({ key }) => key?.$refText ?? []) } : {};
    const written = {
      name: declaration.$refText,
      text: value.$cstNode?.text ?? '',
      ...fields,
      ...markOf(member),
      ...environmentOf(member),
      source: spanOf(member),
      valueSource: spanOf(value),
    };
    const type = declaration.ref?.type;
    if (!type) return { written, value: undefined };
    const zone = written.name === PLACE_PROPERTY && isStandard(declaration.ref) ? zoneIn(value) : null;
    if (zone) {
      // The region must have the zone. That is checked in every run.
      this.components.globalReads++;
      this.components.zones.push(zone.path);
      return { written, value: this.components.of(zone.region, owner) };
    }
    const context = evaluationContext(this.context, this.components, owner);
    const { evaluation, types } = this.context;
    return { written: Object.assign(written, originOf(value, context, types)), value: evaluation.evaluate(value, types.of(type), context) };
  }

  /** Evaluates the properties of a component that is not in the architecture, to report errors in them. */
  checkProperties(node: Component): void {
    for (const member of node.members) if (member.$type === 'Property') this.property(member, null);
  }

  /** The values of a kind's properties when a component does not set them. */
  defaultsOf(kind: KindTable): Readonly<Record<string, Value>> {
    const { statementCache, report } = this.context;
    let known = this.defaults.get(kind.kind) ?? statementCache.defaults.get(kind.kind);
    if (!known) {
      const [reads, findings] = [this.components.globalReads, report.count];
      known = copyTable(this.evaluateDefaults(kind));
      this.defaults.set(kind.kind, known);
      if (this.components.globalReads !== reads) this.globalDefaults.add(kind.kind);
      else if (report.count === findings && statementCache.isFixed(kind)) statementCache.defaults.set(kind.kind, known);
    }
    return known;
  }

  /** The defaults of the nearest standard kind. */
  private standardDefaults({ kind, lineage }: KindTable): Readonly<Record<string, Value>> {
    return this.defaultsOf(this.context.kinds.of(lineage.find(isStandard) ?? kind));
  }

  private evaluateDefaults(kind: KindTable): Readonly<Record<string, Value>> {
    const defaults = table<Value>();
    for (const [name, written] of kind.defaults) {
      const type = kind.properties.get(name)?.type;
      const value =
        type && this.context.evaluation.evaluate(written, this.context.types.of(type), evaluationContext(this.context, this.components));
      if (value !== undefined) defaults[name] = value;
    }
    return defaults;
  }
}
