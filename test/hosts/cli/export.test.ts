import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { storedFiles } from '../../compatibility/stored.js';
import { recordOf } from '../../compatibility/upgrades/folders.js';
import { symlink } from '../../support/platform.js';
import { shareRuns } from '../../support/shared-runs.js';
import { withStore } from '../../support/store.js';
import { workspace } from './run.js';

shareRuns();

const SMALL_SHOP = 'users u  load_balancer lb  app_server api { replicas: 20 }  sql_database db  u -> lb -> api -> db';

describe('export', () => {
  test('shows a broken flow first, and writes nothing with --strict', async () => {
    const design = (way: string) => `users u { rate: 5/s }  load_balancer lb  app_server api  flow f { ${way} }  expect cost() < $1k/mo`;
    const { spandrel, cwd } = workspace({ 'a.arch': design('u -> api'), 'b.arch': design('u -> lb -> api') });
    const refused = await spandrel('export cdk a.arch -o out --strict --format json');
    expect(refused).toMatchObject({ exit: 2, json: { written: [], consequences: [{ about: 'flow', blocking: true }, { about: 'cost' }] } });
    expect(existsSync(path.join(cwd, 'out', 'README.md'))).toBe(false);
    expect(await spandrel('export cdk a.arch -o out')).toMatchObject({
      exit: 4,
      err: expect.stringMatching(/^[^\n]*judging[^\n]*\nwarning: The flow `f`/),
    });
    expect((await spandrel('export terraform b.arch -o tf --strict')).exit).toBe(0);
    expect((await spandrel('export k6 b.arch -o load --strict')).exit).toBe(64);
  });

  test.each(['terraform', 'cdk', 'kubernetes', 'compose'])(
    'shows a missing protection first, and --strict fails for %s',
    async (target) => {
      const text = (more: string) => `users u { rate: 1/s }  load_balancer b { ${more} }  app_server s  u -> b -> s`;
      const { spandrel } = workspace({ 'a.arch': text('shed: 90%'), 'b.arch': text('') });
      const { exit, err } = await spandrel(`export ${target} a.arch -o out --strict`);
      expect(exit).toBe(2);
      expect(err).toMatch(/^warning: `b`: `shed` is not exported[\s\S]*Nothing was written/);
      if (target === 'kubernetes' || target === 'compose') expect((await spandrel(`export ${target} b.arch -o out --strict`)).exit).toBe(0);
    },
  );

  test('--no-simulate says that nothing was judged, which fails --strict', async () => {
    const { spandrel } = workspace({ 'a.arch': 'users u  load_balancer b  app_server s  u -> b -> s  expect cost() < $9k/mo' });
    const err = expect.stringMatching(/^warning: The design was not judged as deployed/m);
    expect(await spandrel('export cdk a.arch -o out --no-simulate --strict')).toMatchObject({ exit: 2, err, out: '' });
    expect(await spandrel('export cdk a.arch -o out --no-simulate')).toMatchObject({ exit: 0, err });
  });

  test('writes each file once', async () => {
    const orders = 'sql_database orders { replication_factor: 3  acks: 1  failover: { detect: 10s, promote: 15s } }';
    const { spandrel } = workspace({ 'shop.arch': `users u  load_balancer lb  app_server api  ${orders}  u -> lb -> api -> orders` });
    const first = (await spandrel('export terraform shop.arch -o tf --format json')).json as { written: string[]; notes: string[] };
    expect(first.written).toContain('main.tf');
    expect(first.notes.length).toBeGreaterThan(0);

    const again = await withStore(() => spandrel('export terraform shop.arch -o tf --format json'), null);
    // RDS has no setting for the `failover` of the design.
    expect(again).toMatchObject({ exit: 4, json: { omissions: [{ component: 'orders' }] } });
    expect(again.json).toMatchObject({ written: [], conflicts: [] });
  });

  test('keeps files that the user has changed', async () => {
    const { spandrel, cwd } = workspace({ 'shop.arch': SMALL_SHOP });
    await spandrel('export terraform shop.arch -o tf');
    const file = path.join(cwd, 'tf', 'main.tf');
    writeFileSync(file, '# mine\n');
    writeFileSync(path.join(cwd, 'shop.arch'), SMALL_SHOP.replace('replicas: 20', 'replicas: 24'));
    const refused = await spandrel('export terraform shop.arch -o tf');
    expect(refused.exit).toBe(3);
    expect(refused.err).toContain('main.tf was edited in lines that the export changes too: line 1\n');
    expect(readFileSync(file, 'utf8')).toBe('# mine\n');

    expect((await spandrel('export terraform shop.arch -o tf --force')).exit).toBe(0);
    expect(readFileSync(file, 'utf8')).not.toContain('# mine');
  });

  test('names the call into which an edited block of a flat folder moves', async () => {
    const { design, flat } = recordOf('0.6');
    const edited = { ...flat, 'data.tf': flat!['data.tf']!.replace(/(?<=backup_retention_period +)= \d+/, '= 35') };
    const files = Object.fromEntries(Object.entries(edited).map(([file, text]) => [`tf/${file}`, text]));
    const { spandrel } = workspace({ 'library.arch': design, ...files });
    const { exit, err } = await spandrel(
      'export terraform library.arch -o tf --no-simulate --accept-missing door --accept-change counter,titles',
    );
    expect(err).toContain('Edited blocks move into module.titles. Delete them, and repeat your edits there.');
    expect(exit).toBe(3);
  });

  test('writes no manifests that lose a store, until the loss is accepted', async () => {
    const { spandrel } = workspace({ 'a.arch': 'app_server api  sql_database d' });
    await spandrel('export kubernetes a.arch -o k');
    expect((await spandrel('export kubernetes - -o k --keep-data', 'app_server api')).exit).toBe(3);
    expect((await spandrel('export kubernetes - -o k --keep-data --accept-loss d', 'app_server api')).exit).toBe(0);
  });

  test('announces a loss of data, and writes it only with --no-keep-data', async () => {
    const { spandrel, cwd } = workspace({ 'a.arch': 'message_queue q { engine: sqs }' });
    await spandrel('export terraform a.arch -o tf');
    const files = () => ['main.tf', '.spandrel.json'].map((name) => readFileSync(path.join(cwd, 'tf', name), 'utf8'));
    const before = files();
    writeFileSync(path.join(cwd, 'a.arch'), 'message_queue q { engine: sqs ordered: on }');
    const refused = await spandrel('export terraform a.arch -o tf --keep-data --force --format json');
    expect(refused.exit).toBe(3);
    expect(refused.json).toMatchObject({ written: [], losses: [{ component: 'q' }] });
    expect(files()).toEqual(before);
    const { exit, err } = await spandrel('export terraform a.arch -o tf --no-keep-data');
    expect(exit).toBe(0);
    expect(err).toContain('data loss: q: Its standard SQS queue in us-east-1 would be replaced by an empty SQS FIFO queue');
    expect(err).toContain('undo the edit. Then add a second component');
    expect(files()[0]).toMatch(/ordered += true/);
    expect((await spandrel('export terraform a.arch -o tf --keep-data')).exit).toBe(3);
    expect((await spandrel('export terraform a.arch -o tf --keep-data --accept-loss q')).exit).toBe(0);
    expect((await spandrel('export terraform a.arch -o tf --keep-data')).exit).toBe(0);
  });

  test('takes back a setting that was never deployed', async () => {
    const { spandrel, cwd } = workspace({ 'a.arch': 'block_storage b { disk_size: 1000GiB }' });
    await spandrel('export terraform a.arch -o tf');
    writeFileSync(path.join(cwd, 'a.arch'), 'block_storage b { disk_size: 100GiB }');
    expect((await spandrel('export terraform a.arch -o tf')).err).toMatch(/warning: b: It keeps 1000 GiB.*\n.*--not-deployed b\n/);
    const misspelt = await spandrel('export terraform a.arch -o tf --not-deployed b,c');
    expect(misspelt).toMatchObject({ exit: 64, err: expect.stringContaining('has a component c') as string });
    expect((await spandrel('export k6 a.arch -o tf --not-deployed b')).exit).toBe(64);
    expect((await spandrel('export terraform a.arch -o tf --not-deployed b')).err).not.toContain('warning');
    expect(readFileSync(path.join(cwd, 'tf', 'main.tf'), 'utf8')).toMatch(/ storage_gib += 100\n/);
  });

  test('merges edits, and writes conflict markers on request', async () => {
    const { spandrel, cwd } = workspace({ 'a.arch': 'web_server w { replicas: 8 }' });
    const file = path.join(cwd, 'tf', 'main.tf');
    const exportWith = (replicas: number, flags = '') => {
      writeFileSync(path.join(cwd, 'a.arch'), `web_server w { replicas: ${replicas} }`);
      return spandrel(`export terraform a.arch -o tf --format json${flags}`);
    };
    await exportWith(8);
    writeFileSync(file, `# mine\n${readFileSync(file, 'utf8')}`);
    expect(await exportWith(10)).toMatchObject({ exit: 0, json: { merged: ['main.tf'], conflicts: [] } });
    expect(readFileSync(file, 'utf8')).toMatch(/^# mine\n[\s\S]*\? 1 : 10\n/);
    writeFileSync(file, readFileSync(file, 'utf8').replace('? 1 : 10', '? 2 : 10'));
    expect(await exportWith(12)).toMatchObject({ exit: 3, json: { written: [], conflicts: ['main.tf'] } });
    const { out } = await spandrel('export terraform a.arch -o tf');
    expect(out).toMatch(/^tf.main\.tf:\d+\n<{7} your edit\n.*2 : 10\n\|{7} last export\n.*1 : 10\n={7}\n.*1 : 12\n/);
    expect(await exportWith(12, ' --conflict-markers')).toMatchObject({ exit: 3, json: { conflicts: ['main.tf'] } });
    expect(readFileSync(file, 'utf8')).toMatch(/<{7} your edit\n.*2 : 10\n\|{7} last export\n.*1 : 10\n={7}\n.*1 : 12\n>{7} new export\n/);
    expect((await spandrel('export terraform a.arch -o tf')).err).toContain('main.tf still has conflict markers');
  });

  test('keeps an edited file whose exported text the manifest lacks', async () => {
    const { spandrel, cwd } = workspace({ 'a.arch': 'web_server w {}' });
    await spandrel('export terraform a.arch -o tf --no-simulate');
    const [manifest, main] = ['.spandrel.json', 'main.tf'].map((name) => path.join(cwd, 'tf', name));
    writeFileSync(
      manifest!,
      JSON.stringify(JSON.parse(readFileSync(manifest!, 'utf8')), (key, value) => (key === 'lines' ? undefined : value)),
    );
    writeFileSync(main!, '# mine\n');
    writeFileSync(path.join(cwd, 'a.arch'), 'web_server w { replicas: 5 }');
    const { exit, err } = await spandrel('export terraform a.arch -o tf --no-simulate');
    expect(exit).toBe(3);
    expect(err).toMatch(/main\.tf was edited, and \.spandrel\.json lacks the exported text.*\n.*--conflict-markers/);
    expect(readFileSync(main!, 'utf8')).toBe('# mine\n');
  });

  test('refuses a damaged or lost manifest, also with --force', async () => {
    const shop = (engine: string): string => `users u  app_server api  sql_database orders { engine: ${engine} }  u -> api -> orders`;
    const { spandrel, cwd } = workspace({ 'shop.arch': shop('postgres') });
    await spandrel('export terraform shop.arch -o out --no-simulate');
    const manifest = path.join(cwd, 'out', '.spandrel.json');
    writeFileSync(manifest, readFileSync(manifest, 'utf8').replace('  "source"', '<<<<<<< HEAD\n$&'));
    writeFileSync(path.join(cwd, 'shop.arch'), shop('mysql'));
    for (const force of ['', ' --force'])
      expect(await spandrel(`export terraform shop.arch -o out${force}`)).toMatchObject({
        exit: 2,
        err: expect.stringMatching(/\.spandrel\.json has conflict markers.*Restore it from version control/) as string,
      });
    renameSync(manifest, path.join(cwd, 'manifest.json'));
    expect((await spandrel('export terraform shop.arch -o out --force')).exit).toBe(2);
    expect(readFileSync(path.join(cwd, 'out', 'main.tf'), 'utf8')).not.toContain('mysql');
  });

  test('keeps files that existed before the first export', async () => {
    const { spandrel, cwd } = workspace({ 'shop.arch': SMALL_SHOP, 'tf/README.md': 'my own\n' });
    const { exit, err } = await spandrel('export terraform shop.arch -o tf');
    expect(exit).toBe(3);
    expect(err).toContain(`tf${path.sep}README.md is not from Spandrel`);
    expect(readFileSync(path.join(cwd, 'tf', 'README.md'), 'utf8')).toBe('my own\n');
    expect(existsSync(path.join(cwd, 'tf', 'main.tf'))).toBe(false);
  });

  test('does not write through a link that leads out of the folder', async () => {
    const { spandrel, cwd } = workspace({ 'shop.arch': SMALL_SHOP, 'tf/x': '', 'outside.txt': 'precious' });
    symlink(path.join(cwd, 'outside.txt'), path.join(cwd, 'tf', 'main.tf'));
    symlink(path.join(cwd, 'nowhere.txt'), path.join(cwd, 'tf', 'outputs.tf'));
    for (const force of ['', ' --force']) expect((await spandrel(`export terraform shop.arch -o tf${force}`)).exit).toBe(3);
    expect(readFileSync(path.join(cwd, 'outside.txt'), 'utf8')).toBe('precious');
    expect(existsSync(path.join(cwd, 'nowhere.txt'))).toBe(false);
  });

  test('writes a CDK project, and lists the supported targets', async () => {
    const { spandrel } = workspace({ 'shop.arch': SMALL_SHOP });
    const { json } = await spandrel('export cdk shop.arch -o cdk --format json');
    expect((json as { written: string[] }).written).toContain('package.json');
    expect(await spandrel('export teraform shop.arch -o x')).toMatchObject({
      exit: 64,
      err: expect.stringContaining('did you mean terraform?') as string,
    });
  });
});

describe('the folder of a design', () => {
  const TICKETS = 'app_server api  sql_database seats  api -> seats';
  const OTHER = 'app_server web';
  const FILES = { 'a/tickets.arch': TICKETS, 'a/blog.arch': OTHER, 'b/wiki.arch': OTHER, 'b/tickets.arch': OTHER };

  test.each(['terraform', 'cdk', 'compose', 'kubernetes', 'd2'])('is refused to other designs in %s', async (target) => {
    const { spandrel, cwd } = workspace(FILES);
    await spandrel(`export ${target} a/tickets.arch -o out`);
    const manifest = (): string => readFileSync(path.join(cwd, 'out/.spandrel.json'), 'utf8');
    const before = manifest();
    for (const [file, owner] of Object.entries({
      'a/blog.arch': 'tickets.arch',
      'b/wiki.arch': 'tickets.arch',
      'b/tickets.arch': '../a/tickets.arch',
    })) {
      const { exit, err } = await spandrel(`export ${target} ${file} -o out`);
      expect(err).toContain(`out: this folder belongs to ${owner};`);
      expect(err).not.toContain('data loss');
      expect(exit).toBe(64);
    }
    expect(manifest()).toBe(before);
    expect((await spandrel(`export ${target} a/blog.arch -o out --force`)).exit).toBe(target === 'd2' ? 0 : 3);
    expect((await spandrel(`export ${target} a/blog.arch -o out --force --no-keep-data`)).exit).toBe(0);
  });

  test.each(['0.1', '0.1-e3e60a75'])('is recognised by a manifest of version %s', async (version) => {
    const stored = Object.entries(storedFiles('terraform', version)).map(([name, text]) => [
      `a/${name.replace(/^terraform\//, 'infra/tf/')}`,
      text,
    ]);
    const { spandrel } = workspace({ ...FILES, ...Object.fromEntries(stored) });
    for (const file of ['a/blog.arch', 'b/wiki.arch'])
      expect((await spandrel(`export terraform ${file} -o a/infra/tf`)).err).toContain('this folder belongs to site.arch');
    expect((await spandrel('export terraform a/site.arch -o a/infra/tf')).err).toContain('--accept-change');
  });

  test.each(['terraform', 'cdk'])('goes to another design in %s only with --adopt', async (target) => {
    const { spandrel, cwd } = workspace(FILES);
    await spandrel(`export ${target} a/tickets.arch -o out --no-simulate`);
    const manifest = (): string => readFileSync(path.join(cwd, 'out/.spandrel.json'), 'utf8');
    const before = manifest();
    const other = `export ${target} a/blog.arch -o out --no-simulate`;
    expect((await spandrel(`${other} --adopt`)).err).toContain('this folder belongs to tickets.arch');
    renameSync(path.join(cwd, 'a/tickets.arch'), path.join(cwd, 'a/events.arch'));
    const { exit, err } = await spandrel(other);
    expect(err).toMatch(/out: the design of this folder, tickets\.arch, is gone, and blog\.arch lacks `seats`; .*--adopt/);
    expect([exit, manifest()]).toEqual([64, before]);
    expect((await spandrel(`${other} --adopt`)).exit).toBe(3);
    expect((await spandrel(`${other} --adopt --accept-loss seats`)).exit).toBe(0);
    expect((await spandrel(other)).exit).toBe(0);
  });

  test('stays with it when it is renamed or read from standard input', async () => {
    const { spandrel, cwd } = workspace(FILES);
    await spandrel('export terraform a/tickets.arch -o out');
    renameSync(path.join(cwd, 'a/tickets.arch'), path.join(cwd, 'a/events.arch'));
    expect((await spandrel('export terraform a/events.arch -o out --keep-data')).exit).toBe(0);
    expect((await spandrel('export terraform - -o out --keep-data', TICKETS)).exit).toBe(0);
    expect((await spandrel('export terraform a/blog.arch -o out')).err).toContain('this folder belongs to events.arch');
  });
});
