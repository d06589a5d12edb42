/** PostgreSQL in the place of RDS, and Redis in the place of ElastiCache. The output of each store has the commands that it gets. */
import { CREATE_USERS } from '../../../src/features/export/programs/database-users/script.js';
import { quoted } from './container-script.js';
import type { Cache, Database } from './definition.js';
import { POSTGRES_PROGRAMS, type Network } from './network.js';
import { announced, type Started } from './sandbox.js';

export async function startDatabase(database: Database, network: Network): Promise<Started> {
  const { component, host, port, name, user, password, demandsTls } = database;
  // As on RDS, the master user is no superuser.
  const statements = [
    `create role "${user}" login createdb createrole password '${password.replaceAll("'", "''")}'`,
    `create database "${name}" owner "${user}"`,
  ];
  const settings = {
    listen_addresses: network.addressOf(host),
    port,
    unix_socket_directories: '',
    ssl: 'on',
    ssl_cert_file: 'server.pem',
    ssl_key_file: 'server.pem',
    log_statement: 'all',
    fsync: 'off',
    jit: 'off',
  };
  const script = [
    'cd /srv/postgres',
    `install -m 600 ${await network.certificate([host], 'rds')} server.pem`,
    `echo '${demandsTls ? 'hostssl' : 'host'} all all all scram-sha-256' > pg_hba.conf`,
    `printf '%s\\n' ${statements.map(quoted).join(' ')} | ${POSTGRES_PROGRAMS}/postgres --single -D . -c exit_on_error=on postgres`,
    `exec ${POSTGRES_PROGRAMS}/postgres -D . ${Object.entries(settings)
      .map(([key, value]) => `-c ${key}=${value}`)
      .join(' ')}`,
  ];
  const server = network.sandbox.start(component, network.server(['sh', '-ec', script.join('\n')]));
  await announced(server, /ready to accept connections/);
  if (Object.keys(database.users).length > 0) await createUsers(database, network);
  return server;
}

/** Runs the script of the export, as its task does. */
export async function createUsers({ host, port, name, user, password, users }: Database, network: Network, removed = ''): Promise<void> {
  const variables = {
    PATH: `${POSTGRES_PROGRAMS}:/usr/bin:/bin`,
    CLIENT: 'psql',
    HOSTS: host,
    PORT: `${port}`,
    DATABASE: name,
    USERS: Object.keys(users).join(' '),
    REMOVED: removed,
    MASTER_1_USERNAME: user,
    MASTER_1_PASSWORD: password,
    ...Object.fromEntries(Object.values(users).map((each, index) => [`USER_${index + 1}_PASSWORD`, each])),
  };
  await network.sandbox.run('The task for users', { ...network.server(['setsid', '--wait', 'sh', '-c', CREATE_USERS]), variables });
}

export async function startCache({ component, host, port, token, demandsTls }: Cache, network: Network): Promise<Started> {
  const certificate = await network.certificate([host], 'public');
  const encrypted = ['--port', '0', '--tls-port', `${port}`, '--tls-cert-file', certificate, '--tls-key-file', certificate];
  const server = [
    ...['redis-server', '--bind', network.addressOf(host), '--save', '', '--requirepass', token ?? ''],
    ...(demandsTls ? [...encrypted, '--tls-auth-clients', 'no'] : ['--port', `${port}`]),
  ];
  await announced(network.sandbox.start(component, network.server(server)), /Ready to accept connections/);
  const client = ['redis-cli', '-h', host, '-p', `${port}`, ...(demandsTls ? ['--tls'] : []), ...(token ? ['-a', token] : []), 'monitor'];
  return announced(network.sandbox.start(component, network.server(client)), /^OK$/m);
}
