import { MongoClient } from 'mongodb';
import type { Open } from '../client.js';

export const open: Open = async ({ pool = 0 }, settings) => {
  const hosts = settings.addresses().map(({ host, port }) => `${host}:${port}`);
  const username = settings.get('USER');
  const client = await MongoClient.connect(`mongodb://${hosts.join(',')}`, {
    maxPoolSize: pool,
    retryReads: false,
    retryWrites: false,
    ...(username && { auth: { username, password: settings.get('PASSWORD') } }),
    ...(settings.tls && { tls: true, ...settings.tls }),
  });
  const records = client
    .db(settings.get('DATABASE') ?? 'stand_in')
    .collection<{ _id: string; value: string; at: Date }>('stand_in_records');
  return {
    connect: (_, onReplica) => ({
      read: (_id) => records.findOne({ _id }, { readPreference: onReplica ? 'secondaryPreferred' : 'primary' }),
      write: (keys, value) =>
        records.bulkWrite(keys.map((_id) => ({ replaceOne: { filter: { _id }, replacement: { value, at: new Date() }, upsert: true } }))),
      delete: (_id) => records.deleteOne({ _id }),
    }),
  };
};
