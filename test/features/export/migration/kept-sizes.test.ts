import { describe, expect, test } from 'vitest';
import { exportArchitecture, MANIFEST, type Exported } from '../../../../src/features/export/index.js';
import { storedFiles } from '../../../compatibility/stored.js';
import { design } from '../design.js';

const textOf = ({ files }: Exported): string => files.flatMap((file) => (file.path === 'README.md' ? [] : file.text)).join('\n');
const manifestOf = (kept: unknown): string => JSON.stringify({ version: 1, kept, files: [] });

test.each([
  ['terraform', '0.1'],
  ['terraform', '0.1-e3e60a75'],
  ['terraform', '0.2'],
  ['cdk', '0.2'],
  ['kubernetes', '0.1-e3e60a75'],
] as const)('The %s folder of %s keeps the size of its database', async (target, release) => {
  const read = (...names: string[]): string => storedFiles(target, release)[names.join('/')];
  // These versions did not export `concurrency`.
  const architecture = await design(read('site.arch').replace('sql_database store {', '$& concurrency: 16 '));
  const larger = /m7g\.2xlarge|memory: ["']?32(?:Gi|768Mi)/;
  const first = exportArchitecture(architecture, target, read(target, MANIFEST));
  for (const exported of [first, exportArchitecture(architecture, target, manifestOf(first.kept))]) {
    expect(textOf(exported)).not.toMatch(larger);
    expect(exported.notes.join()).toContain('delete `store=size` from .spandrel.json');
  }
  expect(textOf(exportArchitecture(architecture, target, manifestOf({ ...first.kept, sizes: [] })))).toMatch(larger);
});

describe.each([
  ['sql_database x { replicas: 1 }', 'a standby, 1 read replica', /a standby +\|/],
  ['document_database x { concurrency: 8 }', '3 × db.r6g.large', '3 × db.r6g.2xlarge'],
  ['graph_database x { concurrency: 8 }', '1 × db.r6g.large', '1 × db.r6g.2xlarge'],
  ['search_engine x { heap: 16GiB  concurrency: 8 }', '3 × r7g.xlarge.search', '3 × r7g.2xlarge.search'],
  ['search_engine x { heap: 64GiB }', '3 × r7g.2xlarge.search', '3 × r7g.4xlarge.search'],
  ['message_queue x { concurrency: 8 }', '3 × kafka.m7g.large', '3 × kafka.m7g.2xlarge'],
  ['cache x { engine: memcached  concurrency: 8 }', '1 × cache.m7g.large', '1 × cache.r7g.2xlarge'],
  ['spark_cluster x { instance: "r5.4xlarge" }', '24 vCPU and 96 GiB', '48 vCPU and 384 GiB'],
])('`%s`', (text, earlier, current) => {
  test('has its earlier size only in a folder of an earlier version', async () => {
    const architecture = await design(text);
    const { kept } = exportArchitecture(architecture, 'terraform');
    const readme = (previous: unknown): string | undefined =>
      exportArchitecture(architecture, 'terraform', manifestOf(previous)).files.find((file) => file.path === 'README.md')?.text;
    expect(readme(kept)).toMatch(current);
    expect(readme({ ...kept, sizes: undefined })).toMatch(earlier);
    expect(readme({ ...kept, sizes: undefined, components: [] })).toMatch(current);
  });
});
