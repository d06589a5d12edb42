// Plays the service that STAND_IN names: as a server, as one run of a schedule, or as a Lambda function.
import { once, setMaxListeners } from 'node:events';
import type { AddressInfo } from 'node:net';
import { hintsOf } from './context.js';
import { reporter } from './failure.js';
import type { Player } from './player.js';
import { byWeight } from './random.js';
import { startReplica } from './replica.js';
import { answer } from './routes.js';
import { sendRun, slotsFor } from './schedules.js';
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

function runValue(name: string, least: number): number {
  const value = Number(variables[name] ?? least);
  if (!Number.isFinite(value) || value < least) throw new SetupError(`${name} must be a number of at least ${least}.`);
  return value;
}

/** A scheduler starts a job once for each run. */
async function runJob(player: Player, id: string): Promise<number> {
  const entries = player.service.entries.filter(({ trigger }) => trigger === id);
  const [first] = entries;
  if (!first) throw new SetupError(`STAND_IN_RUN must name a schedule that calls ${player.service.id}.`);
  const played = new Set<string>();
  const failed = new Set<string>();
  await sendRun(runValue('RUN_COUNT', 1), runValue('RUN_SPREAD_SECONDS', 0), slotsFor(runValue('RUN_CONCURRENCY', 1)), async () => {
    const entry = byWeight(entries) ?? first;
    played.add(entry.flow);
    if ((await player.play(entry, hintsOf())) !== 200) failed.add(entry.flow);
  });
  for (const flow of played) console.log(`${flow} has ${failed.has(flow) ? 'failed' : 'succeeded'}`);
  return Number(failed.size > 0);
}

try {
  for (const signal of SIGNALS) process.on(signal, interrupt);
  if (variables.AWS_LAMBDA_RUNTIME_API) await (await import('./lambda.js')).serveInvocations(variables.AWS_LAMBDA_RUNTIME_API);
  const player = await connectedPlayer(selectedService(variables), variables);
  const { isJob, entries } = player.service;
  const schedule = variables.STAND_IN_RUN ?? (isJob && !variables.STAND_IN_SCHEDULES ? byWeight(entries)?.trigger : undefined);
  const code = await (schedule ? runJob(player, schedule) : serve(player));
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
