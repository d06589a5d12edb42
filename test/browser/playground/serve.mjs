// A web server for the built site, for its test and its benchmark.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { gzipSync } from 'node:zlib';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };
const PREFIX = '/some/folder/';

/**
 * Serves a site below a path, with gzip, on loopback. `sent` has the name and the gzipped size of each response. A response for a file in
 * `held` waits until `release`.
 * @param {string} folder
 */
export async function serveSite(folder) {
  const packed = new Map();
  /** @type {{ name: string, bytes: number }[]} */
  const sent = [];
  /** @type {Set<string>} */
  const held = new Set();
  const waiting = [];
  const server = createServer((request, response) => {
    const name = new URL(request.url, 'http://localhost').pathname.replace(PREFIX, '') || 'index.html';
    const respond = () => {
      const isKnown = /^(?:index\.html|\w+\.(?:js|css))$/.test(name);
      if (isKnown && !packed.has(name)) packed.set(name, gzipSync(readFileSync(path.join(folder, name))));
      const body = packed.get(name);
      sent.push({ name, bytes: body?.length ?? 0 });
      response.writeHead(body ? 200 : 404, body ? { 'content-type': TYPES[path.extname(name)], 'content-encoding': 'gzip' } : {});
      response.end(body);
    };
    if (held.has(name)) waiting.push(respond);
    else respond();
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  server.unref();
  return {
    address: `http://127.0.0.1:${server.address().port}${PREFIX}`,
    sent,
    held,
    release: () => {
      held.clear();
      for (const respond of waiting.splice(0)) respond();
    },
  };
}
