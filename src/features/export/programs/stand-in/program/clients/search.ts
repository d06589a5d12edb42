// Elasticsearch and OpenSearch.
import type { Open } from '../client.js';
import { posterOf } from './rest.js';

export const open: Open = async (_, settings) => {
  const post = posterOf(settings);
  const bulk = async (lines: readonly object[]): Promise<void> => {
    const answer = await post('/stand_in_records/_bulk', lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    if (JSON.parse(answer).errors) throw new Error(answer.slice(0, 300));
  };
  const write = (keys: readonly string[], value: string): Promise<void> =>
    bulk(keys.flatMap((key) => [{ index: { _id: key } }, { key, value }]));
  // The first document creates the index.
  await write(['stand_in'], '');
  return {
    connect: () => ({
      read: (key) => post('/stand_in_records/_search', JSON.stringify({ query: { term: { 'key.keyword': key } } })),
      write,
      delete: (key) => bulk([{ delete: { _id: key } }]),
    }),
  };
};
