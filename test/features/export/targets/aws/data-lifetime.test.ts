import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../../src/analysis/judge/solve.js';
import { judgeDeployed } from '../../../../../src/api/export-judgement.js';
import { deployedDesign } from '../../../../../src/catalogue/aws-plan/deployed/design.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { BucketPlan } from '../../../../../src/catalogue/aws-resources/managed-services.js';
import { solved, value } from '../../../../catalogue/kinds/design.js';
import { built, builtText } from '../../built/index.js';
import { design } from '../../design.js';
import { exportOver, listRefusals, withoutRecords } from '../../earlier-export.js';
import { planned } from '../../planned.js';

const GIB = 2 ** 30;
const MONTH = 730 * 3600;

const bucket = (properties: string): string => `region home "eu-west-1" { object_storage files { ${properties} } }`;
const bucketsOf = async (text: string): Promise<BucketPlan[]> =>
  (await planned(text)).regions.flatMap(({ managed }) => managed.filter((each) => each.is === 'bucket'));

test.each([
  ['', null, 30, null],
  ['retention: 7d', 7, 1, null],
  ['retention: 25h', 2, 1, null],
  ['retention: 1min', 1, 1, null],
  ['retention: 7d  versioning: on', 7, 7, null],
  ['retention: 90d  versioning: on', 90, 30, null],
  ['retention: 7d  snapshots: { keep: 14d }', 7, 14, null],
  ['immutable: on', null, 30, 30],
  ['immutable: on  retention: 90d', 90, 1, 90],
  ['immutable: on  retention: 90d  lock_period: 36h', 90, 1, 2],
  ['lock_period: 10d', null, 30, null],
])('a bucket with `%s` expires after %s days, keeps old versions for %s, and locks for %s', async (properties, ...days) => {
  const [expirationDays, noncurrentDays, lockDays] = days;
  expect(await bucketsOf(bucket(properties))).toMatchObject([{ expirationDays, noncurrentDays, lockDays }]);
});

test('no transition comes at or after the expiry', async () => {
  const [files] = await bucketsOf(bucket('retention: 90d  lifecycle: [after(30d, cold), after(90d, archive)]'));
  expect(files?.transitions).toEqual([{ days: 30, to: 'STANDARD_IA' }]);
});

test.each([
  ['disaster_recovery dr { primary: home  secondary: spare  strategy: warm_standby }', 7],
  ['object_storage copy { in: spare  follows: files }', 7],
  ['object_storage copy { in: spare  follows: files  retention: 60d }', 60],
])('a copy by `%s` expires and locks its objects too', async (copy, expirationDays) => {
  const buckets = await bucketsOf(`${bucket('retention: 7d  immutable: on')}  region spare "eu-west-2"  ${copy}`);
  expect(buckets).toMatchObject([
    { expirationDays: 7, lockDays: 7 },
    { expirationDays, lockDays: 7, objectLock: true },
  ]);
});

test('the bill as deployed has the retention and the day as an old version', async () => {
  const written = await design(`region east "us-east-1" {
      load_balancer entry  app_server ingest { cores: 2  replicas: 2  time: 5ms }  object_storage clips { retention: 7d }
    }
    users cameras { rate: 10/s  request: 1MB  response: 100B }
    flow upload { cameras -> entry -> ingest -> clips: write { request: 1MB  insert: on } }
    expect cost() < $1000/mo`);
  const cost = (days: number): number => ((10e6 * days * 86_400) / GIB) * 0.023 + 10 * MONTH * 5e-6;
  const deployed = solveArchitecture(deployedDesign(written, plan(written)).architecture);
  expect(value(solveArchitecture(written), 'components.clips.cost')).toBeCloseTo(cost(7), 0);
  expect(value(deployed, 'components.clips.cost')).toBeCloseTo(cost(8), 0);
  expect((await judgeDeployed(written, plan(written))).verdicts).toMatchObject([{ passed: true }]);
});

