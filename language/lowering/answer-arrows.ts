// An arrow from a store back to its caller is the answer that authors of diagrams draw. As a call it would double the caller's load, so it
// is reported and lowered as a relation.
import type { Relation } from '../../src/model/index.js';
import type { Connection, Hop } from '../generated/ast.js';
import { callsOfChain } from '../references/drawn.js';
import { STORE_KIND } from '../references/well-known-kinds.js';
import { relationFixes } from '../validation/drawn-fixes.js';
import { replacementFix, spanOf } from '../validation/report.js';
import { labelOf, withAbout } from './about.js';
import { idPrefix, type Owner } from './component-instance.js';
import type { Components } from './components.js';
import type { LoweringContext } from './lowering-context.js';
import { propertiesOf } from './properties.js';

/** A hop with the ids of its ends. */
export interface Arrow {
  readonly hop: Hop;
  readonly owner: Owner;
  readonly from: string;
  readonly to: string;
}

export class AnswerArrows {
  constructor(
    private readonly context: LoweringContext,
    private readonly components: Components,
  ) {}

  get relations(): Relation[] {
    return [...this.components.answers.values()].flatMap((each) => [...each.values()]);
  }

  has(hop: Hop, owner: Owner): boolean {
    return this.components.answers.size > 0 && this.components.answers.get(idPrefix(owner))?.has(hop) === true;
  }

  /** True for an arrow that is an answer if its end calls its start. An operation or a handler shows that a call is meant. */
  canAnswer({ hop, from, to }: Arrow): boolean {
    const chain = hop.$container;
    if (hop.arrow !== '->' || hop.operation || chain.$type !== 'Connection' || !this.isStore(from) || this.isStore(to)) return false;
    return chain.handlers.length === 0 || hop !== chain.hops.at(-1);
  }

  /** Finds the answers among the connections outside of flows. In `bucket -> resize -> bucket`, the store is the only caller and comes first. */
  addConnections(loose: readonly { readonly connection: Connection; readonly owner: Owner }[]): void {
    const arrows = loose.flatMap(({ connection, owner }) => {
      const hops = callsOfChain(connection.hops);
      const ids = [connection.from, ...hops.map(({ to }) => to)].map((path) => (path && this.components.of(path, owner)) ?? '');
      return hops.map((hop, index): Arrow => ({ hop, owner, from: ids[index] ?? '', to: ids[index + 1] ?? '' }));
    });
    for (const [index, arrow] of arrows.entries()) {
      if (!this.canAnswer(arrow)) continue;
      const call = arrows.findIndex(({ hop, from, to }) => from === arrow.to && to === arrow.from && hop.arrow === '->');
      if (call >= 0 && (call < index || arrows.some(({ from, to }) => to === arrow.to && from !== arrow.from))) this.add(arrow);
    }
  }

  add({ hop, owner, from, to }: Arrow, flow?: string): void {
    const { context, components } = this;
    context.report.warning(
      'answer-arrow',
      `\`${from}\` answers \`${to}\` without an arrow, so this one carries no load: write \`..>\` to draw it, or \`~>\` for a notification`,
      hop,
      ...relationFixes(hop),
      replacementFix({ node: hop, property: 'arrow' }, '~>', 'Turn into an asynchronous call (`~>`)'),
    );
    const options = propertiesOf('call', hop.options, context, components, owner);
    if (options.protocol !== undefined) options.technology = options.protocol;
    const { properties: _, ...texts } = withAbout(options);
    const relation = {
      from,
      to,
      isTwoWay: false,
      ...labelOf(hop),
      ...texts,
      ...(flow !== undefined && { flow }),
      written: [],
      source: spanOf(hop),
    };
    const own = this.components.answers.get(idPrefix(owner)) ?? new Map<Hop, Relation>();
    this.components.answers.set(idPrefix(owner), own.set(hop, relation));
  }

  private isStore(id: string): boolean {
    return this.components.get(id)?.kind.standardKinds.some((name) => name === STORE_KIND || name === 'cache') === true;
  }
}
