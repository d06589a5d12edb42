import { CompletionItemKind } from 'vscode-languageserver';
import { isOfferedMetric, HIGHER_IS_BETTER, type Dimension } from '../../../src/model/index.js';
import { COMPARISONS } from '../../parser/word-types.js';
import type { Kinds, KindTable } from '../../references/kinds.js';
import type { VisibleSymbols } from '../../references/visible-symbols.js';
import type { Shape } from '../../types/shape.js';
import type { Types } from '../../types/types.js';
import { flowNames, componentOffer } from './statements.js';
import { quantityOffer, type Offer } from './values.js';
import { anyQuantity, quantitiesAround } from '../quantity-suggestions.js';
import { limitOf, placeholder } from '../samples.js';
import type { SlotResolver } from '../slot-resolver.js';
import { endpointOffers } from './endpoints.js';
import type { Component } from '../../generated/ast.js';
import { inapplicableIn } from '../../references/inapplicable-words.js';

export const COMPARISON_OFFERS: Offer[] = [...COMPARISONS].map((label) => ({
  label,
  kind: CompletionItemKind.Operator,
  snippet: `${label} `,
  rank: -1,
}));

/** Metrics that expectations use most often, the most common first. */
const COMMON_METRICS = ['p99', 'availability', 'p95', 'p50', 'mean', 'errors', 'throughput'];

/** Offers the parts of `metric(subject) < limit`, after `expect` and in the condition of an alert. */
export class ExpectationOffers {
  constructor(
    private readonly slots: SlotResolver,
    private readonly types: Types,
    private readonly kinds: Kinds,
  ) {}

  /** Metrics of flows come first, because most expectations are about flows. */
  metrics(symbols: VisibleSymbols): Offer[] {
    const [flow] = flowNames(symbols);
    const offers = new Map<string, Offer>();
    const add = (table: KindTable | null, subject: string | undefined, rank: number, component?: Component): void => {
      const inapplicable = inapplicableIn(table, component).metrics;
      for (const [name, node] of table?.metrics ?? []) {
        if (offers.has(name) || !isOfferedMetric(name) || inapplicable.has(name)) continue;
        const [dimension] = dimensionsOf(node.type && this.types.of(node.type));
        const limit = limitOf(name, dimension);
        const comparison = HIGHER_IS_BETTER.has(name) ? '>=' : limit === '0' ? '==' : '<';
        // Most limits on the cost are about the whole design.
        const snippet = `${name}(${subject === undefined || name === 'cost' ? '' : placeholder(1, subject)}) ${comparison} ${placeholder(2, limit)}`;
        offers.set(name, { label: name, kind: CompletionItemKind.Function, snippet, detail: dimension ?? '', node, rank });
      }
    };
    add(this.slots.table({ of: 'flow' }, symbols), flow ?? 'flow', 0);
    for (const component of symbols.components()) {
      add(this.slots.of(component), component.name, 1, component);
      const [endpoint] = endpointOffers(component, this.slots.of(component), 1, `${component.name ?? ''}.`);
      if (endpoint) add(this.slots.table({ of: 'hop' }, symbols), endpoint.label, 1);
    }
    const architecture = symbols.standardKind('architecture');
    if (architecture) add(this.kinds.of(architecture), undefined, 2);
    for (const [index, name] of COMMON_METRICS.entries()) {
      const offer = offers.get(name);
      if (offer) offers.set(name, { ...offer, rank: index - COMMON_METRICS.length });
    }
    return [...offers.values()];
  }

  /** Flows and components that have the metric. If the metric is unknown, all of them. */
  subjects(metric: string, symbols: VisibleSymbols): Offer[] {
    const offers: Offer[] = [];
    const unknown = this.slots.metric(metric, symbols) === undefined;
    const isOfEndpoints = unknown || this.slots.table({ of: 'hop' }, symbols)?.metrics.has(metric);
    if (unknown || this.slots.table({ of: 'flow' }, symbols)?.metrics.has(metric)) {
      for (const name of flowNames(symbols))
        offers.push({ label: name, kind: CompletionItemKind.Function, snippet: name, detail: 'flow', rank: 0 });
    }
    for (const component of symbols.components()) {
      const table = this.slots.of(component);
      if (unknown || (table?.metrics.has(metric) && !inapplicableIn(table, component).metrics.has(metric)))
        offers.push(componentOffer(component, 1));
      if (isOfEndpoints) offers.push(...endpointOffers(component, table, 2, `${component.name ?? ''}.`));
    }
    return offers;
  }

  limits(metric: string, symbols: VisibleSymbols): Offer[] {
    return this.dimensions(metric, symbols)
      .flatMap((dimension) => quantitiesAround(anyQuantity(dimension), limitOf(metric, dimension)))
      .map(quantityOffer);
  }

  /** The dimensions of a metric. */
  dimensions(metric: string, symbols: VisibleSymbols): Dimension[] {
    const type = this.slots.metric(metric, symbols)?.type;
    return dimensionsOf(type && this.types.of(type));
  }
}

function dimensionsOf(shape: Shape | null | undefined): Dimension[] {
  return [...new Set([...(shape?.quantities ?? []), ...(shape?.per ?? [])].map(({ dimension }) => dimension))];
}
