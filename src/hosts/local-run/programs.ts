// The command line and the readiness check of each program.
import { spawnSync } from 'node:child_process';
import { chownSync, existsSync, mkdirSync, readdirSync, realpathSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { LocalProgram } from '../../features/export/targets/compose/local/processes.js';
import { exported, Failure, HOST, save, textOf } from './folder.js';
import { answers, serves } from './probes.js';
import type { Launch } from './running.js';
import type { Variables } from './settings.js';

export interface Instance {
  /** The executable. */
  readonly file: string;
  /** Its own folder. */
  readonly data: string;
  readonly port: number;
  readonly otherPorts: readonly number[];
  readonly args: readonly string[];
  readonly env: Variables;
  /** Moves the exported ports in a text. */
  readonly shift: (text: string) => string;
}

export interface Program {
  /** Any of them will do. */
  readonly executables: readonly string[];
  readonly product: string;
  readonly prepare: (instance: Instance) => Omit<Launch, 'file'>;
  /** By default, an open port. */
  readonly isReady?: (instance: Instance) => boolean | Promise<boolean>;
}

/** Debian keeps its servers outside of the `PATH`. Its `rabbitmq-server` in the `PATH` runs only the system's broker. */
export function locate({ executables }: Program): string | undefined {
  const postgres = '/usr/lib/postgresql';
  const versions = existsSync(postgres) ? readdirSync(postgres).sort((a, b) => Number(b) - Number(a)) : [];
  const folders = [
    '/usr/lib/rabbitmq/bin',
    ...(process.env.PATH ?? '').split(path.delimiter),
    '/usr/sbin',
    ...versions.map((each) => `${postgres}/${each}/bin`),
  ];
  return executables.flatMap((name) => folders.map((folder) => path.resolve(folder, name))).find((file) => existsSync(file));
}

function configuration({ data, args: [name = ''], shift }: Instance): string {
  return save(path.join(data, name), shift(textOf(exported('local', name))));
}

const IS_ROOT = process.getuid?.() === 0;

/** PostgreSQL refuses to run as root. */
const NOBODY = { uid: 65_534, gid: 65_534 };

function preparePostgres({ file, data, port, args, env }: Instance): Omit<Launch, 'file'> {
  const user = IS_ROOT ? NOBODY : undefined;
  const cluster = path.join(data, 'cluster');
  const run = (program: string, options: readonly string[], input = ''): void => {
    const { status, stderr, error } = spawnSync(program, options, { cwd: data, input, encoding: 'utf8', ...user });
    const advice = user ? '\nPostgreSQL runs as the user nobody, who needs access to this folder and to the program.' : '';
    if (status !== 0) throw new Failure(`${program} failed: ${error?.message ?? stderr.trim()}${advice}`);
  };
  if (!existsSync(cluster)) {
    const draft = `${cluster}.new`;
    const password = save(path.join(data, 'password'), env.POSTGRES_PASSWORD ?? '');
    if (user) for (const each of [data, password]) chownSync(each, user.uid, user.gid);
    rmSync(draft, { recursive: true, force: true });
    const login = ['-U', env.POSTGRES_USER ?? '', '--pwfile', password, '-A', 'scram-sha-256'];
    run(path.join(path.dirname(realpathSync(file)), 'initdb'), ['-D', draft, ...login, '-E', 'UTF8', '--no-locale', '--no-sync']);
    run(file, ['--single', '-D', draft, 'postgres'], `CREATE DATABASE "${env.POSTGRES_DB ?? ''}"\n`);
    rmSync(password);
    renameSync(draft, cluster);
  }
  // After SIGTERM it would wait for its clients.
  return { args: ['-D', cluster, '-h', HOST, '-p', String(port), '-k', '', ...args], env: { LC_ALL: 'C' }, user, stopSignal: 'SIGINT' };
}

function prepareRabbit({ data, port, otherPorts: [distribution], env }: Instance): Omit<Launch, 'file'> {
  const write = (name: string, text: string): string => save(path.join(data, name), text);
  return {
    args: [],
    env: {
      HOME: data,
      ERL_EPMD_PORT: env.EPMD_ADDRESS?.split(':')[1],
      // A port mapper that Erlang starts itself is a daemon, which nothing would stop.
      ERL_FLAGS: '-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}',
      RABBITMQ_NODENAME: 'rabbit@localhost',
      RABBITMQ_DIST_PORT: String(distribution),
      RABBITMQ_CONF_ENV_FILE: write('rabbitmq-env.conf', ''),
      RABBITMQ_CONFIG_FILE: write('rabbitmq.conf', `listeners.tcp.1 = ${HOST}:${port}\n`),
      RABBITMQ_ADVANCED_CONFIG_FILE: write('advanced.config', '[].\n'),
      RABBITMQ_ENABLED_PLUGINS_FILE: write('plugins', '[].\n'),
      RABBITMQ_MNESIA_BASE: path.join(data, 'data'),
      RABBITMQ_LOG_BASE: data,
      RABBITMQ_LOGS: '-',
      // Its shell script then becomes the broker, so the PID is that of the broker.
      RUNNING_UNDER_SYSTEMD: 'true',
    },
  };
}

function prepareMinio({ data, port, args: buckets }: Instance): Omit<Launch, 'file'> {
  const objects = path.join(data, 'objects');
  for (const bucket of buckets) mkdirSync(path.join(objects, bucket), { recursive: true });
  return { args: ['server', '--address', `${HOST}:${port}`, objects], env: { HOME: data, MINIO_BROWSER: 'off', MINIO_UPDATE: 'off' } };
}

export function listening({ port, otherPorts: [metrics] }: Instance): Variables {
  return { HOST, PORT: String(port), METRICS_PORT: metrics?.toString() };
}

export const PROGRAMS: Readonly<Record<LocalProgram, Program>> = {
  haproxy: { executables: ['haproxy'], product: 'HAProxy', prepare: (instance) => ({ args: ['-db', '-f', configuration(instance)] }) },
  nginx: {
    executables: ['nginx'],
    product: 'nginx',
    // Workers would survive a killed master. The default group of workers does not exist on Debian.
    prepare: (instance) => ({
      args: [
        '-p',
        instance.data,
        '-e',
        'stderr',
        '-c',
        configuration(instance),
        '-g',
        `daemon off; master_process off;${IS_ROOT ? ' user root;' : ''}`,
      ],
    }),
  },
  postgres: {
    executables: ['postgres'],
    product: 'PostgreSQL',
    prepare: preparePostgres,
    isReady: ({ data, port }) => /^ready/m.test(textOf(path.join(data, 'cluster', 'postmaster.pid'))) && answers(port),
  },
  redis: {
    executables: ['valkey-server', 'redis-server'],
    product: 'Valkey or Redis',
    prepare: ({ data, port, args }) => ({ args: [...args, '--bind', HOST, '--port', String(port), '--dir', data] }),
    isReady: ({ port }) => answers(port, 'PING\r\n', /^\+PONG/),
  },
  epmd: {
    executables: ['epmd'],
    product: 'Erlang, for RabbitMQ',
    prepare: ({ port }) => ({ args: ['-address', HOST, '-port', String(port)] }),
  },
  rabbitmq: { executables: ['rabbitmq-server'], product: 'RabbitMQ', prepare: prepareRabbit },
  minio: { executables: ['minio'], product: 'MinIO', prepare: prepareMinio, isReady: ({ port }) => serves(port, '/minio/health/cluster') },
  'stand-in': {
    executables: [process.execPath],
    product: 'Node',
    prepare: (instance) => ({ args: [exported('stand-in', 'main.js')], env: listening(instance) }),
    isReady: ({ port }) => serves(port, '/healthz'),
  },
};

/** A program of the user. It takes the place of the shell, so that a kill of its PID reaches it. */
export function ownProgram(command: string, isWorker = false): Program {
  return {
    executables: ['/bin/sh'],
    product: 'a shell',
    prepare: (instance) => ({ args: ['-c', `exec env ${command}`], env: listening(instance) }),
    ...(isWorker && { isReady: () => true }),
  };
}
