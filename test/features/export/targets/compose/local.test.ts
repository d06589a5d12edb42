import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import type { LocalSystem } from '../../../../../src/features/export/targets/compose/local/processes.js';
import { design } from '../../design.js';
import { sampled } from '../../../../support/sample.js';

async function exported(text: string, shrink = 1) {
  const { files, warnings } = exportArchitecture(await design(text), 'compose', null, { shrink });
  const texts = Object.fromEntries(files.map((file) => [file.path, file.text]));
  const system = JSON.parse(texts['local/processes.json']) as LocalSystem;
  const processes = Object.fromEntries(system.stages.flat().map((each) => [each.name, each]));
  return { texts, warnings, system, processes, services: parse(texts['docker-compose.yml']).services };
}

const shop = (entry: string): string => `users u { rate: 10/s }
  load_balancer entry { ${entry} }
  app_server api { replicas: 4 }
  app_server prices { replicas: 2 }
  sql_database db
  external_service bank
  flow f { u -> entry -> api -> prices  api -> db: read  api -> bank }`;

test.each([
  ['engine: haproxy', 'entry.cfg'],
  ['engine: nginx', 'entry.conf'],
  ['engine: nginx  sticky: on', 'entry.cfg'],
])('with `%s`, each address leads to its process', async (entry, file) => {
  const { texts, processes } = await exported(shop(entry));
  const at = (name: string): string => `127.0.0.1:${processes[name].ports[0]}`;
  const addressesIn = (name: string): string[] | undefined => texts[`local/${name}`].match(/127[\d.:]+/g)?.sort();
  expect(new Set(Object.keys(processes).map(at)).size).toBe(9);
  expect(addressesIn(file)).toEqual(['entry', 'api.1', 'api.2', 'api.3', 'api.4'].map(at).sort());
  expect(addressesIn('prices.cfg')).toEqual(['prices', 'prices.1', 'prices.2'].map(at).sort());
  expect(processes['api.3'].variables).toMatchObject({ DB_ADDRESS: at('db'), PRICES_URL: `http://${at('prices')}` });
  expect(processes['api.3'].settings).toEqual(['DB_ADDRESS', 'DB_PASSWORD']);
});

test('replicas that users call get the port after those of other entries', async () => {
  const { services, system } = await exported(
    'users u { rate: 1/s } app_server a { replicas: 2 } app_server b flow f { u -> a } flow g { u -> b }',
  );
  expect([services.b.ports, services['a--replicas'].ports]).toEqual([['127.0.0.1:8080:8080'], ['127.0.0.1:8081:8080']]);
  expect(system.entries).toContainEqual({ component: 'a', port: 8081 });
});

test('the stand-in of a job waits for its schedule in Compose, and plays it as a local process', async () => {
  const { services, processes } = await exported('schedule s { every: 1m } worker w flow f { s -> w }');
  expect([services.w.environment.STAND_IN_SCHEDULES, processes.w.variables?.STAND_IN_SCHEDULES]).toEqual(['0', '1']);
});

test('a design that is too large for one machine gets a warning with the factor that fits', async () => {
  const text = 'users u { rate: 1k/s } app_server a { replicas: 200 } flow f { u -> a }';
  expect((await exported(text)).warnings).toMatchObject([{ message: expect.stringMatching(/3 replicas here instead of 200.*--shrink 5/) }]);
  expect(await exported(text, 5)).toMatchObject({ warnings: [], services: { a: { deploy: { replicas: 40 } } } });
});

