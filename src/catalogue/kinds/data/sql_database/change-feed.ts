import type { Architecture } from '../../../../model/index.js';
import type { View } from '../../../contracts/behaviour.js';
import { callsByCallee, callsOf } from '../../../contracts/call-graph.js';

/**
 * `db ~> reader` is a change feed. The database retains its log while the reader, or a component that the reader waits for, is disrupted.
 * That can fill its disk, and the model has no such log.
 */
export function retainedLog(
  { id }: View<'sql_database'>,
  isHit: (component: string) => boolean,
  architecture: Architecture,
): string | null {
  const feed = (callsByCallee(architecture).get(id) ?? [])
    .flatMap(({ call }) => [...callsOf(call.then)])
    .filter(({ from, mode }) => from === id && mode === 'async')
    .find((call) => [call, ...callsOf(call.then, 'awaited')].some(({ to }) => isHit(to)));
  return feed ? `the log that ${id} retains for ${feed.to} can fill its disk, and is not modelled` : null;
}
