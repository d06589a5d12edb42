import { ONE_MEMBER, type KeyValueEngine } from '../engine.js';

export const etcd: KeyValueEngine = {
  partition: null,
  container: () => ({
    image: 'quay.io/coreos/etcd:v3.5.17',
    command: ['etcd', '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://0.0.0.0:2379', '--data-dir=/data'],
    ready: ['etcdctl', 'endpoint', 'health'],
    port: 2379,
    metrics: 2379,
    data: '/data',
    notes: [ONE_MEMBER],
  }),
  aws: {},
};
