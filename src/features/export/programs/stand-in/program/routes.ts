import { unescape } from 'node:querystring';
import { payload } from './callee.js';
import { hintsOf } from './context.js';
import { statusOf } from './failure.js';
import type { Player } from './player.js';
import { byWeight } from './random.js';
import type { Entry } from './service.js';

export interface Incoming {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly isCancelled?: () => boolean;
}

type Routed = Pick<Entry, 'call' | 'method' | 'path' | 'endpoint' | 'isFirst'>;

/** The answer to a request. */
export async function answer(player: Player, request: Incoming): Promise<{ status: number; body: string }> {
  const { method, path, headers } = request;
  const scheduled = byWeight(
    player.service.entries.filter(({ schedule }) => schedule && encodeURIComponent(schedule) === headers['x-schedule']),
  );
  if (scheduled) return { status: await player.play(scheduled, hintsOf(headers)), body: '{}' };
  const entries = player.service.entries.filter(({ trigger }) => trigger === undefined);
  const isRoute = entries.some((entry) => entry.path === path && fit(entry, method, path) > 0);
  if (!isRoute && path === '/healthz') return { status: 200, body: '{}' };
  if (!isRoute && ['GET', 'HEAD', 'OPTIONS'].includes(method) && player.service.healthPaths.includes(path))
    return { status: await player.machine.check().then(() => 200, statusOf), body: '{}' };
  const hints = hintsOf(headers);
  const entry = byWeight(candidates(entries, request, hints.call));
  if (!entry) return { status: 404, body: '{"error":"No flow has this route"}' };
  const status = await player.play(entry, hints, request);
  return { status, body: status === 200 ? `{"data":"${payload(Math.max(0, entry.response - '{"data":""}'.length))}"}` : '{}' };
}

/** Another stand-in names its call. A real program may send any path, which then stands for the designed mix of the inner calls. */
export function candidates<T extends Routed>(entries: readonly T[], { method, path }: Incoming, call: string | undefined): readonly T[] {
  const best = Math.max(1, ...entries.map((entry) => fit(entry, method, path)));
  const routed = entries.filter((entry) => fit(entry, method, path) === best);
  const choices = [
    entries.filter((entry) => entry.call === call),
    routed.filter(({ isFirst }) => isFirst),
    routed,
    entries.filter(({ endpoint }) => endpoint !== undefined && path.split('/').includes(endpoint)),
    entries.filter(({ isFirst }) => !isFirst || entries.length === 1),
  ];
  return choices.find(({ length }) => length > 0) ?? [];
}

/** 0 when the route does not match. A more specific route has a higher number. */
function fit(entry: Routed, method: string, path: string): number {
  const wanted = entry.path.split('/').filter(Boolean);
  const given = path.split('/').filter(Boolean);
  const hasRest = wanted.at(-1) === '*';
  if (hasRest) wanted.pop();
  if ((entry.method ?? method) !== method || given.length < wanted.length || (!hasRest && given.length > wanted.length)) return 0;
  if (!wanted.every((part, index) => part.startsWith(':') || unescape(part) === unescape(given[index] ?? ''))) return 0;
  return 1 + 4 * wanted.filter((part) => !part.startsWith(':')).length + 2 * Number(!hasRest) + Number(entry.method !== null);
}
