import type { Flow as Lowered } from '../../src/model/index.js';
import type { Flow } from '../generated/ast.js';
import { entryFlows, firstStart } from '../references/composites.js';
import { SOURCE_KIND } from '../references/well-known-kinds.js';
import { toSpan, spanOf } from '../validation/report.js';
import { withAbout } from './about.js';
import type { Components } from './components.js';
import type { Owner, ComponentInstance } from './component-instance.js';
import { propertiesOf, writtenProperties } from './properties.js';
import type { LoweringContext } from './lowering-context.js';
import { CallTreeBuilder, type LooseConnection } from './call-tree.js';
import { withEqualTargets } from './equal-targets.js';

/** Lowers a flow to a tree of calls. Returns null when there is none. `owner` is the composite that contains the flow. */
export function lowerFlow(flow: Flow, owner: Owner, context: LoweringContext, components: Components): Lowered | null {
  const name = (owner ? `${owner.id}.` : '') + (flow.name ?? '');
  const written = components.overrides.apply('flow', name, flow.properties);
  const properties = propertiesOf('flow', written, context, components, owner);
  const first = firstStart(flow.steps);
  if (!first) {
    context.report.error('empty-flow', `The flow \`${name}\` has no calls`, { node: flow, property: 'name' });
    return null;
  }
  const origin = components.of(first, owner);
  if (origin === undefined) return null;
  const start = components.get(origin);
  if (start && !isSource(start) && !start.isBox && !start.isSystem) {
    const sources = [...context.symbols.kinds()].filter(
      (each) => !each.abstract && context.kinds.of(each).standardKinds.includes(SOURCE_KIND),
    );
    const examples = sources.length > 0 ? sources.map(({ name }) => `\`${name ?? ''}\``) : [`\`${SOURCE_KIND}\``];
    context.report.error(
      'flow-origin',
      `A flow must start at ${examples.join(' or ')}, not at the ${start.kind.kind.name ?? ''} \`${origin}\`. ${originAdvice(origin, start.kind.standardKinds)}`,
      first,
    );
  }
  const builder = new CallTreeBuilder(name, origin, owner, context, components);
  builder.addStatements(flow.steps, origin);
  const share = properties.share;
  return {
    name,
    title: flow.title ?? null,
    origin,
    share: typeof share === 'number' ? share : null,
    ...withAbout(properties),
    written: writtenProperties(written, context, components, owner),
    steps: builder.root,
    source: spanOf(flow),
    nameSource: toSpan({ node: flow, property: 'name' }),
  };
}

/** The work behind a queue belongs to the flow that publishes its messages. */
function originAdvice(origin: string, kinds: readonly string[]): string {
  const is = (kind: string): boolean => kinds.includes(kind);
  if (is('message_queue'))
    return `Move these steps into the flow that publishes to it, after \`-> ${origin}: publish\`. For messages from outside, start with \`USERS -> ${origin}: publish\``;
  if (is('worker')) return `Move these steps into the flow that publishes its messages, after a line \`QUEUE ~> ${origin}\``;
  return `Write the calls of \`${origin}\` in a flow that reaches it`;
}

/** Checks the entry flows of a composite, also those that no flow calls. */
export function checkEntries(owner: ComponentInstance, context: LoweringContext, components: Components): void {
  for (const flow of entryFlows(owner.kind)) {
    propertiesOf('flow', flow.properties, context, components, owner);
    const share = flow.properties.find(({ declaration }) => declaration?.$refText === 'share');
    if (share) {
      context.report.warning('entered-share', `\`share\` has no effect: other flows call \`${flow.name ?? ''}\` and set its rate`, share);
    }
    const start = firstStart(flow.steps);
    const origin = start && components.of(start, owner);
    if (origin === undefined) continue;
    const builder = new CallTreeBuilder(`${owner.id}.${flow.name ?? ''}`, origin, owner, context, components);
    builder.addEntryFlow(origin, flow, owner);
  }
}

/** Checks an entry flow of a kind that has no component yet. Its inner components are known only by their own names. */
export function checkEntry(flow: Flow, context: LoweringContext, components: Components): void {
  const start = firstStart(flow.steps);
  const origin = start && components.of(start, null);
  if (origin !== undefined) new CallTreeBuilder(flow.name ?? '', origin, null, context, components).addStatements(flow.steps, origin);
}

/**
 * The flow that the connections form when the design declares none. Each connection is followed once, in order. A connection before the
 * call of its start is followed at that call. Null when the origin calls nothing.
 */
export function defaultFlow(
  name: string,
  origin: ComponentInstance,
  loose: readonly LooseConnection[],
  context: LoweringContext,
  components: Components,
): Lowered | null {
  const builder = new CallTreeBuilder(name, origin.id, null, context, components);
  // If a kind has entry flows, its connections only show its structure.
  builder.addConnections(
    origin.id,
    loose.filter(({ owner }) => !owner || entryFlows(owner.kind).length === 0),
  );
  if (builder.root.length === 0) return null;
  const source = toSpan({ node: origin.node, property: 'name' });
  return {
    name,
    title: null,
    origin: origin.id,
    share: null,
    properties: propertiesOf('flow', [], context, components, null),
    steps: withEqualTargets(builder.root, components),
    source: source,
    nameSource: source,
  };
}

/** True if a component sends requests of its own. */
export function isSource({ kind }: ComponentInstance): boolean {
  return kind.standardKinds.includes(SOURCE_KIND);
}
