// The client of stand-ins for an imitated broker. A publication is a POST, and a consumer has a connection with lines of JSON.
import { once } from 'node:events';
import { request } from 'node:http';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import type { Open } from '../../client.js';
import { Failure } from '../../failure.js';
import { ask, endpointOf } from '../front/exchange.js';
import type { Offer, Receipt } from './broker.js';

export const open: Open = ({ id }, settings) => {
  const address = settings.need('ADDRESS', 'CONSUMER_ADDRESS');
  const url = `/${encodeURIComponent(id)}`;
  return {
    publish: async (body) => {
      const { status } = await ask(address, { method: 'POST', url, headers: {}, body });
      if (status >= 400) throw new Failure(`${id} answered with ${status}`, 502);
    },
    consume: async (consumer) => {
      const path = `${url}/${encodeURIComponent(settings.service)}/${consumer.slots}`;
      const opening = request({ ...endpointOf(address), path, agent: false, headers: { connection: 'upgrade', upgrade: 'messages' } });
      const [, socket, head] = (await once(opening.end(), 'upgrade')) as [unknown, Socket, Buffer];
      socket.setNoDelay().unshift(head);
      const lines = createInterface({ input: socket }).on('error', () => socket.destroy());
      lines.on('line', (line) => {
        const { tag, body, attempts } = JSON.parse(line) as Offer;
        let isSettled = false;
        const send = (is: Receipt['is']): void => {
          if (!isSettled && socket.writable) socket.write(`${JSON.stringify({ tag, is })}\n`);
          isSettled ||= is !== 'taken';
        };
        const settle = (succeeded: boolean): void => {
          send(succeeded ? 'done' : 'failed');
        };
        void consumer.take(body, settle, attempts ?? Infinity).then(send.bind(null, 'taken'));
      });
      socket.on('error', () => socket.destroy());
      await Promise.allSettled([once(socket, 'close', { signal: consumer.stopped })]);
      socket.destroy();
    },
  };
};
