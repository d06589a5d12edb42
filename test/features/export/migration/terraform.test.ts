import { describe, expect, test } from 'vitest';
import { MANIFEST } from '../../../../src/features/export/index.js';
import { adoptResources } from '../../../../src/features/export/migration/terraform/adoption.js';
import { COMPONENT_ADDRESSES, REGIONAL_ADDRESSES } from '../../../../src/features/export/migration/terraform/addresses.js';
import { FAMILIES } from '../../../../src/features/export/migration/terraform/instances.js';
import { readOldRoot } from '../../../../src/features/export/migration/terraform/old-root.js';
import { MODULES } from '../../../../src/features/export/targets/terraform/generated/library.js';
import { TERRAFORM_ROLES, type TerraformRole } from '../../../../src/model/terraform-settings.js';
import type { exportOver } from '../../../compatibility/upgrades/folders.js';
import { storedFolder } from './stored-folder.js';

describe('The table of addresses', () => {
  const rows = [
    ...Object.entries(REGIONAL_ADDRESSES).flatMap(([role, addresses]) => Object.entries(addresses).map((row) => [role, ...row])),
    ...Object.entries(COMPONENT_ADDRESSES).flatMap(([role, { addresses, variants }]) => [
      ...Object.entries(addresses).map((row) => [role, ...row]),
      ...(variants?.forms.map(([, form]) => [role, variants.of, form]) ?? []),
    ]),
    ...Object.entries(FAMILIES).map(([type, [role, label]]) => [role, type, `${label}["key"]`]),
  ] as [TerraformRole, string, string][];

  const blockOf = (role: TerraformRole, heading: string): string | undefined =>
    MODULES[role].main.split(/^(?=\w)/m).find((block) => block.startsWith(`${heading} {`));

  test('names only resources that their modules declare, with the same kind of key', () => {
    const wrong = rows.filter(([role, from, to]) => {
      const block = blockOf(role, `resource "${from.split('.')[0]}" "${to.split('[')[0]}"`);
      if (block === undefined) return true;
      return /^ {2}count +=/m.test(block) !== to.endsWith('[0]') || (to.endsWith('"]') && !/^ {2}for_each +=/m.test(block));
    });
    expect(rows.length).toBeGreaterThan(200);
    expect(wrong).toEqual([]);
  });

  test.each(Object.entries(COMPONENT_ADDRESSES))('names only the calls and alarms that %s has', (name, { group, alarms }) => {
    const role = name as TerraformRole;
    const call = blockOf(role, 'module "security_group"');
    expect(group).toBe(call && `security_group${/^ {2}count +=/m.test(call) ? '[0]' : ''}`);
    expect(alarms !== undefined).toBe(blockOf(role, 'module "alarms"') !== undefined);
    for (const alarm of Object.keys(alarms ?? {})) expect(MODULES[role].main).toContain(` ${alarm} = {`);
  });
});

const warningsOf = ({ exported }: Awaited<ReturnType<typeof exportOver>>): string =>
  exported.warnings.map(({ message }) => message).join('\n');

describe.each([
  ['0.1', 'terraform'],
  ['0.6', 'flat'],
] as const)('The flat folder of %s', (record, name) => {
  test('keeps every variable and output', async () => {
    const folder = await storedFolder(record, name);
    const declared = folder.root().match(/^(?:variable|output) "\w+"/gm)!;
    expect(warningsOf(await folder.exportAgain())).toContain('`terraform validate` fails for your own references');
    expect(declared.filter((heading) => !folder.root().includes(heading))).toEqual([]);
    expect(folder.files.get('unexposed.tf')).toBeUndefined();
  });
});

test('An edit of a moving resource is a conflict of only that block, and an own block stays', async () => {
  const folder = await storedFolder('0.6', 'flat');
  const own = '\nresource "aws_sns_topic" "audit" {\n  name = "audit"\n}\n';
  const edited = folder.old.get('data.tf')!.replace(/(?<=backup_retention_period +)= \d+/, '= 35');
  folder.files.set('data.tf', edited + own);
  const [conflict, ...others] = (await folder.exportAgain()).comparison.conflicts;
  expect([conflict!.path, conflict!.overlaps.length, others]).toEqual(['data.tf', 1, []]);
  const [{ text, line }] = conflict!.overlaps as [{ text: string; line: number }];
  expect(text).toMatch(/your edit\nresource "aws_db_instance" "titles_primary"[^|]*= 35\n/);
  expect(conflict!.overlaps[0]!.movedTo).toBe('module.titles');
  expect(text).toMatch(/={7}\n# This block is now in module\.titles\. .*repeat your edit.*\n>{7}/);
  expect(edited.split('\n')[line - 1]).toContain('"titles_primary" {');
  folder.files.set('data.tf', folder.old.get('data.tf')! + own);
  expect((await folder.exportAgain()).isWritten).toBe(true);
  expect(folder.files.get('data.tf')!.trim()).toBe(own.trim());
});

test.each([
  ['a comment in it', (text: string) => text.replace(/resource "aws_s3_bucket_logging".*\n/, '$&  # checkov:skip=CKV_AWS_18\n')],
  ['its deletion', (text: string) => text.replace(/^resource "aws_s3_bucket_logging"[\s\S]+?^\}\n/m, '')],
])('A moving resource with %s is a conflict', async (_, edit) => {
  const folder = await storedFolder('0.6', 'flat');
  folder.files.set('storage.tf', edit(folder.old.get('storage.tf')!));
  const { conflicts } = (await folder.exportAgain()).comparison;
  expect(conflicts).toMatchObject([{ path: 'storage.tf', overlaps: [{ text: expect.stringContaining('"aws_s3_bucket_logging"') }] }]);
});