describe.skipIf(process.platform === 'win32')('the script', () => {
  /** A folder with one program, whose port is still in use. */
  async function folder() {
    const { texts } = await exported(
      'users u { rate: 1/s } app_server api { image: "api:1"  env: { GREETING: "$5" } } flow f { u -> api }',
    );
    const cwd = mkdtempSync(path.join(tmpdir(), 'spandrel-local-'));
    const occupant = createServer().listen(0, '127.0.0.1');
    await once(occupant, 'listening');
    const { port } = occupant.address() as AddressInfo;
    mkdirSync(path.join(cwd, 'local'));
    for (const name of ['local/run.mjs', 'local/processes.json']) writeFileSync(path.join(cwd, name), texts[name]);
    writeFileSync(path.join(cwd, '.env'), `PORT_OFFSET=${port - 8080} # a free one\n`);
    writeFileSync(
      path.join(cwd, 'api.cjs'),
      "const { env } = process; require('http').createServer((_, out) => out.end(env.GREETING)).listen(env.PORT, env.HOST)",
    );
    writeFileSync(
      path.join(cwd, 'wrapper.cjs'),
      `const [, , stdio, detached] = process.argv;
      require('child_process').spawn(process.execPath, ['api.cjs'], { stdio, detached: Boolean(detached) });`,
    );
    const run = (verb: string, script?: string) =>
      spawnSync(process.execPath, ['local/run.mjs', verb], {
        cwd,
        encoding: 'utf8',
        env: { ...process.env, API_COMMAND: script && `"${process.execPath}" ${script}` },
      });
    onTestFinished(() => {
      occupant.close();
      run('stop');
      rmSync(cwd, { recursive: true });
    });
    const file = path.join(cwd, 'local/state/pids/api.json');
    const record = () => JSON.parse(readFileSync(file, 'utf8')) as { pid: number; descendants: object[] };
    const amend = (fields: object) => writeFileSync(file, JSON.stringify({ ...record(), ...fields }));
    const answer = async (): Promise<string> => (await fetch(`http://127.0.0.1:${port}`, { headers: { connection: 'close' } })).text();
    return { file, record, amend, answer, port, run, free: () => once(occupant.close(), 'close') };
  }

  test('names a missing command, a busy port and a program that ends', async () => {
    const { port, run, free } = await folder();
    expect(run('start')).toMatchObject({ status: 1, stderr: expect.stringContaining('API_COMMAND is not set') });
    expect(run('start', 'api.cjs').stderr).toContain(`Port ${port} of api is in use`);
    await free();
    expect(run('start', 'missing.cjs').stderr).toMatch(/api has ended[\s\S]*MODULE_NOT_FOUND/);
  });

  test('starts a killed program again, and stops only the process that it has started', async () => {
    const { file, answer, run, free } = await folder();
    await free();
    process.kill(Number(/^api +(\d+)/m.exec(run('start', 'api.cjs').stdout)?.[1]), 'SIGKILL');
    expect(run('status')).toMatchObject({ status: 1, stdout: expect.stringContaining('ended') });
    expect(run('start', 'api.cjs').status).toBe(0);
    const record = readFileSync(file, 'utf8');
    writeFileSync(file, JSON.stringify({ ...JSON.parse(record), birth: 'of another process' }));
    run('stop');
    writeFileSync(file, record);
    expect(await answer()).toBe('$5');
    expect(run('stop').status).toBe(0);
    await expect(answer()).rejects.toThrow('fetch failed');
  });

  test.each(
    sampled(
      'children of a killed process',
      [
        ['as `npm start` has it', 'inherit', {}],
        ['in a group of its own', 'ignore detached', {}],
        ['that the start has not seen', 'inherit', { descendants: undefined }],
      ],
      1,
    ),
  )('shows and stops the child of a killed process, %s', async (_, options, fields) => {
    const { record, amend, answer, port, run, free } = await folder();
    await free();
    run('start', `wrapper.cjs ${options}`);
    amend(fields);
    process.kill(record().pid, 'SIGKILL');
    expect(run('status').stdout).toMatch(new RegExp(`api +\\d+ +${port} +still runs.*kill -9 -\\d+`));
    expect(await answer()).toBe('$5');
    expect(run('stop')).toMatchObject({ status: 0, stdout: 'Nothing runs.\n' });
    await expect(answer()).rejects.toThrow('fetch failed');
  });

  test('replaces such a child at the next start, and a kill of the group ends the replica', { tags: 'release' }, async () => {
    const { record, answer, run, free } = await folder();
    await free();
    run('start', 'wrapper.cjs inherit');
    process.kill(record().pid, 'SIGKILL');
    expect(run('start', 'wrapper.cjs inherit').status).toBe(0);
    process.kill(-record().pid, 'SIGKILL');
    expect(run('status').stdout).toMatch(/api +ended/);
    await expect(answer()).rejects.toThrow('fetch failed');
  });

  test('leaves a group with its number alone, whose members are other processes', async () => {
    const { record, amend, answer, run, free } = await folder();
    await free();
    run('start', 'wrapper.cjs ignore');
    const { pid, descendants } = record();
    process.kill(pid, 'SIGKILL');
    amend({ descendants: descendants.map((each) => ({ ...each, birth: 'of another process' })) });
    run('stop');
    expect(await answer()).toBe('$5');
    process.kill(-pid, 'SIGKILL');
  });
});
