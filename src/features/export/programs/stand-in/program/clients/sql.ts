// The common part of the SQL clients.
import { below } from '../random.js';
import type { Settings } from '../settings.js';

/** The size of a pool that the design does not limit. The server has its own limit. */
export const UNLIMITED = 10_000;

interface Server {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string | undefined;
  readonly ssl: Settings['tls'];
}

/** A pool for each server. The addresses for reads are in the order of their shards. */
export function poolsOf<P>(
  settings: Settings,
  create: (server: Server) => P,
): { primaries: P[]; poolOf: (shard: number, onReplica: boolean) => P } {
  const writers = settings.addresses();
  const readers = settings.addresses('READ_ADDRESS');
  const each = Math.floor(readers.length / writers.length);
  const shards = writers.map((writer, index) => {
    const login = {
      user: settings.get(`${index + 1}_USER`) ?? settings.need('USER'),
      password: settings.get(`${index + 1}_PASSWORD`, 'PASSWORD'),
      database: settings.get('DATABASE'),
      ssl: settings.tls,
    };
    const primary = create({ ...writer, ...login });
    const replicas = readers
      .slice(index * each, (index + 1) * each)
      .map(({ host, port }) => (host === writer.host && port === writer.port ? primary : create({ host, port, ...login })));
    return { primary, replicas };
  });
  return {
    primaries: shards.map(({ primary }) => primary),
    poolOf: (shard, onReplica) => {
      const { primary, replicas } = shards[shard % shards.length];
      return onReplica && each > 0 ? replicas[below(each)] : primary;
    },
  };
}
