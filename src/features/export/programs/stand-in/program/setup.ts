import { readFileSync } from 'node:fs';
import type { Callee } from './callee.js';
import type { Open } from './client.js';
import { report } from './failure.js';
import { Player } from './player.js';
import type { Service } from './service.js';
import { Settings, SetupError, type Variables } from './settings.js';
import { sleep } from './time.js';
import { Traces } from './traces.js';

/** The service that `STAND_IN` names. */
export function selectedService({ STAND_IN: id }: Variables): Service {
  const services = JSON.parse(readFileSync(new URL('services.json', import.meta.url), 'utf8')) as Service[];
  const service = services.find((each) => each.id === id);
  if (!service) throw new SetupError(`Set STAND_IN to one of: ${services.map((each) => each.id).join(', ')}.`);
  return service;
}

/** Loads a file of clients/. An export has only those that its design needs. */
export async function loadClient<T = { open: Open }>(name: string): Promise<T> {
  try {
    return (await import(new URL(`clients/${name}.js`, import.meta.url).href)) as T;
  } catch (error) {
    throw new SetupError(`The client ${name} cannot be loaded. Run "npm install" in the folder of the stand-in. ${String(error)}`);
  }
}

/** Waits for `startup`, and until each store accepts a connection. */
export async function connectedPlayer(
  service: Service,
  variables: Variables,
  load: (name: string) => Promise<{ open: Open }> = loadClient,
): Promise<Player> {
  const player = new Player(service, new Traces(service.id, variables));
  const connect = async (callee: Callee): Promise<void> => {
    const { link } = callee;
    if (link.client === undefined) return;
    const { open } = await load(link.client);
    while (!callee.client) {
      try {
        await callee.use(await open(link, new Settings(link, variables, service.id)));
      } catch (error) {
        if (error instanceof SetupError) throw error;
        report(`Waiting for ${link.id}`, error);
        await sleep(0.5 + Math.random());
      }
    }
  };
  await Promise.all([sleep(service.startup ?? 0), ...[...player.callees.values()].map(connect)]);
  return player;
}
