import { EventEmitter, once } from 'node:events';
import http, { request } from 'node:http';
import { json } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { hintsOf } from '../../../../src/features/export/programs/stand-in/program/context.js';
import { SchedulePlayer } from '../../../../src/features/export/programs/stand-in/program/rehearsal/schedule.js';
import { RehearsedPlayer } from '../../../../src/features/export/programs/stand-in/program/rehearsal/service/player.js';
import { serverOf } from '../../../../src/features/export/programs/stand-in/program/rehearsal/store/index.js';
import { StorePlayer } from '../../../../src/features/export/programs/stand-in/program/rehearsal/store/player.js';
import { MISS, STATEMENT } from '../../../../src/features/export/programs/stand-in/program/rehearsal/store/protocol.js';
import { now, sleep } from '../../../../src/features/export/programs/stand-in/program/time.js';
import { finished, startClock } from '../../export/programs/stand-in/clock.js';
import { useSeed } from '../../export/programs/stand-in/stage.js';
import { EQUIPPED, planned } from './planned.js';

useSeed();

const TEN = 'time: constant(10ms)';

async function timed(work: Promise<number>): Promise<string> {
  const start = now();
  return `${await work} ${Math.round(1000 * (now() - start))}`;
}

async function imitated(store: string, call = 'api -> db: read', isRestart = false) {
  const { data } = await planned(`app_server api\n${store}\nflow f { people -> api\n${call} }`);
  startClock();
  const player = new StorePlayer(data('stores', 'db'), {}, isRestart);
  const ask = (statement?: object) => player.answer({ method: 'POST', path: '/any', headers: { [STATEMENT]: JSON.stringify(statement) } });
  return { player, ask, burst: (length: number) => finished(Promise.all(Array.from({ length }, () => timed(ask())))) };
}

describe('an imitated store', () => {
  it('has one set of cores and one queue, which an order slows', async () => {
    const { player, burst } = await imitated(`sql_database db { ${TEN}  concurrency: 2  queue: 1 }`);
    expect(await burst(4)).toEqual(['200 10', '200 10', '200 20', '503 0']);
    expect(player.report()).toMatchObject([{ busy: 0.015, cores: 1, flows: [{ succeeded: 3, failed: 1 }] }]);
    player.obey({ do: 'slow', component: 'db', factor: 3 });
    expect(await burst(1)).toEqual(['200 30']);
  });

  it('works or rejects after the network', async () => {
    const { burst } = await imitated(`sql_database db { ${TEN}  concurrency: 1  queue: 0 }`, 'api -> db: read { network: constant(40ms) }');
    expect(await burst(2)).toEqual(['200 50', '503 40']);
  });

  it('serves reads with the cores of its replicas', async () => {
    const { player, burst } = await imitated(`sql_database db { ${TEN}  concurrency: 1  replication_factor: 4  read_from: replicas }`);
    await burst(6);
    expect(player.report()[0].busy).toBeCloseTo(0.06 / 3, 6);
  });

  it('has the quota of a provider', async () => {
    const { burst } = await imitated(`external_service db { ${TEN}  rate_limit: 1/s  burst: 2 }`, 'api -> db');
    expect(await burst(3)).toEqual(['200 10', '200 10', '429 0']);
  });

  it('holds a hot row until the end of a transaction', async () => {
    const { player, ask } = await imitated(`sql_database db { ${TEN}  hot_rows: 1 }`, 'transaction db { api -> db: write }');
    await player.begin('a', sleep(0.1));
    expect(await finished(Promise.all([timed(ask({ transaction: 'a' })), timed(ask())]))).toEqual(['200 10', '200 110']);
    expect(await ask({ transaction: 'a' })).toBe(503);
  });

  const key = { text: 'k', rank: 1, probability: 0.1 };
  it.each([
    ['', false, 200],
    ['', true, MISS],
    ['persistence: on', true, 200],
  ])('answers the first lookup of a cache with %j and a restart of %s by %s', async (more, isRestart, status) => {
    const { ask } = await imitated(`cache db { keys: 10  ${more} }`, undefined, isRestart);
    expect(await ask({ action: 'lookup', key })).toBe(status);
    await ask({ action: 'write', key, isFill: true });
    expect(await ask({ action: 'lookup', key })).toBe(200);
    await ask({ action: 'invalidate', key });
    expect(await ask({ action: 'lookup', key })).toBe(MISS);
  });

  it('has the entries of a standby after an order', async () => {
    const { player, ask } = await imitated('cache db { keys: 10 }', undefined, true);
    player.obey({ do: 'warm', component: 'db', isOn: true });
    expect(await ask({ action: 'lookup', key })).toBe(200);
  });

  it('answers any path with JSON, and frees the lock of each transaction of a stand-in', async () => {
    const { data } = await planned(`app_server api { time: 0ms  connection_pool: 2 }\nsql_database db { hot_rows: 1  time: 1ms }
      flow f { people -> api\ntransaction db { api -> db: write } }`);
    const server = serverOf(new StorePlayer(data('stores', 'db'), {}, false)).listen(0, '127.0.0.1');
    onTestFinished(() => server.close().closeAllConnections());
    await once(server, 'listening');
    const address = `127.0.0.1:${server.address().port}`;
    const api = new RehearsedPlayer(data('services', 'api'), { DB_ADDRESS: address });
    expect(await Promise.all([1, 2, 3].map(() => api.play(api.service.entries[0], hintsOf())))).toEqual([200, 200, 200]);
    const [response] = await once(request(`http://${address}/v1/charges?x=1`, { method: 'PUT' }).end('x'), 'response');
    expect([response.statusCode, await json(response)]).toEqual([200, {}]);
  });
});

