import type { AstNode } from 'langium';
import { CompletionItemKind } from 'vscode-languageserver';
import { isProperty, type Component, type Type } from '../../generated/ast.js';
import type { VisibleSymbols } from '../../references/visible-symbols.js';
import { defaultText } from '../../references/spellings.js';
import { PLACE_PROPERTY } from '../../references/placement.js';
import { CANNOT_BE_CALLED, SERVER_KIND } from '../../references/well-known-kinds.js';
import { fieldsOf, type QuantityShape, type Shape } from '../../types/shape.js';
import type { Types } from '../../types/types.js';
import { allows, anyQuantity, quantitiesAround, unitsOf } from '../quantity-suggestions.js';
import { escapeSnippet, placeholder, type Samples } from '../samples.js';
import type { ArchDocument } from '../../workspace/imports.js';
import { likelyKinds } from './likely-references.js';
import { emptyStop } from './proposals.js';
import type { Slot } from './site.js';
import type { ExpectedValue, SlotResolver } from '../slot-resolver.js';

/** The kind that all other kinds extend. */
const ROOT_KIND = 'component';

/** An item to offer: its entry in the list, and the snippet that it inserts. */
export interface Offer {
  readonly label: string;
  /** The text that an editor compares with the typed letters, if it is not the label. */
  readonly filterText?: string;
  readonly kind: CompletionItemKind;
  /** The inserted snippet. `${1:…}` is a placeholder. */
  readonly snippet: string;
  /** Shown after the label. */
  readonly detail?: string;
  /** Shown in the list for every item, and not only for the selected one. */
  readonly description?: string;
  /** The line of a kind that sets the default of a property. Its comment comes first in the documentation. */
  readonly setting?: AstNode;
  /** The declaration whose comment is the documentation. */
  readonly node?: AstNode;
  /** The file that contains the declaration, if it must be imported first. */
  readonly from?: ArchDocument;
  /** Offers are sorted by rank. Those with the same rank keep their order. */
  readonly rank: number;
}

/** Offers the values that a shape allows. */
export class ValueOffers {
  constructor(
    private readonly slots: SlotResolver,
    private readonly types: Types,
    private readonly samples: Samples,
  ) {}

  /** `slot` is the position of the value. `written` are the other values in the same list. */
  of({ shape, name, owner, given }: ExpectedValue, symbols: VisibleSymbols, slot: Slot | null, written: readonly string[] = []): Offer[] {
    const offers: Offer[] = [];
    const givenText = given?.$cstNode?.text;
    const value = (label: string, kind: CompletionItemKind, rank: number, more: Partial<Offer> = {}): void => {
      if (written.includes(label) || offers.some((offer) => offer.label === label)) return;
      offers.push({ label, kind, snippet: escapeSnippet(label), ...(label === givenText && { detail: 'default' }), rank, ...more });
    };
    const components = this.components(shape, symbols, slot);

    for (const [member, node] of shape.members) value(member, CompletionItemKind.EnumMember, 1, { node });
    if (shape.flag) for (const word of ['on', 'off']) value(word, CompletionItemKind.Keyword, 1);
    for (const component of components) value(component.name ?? '', CompletionItemKind.Variable, 2, componentDetails(component));
    if (givenText !== undefined && (shape.quantities.length > 0 || shape.per.length > 0)) value(givenText, CompletionItemKind.Value, 3);
    for (const quantity of shape.quantities) {
      const isGiven = givenText !== undefined && allows(quantity, givenText);
      const sample = isGiven ? givenText : this.samples.quantity(quantity, name, owner);
      for (const text of sample === undefined ? [] : quantitiesAround(quantity, sample)) value(text, CompletionItemKind.Value, 3);
    }
    for (const { dimension, per } of shape.per) {
      const sample = this.samples.quantity(anyQuantity(dimension), name, owner);
      if (sample !== undefined) value(`${sample} per ${per}`, CompletionItemKind.Value, 3);
    }
    for (const [call, node] of shape.calls) {
      const parameters = node.parameters.map((each, index) => `${each.name ?? ''}: ${this.stopOf(each.type, index + 1)}`);
      const detail = node.$cstNode?.text.replace(/\s+/g, ' ') ?? '';
      offers.push({ label: call, kind: CompletionItemKind.Function, snippet: `${call}(${parameters.join(', ')})`, detail, node, rank: 4 });
    }
    offers.push(...this.withoutParentheses(shape));
    if (shape.timeOfDay) value('20:00', CompletionItemKind.Value, 3);
    if (shape.isText) offers.push({ label: '"…"', kind: CompletionItemKind.Text, snippet: '"$1"', rank: 5 });
    offers.push(...this.bracketed(shape, symbols, slot));
    if (slot?.body.of === 'scenario') {
      for (const { name: source = '' } of components) {
        offers.push({
          label: `${source} * 2`,
          kind: CompletionItemKind.Snippet,
          snippet: `${source} * \${1:2}`,
          detail: 'twice the load',
          rank: 1,
        });
      }
    }
    if (slot?.body.of === 'view' && (shape.lists.length > 0 || shape.kinds.length > 0)) {
      offers.push({ label: '*', kind: CompletionItemKind.Keyword, snippet: '*', detail: 'everything', rank: 0 });
      offers.push({
        label: 'kind(…)',
        kind: CompletionItemKind.Function,
        snippet: 'kind(${1:cache})',
        detail: 'components of these kinds',
        rank: 3,
      });
    }
    return offers;
  }

