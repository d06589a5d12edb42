import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import type { Incoming } from './routes.js';

type Handler = (request: Incoming) => Promise<{ status: number; body: string; type?: string }>;

/** Serves HTTP/1.1 and HTTP/2 without TLS on one port. */
export async function listen(host: string, port: number, handle: Handler): Promise<net.Server> {
  const serve = (
    request: http.IncomingMessage | http2.Http2ServerRequest,
    response: http.ServerResponse | http2.Http2ServerResponse,
  ): void => {
    const { method = 'GET', url = '/', headers } = request;
    let isClosed = false;
    response.on('close', () => (isClosed = true));
    request.resume();
    void handle({ method, path: url.replace(/\?.*/, ''), headers, isCancelled: () => isClosed }).then(({ status, body, type }) => {
      if (isClosed) return;
      response.statusCode = status;
      response.setHeader('content-type', type ?? 'application/json');
      if (!server.listening && request.httpVersionMajor === 1) response.setHeader('connection', 'close');
      response.end(body);
    });
  };
  // The caller closes idle connections. Otherwise a request could meet one that is being closed.
  const first = http.createServer({ keepAliveTimeout: 0 }, serve);
  const second = http2.createServer(serve);
  const server = net.createServer({ noDelay: true }, (socket) => {
    socket.on('error', () => socket.destroy());
    socket.once('data', (start) => {
      socket.pause().unshift(start);
      if (start.toString('latin1', 0, 3) === 'PRI') second.emit('connection', socket);
      else first.emit('connection', socket.resume());
    });
  });
  await once(server.listen({ host, port, backlog: 4096 }), 'listening');
  return server;
}
