import { fileOf, librariesOf, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

export const PGBOUNCER: Software = { name: 'PgBouncer', source: 'debian', packages: ['pgbouncer'] };

/** Starts PgBouncer in transaction mode, with `size` connections to the database. */
export async function startPgBouncer(lab: Lab, database: Server, size: number): Promise<Server> {
  const port = await lab.freePort();
  const configuration = `[databases]
postgres = host=${HOST} port=${database.port}
[pgbouncer]
listen_addr = ${HOST}
listen_port = ${port}
unix_socket_dir =
auth_type = trust
auth_file = ${lab.write('users.txt', '"app" ""\n')}
pool_mode = transaction
default_pool_size = ${size}
max_client_conn = 500
`;
  const args = [lab.write('pgbouncer.ini', configuration)];
  return startServer(lab, port, { file: fileOf(PGBOUNCER, 'usr/sbin/pgbouncer'), args, env: librariesOf(PGBOUNCER), unprivileged: true });
}