describe('An archive', () => {
  const library = (call: string, popularity = '', properties = ''): string => `users readers { rate: 20/s }
    dataset scans { objects: 4M  object_size: 500KiB  growth: 1GiB/d  ${popularity} }
    ${bucket(`holds: scans  lifecycle: after(90d, archive)  ${properties}`)}  app_server api { in: home }  cdn edge  ${call}`;
  const READ = 'flow look { readers -> api -> files: read }';

  test.each([
    [READ, '', 'GLACIER_IR'],
    ['flow look { readers -> edge -> files: read }', '', 'GLACIER_IR'],
    ['api -> files', '', 'GLACIER_IR'],
    ['', 'public_read: on', 'GLACIER_IR'],
    ['flow keep { readers -> api -> files: write }', '', 'GLACIER'],
  ])('with `%s%s` is %s', async (call, properties, to) => {
    expect((await bucketsOf(library(call, '', properties)))[0]?.transitions).toEqual([{ days: 90, to }]);
  });

  test('that is read has the prices of Glacier Instant Retrieval', async () => {
    const size = (4e6 * 500 * 1024) / GIB;
    const [old, reads] = [1 - 90 / size, 20 * MONTH];
    const stored = 90 * 0.023 + (size - 90) * 0.004 + ((GIB / 86_400) * MONTH * 20e-6) / (500 * 1024);
    const retrieved = reads * old * (10e-6 - 0.4e-6 + ((500 * 1024) / GIB) * 0.03);
    const cost = async (popularity: string): Promise<number> => value(await solved(library(READ, popularity)), 'components.files.cost');
    expect(await cost('')).toBeCloseTo(stored + reads * 0.4e-6, 0);
    expect((await cost('popularity: uniform')) / (stored + reads * 0.4e-6 + retrieved)).toBeCloseTo(1, 2);
  });
});

const stream = (engine: string, properties = ''): string => `users u { rate: 1/s }
  region home "eu-west-1" { app_server api  message_queue clicks { engine: ${engine} }  function report { ${properties} } }
  flow click { u -> api -> clicks: publish  clicks ~> report }`;
const vault = (properties: string): string => `${bucket('')}  region spare "eu-west-2"  backup nightly { of: [files]  ${properties} }`;
const table = (properties: string): string => `key_value_store sessions { engine: dynamodb  ${properties} }`;

const EVERYTHING = `${stream('kinesis')}  ${table('in: home  retention: 1d')}  region spare "eu-west-2"
  object_storage files { in: home  retention: 400d  immutable: on  lifecycle: after(90d, archive) }  api -> files
  backup nightly { of: [files]  keep: 10d  immutable: on  copy_to: spare }`;

test('Terraform builds the settings', async () => {
  const resources = built(await exportOver(null, EVERYTHING, 'terraform'));
  expect(resources.values('module.files.aws_s3_bucket_lifecycle_configuration')).toMatchObject([
    { rule: [{ expiration: [{ days: 400 }], transition: [{ days: 90, storage_class: 'GLACIER_IR' }] }] },
  ]);
  expect(resources.values('aws_s3_bucket_object_lock_configuration')).toMatchObject([
    { rule: [{ default_retention: [{ mode: 'COMPLIANCE', days: 400 }] }] },
  ]);
  const lock = { changeable_for_days: 3, min_retention_days: 10 };
  expect(resources.values('aws_backup_vault_lock_configuration')).toMatchObject([lock, lock]);
  expect(resources.values('aws_lambda_event_source_mapping')).toMatchObject([{ starting_position: 'TRIM_HORIZON' }]);
  expect(resources.values('aws_dynamodb_table')).toMatchObject([{ ttl: [{ attribute_name: 'expires_at', enabled: true }] }]);
});

