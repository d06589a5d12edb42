import { ONE_MEMBER, type KeyValueEngine } from '../engine.js';

export const zookeeper: KeyValueEngine = {
  partition: null,
  // By default, the transaction log is outside the volume.
  container: () => ({ image: 'zookeeper:3.9', environment: { ZOO_DATA_LOG_DIR: '/data' }, port: 2181, data: '/data', notes: [ONE_MEMBER] }),
  aws: {},
};
