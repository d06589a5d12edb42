import { fileOf, librariesOf, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

export const HAPROXY: Software = { name: 'HAProxy', source: 'debian', packages: ['haproxy'] };

/** Starts HAProxy in front of the servers. `settings` are lines of its section `backend`, and `frontend` those of its section `frontend`. */
export async function startHaproxy(
  lab: Lab,
  servers: readonly Server[],
  settings: readonly string[],
  frontend: readonly string[] = [],
): Promise<Server> {
  const port = await lab.freePort();
  const lines = [...settings, ...servers.map((server, index) => `server s${index + 1} ${HOST}:${server.port}`)];
  const configuration = `global
  nbthread 1
  maxconn 2000
# Without this empty section, HAProxy opens a socket to the name server of the machine.
resolvers default
defaults
  mode http
  timeout connect 2s
  timeout client 60s
  timeout server 30s
frontend entry
  bind ${HOST}:${port}
  ${[...frontend, 'default_backend api'].join('\n  ')}
backend api
  ${lines.join('\n  ')}
`;
  const args = ['-db', '-f', lab.write('haproxy.cfg', configuration)];
  return startServer(lab, port, { file: fileOf(HAPROXY, 'usr/sbin/haproxy'), args, env: librariesOf(HAPROXY) });
}