test('the CDK prints the settings', async () => {
  const text = builtText(await exportOver(null, EVERYTHING, 'cdk'));
  const settings = [
    'expirationDays: 400',
    'lockDays: 400',
    'GLACIER_INSTANT_RETRIEVAL',
    "start: 'TRIM_HORIZON'",
    "ttlAttribute: 'expires_at'",
  ];
  for (const setting of [...settings, 'ObjectLockRetention.compliance', 'changeableForDays: 3', 'changeableFor: Duration.days(3)'])
    expect(text).toContain(setting);
});

describe.each(['terraform', 'cdk'] as const)('An existing folder of %s', (target) => {
  const first = (text: string) => exportOver(null, text, target);

  test.each([
    [bucket('retention: 7d'), 'loss files', { acceptLoss: ['files'] }],
    [table('retention: 7d'), 'loss sessions', { acceptLoss: ['sessions'] }],
    [bucket('immutable: on'), 'change files', { acceptChange: ['files'] }],
    [vault('immutable: on'), 'change nightly', { acceptChange: ['nightly'] }],
    [stream('kinesis'), 'change report', { acceptChange: ['report'] }],
    [stream('kafka'), 'change report', { acceptChange: ['report'] }],
  ])('of an earlier release needs consent once: %#', async (text, refusal, decisions) => {
    const fresh = await first(text);
    const folder = withoutRecords(fresh);
    const accepted = await exportOver(folder, text, target, decisions);
    const exports = [fresh, await exportOver(folder, text, target), accepted, await exportOver(accepted, text, target)];
    expect(exports.map(listRefusals)).toEqual([[], [refusal], [], []]);
  });

  test.each([
    ['retention: 7d', 'retention: 6d', ['loss files']],
    ['retention: 7d', 'retention: 8d', []],
    ['retention: 7d', '', []],
    ['retention: 7d  versioning: on', 'retention: 7d', ['loss files']],
    ['immutable: on  lock_period: 7d', 'immutable: on  lock_period: 8d', ['change files']],
    ['immutable: on  lock_period: 7d', 'immutable: on  lock_period: 6d', []],
  ])('goes from `%s` to `%s`', async (before, after, refusals) => {
    expect(listRefusals(await exportOver(await first(bucket(before)), bucket(after), target))).toEqual(refusals);
  });

  test('keeps the position of a stream with `starting_position: latest`', async () => {
    const text = stream('kinesis', 'starting_position: latest');
    const kept = await exportOver(withoutRecords(await first(text)), text, target);
    expect([listRefusals(kept), /start(?:ing_position)?\W+LATEST/.test(builtText(kept))]).toEqual([[], true]);
    expect(listRefusals(await exportOver(await first(stream('kinesis')), text, target))).toEqual(['change report']);
  });

  test('gives a function a new stream without consent', async () => {
    const folder = await first('region home "eu-west-1" { app_server api  function report }');
    expect(listRefusals(await exportOver(folder, stream('kinesis'), target))).toEqual([]);
  });
});

test.each([
  ['immutable: on  keep: 7d', 14],
  ['keep: 7d', 14],
  ['immutable: on  keep: 21d', 21],
])('the lock of a vault stays after an edit to `%s`', async (properties, days) => {
  const folder = await exportOver(null, vault('immutable: on  keep: 14d'), 'terraform');
  const edited = await exportOver(folder, vault(properties), 'terraform');
  const resources = built(edited);
  expect(resources.values('aws_backup_vault_lock_configuration')).toMatchObject([{ min_retention_days: 14 }]);
  expect(edited.files.map(({ text }) => text).join('\n')).toMatch(new RegExp(`keep_days +?= ${days}\\n`));
});

test('Terraform turns the TTL of a table off when its `retention` is removed', async () => {
  const removed = await exportOver(await exportOver(null, table('retention: 1d'), 'terraform'), table(''), 'terraform');
  for (const each of [removed, await exportOver(removed, table(''), 'terraform')])
    expect(built(each).values('aws_dynamodb_table')).toMatchObject([{ ttl: [{ attribute_name: 'expires_at', enabled: false }] }]);
});
