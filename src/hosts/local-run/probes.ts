import { connect, createServer } from 'node:net';
import { HOST } from './folder.js';

export function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().on('error', () => {
      resolve(false);
    });
    server.listen(port, HOST, () =>
      server.close(() => {
        resolve(true);
      }),
    );
  });
}

/** True when a port accepts a connection, and answers the request, if there is one. */
export function answers(port: number, request?: string, answer = /^/): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ port, host: HOST, timeout: 2000 });
    const end = (isAnswered: boolean): void => {
      resolve(isAnswered);
      socket.destroy();
    };
    for (const event of ['error', 'timeout', 'close'])
      socket.on(event, () => {
        end(false);
      });
    socket.on('data', (data) => {
      end(answer.test(data.toString()));
    });
    socket.on('connect', () => {
      if (request === undefined) end(true);
      else socket.write(request);
    });
  });
}

export function serves(port: number, path: string): Promise<boolean> {
  return answers(port, `GET ${path} HTTP/1.1\r\nHost: ${HOST}:${port}\r\nConnection: close\r\n\r\n`, /^HTTP\/1\.1 200/);
}
