import cassandra from 'cassandra-driver';
import type { Open } from '../client.js';

export const open: Open = async (_, settings) => {
  const keyspace = settings.need('KEYSPACE');
  const username = settings.get('USER');
  const client = new cassandra.Client({
    contactPoints: settings.addresses().map(({ host, port }) => `${host}:${port}`),
    // The default policy needs the name of a data centre.
    policies: { loadBalancing: new cassandra.policies.loadBalancing.RoundRobinPolicy() },
    sslOptions: settings.tls,
    ...(username && { credentials: { username, password: settings.need('PASSWORD') } }),
  });
  try {
    await client.execute(
      `CREATE KEYSPACE IF NOT EXISTS "${keyspace}" WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}`,
    );
    await client.execute(`USE "${keyspace}"`);
    await client.execute('CREATE TABLE IF NOT EXISTS stand_in_records (id text PRIMARY KEY, value text)');
  } catch (error) {
    await client.shutdown();
    throw error;
  }
  const run = (query: string, ...values: string[]): Promise<unknown> => client.execute(query, values, { prepare: true });
  return {
    connect: () => ({
      read: (key) => run('SELECT value FROM stand_in_records WHERE id = ?', key),
      write: (keys, value) => Promise.all(keys.map((key) => run('INSERT INTO stand_in_records (id, value) VALUES (?, ?)', key, value))),
      delete: (key) => run('DELETE FROM stand_in_records WHERE id = ?', key),
    }),
  };
};
