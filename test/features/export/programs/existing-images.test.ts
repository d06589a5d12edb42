// An image that was not written for the export starts on AWS, or the export asks for the fact that decides.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { findObstacles } from '../../../../src/api/obstacles.js';
import { removeObstacles } from '../../../../src/api/remove-obstacles.js';
import { healthCommandsOf } from '../../../../src/features/export/programs/health-commands.js';
import { exportArchitecture } from '../../../../src/features/export/index.js';
import { design } from '../design.js';
import { planned } from '../planned.js';

const IMAGE = 'image: "a/app:1"  writable: []';
const ENTRY = 'users u { rate: 1/s }\nload_balancer lb { engine: alb  tls: terminate }\n';

async function titlesOf(text: string): Promise<string[]> {
  return (await findObstacles(await design(text), { simulate: false })).map(({ title }) => title);
}

async function fixed(text: string, decides: boolean) {
  const options = { targets: ['terraform'], simulate: false, decides } as const;
  const result = await removeObstacles({ uri: 'file:///main.arch', text }, { read: () => undefined, list: () => [] }, options);
  return { text: result.text, remaining: result.remaining.map(({ title }) => title) };
}

describe('The proposed health command', () => {
  const proposalOf = async (callee: string) => healthCommandsOf(await planned(`app_server a  ${callee}  a -> b`))[0].proposal;

  test('is empty for a worker without a port', async () => {
    expect(await proposalOf('worker b')).toBe('');
    expect(await proposalOf('worker b { liveness: { interval: 10s } }')).toBeNull();
    expect(await proposalOf('worker b { port: 9000 }')).toContain('/proc/net/tcp');
  });

  test('leaves out a path that a shell would read', async () => {
    expect(await proposalOf(`app_server b { health_path: "/a';b" }`)).toBe(await proposalOf('app_server b'));
  });

  test.for(['curl', 'wget', 'grep'])('tells a healthy server in an image with only %s', async (tool, { skip }) => {
    skip(!existsSync('/proc/net/tcp') || !existsSync(`/usr/bin/${tool}`));
    const bin = mkdtempSync(join(tmpdir(), 'health-'));
    onTestFinished(() => rmSync(bin, { recursive: true }));
    for (const name of new Set([tool, 'grep'])) symlinkSync(`/usr/bin/${name}`, join(bin, name));
    const statuses: Record<string, number> = { '/up': 200, '/moved': 301, '/down': 503 };
    const server = createServer(({ url = '' }, response) => response.writeHead(statuses[url] ?? 404, { location: '/gone' }).end());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const env = { PATH: bin, PORT: String((server.address() as AddressInfo).port) };
    const passes = async (properties: string): Promise<boolean> => {
      const command = (await proposalOf(`app_server b { ${properties} }`))!;
      return new Promise((resolve) => execFile('/bin/sh', ['-c', command], { env }, (error) => resolve(error === null)));
    };
    const all = (): Promise<boolean[]> => Promise.all(['', ...Object.keys(statuses).map((path) => `health_path: "${path}"`)].map(passes));
    const running = await all();
    await once(server.close(), 'close');
    expect(running).toEqual([true, true, true, tool === 'grep']);
    expect(await all()).toEqual([false, false, false, false]);
  });
});

test.each([
  ['app_server a { image: "a/app:1" }', ['The image of `a` may need to write files']],
  [`app_server a { ${IMAGE} }`, []],
  ['app_server a  sql_database db  a -> db', []],
  [`app_server a { ${IMAGE} }  worker b { ${IMAGE} }  sql_database db  a -> db  b -> db`, ['No migration creates the tables of `db`']],
  ['function f { runtime: "python3.13"  handler: "a.b" }  sql_database db  f -> db', ['No migration creates the tables of `db`']],
  [`app_server a { ${IMAGE} }  sql_database db { migration: at_start }  a -> db`, []],
  [`worker a { ${IMAGE} }  sql_database db  schedule s { once: on }  flow f { s -> a -> db: write }`, []],
  ...[
    ['command: ["serve"]', true],
    ['', true],
    ['command: ["clean"]', false],
    ['command: ["serve"]  env: { MODE: "clean" }', false],
  ].map(([task, isAsked]): [string, string[]] => [
    `worker a { ${IMAGE}  command: ["serve"] }  worker t { ${IMAGE}  ${task} }  schedule s { every: 1h }  flow f { s -> t }`,
    isAsked ? ['The task `t` needs a `command` that exits'] : [],
  ]),
  [`web_server p { ${IMAGE} }  app_server a  p -> a`, ['`p` gets no variable with `a.address`']],
  [`web_server p { ${IMAGE}  env: { UPSTREAM: a.address } }  app_server a  p -> a`, []],
  ['app_server p { env: { API: "http://localhost:8080" } }  app_server a  p -> a', ['`p` gets no variable with `a.address`']],
  [
    `${ENTRY}app_server a { ${IMAGE} }  u -> lb -> a`,
    ['port', 'health_path'].map((name) => `The image of \`a\` may need another \`${name}\``),
  ],
  [`${ENTRY}app_server a { ${IMAGE}  port: 8080  health_path: "/" }  u -> lb -> a`, []],
  [`${ENTRY.replace('engine', 'health_check: { path: "/" }  engine')}app_server a { ${IMAGE}  port: 80 }  u -> lb -> a`, []],
  ['app_server p { env: { OWN: "http://localhost:3000" } }  app_server a  p -> a', []],
])('%s has the obstacles %j', async (text, titles) => {
  expect(await titlesOf(text)).toEqual(titles);
});

