import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { NO_CHANGES, type WhatIfAnswer } from '../../../src/features/what-if/values.js';
import { READ_FILE, READ_FOLDER } from '../../../src/protocol/files.js';
import { COMPARE, DIAGRAM, WHAT_IF, type CompareResult, type DiagramResult } from '../../../src/protocol/designs.js';
import { build, DIST } from '../../support/built.js';
import { connect } from './client.js';

const TEXT = 'import "api.arch"\nusers customers { rate: 40/s }\ncustomers -> api\n';
const FILES: Readonly<Record<string, string>> = {
  'remote://repository/api.arch': 'app_server api { workers: 8  time: 100ms }',
  'remote://repository/old.arch': TEXT.replace('40/s', '20/s'),
};

test('a server on Node and its threads read the files of a virtual workspace from the client', async () => {
  await build();
  const client = await connect(path.join(DIST, 'server.cjs'), null, { initializationOptions: { readsFiles: true } });
  onTestFinished(client.close);
  const asked: string[] = [];
  client.connection.onRequest(READ_FOLDER, () => []);
  client.connection.onRequest(READ_FILE, ({ uri }: { uri: string }) => {
    asked.push(uri);
    return FILES[uri] ?? null;
  });
  const uri = 'remote://repository/shop.arch';
  await client.open(uri, TEXT);
  const { outcome } = await client.ask<WhatIfAnswer>(WHAT_IF, {
    uri,
    values: { ...NO_CHANGES, load: 1.5 },
    revision: null,
    refines: false,
  });
  // 60/s × 100 ms over eight workers.
  expect(outcome?.graph?.nodes.find(({ id }) => id === 'api')?.measured?.utilisation).toBe(0.75);
  const compared = await client.ask<CompareResult>(COMPARE, { uri, view: null, base: { file: 'remote://repository/old.arch' } });
  expect(JSON.stringify('review' in compared ? compared.review.tables : compared)).toContain('20/s');

  // The query of a version in Git names its file, so the same query cannot read an import.
  const version = 'git:/repository/shop.arch?ref';
  await client.open(version, TEXT);
  expect((await client.ask<DiagramResult>(DIAGRAM, { uri: version, view: null })).errors[0]?.message).toContain('outside the open folders');
  expect(asked.filter((each) => !each.startsWith('remote://repository/'))).toEqual([]);
});