describe('a rehearsed stand-in', () => {
  it('holds the connection to an imitated store over a distance', async () => {
    const { data } = await planned(`region a "eu-west-1" { app_server api { time: 0ms  connection_pool: 1 } }
      region b "us-east-1" { sql_database db }\nflow f { people -> api -> db: read }`);
    const service = data('services', 'api');
    expect(service.entries[0].steps[0].network).toBeDefined();
    service.entries[0].steps[0].network = { type: 'constant', value: 0.04 };
    const api = new RehearsedPlayer(service, { DB_ADDRESS: '127.0.0.1:1' });
    vi.spyOn(http, 'request').mockImplementation(() => {
      const call = Object.assign(new EventEmitter(), { end: () => call });
      setTimeout(() => call.emit('response', { resume: () => ({ statusCode: 200 }) }), 10);
      return call;
    });
    onTestFinished(() => void vi.restoreAllMocks());
    startClock();
    const answers = [1, 2].map(() => timed(api.play(api.service.entries[0], hintsOf())));
    expect(await finished(Promise.all(answers))).toEqual(['200 50', '200 100']);
  });

  const publishing = async (api: string, options = '') => {
    const text = `app_server api { ${api} }\nmessage_queue jobs { engine: redis  ${TEN} }\nworker w
      flow f { people -> api -> jobs { ${options} }\njobs ~> w }`;
    const player = new RehearsedPlayer((await planned(text, EQUIPPED, ['w'])).data('services', 'api'), {});
    startClock();
    return { player, play: () => finished(timed(player.play(player.service.entries[0], hintsOf()))) };
  };

  it('reports the time of a real queue without the network, and meets its fault behind the network', async () => {
    const { player, play } = await publishing('time: 0ms', 'network: constant(40ms)');
    player.callees.get('jobs').client = { publish: async () => null };
    expect(await play()).toBe('200 50');
    expect(player.report()[1].flows[0].latencies).toEqual([expect.closeTo(0.01, 4)]);
    player.obey({ do: 'fail', component: 'jobs', share: 1 });
    expect(await play()).toBe('503 40');
  });

  it('slows itself and its real queue, up to its own timeout', async () => {
    const { player, play } = await publishing(`${TEN}  timeout: 100ms`);
    expect(await play()).toBe('503 10');
    player.callees.get('jobs').client = { publish: async () => null };
    player.obey({ do: 'slow', component: 'jobs', factor: 3 });
    expect(await play()).toBe('200 40');
    player.obey({ do: 'slow', component: 'api', factor: 9 });
    expect(await play()).toBe('504 100');
  });
});

describe('a schedule', () => {
  it('keeps its concurrency, and stops a run in time', async () => {
    const { data } = await planned('schedule tick { count: 9  concurrency: 2 }\napp_server api\nflow f { tick -> api }');
    startClock();
    const tick = new SchedulePlayer(data('schedules', 'tick'), {});
    const starts = [];
    tick.callees.get('api').client = { request: () => (starts.push(now()), sleep(1).then(() => 200)) };
    tick.obey({ do: 'run', component: 'tick', stopsAfter: 1.5 });
    await finished(Promise.resolve());
    expect(starts).toEqual([0, 0, 1, 1]);
    expect(tick.report()[0].flows).toMatchObject([{ flow: 'f', isScheduled: true, succeeded: 4 }]);
  });
});
