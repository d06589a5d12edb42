import { readdirSync } from 'node:fs';
import { fileOf, librariesOf, loadClient, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

const ERLANG = 'base asn1 crypto eldap ftp inets mnesia os-mon parsetools public-key runtime-tools snmp ssl syntax-tools tftp tools xmerl';

export const RABBITMQ: Software = {
  name: 'RabbitMQ',
  source: 'debian',
  packages: ['rabbitmq-server', ...ERLANG.split(' ').map((name) => `erlang-${name}`)],
};
export const AMQPLIB: Software = { name: 'amqplib', source: 'npm', packages: ['amqplib@0.10.9'] };

const LOOPBACK = `{${HOST.replaceAll('.', ',')}}`;

/** Starts one node without plugins, and a port mapper of its own. Erlang would start one that listens on all addresses and never ends. */
export async function startRabbitMq(lab: Lab): Promise<Server> {
  const [port, mapper, distribution] = [await lab.freePort(), await lab.freePort(), await lab.freePort()];
  const root = fileOf(RABBITMQ, 'usr/lib/erlang');
  const bin = `${root}/${readdirSync(root).find((name) => name.startsWith('erts-'))}/bin`;
  await startServer(lab, mapper, { file: `${bin}/epmd`, args: ['-address', HOST, '-port', mapper], env: librariesOf(RABBITMQ) });
  // Debian's `erl` has the path of an installed Erlang.
  lab.write('erl', `#!/bin/sh\nROOTDIR='${root}' BINDIR='${bin}' EMU=beam PROGNAME=erl exec '${bin}/erlexec' "$@"\n`, 0o755);
  const node = 'reality@localhost';
  return startServer(lab, port, {
    file: fileOf(RABBITMQ, 'usr/lib/rabbitmq/bin/rabbitmq-server'),
    args: [],
    env: {
      ...librariesOf(RABBITMQ),
      PATH: `${lab.folder}:/usr/bin:/bin`,
      ERL_EPMD_PORT: String(mapper),
      ERL_FLAGS: `-start_epmd false -kernel inet_dist_use_interface ${LOOPBACK}`,
      RABBITMQ_NODENAME: node,
      RABBITMQ_DIST_PORT: String(distribution),
      RABBITMQ_CONF_ENV_FILE: lab.write('rabbitmq-env.conf', ''),
      RABBITMQ_CONFIG_FILE: lab.write('rabbitmq.conf', `listeners.tcp.1 = ${HOST}:${port}\n`),
      RABBITMQ_ENABLED_PLUGINS_FILE: lab.write('plugins', '[].\n'),
      RABBITMQ_MNESIA_BASE: lab.path('data'),
      RABBITMQ_LOG_BASE: lab.folder,
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: [
        // A node that has no name yet tests its distribution port by listening on all addresses.
        `-sname ${node} -kernel inet_dist_listen_min ${distribution} inet_dist_listen_max ${distribution}`,
        // The library `syslog` binds a UDP port to all addresses, even when nothing logs to it.
        `-syslog protocol {rfc3164,udp,[{ip,${LOOPBACK}}]}`,
        // One scheduler, and no busy waiting.
        '+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none',
      ].join(' '),
    },
    stopSignal: 'SIGTERM',
  });
}

/** Opens a connection of amqplib with one channel. */
export async function openChannel({ port }: Server): Promise<{ connection: any; channel: any }> {
  const connection = await loadClient(AMQPLIB).connect(`amqp://${HOST}:${port}`, { noDelay: true });
  // The connection of a killed consumer reports an error.
  connection.on('error', () => undefined);
  return { connection, channel: await connection.createChannel() };
}
