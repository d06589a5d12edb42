import { waitFor } from '../harness/clock.js';
import { request } from '../harness/http.js';
import { fileOf, type Software } from '../harness/install.js';
import type { Lab } from '../harness/lab.js';
import { HOST } from '../harness/ports.js';
import { startServer, type Server } from '../harness/server.js';

export const ETCD: Software = { name: 'etcd', source: 'conda-forge', packages: ['etcd=3.4.16'] };
/** A later patch release, which repeats a read that was dropped in an election. */
export const PATCHED_ETCD: Software = { name: 'etcd', source: 'debian', packages: ['etcd-server'] };

const url = (port: number): string => `http://${HOST}:${port}`;

/** Starts three members with default settings. */
export async function startEtcd(lab: Lab, software: Software): Promise<Server[]> {
  const members = await Promise.all(
    ['a', 'b', 'c'].map(async (name) => ({ name, client: await lab.freePort(), peer: await lab.freePort() })),
  );
  const cluster = members.map(({ name, peer }) => `${name}=${url(peer)}`).join(',');
  return Promise.all(
    members.map(({ name, client, peer }) =>
      startServer(lab, client, {
        file: fileOf(software, software.source === 'debian' ? 'usr/bin/etcd' : 'bin/etcd'),
        args: [
          `--name=${name}`,
          `--listen-client-urls=${url(client)}`,
          `--advertise-client-urls=${url(client)}`,
          `--listen-peer-urls=${url(peer)}`,
          `--initial-advertise-peer-urls=${url(peer)}`,
          `--initial-cluster=${cluster}`,
        ],
      }),
    ),
  );
}

async function leads({ port }: Server): Promise<boolean> {
  const { ok, text } = await request(port, { path: '/v3/maintenance/status', body: {}, timeout: 3 });
  if (!ok) return false;
  const { leader, header } = JSON.parse(text!);
  return leader === header.member_id;
}

export const leaderOf = (members: readonly Server[]): Promise<Server> =>
  waitFor('a leader of etcd', async () => members[(await Promise.all(members.map(leads))).indexOf(true)]);

/** A client of the JSON gateway. Like etcd's own client, it takes the members in turn and skips those that refuse the connection. */
export function etcdClient(members: readonly Server[], timeout: number): (method: 'put' | 'range', body: unknown) => Promise<boolean> {
  let turn = 0;
  return async (method, body) => {
    for (let tries = 1; ; tries++) {
      const { ok, refused } = await request(members[turn++ % members.length].port, { path: `/v3/kv/${method}`, body, timeout });
      if (!refused || tries === members.length) return ok;
    }
  };
}
