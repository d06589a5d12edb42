import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { design } from '../features/export/design.js';
import { BLOG } from '../features/export/programs/image-designs.js';
import { designs, Exports } from './designs.js';
import { run } from './terraform/run.js';

const LIBRARY = 'src/features/export/targets/cdk/library';

describe('The CDK library', () => {
  test('compiles against aws-cdk-lib', { tags: 'release' }, async () => {
    const compiler = path.resolve('node_modules/typescript/bin/tsc');
    const { code, stdout } = await run(process.execPath, [compiler, '-p', LIBRARY, '--pretty', 'false'], process.cwd());
    expect(stdout).toBe('');
    expect(code).toBe(0);
  });

  test('has no file without a design under test that uses it', async () => {
    // images.test.ts synthesises the blog.
    const all = [...(await designs()), new Exports('blog', await design(BLOG))];
    const exported = new Set(all.flatMap(({ cdk }) => cdk.map((file) => file.path)));
    // stand-ins.test.ts synthesises the construct of that option, and paired-stores.test.ts that of a global datastore.
    const files = readdirSync(LIBRARY, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
    expect(files.filter((file) => !exported.has(`lib/${file.replaceAll('\\', '/')}`))).toEqual([
      'constants.ts',
      path.join('constructs', 'global-cache.ts'),
      path.join('constructs', 'stand-in.ts'),
    ]);
  });
});

test('An exported project gets the versions that these tests use', async () => {
  const read = (file: string) => JSON.parse(readFileSync(file, 'utf8'));
  const [root, tools] = [read('package.json'), read('test/export-tools/package.json')];
  const { cdk } = new Exports('blog', await design(BLOG));
  const { engines, dependencies, devDependencies } = JSON.parse(cdk.find((file) => file.path === 'package.json')!.text);
  const { typescript, 'aws-cdk': _cli, ...others } = devDependencies;
  expect(tools.dependencies).toMatchObject({ ...dependencies, ...others });
  expect(typescript).toBe(root.devDependencies.typescript);
  expect(engines.node).toBe(root.engines.node);
});
