import { describe, expect, test } from 'vitest';
import { checkUnsolved } from '../../../../src/features/checks/index.js';
import { exportArchitecture, type ExportTarget } from '../../../../src/features/export/index.js';
import type { LocalSystem } from '../../../../src/features/export/targets/compose/local/processes.js';
import { exportOver } from '../../../compatibility/upgrades/folders.js';
import { exported, find } from '../targets/kubernetes/cluster.js';
import { composeService, composeVariables, kubernetesVariables } from '../targets/compose/containers.js';
import { design } from '../design.js';
import { BLOG, RAILS } from './image-designs.js';
import { built, builtText } from '../built/index.js';
import { manifestOf } from '../manifest.js';

const TARGETS = ['terraform', 'cdk', 'compose', 'kubernetes'] as const;

async function codeOf(text: string, target: ExportTarget): Promise<string> {
  return builtText(exportArchitecture(await design(text), target)).replace(/\s+/g, ' ');
}

const calling = (callee: string, env: string, kind = 'app_server'): string =>
  `region eu "eu-west-1" {\n${kind} api { image: "shop/api:1"  env: { ${env} } }\n${callee}\n}\napi -> x`;

describe('Compose', () => {
  test('WordPress gets its login and its folder', async () => {
    expect(await composeService(BLOG, 'wordpress')).toMatchObject({
      environment: {
        WORDPRESS_DB_HOST: 'db:3306',
        WORDPRESS_DB_USER: 'app',
        WORDPRESS_DB_NAME: 'app',
        WORDPRESS_DB_PASSWORD: '${DB_PASSWORD:?set it in .env}',
      },
      volumes: ['content:/var/www/html'],
    });
  });

  test('URLs have the login, and texts stay literal', async () => {
    expect(await composeVariables(RAILS, 'web')).toMatchObject({
      REDIS_URL: 'redis://valkey:6379/1',
      DATABASE_URL: 'postgresql://app:${DB_PASSWORD:?set it in .env}@db:5432/app?sslmode=disable',
      REDIS_HOST: 'valkey',
      REDIS_PORT: '6379',
      JDBC_URL: 'jdbc:postgresql://db:5432/$$(PORT)$${HOME}',
      LITERAL: 'db.host',
    });
    expect(await composeVariables(RAILS, 'sidekiq')).toMatchObject({ REDIS_URL: 'redis://valkey:6379', QUEUE: 'jobs' });
  });

  test('local processes get local hosts and folders', async () => {
    const { text } = exportArchitecture(await design(RAILS), 'compose').files.find(({ path }) => path === 'local/processes.json')!;
    const report = (JSON.parse(text) as LocalSystem).stages.flat().find(({ name }) => name === 'report');
    expect(report?.variables).toMatchObject({ PGHOST: '127.0.0.1', SCRATCH_PATH: 'local/state/data/scratch' });
  });
});

describe('Kubernetes', () => {
  test('WordPress reads its password from a Secret, and mounts its folder', async () => {
    expect(await kubernetesVariables(BLOG, 'wordpress')).toMatchObject({ WORDPRESS_DB_PASSWORD: { secretKeyRef: { key: 'DB_PASSWORD' } } });
    const mounts = find(await exported(BLOG), 'Deployment', 'wordpress', 'spec.template.spec.containers.0.volumeMounts');
    expect(mounts).toContainEqual({ name: 'mnt-content', mountPath: '/var/www/html' });
  });

  test('a URL follows the secrets that it contains', async () => {
    const env = find(await exported(RAILS), 'Deployment', 'web', 'spec.template.spec.containers.0.env') as object[];
    expect(env.slice(-2)).toEqual([
      { name: 'REDIS_URL', value: 'redis://:$(VALKEY_PASSWORD)@valkey:6379/1' },
      { name: 'DATABASE_URL', value: 'postgresql://app:$(DB_PASSWORD)@db-rw:5432/app' },
    ]);
  });

  test('the host of a store outside the cluster is an input', async () => {
    const { files } = exportArchitecture(await design(calling('sql_database x { engine: mysql }', 'H: x.host')), 'kubernetes');
    expect(files.find(({ path }) => path.endsWith('secrets.env.example'))?.text).toContain('X_HOST=\n');
  });
});

