import type { Open } from '../client.js';
import { posterOf } from './rest.js';

export const open: Open = async (_, settings) => {
  const post = posterOf(settings);
  const send = (method: string, key: string, value?: string): Promise<string> =>
    post(`/v3/kv/${method}`, JSON.stringify({ key: btoa(key), value: value && btoa(value) }));
  await send('range', 'stand_in');
  return {
    connect: () => ({
      read: (key) => send('range', key),
      write: (keys, value) => Promise.all(keys.map((key) => send('put', key, value))),
      delete: (key) => send('deleterange', key),
    }),
  };
};
