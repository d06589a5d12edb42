// The users that a deployment creates for programs, and the function that runs their task, with a stand-in for ECS.
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { RUN_TASK } from '../../../../src/features/export/programs/database-users/runner.js';
import { exportArchitecture, reconcile, type Exported } from '../../../../src/features/export/index.js';
import { design } from '../design.js';

const shop = (properties = '') =>
  design(`users u { rate: 5/s }  load_balancer lb  app_server web  function report  sql_database db { ${properties} }
    flow f { u -> lb -> web -> db: write  web -> report -> db: read }`);

const hasTemplate = ({ files }: Exported): boolean => files.some(({ path }) => path === 'database-users.yaml');

describe.each([
  ['terraform', 'main.tf', /module\.db\.secret/],
  ['cdk', 'lib/app-stack.ts', /\.secretsAs\(/],
] as const)('%s', (target, file, master) => {
  const programsOf = ({ files }: Exported): string =>
    files.find(({ path }) => path === file)!.text.replace(/^module "db-users"[\s\S]+?^\}/m, '');

  test.each(['', 'shards: 2', 'engine: mariadb', 'engine: aurora_mysql'])('no program gets the master secret with `%s`', async (text) => {
    const exported = exportArchitecture(await shop(text), target);
    expect(hasTemplate(exported)).toBe(true);
    expect(programsOf(exported)).toMatch(/user_web[\s\S]+user_report|user_report[\s\S]+user_web/);
    expect(programsOf(exported)).not.toMatch(master);
  });

  test.each([
    ['logins: master', /may change users and databases\.$/],
    ['engine: sqlserver', /no users for SQL Server/],
  ])('programs get the master secret with `%s`, and a note says so', async (text, note) => {
    const exported = exportArchitecture(await shop(text), target);
    expect(hasTemplate(exported)).toBe(false);
    expect(programsOf(exported)).toMatch(master);
    expect(exported.notes).toContainEqual(expect.stringMatching(note));
  });

  test('a folder whose programs had the master user needs consent, or `logins: master`', async () => {
    const { files, kept } = exportArchitecture(await shop('logins: master'), target);
    for (const last of [kept, { ...kept!, sensitive: [] }]) {
      const manifest = reconcile(files, null, new Map(), { kept: last }).manifest.text;
      expect(exportArchitecture(await shop(), target, manifest).refusals).toMatchObject([{ type: 'change', component: 'db' }]);
      expect(exportArchitecture(await shop('logins: master'), target, manifest).refusals).toEqual([]);
    }
  });
});

describe('The function that runs the task', () => {
  const SETTINGS = { Hosts: ['one', 'two'], MasterSecrets: ['m1', 'm2'], UserNames: ['user_web'], UserSecrets: ['w'], LogGroup: 'logs' };
  type Container = Record<'environment' | 'secrets', object[]>;

  /** `exitCodes` has one for each task. A task without one did not start. */
  async function send(event: object, exitCodes: (number | undefined)[]) {
    const registered = new Set<string>();
    const containers: Container[] = [];
    class ECS {
      async registerTaskDefinition({ containerDefinitions }: { containerDefinitions: Container[] }) {
        const taskDefinitionArn = `definition ${containers.push(...containerDefinitions)}`;
        registered.add(taskDefinitionArn);
        return { taskDefinition: { taskDefinitionArn } };
      }

      deregisterTaskDefinition = async ({ taskDefinition }: { taskDefinition: string }) => registered.delete(taskDefinition);
      runTask = async () => ({ tasks: [{ taskArn: 'task' }] });
      describeTasks = async () => ({
        tasks: [{ lastStatus: 'STOPPED', stoppedReason: 'no image', containers: [{ exitCode: exitCodes.shift() }] }],
      });
    }
    const bodies: Buffer[] = [];
    const exports: { handler?: (event: object, context: object) => Promise<void> } = {};
    const fetch = async (_: string, { body }: { body: Buffer }) => bodies.push(body);
    runInNewContext(RUN_TASK, { require: () => ({ ECS }), exports, fetch, Buffer, setTimeout: (go: () => void) => go() });
    await exports.handler!({ RequestType: 'Create', ResourceProperties: SETTINGS, ...event }, { getRemainingTimeInMillis: () => 900_000 });
    expect(registered.size).toBe(0);
    return { ...(JSON.parse(String(bodies[0])) as { Status: string; Reason?: string }), containers };
  }

  test('gives the task its secrets, and the users that are gone', async () => {
    const { Status, containers } = await send(
      { RequestType: 'Update', OldResourceProperties: { UserNames: ['user_web', 'user_old'] } },
      [0],
    );
    expect(Status).toBe('SUCCESS');
    expect(containers[0]!.environment).toContainEqual({ name: 'REMOVED', value: 'user_old' });
    expect(containers[0]!.secrets.slice(-2)).toEqual([
      { name: 'MASTER_2_PASSWORD', valueFrom: 'm2:password::' },
      { name: 'USER_1_PASSWORD', valueFrom: 'w:password::' },
    ]);
  });

  test('repeats a task that did not start, and gives up with its reason', async () => {
    expect(await send({}, [undefined, 0])).toMatchObject({ Status: 'SUCCESS' });
    expect(await send({}, [])).toMatchObject({ Status: 'FAILED', Reason: 'Error: no image' });
  });

  test('fails the deployment if the script fails', async () => {
    expect(await send({}, [3, 0])).toMatchObject({ Status: 'FAILED', Reason: expect.stringContaining('log group logs') });
  });

  test('runs nothing for a deletion', async () => {
    expect(await send({ RequestType: 'Delete' }, [])).toMatchObject({ Status: 'SUCCESS', containers: [] });
  });
});