const SERVER = `${ENTRY}app_server api { replicas: 2  port: 80  health_path: "/up"  image: "a/app:1"  command: ["serve"]  env: { DB: db.url, FILES: files.bucket } }
object_storage files
flow page { u -> lb -> api -> db: read  api -> files: read }
`;

test('a migration task gets the image and the variables of the server, and asks for its command', async () => {
  const source = `${SERVER}sql_database db\n`;
  expect((await fixed(source, false)).remaining).toEqual(['No migration creates the tables of `db`']);
  const { text, remaining } = await fixed(source, true);
  expect(text).toContain('worker migrate_db { image: "a/app:1"  env: { DB: db.url, FILES: files.bucket }  writable: ["/"] }');
  expect(text).toContain('{ db_setup -> migrate_db -> db: write }');
  expect(remaining).toEqual(['The task `migrate_db` needs a `command` that exits']);
  expect(await titlesOf(text.replace('worker migrate_db {', '$& command: ["migrate"] '))).toEqual([]);
});

test('the task of a schedule does not get the command of the server', { tags: 'release' }, async () => {
  const source = `${SERVER}sql_database db { migration: manual }\nschedule s { every: 1h }\nflow purge { s -> api -> db: write }\n`;
  const { text, remaining } = await fixed(source, false);
  expect(text.match(/"serve"/g)).toHaveLength(1);
  expect(remaining).toEqual(['The task `s_task` needs a `command` that exits']);
});

test.each([
  ['write', true],
  ['read', false],
])('a connection outside flows with the operation %s may put objects: %s', async (operation, mayPut) => {
  const { regions } = await planned(`app_server a  object_storage b  a -> b: ${operation}`);
  const [{ actions }] = regions[0].services[0].uses;
  expect([actions.includes('s3:GetObject'), actions.includes('s3:PutObject')]).toEqual([true, mayPut]);
});

describe.each([
  ['terraform', 'outputs.tf', 'site_bucket', 'front_distribution_id'],
  ['cdk', 'lib/app-stack.ts', 'FrontSiteBucketName', 'FrontDistributionId'],
] as const)('The export to %s', (target, path, ...outputs) => {
  async function exportOf(text: string) {
    const { files, warnings } = exportArchitecture(await design(text), target);
    const textOf = (name: string): string => files.find((each) => each.path === name)?.text ?? '';
    return { readme: textOf('README.md'), code: textOf(path), said: warnings.map(({ message }) => message).join('\n') };
  }

  test('has a step for the files that no program writes', async () => {
    const site = 'users u { rate: 1/s }  cdn front  object_storage site  flow page { u -> front -> site: read }';
    const { readme, code } = await exportOf(site);
    expect(readme).toMatch(/^\d\. \[Upload the static files\]/m);
    for (const name of outputs) for (const text of [readme, code]) expect(text).toMatch(new RegExp(`["'\`]${name}["'\`]`));
    expect((await exportOf(`${site}  function f  f -> site: write`)).readme).not.toContain('Upload the static files');
  });

  test.each([
    ['manual', true],
    ['at_start', false],
  ])('has a step for a migration that is %s: %s', async (way, hasStep) => {
    const { readme } = await exportOf(`app_server a  sql_database db { migration: ${way} }  a -> db`);
    expect(readme.includes('[Create the schema]')).toBe(hasStep);
    expect(readme).not.toContain('must create the schema');
  });

  test.each([
    ['env: { ALLOWED_HOSTS: "shop.example,*.shop.example" }', true],
    ['secrets: ["DJANGO_ALLOWED_HOST"]', true],
    ['env: { ALLOWED_HOSTS: "*" }', false],
  ])('names the host of a health check for %s: %s', async (properties, isSaid) => {
    const { said } = await exportOf(`${ENTRY}app_server a { ${properties} }  u -> lb -> a`);
    expect(said.includes('the IP address of the task')).toBe(isSaid);
  });

  test.each([
    ['CLOUDFRONT_SECRET', true],
    ['X_ORIGIN_VERIFY', true],
    ['CLIENT_SECRET', false],
  ])('says for %s that the CDN does not send it: %s', async (name, isSaid) => {
    const { said } = await exportOf(`${ENTRY}cdn front  app_server a { secrets: ["${name}"] }  flow f { u -> front -> lb -> a }`);
    expect(said.includes('sends no header with the value')).toBe(isSaid);
  });
});
