import type { Engine } from '../../../define-engine.js';

export const cassandra: Engine<'wide_column_database'> = {
  container: () => ({ image: 'cassandra:5.0', port: 9042, data: '/var/lib/cassandra' }),
  aws: { substitute: '`cassandra` is exported as Amazon Keyspaces, which supports Cassandra’s protocol and most of its statements.' },
};