test('A folder of 0.1 that lacks a file is refused, because its addresses are unknown', async () => {
  const folder = await storedFolder('0.1', 'terraform');
  folder.files.delete('data.tf');
  await expect(folder.exportAgain()).rejects.toThrow('the folder lacks data.tf');
});

describe('A folder with calls', () => {
  const movesIn = (files: ReadonlyMap<string, string>): string[] =>
    JSON.parse(files.get(MANIFEST)!).kept.calls.filter((entry: string) => entry.startsWith('moved '));

  test('keeps its moves and all its variables, and gets no further move', async () => {
    const folder = await storedFolder('0.6', 'terraform');
    expect(warningsOf(await folder.exportAgain())).not.toMatch(/move into modules|now declares|unexposed/);
    expect(movesIn(folder.files)).toEqual(movesIn(folder.old));
    expect(folder.root()).toMatch(/\bvar\.log_retention_days\b/);
  });

  test('that was short gets the check of its optional variables, with the step for an own one', async () => {
    const folder = await storedFolder('0.6', 'modules');
    expect(warningsOf(await folder.exportAgain())).toMatch(/now declares `account_id`[\s\S]*rename yours/);
    await folder.exportAgain();
    expect(movesIn(folder.files)).toEqual([]);
    expect(folder.files.get('unexposed.tf')).toContain('variable "tags"');
  });
});

describe('The old addresses', () => {
  const resource = (address: string, key: string, more = ''): string =>
    `resource "${address.replace('.', '" "')}" {\n${more}  tags = local.tags.${key}\n}\n`;
  const moved = (from: string, to: string): string => `moved {\n  from = ${from}\n  to   = ${to}\n}\n`;

  function movesFor(blocks: string[], labels: Record<string, string[]>, roles: readonly TerraformRole[] = TERRAFORM_ROLES): string[] {
    const components = Object.entries(labels).map(([key, each]) => ({
      id: key,
      kind: key === 'us' ? 'region' : '',
      key,
      labels: each,
      print: '',
    }));
    const root = readOldRoot(new Map([['data.tf', blocks.join('\n')]]), components, true);
    const { calls } = adoptResources(root, { project: 'shop', home: 'eu', components }, roles);
    return calls.flatMap((entry) => (entry.startsWith('moved ') ? entry.slice('moved '.length) : []));
  }

  test('of a renamed component keep their earlier moves', () => {
    const blocks = [resource('aws_s3_bucket.media', 'files'), moved('aws_s3_bucket.files', 'aws_s3_bucket.media')];
    expect(movesFor(blocks, { files: ['files', 'media'] })).toEqual([
      'aws_s3_bucket.files aws_s3_bucket.media',
      'aws_s3_bucket.media module.media.aws_s3_bucket.this',
    ]);
  });

  test('tell a part of a component from a component with that key', () => {
    const queues = [resource('aws_sqs_queue.jobs', 'jobs'), resource('aws_sqs_queue.jobs_dead_letters', 'jobs_dead_letters')];
    const labels = { jobs: ['jobs'], jobs_dead_letters: ['jobs_dead_letters'] };
    expect(movesFor([...queues, resource('aws_sqs_queue.jobs__dead_letters', 'jobs')], labels)).toEqual([
      'aws_sqs_queue.jobs_dead_letters module.jobs_dead_letters.aws_sqs_queue.this',
      'aws_sqs_queue.jobs module.jobs.aws_sqs_queue.this',
      'aws_sqs_queue.jobs__dead_letters module.jobs.aws_sqs_queue.dead_letters[0]',
    ]);
  });

  test('of shards move together, and those of another region go to its calls', () => {
    const blocks = [resource('aws_db_instance.db_primary', 'db', '  for_each = local.db_shards\n'), resource('aws_kms_key.us_data', 'us')];
    expect(movesFor(blocks, { db: ['db'], us: ['us'] })).toEqual([
      'aws_db_instance.db_primary module.db.aws_db_instance.primary',
      'aws_kms_key.us_data module.shared-in-us.aws_kms_key.data[0]',
    ]);
  });

  test('of a renamed region keep the move to their first instance', () => {
    const blocks = [
      resource('aws_vpc.west', 'us', '  count = var.us_vpc == null ? 1 : 0\n'),
      moved('aws_vpc.us', 'aws_vpc.west'),
      moved('aws_vpc.west', 'aws_vpc.west[0]'),
    ];
    expect(movesFor(blocks, { us: ['us', 'west'] })).toEqual([
      'aws_vpc.us aws_vpc.west',
      'aws_vpc.west aws_vpc.west[0]',
      'aws_vpc.west[0] module.network-in-us[0].aws_vpc.this',
    ]);
  });

  test('move only for the roles that a folder lacks', () => {
    const blocks = [
      resource('aws_cloudformation_stack.db__users', 'db'),
      resource('aws_secretsmanager_secret.db__api', 'db'),
      resource('aws_s3_bucket.files', 'files'),
    ];
    expect(movesFor(blocks, { db: ['db'], files: ['files'] }, ['database_users'])).toEqual([
      'aws_cloudformation_stack.db__users module.db-users.aws_cloudformation_stack.this',
      'aws_secretsmanager_secret.db__api module.db-users.aws_secretsmanager_secret.user["api"]',
    ]);
  });
});
