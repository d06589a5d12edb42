import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type RequestListener, type ServerResponse } from 'node:http';
import { connect } from 'node:http2';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { PROGRAM } from '../../../../../src/features/export/programs/stand-in/generated/program.js';
import { PACKAGES } from '../../../../../src/features/export/programs/stand-in/packages.js';
import { exported, start } from './exported.js';

const USERS = 'users people { rate: 10/s }';

describe('The folder of the stand-in', () => {
  test('has only the clients of the design', async () => {
    const { files, textOf } = await exported(
      `${USERS}\napp_server api\nsql_database db\ncache c { existing: on }\npeople -> api -> c -> db`,
    );
    expect(files.flatMap((file) => /clients\/(.*)/.exec(file.path)?.[1] ?? [])).toEqual(['postgres.js', 'sql.js']);
    expect(Object.keys(JSON.parse(textOf('package.json')).dependencies)).toEqual(['pg']);
    expect((await exported(`${USERS}\napp_server api { image: "a:1" }\npeople -> api`)).files).toEqual([]);
  });

  test('pins each imported library to the version whose types are checked', () => {
    const imported = Object.values(PROGRAM).flatMap(({ imports }) =>
      imports.filter((name) => !(name in PROGRAM) && !name.startsWith('node:')),
    );
    expect(new Set(imported)).toEqual(new Set(Object.keys(PACKAGES)));
    expect(JSON.parse(readFileSync('test/export-tools/stand-in/package.json', 'utf8')).dependencies).toMatchObject(PACKAGES);
  });

  test.each([
    ['sql_database x { engine: aurora_mysql }', 'mysql', 'mysql'],
    ['message_queue x { engine: kinesis }', 'kafka', 'kinesis'],
    ['message_queue x { engine: redis }', 'redis-queue', 'redis-queue'],
    ['key_value_store x { engine: dynamodb  partition_key_type: numeric }', undefined, undefined],
    ['function x', 'http', 'invoke'],
    ['graph_database x', undefined, undefined],
  ])('reaches %s with %s, and on AWS with %s', async (callee, ...clients) => {
    for (const [index, platform] of (['containers', 'aws'] as const).entries()) {
      const { services, notes } = await exported(`${USERS}\napp_server api\n${callee}\npeople -> api -> x`, platform);
      expect(services[0].links[0].client).toBe(clients[index]);
      expect(notes.some((note) => note.includes('imitates it'))).toBe(clients[index] === undefined);
    }
  });

  test('divides a common `queue` among the replicas', async () => {
    const { textOf } = await exported(`${USERS}\napp_server api { replicas: 4  queue: 8 }\npeople -> api`);
    expect(JSON.parse(textOf('services.json'))).toMatchObject([{ queue: 2 }]);
  });

  test('gives each replica behind a load balancer the whole `queue`', async () => {
    const { textOf } = await exported(`${USERS}\nload_balancer entry\napp_server api { replicas: 4  queue: 8 }\npeople -> entry -> api`);
    expect(JSON.parse(textOf('services.json'))).toMatchObject([{ queue: 8 }]);
  });

  test('names each stated fact that it does not play', async () => {
    const { notes } = await exported(`${USERS}
      app_server api { codel: {}  queue: 5 }
      sql_database db { isolation: serializable }
      message_queue changes
      flow f {
        people -> api -> db: write { idempotency_key: on, timeout: 1s }
        db ~> changes
      }`);
    expect(notes).toEqual([
      'api: Its stand-in does not play `codel`.',
      'api: Its stand-in does not play `idempotency_key` of the call from api to db.',
      'db: Stand-ins do not play its `isolation`.',
      'db: No stand-in makes its call to changes.',
    ]);
  });
});

