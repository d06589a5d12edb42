import { lookup } from 'node:dns/promises';
import http from 'node:http';
import https from 'node:https';
import type { Open } from '../client.js';

/** Milliseconds for which the addresses of a name are used. */
const DNS_TTL = 5000;

export const open: Open = (_, settings) => {
  const urls = settings.urls();
  // Idle connections close before the five seconds of many servers.
  const options = { keepAlive: true, timeout: 4000, ...settings.tls };
  const agents = { plain: new http.Agent(options), secure: new https.Agent(options) };
  // In Compose, a name has the address of each replica.
  const resolve = async (): Promise<{ base: string; address: string }[]> => {
    const found = urls.map(async (base) =>
      (await lookup(new URL(base).hostname, { all: true, family: 4 })).map(({ address }) => ({ base, address })),
    );
    return (await Promise.all(found)).flat();
  };
  let known = { until: 0, targets: Promise.resolve<Awaited<ReturnType<typeof resolve>>>([]) };
  let turn = 0;
  return {
    request: async ({ path, body, method, headers, signal }) => {
      if (Date.now() > known.until) known = { until: Date.now() + DNS_TTL, targets: resolve() };
      const targets = await known.targets;
      const { base, address } = targets[turn++ % targets.length];
      const url = new URL(base + path);
      const [library, agent] = url.protocol === 'https:' ? [https, agents.secure] : [http, agents.plain];
      const content = body === '' ? {} : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) };
      return new Promise((answer, fail) => {
        library
          .request(url, { hostname: address, method, headers: { ...headers, ...content, host: url.host }, agent, signal }, (response) => {
            response
              .on('error', fail)
              .on('end', () => answer(response.statusCode ?? 500))
              .resume();
          })
          .on('error', fail)
          .end(body);
      });
    },
  };
};
