// An unchanged image starts on an export: it is checked on its own path, can write to /tmp, and connects with TLS.
import { describe, expect, test } from 'vitest';
import type { NoteCause } from '../../../../src/catalogue/plan-parts/note-cause.js';
import { exportArchitecture, type Exported, type ExportTarget } from '../../../../src/features/export/index.js';
import { built } from '../built/index.js';
import { exported, find } from '../targets/kubernetes/cluster.js';
import { composeVariables, kubernetesVariables } from '../targets/compose/containers.js';
import { design } from '../design.js';

const TARGETS = ['terraform', 'cdk', 'compose', 'kubernetes'] as const;

async function exportOf(text: string, target: ExportTarget): Promise<Exported> {
  return exportArchitecture(await design(text), target);
}

const textOf = ({ files }: Exported, paths: RegExp): string => files.flatMap(({ path, text }) => (paths.test(path) ? text : [])).join('\n');

async function causesIn(text: string, target: ExportTarget, type: NoteCause['type']): Promise<object[]> {
  const { warnings } = await exportOf(text, target);
  return warnings.flatMap(({ component, cause }) => (cause?.type === type ? { component, ...cause } : []));
}

describe('The health path', () => {
  const site = (web = '', api = '', check = '{ path: "/api/health/" }'): string => `region us "us-east-1" {
      load_balancer entry { health_check: ${check} }
      web_server web { ${web} }
      app_server api { ${api} }
    }
    users readers { rate: 1/s }
    flow page { route: "/*"  readers -> entry -> web }
    flow posts { route: "/api/*"  readers -> entry -> api }`;
  const OWN = site('health_path: "/ping"');

  test('of a server replaces that of its balancer in Terraform', async () => {
    const groups = built(await exportOf(OWN, 'terraform')).values<{ health_check: { path: string }[] }>('aws_lb_target_group');
    expect(groups.map((each) => each.health_check[0]?.path).sort()).toEqual(['/api/health/', '/ping']);
  });

  test('of a server replaces that of its balancer in the other targets', async () => {
    expect(textOf(await exportOf(OWN, 'cdk'), /-stack\.ts$/).match(/'\/(?:ping|api\/health\/)'/g)).toEqual(["'/ping'", "'/api/health/'"]);
    expect(textOf(await exportOf(OWN, 'compose'), /^haproxy\/entry/)).toMatch(
      /GET \/ping\n[\s\S]*? web:8080[\s\S]*GET \/api\/health\/\n[\s\S]*? api:8080/,
    );
    const cluster = await exported(OWN);
    const probed = (name: string): unknown =>
      find(cluster, 'Deployment', name, 'spec.template.spec.containers.0.readinessProbe.httpGet.path');
    expect([probed('web'), probed('api')]).toEqual(['/ping', '/api/health/']);
  });

  test('without a balancer is a probe on Kubernetes, and a note on AWS', async () => {
    const text = 'app_server api { health_path: "/ping" }';
    expect(find(await exported(text), 'Deployment', 'api', 'spec.template.spec.containers.0.readinessProbe.httpGet.path')).toBe('/ping');
    expect((await exportOf(text, 'cdk')).notes.join()).toContain('`health_path` is not exported');
  });

  test.each(TARGETS)('of another application is a warning in %s', async (target) => {
    const causes = (text: string): Promise<object[]> => causesIn(text, target, 'health path');
    expect(await causes(site())).toEqual([{ component: 'web', type: 'health path', path: '/api/health/', suggestion: '/' }]);
    expect(await causes(site('', '', '{}'))).toEqual([{ component: 'api', type: 'health path', path: '/' }]);
    expect(await causes(OWN)).toEqual([]);
    expect(await causes(site('image: "a:1"', 'image: "a:1"'))).toEqual([]);
  });
});

describe('The folders that a container on ECS writes to', () => {
  interface Container {
    readonly mountPoints: { containerPath: string }[];
    readonly linuxParameters?: { tmpfs: object[] };
  }
  const api = (paths: string): string => `app_server api { memory: 4GiB  writable: [${paths}] }`;
  const tmpfs = (containerPath: string): object => ({ containerPath, size: 2048, mountOptions: ['exec', 'mode=1777'] });
  const foldersIn = (result: Exported): unknown[] => {
    const [task] = built(result).values<{ container_definitions: Container[] }>('aws_ecs_task_definition');
    const [{ mountPoints, linuxParameters }] = task!.container_definitions as [Container];
    return [mountPoints.map(({ containerPath }) => containerPath), linuxParameters?.tmpfs];
  };

  test('are open to every user', async () => {
    expect(foldersIn(await exportOf(api('"/var/run"'), 'terraform'))).toEqual([[], [tmpfs('/tmp'), tmpfs('/var/run')]]);
    expect(foldersIn(await exportOf(api('"/"'), 'terraform'))).toEqual([[], undefined]);
  });
});

const calling = (callee: string, env: string, kind = 'app_server'): string =>
  `region eu "eu-west-1" {\n${kind} api { image: "shop/api:1"  env: { ${env} } }\n${callee}\n}\napi -> x`;

