// The variables and the mounts that existing images get from Terraform and the CDK.
import { expect, test } from 'vitest';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import { exportArchitecture } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { BLOG, RAILS } from '../features/export/programs/image-designs.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';
import { checkTypes, synthesise, writeProject } from './cdk/check.js';
import { checkFormat, checkTerraform } from './terraform/check.js';
import type { Loose } from './terraform/facts.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

// Both designs in one region, because each run of a tool takes long.
const architecture = await design(
  BLOG + RAILS.replaceAll(/\b(db|entry)\b(?!\.host")/g, '$1_b').replace(/region london.*\n.*\n([\s\S]*?)^\}/m, '$1'),
);

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
const byName = (all: Loose[], name: string, value: string) => Object.fromEntries(all.map((each) => [each[name], textOf(each[value])]));

const WORDPRESS_PATHS = ['/tmp', '/var/run/apache2', '/var/lock/apache2', '/var/www/html'];

function expectLogin(variables: Loose, secrets: Loose): void {
  expect(variables).toMatchObject({ PORT: '80', WORDPRESS_DB_NAME: 'db_db' });
  expect(variables.WORDPRESS_DB_HOST).toContain(':3306');
  expect(variables).not.toHaveProperty('WORDPRESS_DB_PASSWORD');
  expect(secrets.WORDPRESS_DB_USER).toContain(':username::');
  expect(secrets.WORDPRESS_DB_PASSWORD).toBe(secrets.WORDPRESS_DB_USER.replace(':username::', ':password::'));
  expect(Object.keys({ ...variables, ...secrets }).filter((name) => name.startsWith('DB_'))).toEqual([]);
}

if (has(TERRAFORM))
  test.each([[[]], [['*']]])('Terraform connects the images, with the exposed variables %j', async (expose: string[]) => {
    const { files } = exportArchitecture(architecture, 'terraform', null, { terraform: { expose } });
    expect.soft(await checkFormat(new Map([['images', files]]))).toMatchObject({ code: 0, stdout: '' });
    const resources = await terraformResources(files);
    const all = (type: string): Loose[] => resources.filter((each) => each.type === type).map(({ values }) => values);
    const tasks = all('aws_ecs_task_definition').map((each): Loose => ({
      ...each,
      ...JSON.parse(each.container_definitions as string)[0],
    }));
    const [wordpress = {}, web = {}] = ['wordpress', 'web'].map((name) => tasks.find((each) => each.name === name));

    expectLogin(byName(wordpress.environment, 'name', 'value'), byName(wordpress.secrets, 'name', 'valueFrom'));
    expect(([...wordpress.linuxParameters.tmpfs, ...wordpress.mountPoints] as Loose[]).map((each) => each.containerPath)).toEqual(
      WORDPRESS_PATHS,
    );
    expect(all('aws_efs_access_point').find(({ id }) => textOf(wordpress.volume).includes(`"${id}"`))).toMatchObject({
      posix_user: [{ uid: 33, gid: 33 }],
      root_directory: [{ creation_info: [{ owner_uid: 33, owner_gid: 33 }] }],
    });

    const { arn } = all('aws_secretsmanager_secret').find(({ description }) => description === 'REDIS_URL of web')!;
    expect(byName(web.secrets, 'name', 'valueFrom').REDIS_URL).toBe(arn);
    expect(all('aws_iam_role_policy').filter((each) => textOf(each).includes(`${arn}\\"`))).toHaveLength(1);
    expect(byName(web.environment, 'name', 'value')).toMatchObject({
      REDIS_PORT: '6379',
      JDBC_URL: expect.stringMatching(/^jdbc:postgresql:\/\/.+:5432\/\$\(PORT\)\$\{HOME\}$/),
    });
    // The passwords of the provider start with this text.
    expect(textOf(tasks)).not.toContain('correcthorse');
    expect(all('aws_lambda_function')[0]).toMatchObject({
      file_system_config: [{ local_mount_path: '/mnt/work' }],
      environment: [{ variables: { PGHOST: expect.any(String), S3_BUCKET: expect.any(String) } }],
    });
  });

test('The CDK connects the images', async () => {
  const project = writeProject('images', exportArchitecture(architecture, 'cdk').files, plan(architecture));
  if (isExhaustive) expect.soft(await checkTypes([project])).toMatchObject({ code: 0, stdout: '' });
  const { templates, error, said } = (await synthesise([project]))[0]!;
  expect([error, said]).toEqual([null, '']);
  const resources = templates.flatMap(({ Resources }) => Object.entries(Resources) as [string, Loose][]);
  const all = (type: string): Loose[] => resources.flatMap(([id, { Type, Properties }]) => (Type === type ? { id, ...Properties } : []));
  const containers = all('AWS::ECS::TaskDefinition').map((each) => each.ContainerDefinitions[0] as Loose);
  const [wordpress = {}, web = {}] = ['wordpress', 'web'].map((name) => containers.find(({ Name }) => Name === name));

  expectLogin(byName(wordpress.Environment, 'Name', 'Value'), byName(wordpress.Secrets, 'Name', 'ValueFrom'));
  expect(([...wordpress.LinuxParameters.Tmpfs, ...wordpress.MountPoints] as Loose[]).map((each) => each.ContainerPath)).toEqual(
    WORDPRESS_PATHS,
  );
  expect(all('AWS::EFS::AccessPoint').find(({ id }) => id.startsWith('Content'))).toMatchObject({
    PosixUser: { Uid: '33', Gid: '33' },
    RootDirectory: { Path: '/data', CreationInfo: { OwnerUid: '33', OwnerGid: '33', Permissions: '0755' } },
  });

  const secret = all('AWS::SecretsManager::Secret').find(({ Description }) => Description === 'REDIS_URL of Web')!;
  expect(textOf(secret.SecretString)).toMatch(/"rediss:\/\/:\{\{resolve:secretsmanager:.*\}\}@.*:6379\/1"/);
  expect(byName(web.Secrets, 'Name', 'ValueFrom').REDIS_URL).toBe(textOf({ Ref: secret.id }));
  expect(all('AWS::IAM::Policy').filter((each) => textOf(each).includes(secret.id))).toHaveLength(1);
  expect(textOf(containers)).not.toContain('resolve:secretsmanager');
  expect(all('AWS::Lambda::Function').find(({ PackageType }) => PackageType === 'Image')).toMatchObject({
    FileSystemConfigs: [{ LocalMountPath: '/mnt/work' }],
    Environment: { Variables: { PGHOST: expect.anything(), S3_BUCKET: expect.anything() } },
  });
});

test('A standby has the references and the owner', { tags: 'release' }, async () => {
  const standby = await design(`
    users people { rate: 1/s }
    dns site
    region east "us-east-1" {
      zones: 2
      load_balancer entry
      app_server api { env: { DATABASE_URL: db.url, JDBC_URL: "jdbc:postgresql://" + db.address, OWN_URL: own.url } }
      sql_database db
      sql_database own { logins: own }
      file_storage files { mount_path: "/srv"  file_owner: 33 }
    }
    region west "us-west-2" { zones: 2 }
    disaster_recovery plan { strategy: active_active  primary: east  secondary: west }
    people -> site -> entry -> api -> db
    api -> own
    api -> files`);
  const project = writeProject('standby-images', exportArchitecture(standby, 'cdk').files, plan(standby));
  const secretsIn = (region: string): object => ({
    secrets: { OWN_PASSWORD: `arn:aws:secretsmanager:${region}:123456789012:secret:own-AbCdEf` },
  });
  const programs = { api: secretsIn('us-east-1'), apiWest: secretsIn('us-west-2') };
  const { templates, error, said } = (await synthesise([{ ...project, context: { ...project.context, programs } }]))[0]!;
  expect.soft([error, said]).toEqual([null, '']);
  for (const pattern of [/"OwnerUid":"33"/g, /"ContainerPath":"\/srv"/g, /"Name":"DATABASE_URL"/g])
    expect.soft(textOf(templates).match(pattern)).toHaveLength(2);
  if (!TERRAFORM.isMet || !isExhaustive) return;
  const { validate, plan: ran } = await checkTerraform(exportArchitecture(standby, 'terraform').files, 'plan');
  expect([validate.diagnostics, ran.code, ran.stdout.match(/.*"@level":"error".*/)]).toEqual([[], 0, null]);
});
