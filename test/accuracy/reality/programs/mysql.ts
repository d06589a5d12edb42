import { waitFor } from '../harness/clock.js';
import { fileOf, loadClient, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { succeeds } from '../harness/load.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

export const MYSQL: Software = { name: 'MySQL', source: 'conda-forge', packages: ['mysql-server=9.6.0'] };
export const MYSQL2: Software = { name: 'mysql2', source: 'npm', packages: ['mysql2@3.15.3'] };

/** Rows of the table `app.t (id, n)`. */
export const ROWS = 10_000;

/** A connection pool of mysql2. A query waits in a FIFO queue when all connections are in use. */
export interface Pool {
  query(sql: string): Promise<[rows: any[]]>;
}

export function openPool(lab: Lab, { port }: Server, connectionLimit: number): Pool {
  const pool = loadClient(MYSQL2).createPool({ host: HOST, port, user: 'root', connectionLimit }).promise();
  lab.onClose(() => succeeds(pool.end()));
  return pool;
}

async function startMysql(lab: Lab, role: 'source' | 'replica'): Promise<Server> {
  const port = await lab.freePort();
  const file = fileOf(MYSQL, 'bin/mysqld');
  // The X Plugin would listen on all addresses.
  const common = ['--no-defaults', `--datadir=${lab.path(role)}`, '--mysqlx=OFF'];
  await lab.start({ file, args: [...common, '--initialize-insecure'], unprivileged: true }).succeeded();
  const args = [
    ...common,
    `--bind-address=${HOST}`,
    `--port=${port}`,
    `--socket=${role}.sock`,
    `--server-id=${port}`,
    '--sync-binlog=0',
    '--innodb-flush-log-at-trx-commit=2',
    `--plugin-load-add=semisync_${role}.so`,
    `--rpl-semi-sync-${role}-enabled=ON`,
  ];
  return startServer(lab, port, { file, args, unprivileged: true });
}

export interface SemiSynchronousPair {
  readonly source: Server;
  readonly replica: Server;
  /** Waits until commits wait for the replica. */
  synchronised(): Promise<unknown>;
}

/** Starts a source and a replica with the default settings of semisynchronous replication. */
export async function startSemiSynchronousPair(lab: Lab): Promise<SemiSynchronousPair> {
  const [source, replica] = await Promise.all([startMysql(lab, 'source'), startMysql(lab, 'replica')]);
  const [atSource, atReplica] = [openPool(lab, source, 1), openPool(lab, replica, 1)];
  for (const pool of [atSource, atReplica]) await waitFor('MySQL', () => succeeds(pool.query('select 1')));
  await atReplica.query(`change replication source to source_host = '${HOST}', source_port = ${source.port}, source_user = 'root'`);
  await atReplica.query('start replica');
  const status = async (name: string): Promise<string> =>
    (await atSource.query(`show status like 'Rpl_semi_sync_source_${name}'`))[0][0].Value;
  const synchronised = (): Promise<unknown> =>
    waitFor('the replica of MySQL', async () => (await status('clients')) === '1' && (await status('status')) === 'ON');
  await synchronised();
  await atSource.query('create database app');
  await atSource.query('create table app.t (id int primary key, n int)');
  await atSource.query(`insert into app.t values ${Array.from({ length: ROWS }, (_, index) => `(${index + 1}, 0)`).join(',')}`);
  return { source, replica, synchronised };
}
