import { expect, test } from 'vitest';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';

const text = (properties = '', copy = 'mariadb'): string => `users u { rate: 5/s }
  region eu "eu-west-1" {
    app_server api { image: "registry.example/api:1"  env: { URL: db.url } }
    sql_database db { engine: mariadb  replication_factor: 2  read_from: replicas  ${properties} }
  }
  region us "us-east-1" { sql_database copy { engine: ${copy}  follows: db } }
  flow f { u -> api -> db: write }`;

async function written(target: 'terraform' | 'cdk' | 'compose' | 'kubernetes', source = text()): Promise<string> {
  return JSON.stringify(exportArchitecture(await design(source), target));
}

test('Terraform builds RDS for MariaDB with its parameter group', async () => {
  const resources = built(exportArchitecture(await design(text()), 'terraform'));
  expect(resources.values('module.db.aws_db_instance')[0]).toMatchObject({ engine: 'mariadb', engine_version: '11.8', multi_az: true });
  expect(resources.values('module.db.aws_db_parameter_group')).toMatchObject([{ family: 'mariadb11.8' }]);
});

test('the CDK builds RDS for MariaDB', async () => {
  const files = await written('cdk', text('version: "10.11"'));
  expect(files).toContain("rds.DatabaseInstanceEngine.mariaDb({ version: rds.MariaDbEngineVersion.of('10.11.18', '10.11') })");
  expect(files).toContain('MySQL and MariaDB: `CREATE USER');
});

test.each(['terraform', 'cdk'] as const)('%s warns that version 10.5 has no IAM authentication', async (target) => {
  expect(await written(target, text('version: "10.5"'))).toContain('needs at least version 10.6');
  expect(await written(target, text('version: "10.11"'))).not.toContain('needs at least version');
});

test('a follower with another engine gets a note that is true of MariaDB', async () => {
  expect(await written('terraform', text('', 'mysql'))).toContain('RDS replicates between regions only with the same engine.');
});

test('Compose runs the image of MariaDB with its variables and its health check', async () => {
  const files = await written('compose');
  for (const part of ['mariadb:11.8', 'MARIADB_PASSWORD', 'healthcheck.sh', 'URL: mysql://app:']) expect(files).toContain(part);
  expect(files).not.toMatch(/mysqladmin|MYSQL_/);
});

test('Kubernetes passes a URL for the drivers of MySQL', async () => {
  expect(await written('kubernetes')).toContain('mysql://$(DB_USER)');
});
