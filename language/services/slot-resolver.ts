import type { Component, Entry, KindDeclaration, MetricDeclaration, PropertyDeclaration, Type, Value } from '../generated/ast.js';
import { isAssignable } from '../references/composites.js';
import type { Kinds, KindTable } from '../references/kinds.js';
import type { VisibleSymbols } from '../references/visible-symbols.js';
import { fieldsOf, type Shape } from '../types/shape.js';
import type { Types } from '../types/types.js';
import type { Body, Slot, Step } from './completion/site.js';
import { endpointsOf } from '../references/endpoints.js';
import { RELATION } from '../references/drawn.js';

/** The kinds in the standard library that declare the properties of statements. */
const STATEMENTS = { flow: 'flow', scenario: 'scenario', view: 'view', hop: 'call' } as const;

/** The value that is expected in a slot: its shape, and its name in the declaration. */
export interface ExpectedValue {
  readonly shape: Shape;
  readonly name: string;
  /** The kind that declares the property; '' for a field or a parameter. */
  readonly owner: string;
  /** The default. */
  readonly given: Value | undefined;
}

/** Resolves the names in a slot. `CursorReader` only collects them. */
export class SlotResolver {
  constructor(
    private readonly kinds: Kinds,
    private readonly types: Types,
  ) {}

  /** The members of the kind that declares a body's properties. Null when a body has no properties, or when its kind is unknown. */
  table(body: Slot['body'], symbols: VisibleSymbols): KindTable | null {
    const kind = this.kindOf(body, symbols);
    return kind ? this.kinds.of(kind) : null;
  }

  /** The members of a kind. */
  declared(kind: KindDeclaration): KindTable {
    return this.kinds.of(kind);
  }

  /** The property that contains a slot. */
  property(slot: Slot, symbols: VisibleSymbols): PropertyDeclaration | undefined {
    return this.table(slot.body, symbols)?.properties.get(slot.property);
  }

  /** The shape that is expected in a slot. Null when a name in the slot is unknown. */
  shape(slot: Slot, symbols: VisibleSymbols): Shape | null {
    return this.expected(slot, symbols)?.shape ?? null;
  }

  /** The value that is expected in a slot. Null when a name in the slot is unknown. */
  expected(slot: Slot, symbols: VisibleSymbols): ExpectedValue | null {
    const declaration = this.property(slot, symbols);
    let expected: ExpectedValue | null = this.declaredBy(
      declaration,
      this.table(slot.body, symbols)?.defaults.get(slot.property),
      declaration?.$container.name,
    );
    for (const step of slot.into) {
      if (!expected) return null;
      expected = this.within(expected, step);
    }
    return expected;
  }

  private within({ shape, name, owner }: ExpectedValue, step: Step): ExpectedValue | null {
    if (step.step === 'item') {
      const items = this.types.items(shape);
      return items && { shape: items, name, owner, given: undefined };
    }
    if (step.step === 'field') {
      const field = shape.records.flatMap(fieldsOf).find((each) => each.name === step.name);
      return this.declaredBy(field ?? { type: shape.maps[0]?.value }, field?.default);
    }
    const parameters = shape.calls.get(step.call)?.parameters ?? [];
    const parameter = typeof step.name === 'number' ? parameters[step.name] : parameters.find((each) => each.name === step.name);
    return this.declaredBy(parameter, parameter?.default);
  }

  private declaredBy(
    declaration: { readonly type?: Type | undefined; readonly name?: string } | undefined,
    given: Value | undefined,
    owner = '',
  ): ExpectedValue | null {
    const type = declaration?.type;
    return type ? { shape: this.types.of(type), name: declaration.name ?? '', owner, given } : null;
  }

  metric(name: string, symbols: VisibleSymbols): MetricDeclaration | undefined {
    for (const kind of symbols.kinds()) {
      const metric = this.kinds.of(kind).metrics.get(name);
      if (metric) return metric;
    }
    return undefined;
  }

  /** The members of a component's kind. */
  of(component: Component): KindTable | null {
    const kind = component.kind?.ref;
    return kind ? this.kinds.of(kind) : null;
  }

  /** The endpoints of the component or kind whose body this is. */
  endpoints(body: Slot['body'], symbols: VisibleSymbols): ReadonlyMap<string, Entry> {
    const path = body.of === 'override' ? body.path : body.of === 'component' ? [body.name] : [];
    return endpointsOf(this.table(body, symbols), this.component(path, symbols));
  }

  /** True if a component has one of these kinds, or one that extends them. */
  is(component: Component, kinds: readonly KindDeclaration[]): boolean {
    const kind = component.kind?.ref;
    return kind !== undefined && kinds.some((each) => this.kinds.is(kind, each));
  }

  /** True if a component is allowed where one of these kinds is expected. */
  isAssignable(component: Component, kinds: readonly KindDeclaration[]): boolean {
    const kind = component.kind?.ref;
    return kind !== undefined && isAssignable(kind, kinds, this.kinds);
  }

  /** True if a kind is another one, or extends it. */
  isOf(kind: KindDeclaration, other: KindDeclaration): boolean {
    return this.kinds.is(kind, other);
  }

  /** The component that a dotted path names. The path can go through composites. */
  component(path: readonly string[], symbols: VisibleSymbols): Component | undefined {
    const [first, ...rest] = path;
    let component = first === undefined ? undefined : symbols.component(first);
    for (const name of rest) component = component && (this.of(component)?.components.get(name) ?? symbols.component(name));
    return component;
  }

  private overriddenKind(path: readonly string[], symbols: VisibleSymbols): KindDeclaration | undefined {
    const component = this.component(path, symbols);
    if (component) return component.kind?.ref;
    const name = path.at(-1) ?? '';
    const composite = this.component(path.slice(0, -1), symbols);
    const isFlow = composite ? this.of(composite)?.flows.some((flow) => flow.name === name) : symbols.flow(name) !== undefined;
    return isFlow ? symbols.standardKind('flow') : symbols.scenarios.has(name) ? symbols.standardKind('scenario') : undefined;
  }

  private kindOf(body: Body | Slot['body'], symbols: VisibleSymbols): KindDeclaration | undefined {
    switch (body.of) {
      case 'component':
        return symbols.kind(body.kind);
      case 'kind':
        return symbols.kind(body.name);
      case 'environment':
        // A design can have a kind with this name.
        return symbols.kind('environment');
      case 'override':
        return this.overriddenKind(body.path, symbols);
      case 'flow':
      case 'scenario':
      case 'view':
      case 'hop':
        return symbols.standardKind(STATEMENTS[body.of]);
      case 'relation':
        return symbols.standardKind(RELATION);
      case 'file':
      case 'steps':
        return undefined;
    }
  }
}
