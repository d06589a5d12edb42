// The core of the program on a virtual clock, with stores in memory.
import { afterEach, beforeEach, vi } from 'vitest';
import type { Client } from '../../../../../src/features/export/programs/stand-in/program/client.js';
import { answer } from '../../../../../src/features/export/programs/stand-in/program/routes.js';
import { connectedPlayer } from '../../../../../src/features/export/programs/stand-in/program/setup.js';
import { now, sleepUntil } from '../../../../../src/features/export/programs/stand-in/program/time.js';
import { finished, startClock } from './clock.js';
import { exported } from './exported.js';

export function useSeed(): void {
  const { random } = Math;
  beforeEach(() => {
    let state = 20_240_229;
    Math.random = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  });
  afterEach(() => {
    Math.random = random;
    vi.unstubAllGlobals();
  });
}

export const mean = (values: readonly number[]) => values.reduce((sum, each) => sum + each, 0) / values.length;

/** `log` has the operations of all stores. `own` replaces parts of the client of a component. */
export async function stage(text: string, own: Record<string, Client> = {}, variables = {}) {
  vi.unstubAllGlobals();
  const { services, architecture } = await exported(`users people { rate: 10/s }\n${text}`);
  startClock();
  const log: string[] = [];
  const messages: string[] = [];
  const values = new Map<string, { value: string; until: number }>();
  const open = ({ id, client }): Client => {
    const note = async (what: string) => void log.push(`${id} ${what}`);
    const connection = {
      read: (key) => note('read').then(() => (values.get(key)?.until > now() ? values.get(key).value.length : null)),
      write: (keys, value, ttl = Infinity) => {
        for (const key of keys) values.set(key, { value, until: now() + ttl });
        return note(`write ${keys.length}`);
      },
      delete: (key) => note('delete').then(() => values.delete(key)),
      transact: note,
    };
    if (client === 'http') return { request: async (request) => (await answer(players[id][0], request)).status, ...own[id] };
    if (['kafka', 'rabbitmq', 'sqs'].includes(client))
      return { publish: (body) => note('publish').then(() => messages.push(body)), ...own[id] };
    return { connect: () => connection, ...own[id] };
  };
  const players = {};
  for (const service of services)
    players[service.id] = await finished(
      Promise.all(Array.from({ length: service.replicas }, () => connectedPlayer(service, variables, async () => ({ open })))),
    );
  log.length = 0;

  const send = async (path = `/flows/${architecture.flows[0].name}`, { to = 'api', method = 'GET', headers = {} } = {}) => {
    const start = now();
    const { status } = await answer(players[to][Math.floor(Math.random() * players[to].length)], { method, path, headers });
    return { status, ms: Math.round(1000 * (now() - start)) };
  };
  const burst = (count: number) => finished(Promise.all(Array.from({ length: count }, () => send())));
  /** Poisson arrivals at the designed rate. */
  const load = async (count: number) => {
    const answers = [];
    for (let at = now(); answers.length < count; answers.push(send())) await sleepUntil((at -= Math.log(Math.random()) / 10));
    return Promise.all(answers);
  };
  return {
    architecture,
    players,
    log,
    messages,
    values,
    burst,
    one: (...request: Parameters<typeof send>) => finished(send(...request)),
    times: async (count: number) => (await burst(count)).map(({ ms }) => ms),
    load: (count: number) => finished(load(count)),
  };
}
