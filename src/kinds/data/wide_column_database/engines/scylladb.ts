import type { Engine } from '../../../define-engine.js';

export const scylladb: Engine<'wide_column_database'> = {
  container: () => ({ image: 'scylladb/scylla:6.2', port: 9042, data: '/var/lib/scylla' }),
  aws: { substitute: '`scylladb` is exported as Amazon Keyspaces, which supports Cassandra’s protocol and most of its statements.' },
};
