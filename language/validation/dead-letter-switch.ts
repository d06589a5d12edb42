// Other tools switch a dead-letter queue on with a flag. In Arch it is a queue of its own, which `dead_letter` names.
import { canHostQueues, HOST_PROPERTY } from '../../src/model/index.js';
import { isComponent, isProperty, type Component, type Property } from '../generated/ast.js';
import type { Kinds } from '../references/kinds.js';
import { QUEUE_KIND } from '../references/well-known-kinds.js';
import { isOn } from '../vocabulary/values.js';
import { createFix, spanOf, type Advice } from './report.js';

export const DEAD_LETTER = 'dead_letter';

/** The properties that a dead-letter queue shares with its source. */
const SHARED = ['engine', 'replication_factor', 'min_in_sync', 'encryption'];

/** The statement of a dead-letter queue with the engine of its source, on the same brokers or in the same place. */
export function deadLetterStatement(source: Component, name: string, kinds: Kinds): string {
  const written = new Map(source.members.filter(isProperty).map((each) => [each.declaration?.$refText ?? '', each.value?.$cstNode?.text]));
  const table = source.kind?.ref && kinds.of(source.kind.ref);
  const engine = written.get('engine') ?? table?.defaults.get('engine')?.$cstNode?.text;
  const host = written.get(HOST_PROPERTY) ?? (canHostQueues({ lineage: [QUEUE_KIND], engine }) ? source.name : undefined);
  const settings = [
    ...SHARED.map((each) => [each, each === 'engine' ? engine : written.get(each)] as const),
    host === undefined ? (['in', written.get('in')] as const) : ([HOST_PROPERTY, host] as const),
  ].flatMap(([key, value]) => (value === undefined ? [] : `${key}: ${value}`));
  return `${QUEUE_KIND} ${name} { ${settings.join('  ')} }`;
}

/** `meaning` is the property that the written one stands for. Undefined unless it switches a dead-letter queue on. */
export function adviseDeadLetterSwitch(property: Property, meaning: string, kinds: Kinds): Advice | undefined {
  const { $container: source, value } = property;
  if (meaning !== DEAD_LETTER || !value || !isOn(value) || !isComponent(source) || !source.$cstNode) return undefined;
  if (!source.kind?.ref || !kinds.of(source.kind.ref).standardKinds.includes(QUEUE_KIND)) return undefined;
  const text = source.$cstNode.root.fullText;
  const taken = new Set(text.match(/\w+/g));
  let name = `${source.name ?? ''}_dead`;
  for (let number = 2; taken.has(name); number++) name = `${source.name ?? ''}_dead_${number}`;
  const whole = spanOf(source);
  const before = text.slice(source.$cstNode.offset - whole.start.character, source.$cstNode.offset);
  const separator = before.trim() === '' ? `${text.includes('\r\n') ? '\r\n' : '\n'}${before}` : '  ';
  return {
    text: `; declare a second \`${QUEUE_KIND}\`, and name it as \`${DEAD_LETTER}: ${name}\``,
    fixes: [
      createFix(
        `Add the dead-letter queue \`${name}\``,
        { change: 'replace', source: spanOf(property), text: `${DEAD_LETTER}: ${name}` },
        { change: 'replace', source: { ...whole, end: whole.start }, text: deadLetterStatement(source, name, kinds) + separator },
      ),
    ],
  };
}
