import type { Path } from '../generated/ast.js';
import { replacementFix, spanOf, toSpan, type Advice } from './report.js';

/** Advice for a line that starts at a consumer which no queue calls. `queues` are those that the flow has reached. */
export function adviseConsumer(start: Path, queues: readonly string[], isConsumer: boolean): Advice {
  const chain = start.$container.$type === 'Connection' ? start.$container : undefined;
  const hop = chain?.hops[0];
  const isPoll = ['consume', 'read'].includes(hop?.operation?.$refText ?? 'consume');
  const polled = queues.find((name) => isPoll && name === hop?.to?.$cstNode?.text);
  const queue = polled ?? (isConsumer ? queues.at(-1) : undefined);
  if (queue === undefined || !hop) return { text: '', fixes: [] };
  const call = `${queue} ~> ${start.$cstNode?.text ?? ''}`;
  const { end } = polled === undefined ? spanOf(start) : toSpan({ node: hop, property: hop.operation ? 'operation' : 'to' });
  // In a block, the fix would repeat or skip the delivery too.
  const isCertain = chain.$container.$type === 'Flow' && (polled !== undefined || queues.length === 1);
  return { text: `; a queue calls its consumer: \`${call}\``, fixes: isCertain ? [replacementFix({ ...spanOf(start), end }, call)] : [] };
}
