// Runs the exported script with a stand-in for the AWS CLI. `test/bench/emulator` runs it with the real one.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { shellCommand } from '../../../../../src/features/export/output/shell.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { exportOver } from '../../../../compatibility/upgrades/folders.js';
import { has } from '../../../../support/platform.js';
import { sampled } from '../../../../support/sample.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';

const standby = (store: string, strategy = 'pilot_light', program = 'app_server api { replicas: 2 }'): string => `
  users clerks { rate: 10/s }
  region east "eu-west-1" { ${program}  ${store} }
  region west "eu-central-1"
  flow bill { clerks -> api -> db: write }
  disaster_recovery plan { primary: east  secondary: west  strategy: ${strategy} }`;
const SQL = standby('sql_database db');
const named = (entry: string, store = 'sql_database db', strategy = 'pilot_light'): string =>
  `${standby(store, strategy, `app_server api { replicas: 2 }  ${entry} entry`).replace('clerks -> api', 'clerks -> site -> entry -> api')}
  dns site "bills.example"`;

async function scriptOf(text: string, target: 'terraform' | 'cdk' = 'terraform'): Promise<string> {
  return exportArchitecture(await design(text), target).files.find((file) => file.path === 'take-over.sh')?.text ?? '';
}

test.each(['terraform', 'cdk'] as const)('%s has the steps of the surviving region, and no word of the failed one', async (target) => {
  const program = 'app_server api { replicas: 4  scaling: { min: 3, max: 9, target: 60% } }';
  const script = await scriptOf(standby('sql_database db { shards: 2 }', 'pilot_light', program), target);
  expect(script.match(/(?<=^ +step ).*/gm)).toEqual(["database 'db@west' 2", "service 'api@west' 4 3 9"]);
  expect(script).toContain(`tool=${target}\n`);
  expect(script).not.toContain('eu-west-1');
});

test('a region that needs no change has no script', async () => {
  expect(await scriptOf(standby('key_value_store db { engine: dynamodb }', 'active_active'))).toBe('');
});

test('forwarded writes of two programs to two databases need each rule once', async () => {
  const both = standby('sql_database db  sql_database log', 'active_active', 'app_server api  function audit');
  const { regions } = plan(await design(`${both} flow more { clerks -> api -> log: write  api -> audit -> db: write }`));
  const ends = regions
    .flatMap(({ access }) => access.map(({ from, to }) => [from, to]))
    .filter((pair) => pair.some(({ party }) => party === 'region'));
  expect(ends.map((pair) => pair.map((end) => ('key' in end ? end.key : '')).join(' ')).sort()).toEqual([
    'api_west east',
    'audit_west east',
    'west db',
    'west log',
  ]);
});