describe('AWS', () => {
  test('a URL with a password is a write-only secret, which the task waits for', async () => {
    const result = exportArchitecture(await design(RAILS), 'terraform');
    const resources = built(result);
    expect(resources.values('aws_secretsmanager_secret_version.web__env_redis_url')).toEqual([
      {
        secret_id: expect.stringContaining('aws_secretsmanager_secret.web__env_redis_url.'),
        secret_string_wo: expect.stringContaining(
          'rediss://:${ephemeral.aws_secretsmanager_secret_version.web__reads_valkey_auth_token.secret_string}@',
        ),
        secret_string_wo_version: expect.anything(),
      },
    ]);
    expect(resources.text('module.web.aws_ecs_task_definition')).toMatch(
      /name += "REDIS_URL"\s+valueFrom = aws_secretsmanager_secret\.web__env_redis_url\.arn/,
    );
    // The reference to the version makes Terraform write the value first.
    expect(result.files.find(({ path }) => path === 'main.tf')?.text).toMatch(
      /REDIS_URL += aws_secretsmanager_secret_version\.web__env_redis_url\./,
    );
  });

  test('an own login replaces that of the master', async () => {
    const result = exportArchitecture(await design(calling('sql_database x { logins: own }', 'U: x.user, P: x.password')), 'terraform');
    const task = built(result, { api_secrets: { X_PASSWORD: 'arn:own' } }).text('aws_ecs_task_definition');
    expect(task).toMatch(/name += "U"\s+value = "api"/);
    expect(task).toMatch(/name += "P"\s+valueFrom = "arn:own"/);
  });

  test.each([
    ['sql_database x', 'P: x.password', 'let the function read the secret in `X_CREDENTIALS_ARN`'],
    ['sql_database x', 'X_PASSWORD: x.password', 'X_CREDENTIALS_ARN'],
    ['cache x', 'U: x.url', 'X_AUTH_TOKEN_ARN'],
    ['object_storage x', 'AWS_REGION: x.region', 'Lambda reserves'],
    ['file_storage x { mount_path: "/data" }', '', 'directly below `/mnt`'],
  ])('a function with %s and { %s } is refused', async (callee, env, message) => {
    await expect(codeOf(calling(callee, env, 'function'), 'cdk')).rejects.toThrow(message);
  });

  test('a password that the target lacks is refused', async () => {
    await expect(codeOf(calling('search_engine x', 'P: x.password'), 'terraform')).rejects.toThrow(
      'only `address`, `host`, `port` and `tls` of x',
    );
  });

  test('a disk with a path is a broken flow', async () => {
    const { warnings } = exportArchitecture(await design(calling('block_storage x { mount_path: "/data" }', '')), 'cdk');
    expect(warnings.find(({ message }) => message.includes('`/data`'))?.warning).toBe('broken');
  });

  test('another owner of deployed files needs a step', async () => {
    const warns = async (before: string): Promise<boolean> => {
      const earlier = exportArchitecture(await design(before), 'cdk');
      const { warnings } = exportArchitecture(await design(BLOG), 'cdk', manifestOf(earlier));
      return warnings.some(({ message }) => message.includes('chown -R 33:33'));
    };
    expect([await warns(BLOG.replace('file_owner: 33', '')), await warns(BLOG)]).toEqual([true, false]);
  });
});

