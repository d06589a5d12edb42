// The role `front`: a load balancer, a gateway, a CDN, a WAF, a DNS name, or the common address of some replicas.
import type { Server } from 'node:http';
import type { Job } from '../job.js';
import { serveHttp } from './exchange.js';
import type { Front } from './front.js';
import { Forwarder } from './forwarder.js';
import { Upstream } from './upstream.js';

export async function startFront(front: Front, port: number): Promise<Job & { server: Server }> {
  const upstreams = new Map(front.upstreams.map((settings) => [settings.id, new Upstream(settings)]));
  const proxy = new Forwarder(front, upstreams);
  const replicas = front.machine ? undefined : upstreams.get(front.id);
  const server = await serveHttp(port, (question, left) => replicas?.send(question, { left }) ?? proxy.answer(question, left));
  const stop = new AbortController();
  server.on('close', stop.abort.bind(stop));
  for (const upstream of upstreams.values()) upstream.watch(stop.signal);
  return {
    server,
    obey: (order) => {
      if (order.do === 'slow' && order.component === front.id) proxy.factor = order.factor;
    },
    report: () => (replicas ? [] : [proxy.report()]),
  };
}
