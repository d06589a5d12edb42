// The role `broker`. Each HTTP request publishes a message, and each upgraded connection is a replica of a consumer.
import type { Server } from 'node:http';
import { unescape } from 'node:querystring';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import { fieldsOf } from '../../consumer.js';
import { hintsOf } from '../../context.js';
import { statusOf } from '../../failure.js';
import { byWeight, sample } from '../../random.js';
import { now } from '../../time.js';
import { Cores } from '../front/cores.js';
import { plainAnswer, serveHttp, type Answer, type Question } from '../front/exchange.js';
import type { Job } from '../job.js';
import { Tally } from '../tally.js';
import type { Broker } from './broker.js';
import type { Group } from './group.js';
import { clock, Journal } from './journal.js';
import { Topic } from './topic.js';

export async function startBroker(broker: Broker, port: number, file = `stand-in/${port}.journal`): Promise<Job & { server: Server }> {
  const journal = new Journal(file);
  const topics = new Map(broker.topics.map((settings) => [settings.id, { topic: new Topic(settings, journal), tally: new Tally() }]));
  const { unfinished, crashedAt } = journal.recover();
  for (const stored of unfinished) topics.get(stored.topic)?.topic.restore(stored, crashedAt);
  if (crashedAt > 0) for (const { topic } of topics.values()) topic.elect();
  const all = [...topics].flatMap(([id, parts]) => parts.topic.settings.publications.map((each) => ({ ...each, ...parts, id })));
  const cores = new Cores(broker.cores);
  const transfers = new Cores(broker.transfers);
  let slowdown = 1;

  /** A stand-in names its call in the message, and a proxy in a header. Any other message stands for the designed mix. */
  const publish = async ({ url, headers, body }: Question): Promise<Answer> => {
    const start = now();
    const { call, seed, luck } = hintsOf({ ...headers, ...fieldsOf(body.toString()) });
    const parts = partsOf(url);
    const own = all.filter(({ id }) => parts.includes(id));
    const publication = all.find((each) => each.call === call) ?? byWeight(own) ?? byWeight(all);
    if (!publication) return plainAnswer(404);
    await cores.work(slowdown * sample(publication.time));
    await transfers.work(slowdown * sample(publication.topic.settings.transfer));
    const message = JSON.stringify({ baggage: `stand_in=${publication.call}:${seed}:${luck}:1`, sent: Date.now() });
    const status = await publication.topic.publish(message, publication).then(() => 200, statusOf);
    publication.tally.count(publication.flow, status === 200, now() - start);
    return plainAnswer(status);
  };

  const server = await serveHttp(port, publish);
  server.on('close', journal.close.bind(journal)).on('upgrade', ({ url = '' }, socket) => {
    const [id = '', name, slots] = partsOf(url);
    const group = topics.get(id)?.topic.groups.find(({ settings }) => settings.name === name);
    if (group && Number(slots) >= 0) subscribe(group, Number(slots), socket);
    else socket.destroy();
  });
  return {
    server,
    obey: (order) => {
      if (order.do === 'slow') slowdown = order.factor;
    },
    report: () => {
      journal.write({ alive: clock() });
      const [load] = [cores.report(), transfers.report()].sort((a, b) => b.busy / b.cores - a.busy / a.cores);
      return [...topics.values()].map(({ topic, tally }) => ({ ...topic.report(), flows: tally.take(), ...load }));
    },
  };
}

function partsOf(url: string): string[] {
  return url
    .split(/[/?]/)
    .slice(1)
    .map((part) => unescape(part));
}

function subscribe(group: Group, slots: number, socket: Duplex): void {
  const close = (): unknown => socket.destroy();
  socket.write('HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: messages\r\n\r\n');
  const member = group.join(slots, (offer) => {
    socket.write(`${JSON.stringify(offer)}\n`);
  });
  socket.on('error', close).on('end', close).on('close', group.lose.bind(group, member));
  createInterface({ input: socket })
    .on('error', close)
    .on('line', (line) => {
      const { tag, is } = fieldsOf(line);
      if (is === 'taken' || is === 'done' || is === 'failed') group.receive(member, { tag: Number(tag), is });
    });
}
