import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { workspace } from '../../hosts/cli/run.js';
import { inferred, imported } from './imported.js';

const designIn = (folder: string): string => readFileSync(path.join(folder, 'design.arch'), 'utf8');

describe('the assumptions of an import', () => {
  const compose = (scale: number): string => `services:
  api: { image: api, scale: ${scale}, ports: ['80:80'], environment: { DB_HOST: db, REDIS_URL: 'redis://hot', MAIL_URL: 'http://mail' } }
  mail: { image: mail }
  db: { image: postgres }
  hot: { image: redis }
`;

  test('give no verdict and no warning, and the facts of the files give warnings', async () => {
    const { findings, results } = await imported({ 'compose.yaml': compose(2) });
    expect(results?.expectations).toMatchObject([
      { passed: null, assumed: 'limit' },
      { passed: null, assumed: 'limit' },
    ]);
    expect(findings.filter(({ severity }) => severity === 'warning').map(({ code, component }) => `${code} ${component ?? ''}`)).toEqual([
      'reliability/spof mail',
      'sql/no-replica db',
      'sql/no-backup db',
      'reliability/spof hot',
    ]);
    expect(findings.find(({ code }) => code === 'cache/no-ttl')).toMatchObject({ severity: 'info', assumed: 'warning' });
  });

  test('say only that a flow uses a single machine, and make a note of one with only assumed callers', async () => {
    const { findings } = await imported({
      'compose.yaml': 'services: { api: { image: api, ports: ["80:80"], depends_on: [hot] }, hot: { image: redis } }',
    });
    expect(findings.filter(({ code }) => code === 'reliability/spof')).toMatchObject([
      { severity: 'warning', message: 'The flow api_requests uses api, which runs on a single machine' },
      { severity: 'info', message: expect.stringContaining('Confirm the call api -> hot') as string },
    ]);
  });

  test('leave the backup of a database open that only its callers show', async () => {
    const { findings } = await imported({
      'compose.yaml': 'services: { a: { image: a, environment: { DB_URL: "postgres://db.example.com" } } }',
    });
    expect(findings.find(({ code }) => code === 'sql/no-backup')).toMatchObject({ severity: 'info', assumed: 'warning' });
  });

  test('are listed with their lines by the summary and by `check`', async () => {
    const { spandrel, cwd } = workspace({ 'compose.yaml': compose(2) });
    const summary = (await spandrel('import compose.yaml -o design.arch')).err;
    const checked = await spandrel('check design.arch');
    const line = designIn(cwd).split('\n').indexOf('users clients { rate: assumed 10/s }') + 1;
    for (const text of [summary, checked.out]) expect(text).toContain(`design.arch:${line}  \`rate\` of clients`);
    expect(checked.out.match(/reliability\/spof/g)).toHaveLength(1);
    expect(checked.exit).toBe(0);
  });

  test('are added by an update to a design without marks', async () => {
    const plain = 'users clients { rate: 10/s } // assumed\n';
    const record = JSON.stringify({ version: 1, sources: ['compose.yaml'], design: plain.split('\n') });
    const { spandrel, cwd } = workspace({ 'compose.yaml': compose(3), 'design.arch': plain, 'design.import.json': record });
    expect((await spandrel('import --update design.arch')).exit).toBe(0);
    expect(designIn(cwd)).toContain('replicas: 3');
    expect(designIn(cwd)).toMatch(/^defaults: assumed.*rate: assumed 10\/s/ms);
  });
});

test('an arrow of a drawing that ends at a group is an assumed call of an earlier design', async () => {
  const { text } = await inferred({ 'a.mmd': 'flowchart LR\n  api --> back\n  subgraph back\n    orders\n    stock\n  end\n' }, ['a.mmd']);
  expect(text).toContain('assumed api -> orders');
});