  /** The components of one of the expected kinds, without the component that contains the value. */
  components(shape: Shape, symbols: VisibleSymbols, slot: Slot | null): Component[] {
    if (shape.kinds.length === 0) return [];
    const self = slot?.body.of === 'component' ? slot.body.name : null;
    const excluded = this.unlikelyKinds(shape, slot).flatMap((name) => symbols.kind(name) ?? []);
    const fits = (component: Component): boolean =>
      component.name !== self && this.slots.isAssignable(component, shape.kinds) && !this.slots.is(component, excluded);
    const allowed = [...symbols.components()].filter(fits);
    const likely = slot && likelyKinds(this.slots.table(slot.body, symbols), slot.property)?.flatMap((name) => symbols.kind(name) ?? []);
    return likely
      ? [...new Set([...likely.flatMap((kind) => allowed.filter((each) => this.slots.is(each, [kind]))), ...allowed])]
      : allowed;
  }

  /**
   * Kinds that the type allows and that users rarely mean. A component is rarely placed in a server. Where any component is allowed, it is
   * usually one that serves requests.
   */
  private unlikelyKinds({ kinds }: Shape, slot: Slot | null): readonly string[] {
    if (slot === null || slot.body.of === 'view') return [];
    if (slot.property === PLACE_PROPERTY) return [SERVER_KIND];
    return kinds.some(({ name }) => name === ROOT_KIND) ? CANNOT_BE_CALLED : [];
  }

  /** Calls without parentheses, such as `head 10%` and `after 30d: cold`. They are not offered where a quantity alone is valid. */
  private withoutParentheses(shape: Shape): Offer[] {
    if (shape.quantities.length > 0) return [];
    return [...shape.calls].flatMap(([name, node]) => {
      const samples = node.parameters.map((each) => this.samples.field(each));
      if (samples.length === 0 || samples.length > 2 || samples.some((sample) => !/^[\w%.]+$/.test(sample))) return [];
      const parameters = samples.map((sample, index) => placeholder(index + 1, sample)).join(': ');
      return [
        { label: `${name} ${samples.join(': ')}`, kind: CompletionItemKind.Function, snippet: `${name} ${parameters}`, node, rank: 3 },
      ];
    });
  }

