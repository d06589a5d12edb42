import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { amqpReader } from '../../../src/hosts/local-run/taps/amqp-reader.js';
import { startTaps } from '../../../src/hosts/local-run/taps/index.js';

const host = '127.0.0.1';
const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: 60_000, interval: 10 });

async function listen(server: net.Server, port = 0): Promise<number> {
  await once(server.listen(port, host), 'listening');
  return (server.address() as net.AddressInfo).port;
}

async function tapped(handler: http.RequestListener, callees = ['stock'], more = {}, isBegun = true) {
  const server = http.createServer(handler);
  const target = await listen(server);
  const spare = net.createServer();
  const port = await listen(spare);
  spare.close();
  const tap = { component: 'api', process: 'api', callees, protocol: 'http', port: 1, target: 2, ...more } as const;
  const taps = await startTaps([tap], new Map<number, number>().set(1, port).set(2, target));
  if (isBegun) taps.begin(performance.now());
  const agent = new http.Agent({ keepAlive: true });
  onTestFinished(() => {
    taps.close();
    server.close();
  });
  const send = (options: http.RequestOptions = {}, body = '') =>
    once(http.request({ host, port, agent, method: 'POST', ...options }).end(body), 'response').then(
      ([response]) => text(response),
      ({ code }) => code,
    );
  const record = () => taps.records()[0];
  return { taps, server, port, target, send, record, outcomes: () => record().requests.map(({ outcome }) => outcome) };
}

it('passes bodies on, and records only outcomes and IDs', async () => {
  const { send, record, outcomes } = await tapped((request, response) => {
    void text(request).then((body) => response.writeHead(Number(request.url.slice(1))).end(body));
  });
  const body = 'private '.repeat(50_000);
  const headers = { baggage: 'stand_in=buy.0:1:1:1', traceparent: `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`, expect: '100-continue' };
  for (const path of ['/200', '/503', '/404']) expect(await send({ path, headers }, body)).toBe(body);
  expect(outcomes()).toEqual(['answered', 'failed', 'answered']);
  expect(record().requests[1]).toMatchObject({ call: 'buy.0', trace: 'a'.repeat(32) });
  expect(JSON.stringify(record())).not.toMatch('private');
  await eventually(() => expect(record().connections).toBe(1));
});

it('hangs with its callee, and passes an abort on', async () => {
  const { server, send, outcomes } = await tapped(() => undefined);
  const controller = new AbortController();
  void send({ signal: controller.signal });
  const [, response] = await once(server, 'request');
  expect(outcomes()).toEqual(['waiting']);
  controller.abort();
  await once(response, 'close');
  expect(outcomes()).toEqual(['abandoned']);
});

it('resets and counts each call to a callee that dies or is dead', async () => {
  const { server, send, outcomes } = await tapped(({ socket }) => socket.resetAndDestroy());
  expect(await send()).toBe('ECONNRESET');
  server.close();
  expect([await send(), await send()]).toEqual(['ECONNRESET', 'ECONNRESET']);
  expect(outcomes()).toEqual(['failed', 'failed', 'failed']);
});

it('refuses the callers of a dead replica until it returns', async () => {
  const { server, target, send } = await tapped((_, response) => response.end('up'), []);
  server.close();
  expect([await send(), await send()]).toEqual(['ECONNRESET', 'ECONNREFUSED']);
  await listen(server, target);
  await eventually(async () => expect(await send()).toBe('up'));
});

it('keeps an early replica closed during its planned outage', async () => {
  const { taps, send } = await tapped((_, response) => response.end('up'), [], { outages: [{ from: 0, until: 1000 }] }, false);
  expect(await send({ agent: false })).toBe('up');
  taps.begin(performance.now());
  expect([await send(), await send()]).toEqual(['ECONNRESET', 'ECONNREFUSED']);
  taps.begin(performance.now() - 1_000_000);
  await eventually(async () => expect(await send()).toBe('up'));
});

it('holds an answer for the designed time, but not before the warm-up', async () => {
  const calls = [{ from: 'api', isChange: true, weight: 1, work: [{ do: 'delay', time: { type: 'constant', value: 1e6 } }] }];
  const timing = { id: 'stock', stations: {}, pools: {}, calls, slowdowns: [], pauses: [] };
  const { taps, send, outcomes } = await tapped((_, response) => response.end('done'), ['stock'], { timing }, false);
  expect(await send()).toBe('done');
  taps.begin(performance.now());
  const onAnswer = vi.fn();
  // An answer that is not held arrives before a later call has been to the callee and back.
  for (const answered of [['answered'], ['answered', 'answered']]) {
    void send().then(onAnswer);
    await eventually(() => expect(outcomes()).toEqual(answered));
  }
  expect(onAnswer).not.toHaveBeenCalled();
});

it('marks another protocol as unreadable', async () => {
  const { port, record } = await tapped(() => undefined);
  await text(net.connect(port, host).end('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'));
  expect(record()).toMatchObject({ isUnreadable: true, requests: [] });
});

it.each([1, 5, 1000])('follows the messages of AMQP in chunks of %i bytes', (size) => {
  const outcomes: string[] = [];
  const reader = amqpReader({
    markUnreadable: () => outcomes.push('unreadable'),
    begin: () => {
      const index = outcomes.push('waiting') - 1;
      return (outcome) => (outcomes[index] = outcome);
    },
  });
  const frame = (type: number, payload: number[]) => [type, 0, 1, 0, 0, 0, payload.length, ...payload, 0xce];
  const tag = (value: number) => [0, 0, 0, 0, 0, 0, 0, value];
  const deliver = (value: number) => frame(1, [0, 60, 0, 60, 1, 99, ...tag(value), 0, 0, 0]);
  const feed = (side: 'fromCaller' | 'fromCallee', bytes: number[]) => {
    for (let at = 0; at < bytes.length; at += size) reader[side](Buffer.from(bytes.slice(at, at + size)));
  };
  feed('fromCaller', [...Buffer.from('AMQP'), 0, 0, 9, 1]);
  feed('fromCallee', [...frame(3, deliver(9)), ...[1, 2, 3, 4].flatMap(deliver)]);
  feed('fromCaller', [...frame(1, [0, 60, 0, 90, ...tag(2), 1]), ...frame(1, [0, 60, 0, 80, ...tag(3), 1])]);
  expect(outcomes).toEqual(['answered', 'failed', 'answered', 'waiting']);
});