describe('The exported program', () => {
  async function program(design: string, platform?: 'aws') {
    const folder = mkdtempSync(path.join(tmpdir(), 'stand-in-'));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    (await exported(`${USERS}\n${design}`, platform)).write(folder);
    return (variables: Record<string, string>) => {
      const started = start(folder, { STAND_IN: 'api', ...variables });
      onTestFinished(async () => void (started.child.kill() && (await started.ended)));
      return started;
    };
  }

  async function mock(handle: RequestListener) {
    const server = createServer(handle).listen(0, '127.0.0.1');
    onTestFinished(() => server.close().closeAllConnections());
    await once(server, 'listening');
    return `127.0.0.1:${server.address().port}`;
  }

  const CALLER = `app_server api
    app_server real { image: "a:1" }
    app_server old { existing: on }
    sql_database db { existing: on }
    external_service psp { time: 1ms }
    flow f {
      route: "POST /orders/:id"
      people -> api -> psp
      api -> old -> real
      api -> db: write
      api -> real
    }`;

  test('calls a real image, and neither a provider nor an existing component', async () => {
    const seen = [];
    const address = await mock((request, response) => seen.push(`${request.method} ${request.url}`) && response.end());
    const variables = ['REAL', 'OLD', 'DB', 'PSP'].flatMap((name) => [
      [`${name}_ADDRESS`, address],
      [`${name}_URL`, `http://${address}/${name}`],
    ]);
    const url = await (await program(CALLER))(Object.fromEntries(variables)).url;
    expect((await fetch(`${url}/orders/1`, { method: 'POST', body: 'x'.repeat(200_000) })).status).toBe(200);
    expect(seen).toEqual([expect.stringMatching(/^POST \/REAL\/orders\/\d+$/)]);

    const session = connect(url);
    expect(await text(session.request({ ':path': '/healthz' }))).toBe('{}');
    session.destroy();
  });

  // Windows has no signal that a process can handle.
  test.skipIf(process.platform === 'win32')('finishes its requests before it stops', async () => {
    const called = Promise.withResolvers<ServerResponse>();
    const { child, url, ended } = (await program(CALLER))({ REAL_ADDRESS: await mock((_, response) => called.resolve(response)) });
    const answer = fetch(`${await url}/orders/1`, { method: 'POST' });
    const response = await called.promise;
    child.kill();
    const isListening = async () => fetch(`${await url}/healthz`).then(Boolean, () => false);
    await expect.poll(isListening).toBe(false);
    response.end();
    expect((await answer).status).toBe(200);
    expect((await ended).code).toBe(0);
  });

  test('names a missing or wrong variable', async () => {
    const run = await program(CALLER);
    expect(await run({}).ended).toEqual({ code: 1, output: 'REAL_ADDRESS is not set. api needs it for real.\n' });
    expect(await run({ STAND_IN: 'real' }).ended).toEqual({ code: 1, output: 'Set STAND_IN to one of: api, old.\n' });
  });

  test('of a job plays one request, and exits with its result', async () => {
    const run = await program('worker api\nschedule tick { every: 1h  count: 2 }\nflow f { tick -> api { errors: 100% } }');
    expect(await run({}).ended).toEqual({ code: 1, output: 'f has failed\n' });
  });

  test('of a single run keeps to the variables of the run', async () => {
    const run = await program(
      'worker api { threads: 8 }\napp_server real { image: "a:1" }\nschedule fill { count: 5  once: on }\nflow f { fill -> api -> real }',
    );
    const ports: unknown[] = [];
    const REAL_ADDRESS = await mock((request, response) => ports.push(request.socket.remotePort) && response.end());
    const { ended } = run({ REAL_ADDRESS, STAND_IN_RUN: 'fill', RUN_COUNT: '4', RUN_CONCURRENCY: '1' });
    expect(await ended).toEqual({ code: 0, output: 'f has succeeded\n' });
    // Simultaneous requests would each open a connection.
    expect(ports).toEqual(Array(4).fill(ports[0]));
    expect(await run({ REAL_ADDRESS, RUN_COUNT: 'many' }).ended).toEqual({
      code: 1,
      output: 'RUN_COUNT must be a number of at least 1.\n',
    });
  });

  test('speaks the runtime API of Lambda', async () => {
    const results = [];
    const AWS_LAMBDA_RUNTIME_API = await mock(async (request, response) => {
      if (request.method === 'POST') results.push(request.url, JSON.parse(await text(request)).statusCode);
      else response.setHeader('lambda-runtime-aws-request-id', '7').end('{"rawPath":"/flows/default"}');
    });
    (await program('function api\npeople -> api', 'aws'))({ AWS_LAMBDA_RUNTIME_API });
    await expect.poll(() => results, { timeout: 20_000 }).toEqual(['/2018-06-01/runtime/invocation/7/response', 200]);
  });
});