  /** `[…]` and `{ … }`. They propose names, and have an empty stop for each figure. */
  bracketed(shape: Shape, symbols: VisibleSymbols, slot: Slot | null): Offer[] {
    const offers: Offer[] = [];
    const kind = CompletionItemKind.Struct;
    if (shape.lists.length > 0) {
      const snippet = `[${this.itemStop(1, this.types.items(shape), symbols, slot)}]`;
      offers.push({ label: '[…]', kind, snippet, detail: shape.text, rank: 3 });
    }
    for (const record of shape.records) {
      // Fields after the last one with a default are optional. A written default would no longer be a guess, or that of the provider.
      const all = fieldsOf(record);
      const usual = all.slice(0, all.findLastIndex((field) => field.default !== undefined) + 1);
      const needed = usual.filter((field) => field.default === undefined);
      const fields = needed.map((field, index) => `${field.name ?? ''}: ${this.stopOf(field.type, index + 1)}`);
      if (slot?.property === 'scaling') fields.unshift(`min: ${placeholder(fields.length + 1, this.replicasIn(slot.body, symbols))}`);
      offers.push({ label: '{ … }', kind, snippet: `{ ${fields.join(', ') || '$1'} }`, detail: record.$cstNode?.text ?? '', rank: 3 });
    }
    for (const { key, value } of shape.maps) {
      const [member] = key.members.keys();
      const name = member ?? this.components(key, symbols, slot)[0]?.name ?? (key.operation ? 'read' : 'name');
      const snippet = `{ ${placeholder(1, name)}: ${this.itemStop(2, value ? this.types.of(value) : null, symbols, slot)} }`;
      offers.push({ label: '{ key: value }', kind, snippet, detail: shape.text, rank: 5 });
    }
    return offers;
  }

  /** The empty stop of a field or a parameter. */
  stopOf(type: Type | undefined, index: number): string {
    return emptyStop(index, type ? this.types.of(type) : null);
  }

  /** A component that fits, or else an empty stop. */
  private itemStop(index: number, shape: Shape | null, symbols: VisibleSymbols, slot: Slot | null): string {
    const [component] = shape ? this.components(shape, symbols, slot) : [];
    return component ? placeholder(index, component.name ?? '') : emptyStop(index, shape);
  }

  /** The `replicas` of a component, as written. An autoscaler with a lower minimum would remove some. Empty in any other body. */
  private replicasIn(body: Slot['body'], symbols: VisibleSymbols): string {
    const component = body.of === 'component' ? symbols.component(body.name) : undefined;
    const table = component && this.slots.of(component);
    if (!table) return '';
    const own = component.members.filter(isProperty).find(({ declaration }) => declaration?.$refText === 'replicas');
    return (own ? own.value?.$cstNode?.text : defaultText(table, 'replicas')) ?? '';
  }
}

/** A number with each unit that it can have: `250` gives `250us`, `250ms`, `250s`, … */
export function withUnits(number: string, quantities: readonly QuantityShape[]): Offer[] {
  const digits = /^\$?[\d.]+/.exec(number)?.[0] ?? number;
  const offers: Offer[] = [];
  for (const quantity of quantities) {
    const { dimension } = quantity;
    for (const unit of unitsOf(dimension)) {
      const money = dimension === 'money' || dimension === 'price' || unit === '$';
      const label = unit === '$' ? `$${digits.replace('$', '')}` : `${money && !digits.startsWith('$') ? '$' : ''}${digits}${unit}`;
      if (offers.some((offer) => offer.label === label) || !allows(quantity, label)) continue;
      // More digits can follow. `0k` is the same number as `0`.
      if (dimension === 'number' && Number(digits) === 0) continue;
      offers.push({ label, kind: CompletionItemKind.Unit, snippet: escapeSnippet(label), detail: dimension, rank: 0 });
    }
  }
  return offers;
}

/** An offer of a quantity. */
export function quantityOffer(label: string): Offer {
  return { label, kind: CompletionItemKind.Value, snippet: escapeSnippet(label), rank: 0 };
}

/** The quantities that a shape allows, alone or with `per`. */
export function quantitiesOf(shape: Shape | null): QuantityShape[] {
  return shape ? [...shape.quantities, ...shape.per.map(({ dimension }) => anyQuantity(dimension))] : [];
}

export function componentDetails(component: Component): Partial<Offer> {
  const title = component.title === undefined ? '' : ` "${component.title}"`;
  const kind = component.kind?.$refText ?? '';
  return { detail: `${kind}${title}`, description: kind, node: component };
}
