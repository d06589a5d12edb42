// Plays the service that STAND_IN names: as a server, as one run of a schedule, or as a Lambda function.
import { once, setMaxListeners } from 'node:events';
import type { AddressInfo } from 'node:net';
import { reporter } from './failure.js';
import type { Player } from './player.js';
import { startReplica } from './replica.js';
import { answer } from './routes.js';
import { runOnce } from './schedules.js';
import { listen } from './server.js';
import { SetupError } from './settings.js';
import { connectedPlayer, selectedService } from './setup.js';
import { sleep } from './time.js';

/** Seconds for unfinished work after a stop. ECS and Kubernetes kill a container after 30 s. */
const GRACE = 25;
const SIGNALS = ['SIGTERM', 'SIGINT'];

const variables = { ...process.env };

/** The first process of a container ignores signals without a handler. */
function interrupt(): void {
  process.exit(1);
}

async function serve(player: Player): Promise<number> {
  const { HOST = '127.0.0.1', PORT = 8080, METRICS_PORT } = variables;
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  const server = await listen(HOST, Number(PORT), (request) => answer(player, request));
  if (METRICS_PORT)
    await listen(HOST, Number(METRICS_PORT), () =>
      Promise.resolve({ status: 200, body: player.metrics.text(), type: 'text/plain; version=0.0.4' }),
    );
  startReplica(player, variables, stop.signal);
  for (const signal of SIGNALS) process.on(signal, stop.abort.bind(stop)).off(signal, interrupt);
  console.log(`${player.service.id} is ready on port ${(server.address() as AddressInfo).port}`);
  await once(stop.signal, 'abort');
  server.close();
  return 0;
}

async function runJob(player: Player, id: string): Promise<number> {
  const schedule = player.service.schedules.find((each) => each.id === id);
  if (!schedule) throw new SetupError(`STAND_IN_RUN must name a schedule that calls ${player.service.id}.`);
  setInterval(() => void player.traces.flush().catch(reporter('traces')), 1000);
  const failed = await runOnce(player, schedule);
  console.log(`The run of ${id} has ended. Failed requests: ${failed}`);
  return Number(failed > 0);
}

try {
  for (const signal of SIGNALS) process.on(signal, interrupt);
  if (variables.AWS_LAMBDA_RUNTIME_API) await (await import('./lambda.js')).serveInvocations(variables.AWS_LAMBDA_RUNTIME_API);
  const player = await connectedPlayer(selectedService(variables), variables);
  const code = await (variables.STAND_IN_RUN ? runJob(player, variables.STAND_IN_RUN) : serve(player));
  await player.drain(GRACE);
  await player.traces.flush().catch(reporter('traces'));
  await Promise.race([Promise.allSettled([...player.callees.values()].map(async ({ client }) => client?.close?.())), sleep(3)]);
  // The last answers leave their sockets.
  await sleep(0.05);
  process.exit(code);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
