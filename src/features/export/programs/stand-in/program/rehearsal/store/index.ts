import { once } from 'node:events';
import http from 'node:http';
import type { Variables } from '../../settings.js';
import type { Job } from '../job.js';
import { connect } from '../service/links.js';
import { StorePlayer } from './player.js';
import { BEGIN } from './protocol.js';
import type { Store } from './store.js';

export async function startStore(store: Store, variables: Variables, isRestart: boolean): Promise<Job> {
  const player = new StorePlayer(store, variables, isRestart);
  await connect(player, variables, isRestart);
  await once(serverOf(player).listen({ host: '127.0.0.1', port: Number(variables.PORT), backlog: 4096 }), 'listening');
  return player;
}

export function serverOf(player: StorePlayer): http.Server {
  const serve = async (request: http.IncomingMessage, response: http.ServerResponse): Promise<void> => {
    const { method = 'GET', url = '/', headers } = request.resume();
    const transaction = headers[BEGIN];
    response.setHeader('content-type', 'application/json');
    if (typeof transaction === 'string') {
      const ended = new Promise((resolve) => request.on('close', resolve));
      response.writeHead(await player.begin(transaction, ended)).flushHeaders();
      await ended;
    } else {
      const incoming = { method, path: url.replace(/\?.*/, ''), headers, isCancelled: () => response.destroyed };
      response.statusCode = await player.answer(incoming).catch(() => 400);
    }
    response.end('{}');
  };
  return http.createServer({ keepAliveTimeout: 0, requestTimeout: 0 }, (request, response) => void serve(request, response));
}
