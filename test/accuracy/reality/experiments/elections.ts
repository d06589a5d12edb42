import { sleep } from '../harness/clock.js';
import type { Experiment } from '../harness/experiment.js';
import { flowMetrics, outageAfter } from '../harness/flow-metrics.js';
import type { Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { load, succeeds, type LoadRun } from '../harness/load.js';
import { oneTo } from '../harness/random.js';
import type { Server } from '../harness/server.js';
import { ETCD, etcdClient, leaderOf, PATCHED_ETCD, startEtcd } from '../programs/etcd.js';
import { MONGODB, MONGODB_DRIVER, startReplicaSet } from '../programs/mongodb.js';

/** The second of each run at which members are killed. */
const KILL = 5;

interface Loss {
  readonly seconds: number;
  readonly restart: number;
  victims(leader: Server, members: readonly Server[]): readonly Server[];
}

async function etcdLoses(lab: Lab, software: Software, { seconds, restart, victims }: Loss): Promise<() => Promise<LoadRun>> {
  const members = await startEtcd(lab, software);
  const call = etcdClient(members, 5);
  const key = (): string => btoa(`key${oneTo(100)}`);
  const flows = {
    put: { rate: 10, send: () => call('put', { key: key(), value: key() }) },
    get: { rate: 10, send: () => call('range', { key: key() }) },
  };
  return async () => {
    await sleep(3);
    const lost = victims(await leaderOf(members), members);
    const faults = {
      [KILL]: () => Promise.all(lost.map((member) => member.kill())),
      [restart]: () => Promise.all(lost.map((member) => member.restart())),
    };
    return load(lab, { seconds, flows, faults });
  };
}

const leaderKilled = (name: string, software: Software): Experiment<LoadRun> => ({
  name,
  software: [software],
  repetitions: 16,
  setUp: (lab) => etcdLoses(lab, software, { seconds: 25, restart: 15, victims: (leader) => [leader] }),
  metrics: {
    'components.etcd.leaderless_time': outageAfter(KILL),
    ...flowMetrics('put', 'errors'),
    ...flowMetrics('get', 'errors', 'p99'),
  },
});

/** A cluster of three members loses its leader or its majority. */
export const ELECTIONS: readonly Experiment<LoadRun>[] = [
  leaderKilled('etcd-leader-killed', ETCD),
  leaderKilled('etcd-patched-leader-killed', PATCHED_ETCD),
  {
    name: 'etcd-majority-killed',
    software: [ETCD],
    repetitions: 10,
    setUp: (lab) => etcdLoses(lab, ETCD, { seconds: 40, restart: 25, victims: (leader, all) => all.filter((member) => member !== leader) }),
    metrics: { ...flowMetrics('put', 'errors'), ...flowMetrics('get', 'errors') },
  },
  {
    name: 'mongodb-primary-killed',
    software: [MONGODB, MONGODB_DRIVER],
    repetitions: 6,
    async setUp(lab) {
      const { client, primary } = await startReplicaSet(lab, { timeoutMS: 5000 });
      const items = client.db('app').collection('items');
      await primary();
      const documents = Array.from({ length: 1000 }, (_, index) => ({ _id: index + 1, n: 0 }));
      await items.insertMany(documents, { timeoutMS: 120_000 });
      const flows = {
        write: { rate: 10, send: () => succeeds(items.updateOne({ _id: oneTo(1000) }, { $inc: { n: 1 } })) },
        read: { rate: 10, send: () => succeeds(items.findOne({ _id: oneTo(1000) })) },
      };
      return async () => {
        const { kill, restart } = await primary();
        return load(lab, { seconds: 40, flows, faults: { [KILL]: kill, 25: restart } });
      };
    },
    metrics: { 'components.db.failover_time': outageAfter(KILL), ...flowMetrics('write', 'errors'), ...flowMetrics('read', 'errors') },
  },
];
