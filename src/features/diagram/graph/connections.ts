import {
  hostIdOf,
  isKind,
  calledName,
  type Architecture,
  type Component,
  type Fields,
  type KindDeclaration,
  type Value,
} from '../../../model/index.js';
import { joinedWords } from './edge-words.js';
import type { DiagramEdge, FlowCall } from './graph.js';
import { hasTag, joinedTags, tagsOfCalls, type EdgeTags } from './tags.js';
import { callRowsOf } from '../../../catalogue/contracts/call-table.js';
import { fanOutOf } from '../../../catalogue/contracts/pushes.js';
import { formatQuantity, type CallStep } from '../../../model/index.js';

interface Collected {
  readonly from: string;
  readonly to: string;
  readonly mode: DiagramEdge['mode'];
  /** Label or else operation → `miss` or `failure` when every use happens on that event, otherwise null. */
  readonly operations: Map<string, string | null>;
  /** The keys of `operations` that are labels, and the protocols by these keys. */
  readonly written?: Set<string>;
  readonly protocols?: Map<string, Set<string>>;
  readonly descriptions?: Set<string>;
  readonly flows: Set<string>;
  readonly steps: FlowCall[];
}

/** Collects the calls of all flows and the plain connections. There is one edge per source, target and mode, in source order. Those with an excluded tag are left out. */
export function connectionsOf(architecture: Architecture, excludedTags: ReadonlySet<string> = new Set()): DiagramEdge[] {
  const tagsOf = tagsOfCalls(architecture);
  const tagged = new Map<Collected, EdgeTags>();
  const addTags = (edge: Collected, tags: EdgeTags): void => {
    if (architecture.tags) tagged.set(edge, joinedTags([tagged.get(edge) ?? tags, tags]));
  };
  const collected = new Map<string, Collected>();
  const edgeFor = (from: string, to: string, mode: DiagramEdge['mode']): Collected => {
    const key = JSON.stringify([from, to, mode]);
    const existing = collected.get(key) ?? {
      from,
      to,
      mode,
      operations: new Map<string, string | null>(),
      written: new Set<string>(),
      protocols: new Map<string, Set<string>>(),
      descriptions: new Set<string>(),
      flows: new Set<string>(),
      steps: [],
    };
    collected.set(key, existing);
    return existing;
  };

  for (const { flow, call, index, part } of architecture.flows.flatMap(callRowsOf)) {
    const tags = tagsOf(call, flow);
    if (hasTag(tags, excludedTags)) continue;
    const event = part === 'handler' ? null : part;
    const edge = edgeFor(call.from, call.to, call.mode);
    addTags(edge, tags);
    edge.flows.add(flow.name);
    const operation = operationText(call);
    const { batch = 1 } = call.options;
    const shown = batch > 1 ? `${call.label ?? operation} [batch ${batch}]`.trimStart() : (call.label ?? operation);
    const previous = edge.operations.get(shown);
    edge.operations.set(shown, previous === undefined || previous === event ? event : null);
    if (call.label !== undefined) edge.written?.add(shown);
    const { protocol } = call.options;
    if (protocol !== undefined) edge.protocols?.set(shown, (edge.protocols.get(shown) ?? new Set()).add(protocol));
    if (call.description !== undefined) edge.descriptions?.add(call.description);
    edge.steps.push({ flow: flow.name, at: index + 1, label: stepLabel(call.label, labelOf(operation, event)) });
  }
  for (const connection of architecture.connections.filter((each) => !hasTag(each, excludedTags))) {
    const { from, to, mode, label, protocol, description } = connection;
    // The calls on an arrow have the tags of its connections already.
    if (edgeFor(from, to, mode).steps.length === 0) addTags(edgeFor(from, to, mode), connection);
    const { operations, written, protocols, descriptions } = edgeFor(from, to, mode);
    if (description !== undefined) descriptions?.add(description);
    if (protocol !== undefined && (label !== undefined || ![...(protocols?.values() ?? [])].some((each) => each.has(protocol)))) {
      protocols?.set(label ?? '', (protocols.get(label ?? '') ?? new Set()).add(protocol));
      if (!operations.has(label ?? '')) operations.set(label ?? '', null);
    }
    if (label !== undefined) written?.add(label);
    if (label !== undefined && !operations.has(label)) operations.set(label, null);
  }
  return [...collected.values()].map((each) => ({ ...edgeOf(each), ...tagged.get(each) }));
}

function operationText(call: CallStep): string {
  const name = call.options.insert && call.operation === 'write' ? (call.endpoint ?? 'insert') : (calledName(call) ?? '');
  return fanOutOf(call) > 1 ? `${name} ×${formatQuantity(fanOutOf(call), 'number')}` : name;
}

function labelOf(operation: string, event: string | null): string | null {
  const words = [operation, event === null ? '' : `on ${event}`].filter((each) => each !== '');
  return words.length > 0 ? words.join(' ') : null;
}