describe.each(TARGETS)('%s', (target) => {
  test.each([
    ['app_server x', 'address host port url'],
    ['sql_database x { engine: mysql }', 'address read_address host port user password database url'],
    ['cache x', 'address host port password url'],
    ['message_queue x { engine: rabbitmq }', 'address host port url queue'],
    ['message_queue x { engine: sqs }', 'queue_url endpoint region'],
    ['message_queue x', 'address topic'],
    ['key_value_store x { engine: dynamodb }', 'table endpoint region'],
  ])('%s has %s', async (callee, attributes) => {
    const names = attributes.split(' ');
    const { files } = exportArchitecture(await design(calling(callee, names.map((each) => `my_${each}: x.${each}`).join(', '))), target);
    expect(names.filter((each) => !files.some(({ text }) => text.includes(`my_${each}`)))).toEqual([]);
  });

  test.each([
    ['a derived store', ''],
    ['a written replica', 'sql_database far { in: west  follows: x }'],
  ])('a standby refers to %s', async (_, store) => {
    const text = `${calling('sql_database x\nload_balancer entry', 'MY_HOST: x.host, MY_URL: x.url')}
      region west "us-west-2"\n${store}\nusers u { rate: 1/s }\ndns site\nu -> site -> entry -> api
      disaster_recovery plan { strategy: warm_standby  primary: eu  secondary: west }`;
    const { files } = exportArchitecture(await design(text), target);
    // The targets for containers build no standby. Compose repeats each variable for its local processes.
    const uses = files.flatMap((file) => file.text.match(/MY_HOST(?:[":]| +=)/g) ?? []);
    expect(uses).toHaveLength(target === 'kubernetes' ? 1 : 2);
  });

  test('a generated name with another value is refused', async () => {
    await expect(codeOf(calling('cache x', 'X_ADDRESS: x.host'), target)).rejects.toThrow('generates that variable with another value');
  });
});

test.each([
  [calling('cache x\ncache y', 'H: y.host'), 'no flow or connection leads from it to y; it calls x'],
  [calling('cache x { engine: memcached }', 'U: x.url'), 'with its engine, x has only `address`, `host`, `port` and `tls`'],
  [calling('sql_database x { shards: 2 }', 'H: x.host'), 'with its shards, x has only `address`, `read_address` and `database`'],
  [BLOG.replace('/var/lock/apache2', '/var/www/html'), 'mounts both content and an empty folder of `writable` at `/var/www/html`'],
])('check and all targets report the same fault (%#)', async (text, message) => {
  const architecture = await design(text);
  expect(checkUnsolved(architecture).find((each) => each.message.includes(message))?.severity).toBe('error');
  for (const target of TARGETS) expect(() => exportArchitecture(architecture, target)).toThrow(message);
});

test.each([
  [calling('cache x', 'H: x.hots'), /^2: The cache `x` has no attribute `hots`; expected .*`password`.*did you mean `host`\?$/],
  [calling('cache x', 'H: x.cpu'), /no attribute `cpu`/],
  [calling('cache x', 'H: x'), /`x` needs an attribute/],
  [calling('cache x', 'H: nothing.host'), /^2: Unknown name `nothing`.*$/],
  [calling('cache x', 'H: x.host + 5'), /Expected text/],
  [calling('cache x', 'H: x.host.name'), /host/],
  [calling('file_storage x { mount_path: "var/www" }', ''), /absolute path/],
  [calling('file_storage x { mount_path: "/a:ro" }', ''), /absolute path/],
  [calling('block_storage x { mount_path: "/tmp/" }', ''), /absolute path/],
])('a wrong reference or path is an error (%#)', async (text, message) => {
  await expect(design(text)).rejects.toThrow(message);
});

test('a composite refers to its parts and to its properties', async () => {
  const text = `
    let suffix = "/2"
    kind shop {
      property store: cache
      sql_database db
      app_server api { env: { A: db.host, B: store.url + suffix } }
      api -> db
      api -> store
    }
    cache shared
    shop one { store: shared }`;
  expect(await composeVariables(text, 'one-api')).toMatchObject({ A: 'one-db', B: 'redis://shared:6379/2' });
});

test.each(['cache x', 'sql_database x', 'message_queue x { engine: rabbitmq }'])('`tls` of `%s` follows the target', async (callee) => {
  const text = calling(callee, 'SECURE: x.tls');
  expect(await codeOf(text, 'cdk')).toMatch(callee.includes('rabbitmq') ? /SECURE: [\w.]+\.link\('TLS'\)/ : /SECURE: 'true'/);
  expect(await composeVariables(text, 'api')).toMatchObject({ SECURE: 'false' });
});

test('the CDK gives a new database a password for its URL, and never changes the rules of a deployed one', async () => {
  const after = async (...edits: string[]) => {
    const files = new Map<string, string>();
    let isWarned = false;
    for (const env of edits) {
      const result = await exportOver(files, await design(calling('sql_database x', env)), 'cdk');
      isWarned = result.exported.warnings.some(({ message }) => message.includes('`^`'));
    }
    return { isPlain: [...files.values()].join().includes('plainPassword: true'), isWarned };
  };
  expect(await after('A: x.url', 'A: x.url', 'A: x.host')).toEqual({ isPlain: true, isWarned: false });
  expect(await after('A: x.password', 'A: x.url')).toEqual({ isPlain: false, isWarned: true });
});
