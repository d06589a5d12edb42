// The stand-in as a Lambda function: `handler` for an archive, and the runtime API for the image.
import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { reporter } from './failure.js';
import { playEvent, type LambdaEvent } from './lambda-events.js';
import type { Player } from './player.js';
import type { Variables } from './settings.js';
import { connectedPlayer, loadClient, selectedService } from './setup.js';

let player: Player | undefined;

async function start(): Promise<Player> {
  const service = selectedService(process.env);
  const prefixes = service.links.flatMap(({ prefix }) => prefix ?? []);
  const secrets = Object.keys(process.env).filter((name) =>
    prefixes.some((prefix) => new RegExp(`^${prefix}(_\\d+)?_(CREDENTIALS|AUTH_TOKEN|PASSWORD)_ARN$`).test(name)),
  );
  const logins =
    secrets.length > 0 && (await (await loadClient<{ loginsOf: (names: string[]) => Promise<Variables> }>('secrets')).loginsOf(secrets));
  return connectedPlayer(service, { ...process.env, ...logins });
}

export async function handler(event: LambdaEvent | null): Promise<object> {
  player ??= await start();
  try {
    return await playEvent(player, event ?? {});
  } finally {
    // Lambda freezes the process after its answer.
    await player.drain(Infinity);
    await player.traces.flush().catch(reporter('traces'));
  }
}

export async function serveInvocations(address: string): Promise<never> {
  // The timeouts of `fetch` would end the wait for the next invocation.
  const send = (path: string, body?: object): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      request(`http://${address}/2018-06-01/runtime/invocation/${path}`, { method: body ? 'POST' : 'GET' }, resolve)
        .on('error', reject)
        .end(JSON.stringify(body));
    });
  for (;;) {
    const next = await send('next');
    const id = String(next.headers['lambda-runtime-aws-request-id']);
    const sent = await handler(JSON.parse(await text(next)) as LambdaEvent | null).then(
      (result) => send(`${id}/response`, result),
      (error: unknown) => send(`${id}/error`, { errorType: 'Error', errorMessage: String(error) }),
    );
    sent.resume();
  }
}
