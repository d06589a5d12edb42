import type { Open } from '../client.js';
import { posterOf } from './rest.js';

export const open: Open = async (_, settings) => {
  const post = posterOf(settings);
  const database = settings.get('DATABASE') ?? 'default';
  const run = (query: string): Promise<string> => post(`/?${new URLSearchParams({ database })}`, query);
  await run('CREATE TABLE IF NOT EXISTS stand_in_records (id String, value String) ENGINE = ReplacingMergeTree ORDER BY id');
  return {
    // A key has only letters, digits, `_` and `.`.
    connect: () => ({
      read: (key) => run(`SELECT value FROM stand_in_records WHERE id = '${key}' LIMIT 1`),
      write: (keys, value) =>
        run(`INSERT INTO stand_in_records FORMAT JSONEachRow\n${keys.map((id) => JSON.stringify({ id, value })).join('\n')}`),
      delete: (key) => run(`ALTER TABLE stand_in_records DELETE WHERE id = '${key}'`),
    }),
  };
};