describe('The URL of an SQL database', () => {
  const endIn = (result: Exported): string | undefined => /secret_string_wo += ".*\/([^/"\n]*)"/.exec(textOf(result, /^[\w-]+\.tf$/))?.[1];

  test.each([
    ['postgres', 'x.url', 'x_db?sslmode=require'],
    ['aurora_postgres', 'x.url + "?pool=5"', 'x_db?sslmode=require&pool=5'],
    ['postgres', 'x.url + "_cache" + "?pool=5"', 'x_db_cache?sslmode=require&pool=5'],
    ['postgres', 'x.url + "?pool=5&sslmode=no-verify"', 'x_db?pool=5&sslmode=no-verify'],
    ['mysql', 'x.url', 'x_db?ssl-mode=REQUIRED'],
    ['mariadb', 'x.url + "?tls=" + x.tls', 'x_db?tls=true'],
  ])('of %s as %s ends in %s on AWS', async (engine, value, end) => {
    expect(endIn(await exportOf(calling(`sql_database x { engine: ${engine} }`, `U: ${value}`), 'terraform'))).toBe(end);
  });

  test('gets a note on the certificate authority of RDS', async () => {
    const notesOf = async (callee: string): Promise<string> => (await exportOf(calling(callee, 'U: x.url'), 'cdk')).notes.join();
    expect(await notesOf('sql_database x')).toContain('global-bundle.pem');
    expect(await notesOf('cache x')).not.toContain('global-bundle.pem');
  });

  test.each([
    ['mysql', 'x.url', true],
    ['mysql', 'x.url + "?tls=true"', false],
    ['postgres', 'x.url', false],
  ])('of %s as %s gets a note on other drivers: %s', async (engine, value, hasNote) => {
    const { notes } = await exportOf(calling(`sql_database x { engine: ${engine} }`, `U: ${value}`), 'cdk');
    expect(notes.join().includes('A driver with another name')).toBe(hasNote);
  });

  test('turns TLS off in Compose, where the server has none', async () => {
    expect(await composeVariables(calling('sql_database x', 'U: x.url, M: x.tls_mode'), 'api')).toMatchObject({
      U: expect.stringMatching(/\/app\?sslmode=disable$/),
      M: 'disable',
    });
  });
});

describe('An address in `env`', () => {
  const LOGIN = 'DB_HOST: x.host, DB_PASS: x.password';

  test.each([
    ['cache x', 'REDIS_HOST: x.host', 'terraform', ['password', 'tls']],
    ['cache x', 'REDIS_HOST: x.host', 'kubernetes', ['password']],
    ['cache x', 'REDIS_HOST: x.host', 'compose', []],
    ['cache x', 'H: x.host, P: x.password, T: x.tls', 'cdk', []],
    ['cache x', 'U: "redis://:" + x.password + "@" + x.address', 'cdk', ['tls']],
    ['cache x', 'U: "rediss://:" + x.password + "@" + x.address', 'cdk', []],
    ['cache x', 'U: x.url, H: x.host', 'cdk', []],
    ['sql_database x', LOGIN, 'cdk', ['tls_mode']],
    ['sql_database x', `${LOGIN}, PGSSLMODE: x.tls_mode`, 'cdk', []],
    ['sql_database x', `${LOGIN}, DB_SSL: "true"`, 'cdk', []],
    ['sql_database x', `${LOGIN}, SMTP_SSL: "true"`, 'cdk', ['tls_mode']],
    ['document_database x', LOGIN, 'cdk', ['tls']],
    ['app_server x', 'H: x.host', 'cdk', []],
  ] as const)('of %s as { %s } lacks in %s: %j', async (callee, env, target, attributes) => {
    expect(await causesIn(calling(callee, env), target, 'variable')).toMatchObject(
      attributes.map((attribute) => ({ attribute, callee: 'x' })),
    );
  });

  test('of a function needs no password, which it reads itself', async () => {
    expect(await causesIn(calling('sql_database x', 'H: x.host', 'function'), 'cdk', 'variable')).toMatchObject([
      { attribute: 'tls_mode', name: 'PGSSLMODE' },
    ]);
  });
});

describe('The application name at a Kinesis stream', () => {
  const reading = (env: string): string => calling('message_queue x { engine: kinesis }', env, 'worker').replace('api -> x', 'x ~> api');

  test('is a reference with the name for which the program has rights', async () => {
    const text = reading('IN: x.stream, APP: x.application');
    const resources = built(await exportOf(text, 'terraform')).text();
    const name = /name += "APP"\s+value += "([^"]+\.api\.x)"/.exec(resources)?.[1];
    expect(resources).toContain(`:table/${name}-CoordinatorState`);
    expect(textOf(await exportOf(text, 'cdk'), /-stack\.ts$/)).toMatch(/APP: .*'\.api\.x'/);
    expect(await kubernetesVariables(text, 'api')).toMatchObject({ APP: 'design.api.x' });
    expect(await causesIn(text, 'cdk', 'variable')).toEqual([]);
  });

  test('is asked of a reader, and not of a writer', async () => {
    expect(await causesIn(reading('IN: x.stream'), 'cdk', 'variable')).toMatchObject([{ attribute: 'application' }]);
    const writing = calling('message_queue x { engine: kinesis }', 'OUT: x.stream').replace('api -> x', 'api ~> x');
    expect(await causesIn(writing, 'cdk', 'variable')).toEqual([]);
  });
});

test.each([
  [
    'runtime: "nodejs22.x"  handler: "index.handler"',
    { package_type: 'Zip', runtime: 'nodejs22.x', handler: 'index.handler', s3_key: 'a/b.zip' },
    '',
  ],
  ['runtime: "nodejs22.x"', { package_type: 'Image' }, 'write its `handler`'],
  ['runtime: "node"  handler: "index.handler"', { package_type: 'Image' }, 'needs a `runtime` of Lambda'],
])('a function with `%s` runs %j', async (properties, expected, note) => {
  const result = await exportOf(`function api { ${properties} }`, 'terraform');
  const variables = expected.package_type === 'Zip' ? { api_archive: 's3://releases/a/b.zip' } : {};
  expect(built(result, variables).values('aws_lambda_function')).toMatchObject([expected]);
  expect(textOf(result, /^variables\.tf$/).includes('"api_image"')).toBe(expected.package_type === 'Image');
  expect(result.notes.join()).toContain(note);
});
