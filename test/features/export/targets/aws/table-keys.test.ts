import { expect, test } from 'vitest';
import { exportsOf } from '../../edits/rounds.js';
import { notesOf, only, planned } from '../../planned.js';

const table = (keys: string): string => `region r "us-east-1" {} key_value_store t { in: r engine: dynamodb ${keys} }`;

test.each([
  ['', { name: 'id', type: 'S' }, null, /^$/],
  [
    'partition_key: "pk" partition_key_type: binary sort_key: "at" sort_key_type: numeric',
    { name: 'pk', type: 'B' },
    { name: 'at', type: 'N' },
    /^$/,
  ],
  ['partition_key: ""', { name: 'id', type: 'S' }, null, /`partition_key` is not exported/],
  ['sort_key: "id"', { name: 'id', type: 'S' }, null, /`sort_key` is not exported/],
])('A table has the keys of its design: %s', async (keys, partitionKey, sortKey, note) => {
  const plan = await planned(table(keys));
  expect(only(plan).managed).toMatchObject([{ partitionKey, sortKey }]);
  expect(notesOf(plan, 't')).toMatch(note);
});

test.each([
  ['', 'partition_key: "id"', 0],
  ['sort_key: "at"', 'sort_key: "at"', 0],
  ['', 'partition_key_type: numeric', 1],
  ['sort_key: "at"', '', 1],
])('An edit from `%s` to `%s` replaces %d tables', async (before, after, count) => {
  const { terraform, cdk } = await exportsOf(table(after), await exportsOf(table(before)));
  expect([terraform.losses.length, cdk.losses.length]).toEqual([count, count]);
});
