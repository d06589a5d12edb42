/** Sends requests through the real HAProxy with an exported configuration. Servers of this test on loopback replace the containers. */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { exportArchitecture } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { debianTools } from './debian.js';

const tools = await debianTools('haproxy');

async function listen(server: net.Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as net.AddressInfo).port;
}

/** A replica answers with its name, except on `/slow`. Those of `rpc` have only HTTP/2. */
function replica(name: string): net.Server {
  if (name.startsWith('rpc')) return http2.createServer((_, response) => response.end(name));
  return http.createServer(({ url }, response) => url === '/slow' || response.end(name));
}

/** Starts the HAProxy of `entry`, and returns the path of its socket. */
async function start(source: string): Promise<string> {
  const { files } = exportArchitecture(await design(`users u { rate: 1/s }\n${source}`), 'compose');
  const folder = mkdtempSync(path.join(os.tmpdir(), 'haproxy-'));
  const socket = path.join(folder, 's');
  let config = files.find((file) => file.path === 'haproxy/entry.cfg')!.text;
  config = config.replace(/^resolvers docker\n.*\n/m, '').replace(/^ {2}bind .*/m, `  bind ${socket}`);
  for (const [line, count, name, rest] of config.matchAll(/server-template \S+ (\d+) (\S+):\d+ resolvers docker init-addr none(.*)/g)) {
    const ports = await Promise.all(Array.from({ length: Number(count) }, (_, index) => listen(replica(`${name!}${index + 1}`))));
    config = config.replace(line, ports.map((port) => `server-template s${port}- 1 127.0.0.1:${port}${rest!}`).join('\n  '));
  }
  expect(config).not.toMatch(/nameserver|resolvers/);
  writeFileSync(path.join(folder, 'haproxy.cfg'), config);
  const { code, stderr } = await tools!('haproxy', ['-D', '-p', 'pid', '-f', 'haproxy.cfg'], folder);
  expect(code, stderr).toBe(0);
  onTestFinished(() => {
    process.kill(Number.parseInt(readFileSync(path.join(folder, 'pid'), 'utf8'), 10));
    rmSync(folder, { recursive: true });
  });
  return socket;
}

/** The answer is the name of a replica, or the status of an error. */
async function ask(socketPath: string, line: string, headers = {}): Promise<{ answer: string; cookie: string }> {
  const [method, url] = line.split(' ');
  const request = http.request({ socketPath, method, path: url, headers, agent: false }).end();
  const [response] = (await once(request, 'response')) as [http.IncomingMessage];
  const body = await text(response);
  return {
    answer: response.statusCode === 200 ? body : String(response.statusCode),
    cookie: response.headers['set-cookie']?.[0]?.split(';')[0] ?? '',
  };
}

async function answers(socket: string, lines: readonly string[], headers = {}): Promise<string[]> {
  const all: string[] = [];
  for (const line of lines) all.push((await ask(socket, line, headers)).answer);
  return all;
}

const times = (count: number): string[] => Array<string>(count).fill('GET /');

if (has({ what: 'HAProxy', isMet: tools !== null })) {
  test('routes and timeouts of the flows decide the answer', async () => {
    const socket = await start(`
      load_balancer entry  app_server web { replicas: 1 }  app_server orders { replicas: 1 }  app_server slow { replicas: 1 }
      flow a { route: "/v1.0/orders/new"  u -> entry -> web }
      flow b { route: "GET /v1.0/orders/:id"  u -> entry -> orders }
      flow c { route: "/slow"  u -> entry -> slow { timeout: 50ms } }`);
    const lines = ['GET /v1.0/orders/7?a=b', 'GET /v1.0/orders/new', 'POST /v1.0/orders/7', 'GET /v1x0/orders/7', 'GET /slow'];
    expect(await answers(socket, lines)).toEqual(['orders1', 'web1', 'web1', 'web1', '504']);
  });

  test('a function gets only its routes', async () => {
    const socket = await start(`
      api_gateway entry  function purge  function status
      flow a { route: "DELETE /cart"  u -> entry -> purge }
      flow b { route: "GET /cart"  u -> entry -> status }`);
    const lines = ['DELETE /cart', 'GET /cart', 'GET /favicon.ico', 'OPTIONS /cart'];
    expect(await answers(socket, lines)).toEqual(['purge1', 'status1', '404', '404']);
  });

  test('the replicas of several targets take turns', async () => {
    const socket = await start(`
      load_balancer entry { targets: [old, next] }  app_server old { replicas: 2 }  app_server next { replicas: 1 }
      flow a { u -> entry  entry -> old  entry -> next }`);
    expect((await answers(socket, times(6))).sort()).toEqual(['next1', 'next1', 'old1', 'old1', 'old2', 'old2']);
  });

  test('a split reaches all replicas, and a sticky client stays on one', async () => {
    const socket = await start(`
      load_balancer entry { sticky: on  health_check: { interval: 1s }  split: { old: 50%, next: 50% } }  app_server old { replicas: 2 }  app_server next { replicas: 2 }
      flow a { u -> entry  entry -> old  entry -> next }`);
    expect(new Set(await answers(socket, times(60)))).toEqual(new Set(['old1', 'old2', 'next1', 'next2']));
    const { answer, cookie } = await ask(socket, 'GET /');
    expect(new Set(await answers(socket, times(20), { cookie }))).toEqual(new Set([answer]));
  });

  test('a limit behind a gateway counts the address that the gateway adds', async () => {
    const socket = await start(`
      api_gateway door  load_balancer entry { rate_limit: 12/h per client  burst: 12 }  app_server web { replicas: 1 }
      u -> door -> entry -> web`);
    const from = (addresses: string, count: number) => answers(socket, times(count), { 'x-forwarded-for': addresses });
    expect((await from('192.0.2.1', 15)).indexOf('429')).toBe(12);
    expect(await from('192.0.2.2', 1)).toEqual(['web1']);
    expect(await from('192.0.2.3, 192.0.2.1', 1)).toEqual(['429']);
  });

  test('gRPC has HTTP/2 on both sides', async () => {
    const socket = await start(`
      load_balancer entry { health_check: { interval: 1s } }  app_server rpc { replicas: 1 }
      flow a { u -> entry { protocol: "grpc" }  entry -> rpc }`);
    const session = http2.connect('http://localhost', { createConnection: () => net.connect(socket) });
    const answer = await text(session.request({ ':method': 'POST', ':path': '/shop.Prices/Get' }).end());
    session.destroy();
    expect(answer).toBe('rpc1');
  });
}
