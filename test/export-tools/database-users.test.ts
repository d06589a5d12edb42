/** The users that a deployment creates for programs: both tools deploy the same stack, and its script runs against PostgreSQL. */
import { describe, expect, test } from 'vitest';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import type { Database } from './applications/definition.js';
import { Network, POSTGRES_PROGRAMS } from './applications/network.js';
import { Sandbox, SANDBOX } from './applications/sandbox.js';
import { createUsers, startDatabase } from './applications/stores.js';
import { checkTypes, synthesisedDesign } from './cdk/check.js';
import { Exports } from './designs.js';
import { differencesBetween } from './parity/compare.js';
import { stacksOf } from './parity/deployments.js';
import { resourcesOfState } from './parity/from-state.js';
import { resourcesOfStacks } from './parity/from-templates.js';
import { unexplained } from './parity/reasons.js';
import { checkFormat } from './terraform/check.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const SHOP = `
  architecture database_users
  region east "eu-west-1" {
    zones: 2
    load_balancer entry
    app_server web
    function report
    sql_database orders
    sql_database parts { engine: mysql  shards: 2 }
    sql_database ledger { engine: aurora_postgres }
  }
  region west "eu-central-1" {
    zones: 2
    sql_database copy { follows: orders }
    function audit
  }
  users visitors { rate: 5/s }
  flow buy { visitors -> entry -> web -> orders: write  web -> parts: write  web -> report -> ledger: read  report -> orders: read }
  audit -> copy`;

const shop = new Exports('database_users', await design(SHOP, 'users.arch'));

describe('The exports', () => {
  test('of the CDK synthesise without findings', async () => {
    expect((await synthesisedDesign(shop)).synthesis).toMatchObject({ error: null, said: '' });
  });

  test('of the CDK have valid types', { tags: 'release' }, async () => {
    expect((await checkTypes([(await synthesisedDesign(shop)).project])).stdout).toBe('');
  });

  if (has(TERRAFORM))
    test('of Terraform build the same system', async () => {
      const [resources, stacks] = await Promise.all([terraformResources(shop.terraform), stacksOf(shop)]);
      expect((await checkFormat(new Map([[shop.name, shop.terraform]]))).stdout).toBe('');
      expect(unexplained(differencesBetween(resourcesOfState(resources), resourcesOfStacks(stacks)))).toEqual([]);
    });
});

if (has(SANDBOX))
  test('The users of PostgreSQL share all tables, and cannot change users or databases', () =>
    Sandbox.with(async (sandbox) => {
      const master = { user: 'app', password: 'master^1' };
      const database: Database = {
        component: 'db',
        host: 'db.rds.aws.test',
        port: 5432,
        name: 'shop',
        ...master,
        demandsTls: true,
        users: {},
      };
      const network = await Network.of(
        { databases: [database], tasks: [], balancers: [], targetGroups: [], caches: [], aliases: [] },
        sandbox,
      );
      const server = await startDatabase(database, network);
      const ask = async (login: string, statement: string, name = database.name): Promise<string> => {
        const url = `postgres://${login}@${database.host}/${name}?sslmode=require`;
        const client = sandbox.start('psql', network.server([`${POSTGRES_PROGRAMS}/psql`, '-qAtc', statement, url]));
        await client.ended;
        return client.output().trim();
      };
      await ask('app:master%5E1', 'create table earlier (id serial); insert into earlier default values');
      await createUsers({ ...database, users: { user_web: 'secret1', user_jobs: 'secret2' } }, network);

      expect(await ask('user_web:secret1', 'alter table earlier add price int; create table later (id serial)')).toBe('');
      expect(await ask('user_jobs:secret2', 'insert into later default values; select count(*) from earlier, later')).toBe('1');
      expect(await ask('user_web:secret1', 'create role other')).toMatch(/permission denied/);
      expect(await ask('user_web:secret1', "alter role app password 'x'")).toMatch(/permission denied/);
      expect(await ask('user_web:secret1', 'drop database shop', 'postgres')).toMatch(/must be owner/);

      await createUsers({ ...database, users: { user_web: 'secret3' } }, network, 'user_jobs');
      expect(await ask('user_web:secret3', 'select count(*) from later')).toBe('1');
      expect(await ask('user_web:secret1', 'select 1')).toMatch(/authentication failed/);
      expect(await ask('user_jobs:secret2', 'select 1')).toMatch(/not permitted to log in/);
      expect(server.output()).not.toMatch(/secret\d/);
    }));
