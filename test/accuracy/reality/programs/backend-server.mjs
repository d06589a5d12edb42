// An HTTP service with a fixed number of workers and one FIFO queue. Its work is a timer, so it needs almost no processor time.
import { Agent, createServer, get } from 'node:http';

const {
  host,
  port,
  time,
  workers = Infinity,
  constant = false,
  variation,
  calls = {},
  dropsCancelled = false,
} = JSON.parse(process.argv[2]);
const agent = new Agent({ keepAlive: true });
const queue = [];
let busy = 0;
let slowdown = 1;

const exponential = () => -Math.log(1 - Math.random());

/** A service time with the mean 1. */
function draw() {
  if (constant) return 1;
  if (variation === undefined) return exponential();
  const variance = Math.log(1 + variation ** 2);
  return Math.exp(Math.sqrt(2 * variance * exponential()) * Math.cos(2 * Math.PI * Math.random()) - variance / 2);
}

function answer(response) {
  const next = calls[response.req.url.split('/')[1]];
  if (next === undefined) response.end('ok');
  else get({ host, port: next, agent }, (reply) => reply.pipe(response)).on('error', () => response.writeHead(502).end());
}

function serve() {
  while (busy < workers && queue.length > 0) {
    const response = queue.shift();
    if (dropsCancelled && response.destroyed) continue;
    busy++;
    const seconds = slowdown * time * draw();
    setTimeout(() => {
      busy--;
      answer(response);
      serve();
    }, seconds * 1000);
  }
}

const server = createServer(({ url }, response) => {
  if (url !== '/health' && !url.startsWith('/slow/')) {
    queue.push(response);
    serve();
    return;
  }
  // `/health` and `/slow/FACTOR` need no worker.
  if (url.startsWith('/slow/')) slowdown = Number(url.slice('/slow/'.length));
  response.end();
});
server.keepAliveTimeout = 120_000;
server.listen({ host, port, backlog: 4096 });