function stepLabel(label: string | undefined, operation: string | null): string | null {
  if (label === undefined) return operation;
  return operation === null ? label : `${label} (${operation})`;
}

function edgeOf({ from, to, mode, operations, written, protocols, descriptions, flows, steps }: Collected): DiagramEdge {
  const wordings = [...operations].map(([operation, event]) => ({
    text: (operation === '' && operations.size > 1 ? null : labelOf(operation, event)) ?? '',
    isWritten: written?.has(operation) ?? false,
    technology: [...(protocols?.get(operation) ?? [])].join(', ') || undefined,
  }));
  const arrow = mode === 'async' ? '~>' : mode === 'sync' ? '->' : '··';
  return {
    id: `${from} ${arrow} ${to}`,
    from,
    to,
    mode,
    ...joinedWords(wordings),
    ...(descriptions !== undefined && descriptions.size > 0 && { description: [...descriptions].join(' ') }),
    flows: [...flows],
    ...(steps.length > 0 ? { steps } : {}),
    ...(operations.size > 0 && [...operations.values()].every((event) => event === 'failure') && { isFallback: true }),
    rate: null,
    errors: null,
  };
}

/** Connects each queue to its dead-letter queue, unless the text does. */
export function deadLettersOf({ components }: Architecture, connections: readonly DiagramEdge[]): DiagramEdge[] {
  return components.flatMap((queue) => {
    const to = queue.properties.dead_letter;
    if (typeof to !== 'string' || to === queue.id || !isKind(queue, 'message_queue')) return [];
    const edge = edgeOf({ from: queue.id, to, mode: 'async', operations: new Map([['dead letters', null]]), flows: new Set(), steps: [] });
    return connections.some(({ id }) => id === edge.id) ? [] : [edge];
  });
}

/** Connects components without calls (a dataset, for example) to the components that they refer to or that refer to them in a property. */
export function referencesOf(architecture: Architecture, connections: readonly DiagramEdge[]): DiagramEdge[] {
  const touched = new Set(connections.flatMap((edge) => [edge.from, edge.to]));
  // A composite counts as connected when one of its parts is connected.
  const parents = new Map(architecture.components.map(({ id, parent }) => [id, parent]));
  for (const id of [...touched])
    for (let at = parents.get(id) ?? null; at !== null && !touched.has(at); at = parents.get(at) ?? null) touched.add(at);
  const ids = new Set(architecture.components.map((component) => component.id));
  const containers = new Map(architecture.components.map(({ id, container }) => [id, container]));
  const usedAsContainer = new Set(containers.values());
  const referringProperties = new Map(
    architecture.catalogue.kinds.toReversed().map((kind) => [kind.name, componentProperties(architecture, kind)]),
  );
  const found = new Map<string, DiagramEdge>();
  for (const component of architecture.components) {
    for (const name of referringProperties.get(component.kind) ?? []) {
      const value = component.properties[name];
      if (value === undefined || (name === 'dead_letter' && isKind(component, 'message_queue'))) continue;
      for (const id of stringsIn(value)) {
        if (
          !ids.has(id) ||
          id === component.id ||
          usedAsContainer.has(id) ||
          containers.get(id) === component.id ||
          (touched.has(id) && touched.has(component.id) && modeOf(component, name) === 'reference' && id !== hostIdOf(component))
        )
          continue;
        const mode = modeOf(component, name);
        // Changes flow from a database to its followers.
        const [from, to, label] = name === 'follows' ? [id, component.id, 'changes'] : [component.id, id, name];
        const edge = edgeOf({ from, to, mode, operations: new Map([[label, null]]), flows: new Set(), steps: [] });
        if (!found.has(edge.id)) found.set(edge.id, edge);
      }
    }
  }
  return [...found.values()];
}

/** `backup` for the subject of a backup, `replication` for a follower or the secondary of a recovery plan, otherwise `reference`. */
function modeOf({ lineage }: Component, property: string): DiagramEdge['mode'] {
  if (lineage.includes('backup') && property === 'of') return 'backup';
  const isReplication = (lineage.includes('disaster_recovery') && property === 'secondary') || property === 'follows';
  return isReplication ? 'replication' : 'reference';
}

/** Properties of a kind that can refer to a component: their type mentions a kind. */
function componentProperties({ catalogue }: Architecture, kind: KindDeclaration): string[] {
  const kinds = new Set(catalogue.kinds.map((each) => each.name));
  return kind.properties.flatMap(({ name, type }) =>
    name !== 'in' && (type.match(/\w+/g) ?? []).some((word) => kinds.has(word)) ? [name] : [],
  );
}

function stringsIn(value: Value): string[] {
  if (typeof value === 'string') return [value];
  if (Array.isArray(value)) return (value as readonly Value[]).flatMap(stringsIn);
  if (typeof value !== 'object') return [];
  return Object.entries(value as Fields).flatMap(([key, inner]) => [key, ...(inner === undefined ? [] : stringsIn(inner))]);
}
