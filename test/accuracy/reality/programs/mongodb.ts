import { mkdirSync } from 'node:fs';
import { waitFor } from '../harness/clock.js';
import { fileOf, loadClient, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { succeeds } from '../harness/load.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

/** Versions before 7.0 have "free monitoring", which reports to the vendor. This one has none. */
export const MONGODB: Software = { name: 'MongoDB', source: 'conda-forge', packages: ['mongodb=8.3.7'] };
export const MONGODB_DRIVER: Software = { name: 'mongodb', source: 'npm', packages: ['mongodb@6.20.0'] };

export interface ReplicaSet {
  /** A client of the official driver. */
  readonly client: any;
  /** Waits for one primary and two secondaries, and returns the primary. */
  primary(): Promise<Server>;
}

async function startMember(lab: Lab, name: string): Promise<Server> {
  const port = await lab.freePort();
  mkdirSync(lab.path(name));
  const args = ['--replSet', 'set', '--dbpath', name, '--bind_ip', HOST, '--port', port, '--nounixsocket', '--wiredTigerCacheSizeGB', 0.25];
  return startServer(lab, port, { file: fileOf(MONGODB, 'bin/mongod'), args });
}

/** Starts a replica set of three members with default settings. `options` are those of the driver. */
export async function startReplicaSet(lab: Lab, options: object): Promise<ReplicaSet> {
  const members = await Promise.all(['a', 'b', 'c'].map((name) => startMember(lab, name)));
  const hosts = members.map(({ port }) => `${HOST}:${port}`);
  const { MongoClient } = loadClient(MONGODB_DRIVER);
  const first = new MongoClient(`mongodb://${hosts[0]}`, { directConnection: true });
  await first.db('admin').command({ replSetInitiate: { _id: 'set', members: hosts.map((host, _id) => ({ _id, host })) } });
  await first.close();
  const client = new MongoClient(`mongodb://${hosts.join(',')}`, { replicaSet: 'set', ...options });
  lab.onClose(() => succeeds(client.close()));
  await waitFor('an election of MongoDB', () => succeeds(client.connect()));
  return {
    client,
    primary: () =>
      waitFor('a complete replica set', async () => {
        const status = client.db('admin').command({ replSetGetStatus: 1 });
        if (!(await succeeds(status))) return false;
        const states: string[] = (await status).members.map(({ stateStr }: { stateStr: string }) => stateStr);
        return states.filter((state) => state === 'SECONDARY').length === 2 && members[states.indexOf('PRIMARY')];
      }),
  };
}