describe('A deployment after the takeover', () => {
  test.each([
    ['load_balancer', 'pilot_light', 'secondary'],
    ['api_gateway', 'active_active', 'west'],
  ] as const)('has no record of the failed region for a %s in %s', async (entry, strategy, surviving) => {
    const exported = exportArchitecture(await design(named(entry, undefined, strategy)), 'terraform');
    const identifiersIf = (west_takes_over: boolean): unknown[] =>
      built(exported, { west_takes_over })
        .values('aws_route53_record')
        .flatMap(({ set_identifier }) => set_identifier ?? []);
    expect(identifiersIf(false)).toHaveLength(2);
    expect(identifiersIf(true)).toEqual([surviving]);
  });

  test('has none with the CDK, also if the standby needs no other setting', async () => {
    const { files } = exportArchitecture(await design(named('load_balancer', 'object_storage db', 'active_active')), 'cdk');
    const textOf = (name: string): string => files.find((file) => file.path === name)!.text;
    expect(JSON.parse(textOf('cdk.json')).context.takesOver).toEqual({ west: false });
    expect(textOf('lib/app-stack.ts')).toMatch(/if \(!config\.takesOver\.west\) \{\s+new route53\.ARecord\(/);
    expect(textOf('lib/west/app-stack.ts')).not.toContain('if (');
  });

  test('keeps both records if the stores replicate in both directions', async () => {
    const { domains } = plan(await design(named('load_balancer', 'key_value_store db { engine: dynamodb }')));
    expect(domains[0]!.records.map(({ retiredBy }) => retiredBy)).toEqual([undefined, undefined]);
  });
});

test('an own take-over.sh stays, as a conflict', async () => {
  const files = new Map([['take-over.sh', '#!/bin/sh\necho mine\n']]);
  const { isWritten, comparison } = await exportOver(files, await design(SQL), 'terraform');
  expect([isWritten, comparison.conflicts]).toMatchObject([false, [{ path: 'take-over.sh' }]]);
  expect(files.get('take-over.sh')).toContain('mine');
});

/** The answers to commands that contain a text. Null fails, and a triple has the answers before and after another command. */
type Answers = Record<string, string | null | readonly [before: string, command: string, after: string]>;

async function account(text: string, answers: Answers) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'take-over-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const print = (answer: string): string => shellCommand(['printf', '%s\\n', answer]);
  const reply = (answer: Answers[string]): string => {
    if (answer === null) return 'exit 254';
    return typeof answer === 'string' ? print(answer) : `grep -q ${answer[1]} history && ${print(answer[2])} || ${print(answer[0])}`;
  };
  const cases = Object.entries(answers).map(([part, answer]) => `*${shellCommand([part])}*) ${reply(answer)} ;;`);
  writeFileSync(
    path.join(cwd, 'aws'),
    `#!/bin/sh\nread -r input\necho "$*" | sed "s|file:///dev/stdin|$input|" >>log\necho "$2" >>history\ncase $* in\n${cases.join('\n')}\nesac\n`,
    {
      mode: 0o755,
    },
  );
  writeFileSync(path.join(cwd, 'sleep'), '#!/bin/sh\n', { mode: 0o755 });
  writeFileSync(path.join(cwd, 'take-over.sh'), await scriptOf(text));
  return (args = 'west prod') => {
    writeFileSync(path.join(cwd, 'log'), '');
    const env = { PATH: `${cwd}:${process.env['PATH']}` };
    const { status, stderr } = spawnSync('sh', ['take-over.sh', ...args.split(' ')], { cwd, env, encoding: 'utf8', timeout: 20_000 });
    const calls = readFileSync(path.join(cwd, 'log'), 'utf8').match(/.+/g) ?? [];
    expect(calls.filter((call) => !call.endsWith(' --region eu-central-1'))).toEqual([]);
    const changes = calls
      .filter((call) => !/^\S+ (?:describe|get|list|wait)/.test(call))
      .map((call) => call.replace(/ --(?:query|output).*/, ''));
    return { status, stderr, changes };
  };
}

const ANSWERS: Answers = {
  'filters rds:db': 'arn:db:copy\tarn:db:reader',
  'identifier reader': 'copy',
  DBInstanceStatus: ['available\tarn:db:source\t14', 'promote-read-replica', 'available\tNone\t14'],
  'filters ecs:service': 'arn:service/main/api\tarn:service/main/deleted',
  'main/deleted': 'INACTIVE\tapi:1',
  '[status,': 'ACTIVE\tapi:1',
  desiredCount: ['0\t0\t1\tapi:1', 'update-service', '2\t2\t1\tapi:1'],
};
const FILES: Answers = {
  'filters elasticfilesystem': 'arn:file-system/fs-copy',
  'describe-file-systems': ['REPLICATING', 'delete-replication', 'ENABLED'],
  'describe-replication-configurations': 'fs-source\tERROR',
};
const CLUSTER: Answers = {
  'filters rds:cluster': 'arn:cluster:copy',
  'describe-global-clusters': ['world', 'remove-from', ''],
  'describe-db-clusters': 'available',
};
const CACHE: Answers = {
  'filters elasticache': 'arn:replicationgroup:copy',
  'describe-replication-groups': ['available\tSECONDARY\tworld', 'disassociate', 'available\tNone\tNone'],
};
const PROMOTE = 'rds promote-read-replica --db-instance-identifier copy --backup-retention-period 14';
const DETACH = 'remove-from-global-cluster --global-cluster-identifier world --db-cluster-identifier arn:cluster:copy';
const END = 'efs delete-replication-configuration --source-file-system-id fs-source';
const UPDATE = 'ecs update-service --cluster main --service arn:service/main/api';
const SCALE = `${UPDATE} --desired-count 2`;

if (has({ what: 'a POSIX shell', isMet: process.platform !== 'win32' }))
  describe('the script', () => {
    test.each(
      sampled(
        'promoted stores',
        [
          ['sql_database db', {}, PROMOTE],
          ['document_database db', CLUSTER, `docdb ${DETACH}`],
          ['graph_database db', CLUSTER, `neptune ${DETACH}`],
          ['file_storage db', FILES, END],
          [
            'file_storage db',
            { ...FILES, 'describe-file-systems': ['DISABLED', 'update-file-system-protection', 'ENABLED'] },
            'efs update-file-system-protection --file-system-id fs-copy --replication-overwrite-protection ENABLED',
          ],
          [
            'key_value_store db { engine: redis  replication_factor: 2 }',
            CACHE,
            'elasticache disassociate-global-replication-group --global-replication-group-id world --replication-group-id copy --replication-group-region eu-central-1',
          ],
        ],
        2,
      ),
    )('makes %s writable before it starts tasks, and only once', async (store, answers, command) => {
      const run = await account(standby(store), { ...ANSWERS, ...answers });
      expect(run('west prod --check')).toEqual({ status: 0, stderr: '', changes: [] });
      expect(run()).toEqual({ status: 0, stderr: '', changes: [command, SCALE] });
      expect(run()).toEqual({ status: 0, stderr: '', changes: [] });
    });

    test.each<[string, Answers, string, number, string, string[]]>([
      ['the failed region', {}, 'east prod', 2, 'west (in eu-central-1)', []],
      ['two environments', {}, 'west prod,test', 2, 'Usage', []],
      ['a misspelt option', {}, 'west prod --chek', 2, 'Usage', []],
      ['an unknown component', {}, 'west prod --skip=db', 1, 'These have one: db@west api@west.', []],
      ['a skipped component', { 'filters rds:db': null }, 'west prod --skip=db@west', 0, '', [SCALE]],
      ['a small environment', {}, 'west test --small', 0, '', [PROMOTE, `${UPDATE} --desired-count 1`]],
      ['a missing service', { 'filters ecs:service': '' }, 'west prod', 1, 'api@west: found 0 resources instead of 1', []],
      ['a second database', { 'identifier reader': 'None' }, 'west prod', 1, 'db@west: found 2 resources instead of 1', []],
      ['a rejected promotion', { 'promote-read-replica': null }, 'west prod', 1, 'db@west: aws rds promote-read-replica failed', [PROMOTE]],
      ['a running backup', { DBInstanceStatus: 'backing-up\tarn:db:source\t7' }, 'west prod --timeout=0', 1, 'copy is backing-up', []],
      ['more tasks than planned', { desiredCount: '9\t9\t1\tapi:1' }, 'west prod', 0, '', [PROMOTE]],
      ['tasks that do not start', { desiredCount: '2\t0\t1\tapi:1' }, 'west prod --skip=db@west --timeout=0', 1, '0 of 2 tasks run', []],
      [
        'an image in the failed region',
        { '[image,': '1.dkr.ecr.eu-west-1.amazonaws.com/api' },
        'west prod --check',
        0,
        'another region',
        [],
      ],
    ])('handles %s', async (_, answers, args, status, message, changes) => {
      const result = (await account(SQL, { ...ANSWERS, ...answers }))(args);
      expect(result).toMatchObject({ status, changes });
      expect(result.stderr).toContain(message);
    });

    describe('deletes the DNS record of the failed region', () => {
      const BATCH = '{"Changes":[{"Action":"DELETE"}]}';
      const DELETE = `route53 change-resource-record-sets --hosted-zone-id /hostedzone/SHOP --change-batch ${BATCH}`;
      const DNS: Answers = {
        ...ANSWERS,
        'filters elasticloadbalancing': 'arn:loadbalancer/entry',
        'describe-load-balancers': 'Entry.west',
        'get-domain-names': 'entry.west',
        'list-hosted-zones': '/hostedzone/OTHER\t/hostedzone/SHOP',
        "SHOP --query ResourceRecordSets[?AliasTarget && contains(AliasTarget.DNSName, 'entry.west')]": 'bills.example.',
        "Name=='bills.example.' && AliasTarget && contains(AliasTarget.DNSName, '.eu-west-1.')": [
          BATCH,
          'change-resource',
          '{"Changes":[]}',
        ],
      };

      test.each(sampled('entries of a takeover', ['load_balancer', 'api_gateway'], 1))('behind a %s last, and only once', async (entry) => {
        const run = await account(named(entry), DNS);
        expect(run('west prod --check')).toEqual({ status: 0, stderr: '', changes: [] });
        expect(run()).toEqual({ status: 0, stderr: '', changes: [PROMOTE, SCALE, DELETE] });
        expect(run()).toEqual({ status: 0, stderr: '', changes: [] });
      });

      test.each<[string, Answers, string[]]>([
        ['Route 53 does not answer', { 'list-hosted-zones': null }, []],
        ['no record is found', { 'list-hosted-zones': '/hostedzone/OTHER' }, []],
        ['the load balancer is not found', { 'filters elasticloadbalancing': '' }, []],
        ['the change is rejected', { 'change-resource-record-sets': null }, [DELETE]],
      ])('or fails after all other steps if %s', async (_, answers, attempts) => {
        const result = (await account(named('load_balancer'), { ...DNS, ...answers }))();
        expect(result).toEqual({ status: 1, stderr: expect.stringContaining('OUTDATED DATA'), changes: [PROMOTE, SCALE, ...attempts] });
      });
    });

    test('ends a replication of EFS on one side only on request', async () => {
      const text = standby('file_storage db');
      const answers = { ...ANSWERS, ...FILES, 'fs-source --output': null };
      expect((await account(text, answers))().stderr).toContain('add --efs-local-only');
      expect((await account(text, answers))('west prod --efs-local-only').changes).toEqual([
        `${END} --deletion-mode LOCAL_CONFIGURATION_ONLY`,
        SCALE,
      ]);
    });

    if (has({ what: 'jq', isMet: spawnSync('jq', ['--version']).status === 0 }))
      describe('sends writes to the promoted shards', () => {
        const variables = (region: string): Record<string, string> => ({
          DB_HOSTS: `a.${region},b.${region}`,
          DB_READER_HOSTS: 'a.west,b.west',
          OWN: `a.${region}:5432 $(id) 'text'`,
        });

        test('of a service', async () => {
          const definition = (region: string): object => ({
            family: 'api',
            containerDefinitions: [
              { environment: Object.entries(variables(region)).map(([name, value]) => ({ name, value })) },
              { secrets: [{ name: 'URL', valueFrom: 'arn:secret' }] },
            ],
          });
          const described = (region: string): string =>
            JSON.stringify({ taskDefinition: { ...definition(region), revision: 1 }, tags: [] });
          const run = await account(standby('sql_database db', 'active_active', 'app_server api { env: { URL: db.url } }'), {
            ...ANSWERS,
            'include TAGS': [described('east'), 'update-service', described('west')],
            'get-secret-value': '"postgres://app:pw@a.east/db"',
            'register-task-definition': 'api:2',
          });
          const secret = 'secretsmanager put-secret-value --secret-id arn:secret --secret-string postgres://app:pw@a.west/db';
          const register = `ecs register-task-definition --cli-input-json ${JSON.stringify(definition('west'))}`;
          expect(run()).toEqual({ status: 0, stderr: '', changes: [PROMOTE, secret, register, `${UPDATE} --task-definition api:2`] });
          expect(run().changes).toEqual([]);
        });

        test('of a function and its alias', async () => {
          const described = (region: string, more = {}): string => JSON.stringify({ Variables: { ...variables(region), ...more } });
          const run = await account(standby('sql_database db', 'active_active', 'function api'), {
            ...ANSWERS,
            'filters lambda': 'arn:function:api',
            'qualifier live': [described('east'), 'update-alias', described('west')],
            'get-function-configuration': [described('east'), 'update-function', described('west')],
            'list-aliases': 'live',
            'publish-version': '8',
          });
          expect(run().changes).toEqual([
            PROMOTE,
            `lambda update-function-configuration --function-name api --environment ${described('west', { TAKEN_OVER: '1' })}`,
            'lambda publish-version --function-name api',
            'lambda update-alias --function-name api --name live --function-version 8',
          ]);
          expect(run()).toEqual({ status: 0, stderr: '', changes: [] });
        });
      });
  });
