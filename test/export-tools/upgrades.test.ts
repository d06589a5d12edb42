// Terraform applies the stored folder of a release with the edits of its owner, and plans the upgraded folder against that state.
import { afterAll, expect, test } from 'vitest';
import { listFolders, type FolderName } from '../compatibility/upgrades/folders.js';
import { openOwnedFolder, upgradeAsOwner } from '../compatibility/upgrades/owner-edits.js';
import { has } from '../support/platform.js';
import { TERRAFORM } from './terraform/run.js';
import { deploy, holdsData, stopRealProvider, type Change } from './upgrades/deployment.js';

const IN_CI = { record: 'portal/0.2', name: 'terraform' } as const;
const OTHERS = listFolders('terraform', 'modules', 'flat').filter(({ record, name }) => record !== IN_CI.record || name !== IN_CI.name);

/** The arguments that the owner can have edited, each with its value and a text of that edit. */
const EDITED = [
  ['aws_db_instance', 'backup_retention_period', 35, '= 35'],
  ['aws_cloudfront_distribution', 'retain_on_delete', true, 'retain_on_delete'],
  ['aws_ecs_service', 'force_delete', true, 'force_delete'],
] as const;

const isLost = ({ change }: Change): boolean => change.actions.some((action) => action === 'delete' || action === 'forget');

/** The data of a read replica is in its primary. The key of a dropped firewall stays in the account. */
function listLostStores(changes: readonly Change[]): string[] {
  const isHarmless = ({ address, type, change }: Change): boolean =>
    address.includes('.replica[') || (type === 'aws_kms_key' && change.actions.join() === 'forget');
  return changes.filter((each) => isLost(each) && holdsData(each.type) && !isHarmless(each)).map(describeLoss);
}

function describeLoss({ address, change }: Change): string {
  return `${change.actions.join(', ')} ${address} ${change.replace_paths?.map((path) => path.join('.')).join() ?? ''}`.trim();
}

function summarise(changes: readonly Change[]): string {
  const actions = Map.groupBy(changes, ({ change }) => change.actions.join('+'));
  const counts = [...actions].map(([action, each]) => `${each.length} ${action}`);
  const moves = changes.filter((each) => each.previous_address).length;
  return [`${moves} moved, ${counts.join(', ')}`, ...changes.filter(isLost).map(describeLoss)].join('\n');
}

async function upgrade(record: string, name: FolderName) {
  const { files, edits, architecture } = await openOwnedFolder(record, name);
  const old = new Map(files);
  expect((await upgradeAsOwner(files, architecture, name)).isWritten).toBe(true);
  const edited = EDITED.filter(([, , , text]) => edits.some(([, made]) => made.includes(text)));
  return { files, edited, plan: await deploy(old, [files]) };
}

function expectNothingLost(changes: readonly Change[], edited: readonly (typeof EDITED)[number][]): void {
  expect(changes.filter(({ type }) => holdsData(type)).length).toBeGreaterThan(5);
  expect(listLostStores(changes), summarise(changes)).toEqual([]);
  const added = changes.filter(({ address }) => ['aws_sns_topic.audit', 'aws_sqs_queue.own'].includes(address));
  expect(added.map(({ change }) => change.actions.join())).toEqual(['no-op', 'no-op']);
  expect(edited.length).toBeGreaterThan(1);
  for (const [type, argument, value] of edited) {
    const own = changes.filter((each) => each.type === type && each.change.before?.[argument] === value && !isLost(each));
    expect(new Set(own.map(({ change }) => change.after?.[argument])), argument).toEqual(new Set([value]));
  }
}

afterAll(stopRealProvider);

if (has(TERRAFORM)) {
  test('A flat folder keeps its stores and edits. A plan without its moves, or with another name, loses stores', async ({ annotate }) => {
    const { files, edited, plan } = await upgrade(IN_CI.record, IN_CI.name);
    const changes = await plan(files);
    await annotate(summarise(changes));
    expectNothingLost(changes, edited);
    const broken = new Map(files)
      .set('moved_from_0.2.tf', files.get('moved_from_0.2.tf')!.replace(/^moved \{\n {2}from = aws_s3_bucket\.assets\n.*\n\}/m, ''))
      .set('main.tf', files.get('main.tf')!.replace(/(?<=database_name += )"store_db"/, '"other"'));
    expect(listLostStores(await plan(broken))).toEqual(
      expect.arrayContaining([
        'delete aws_s3_bucket.assets',
        expect.stringMatching(/^(?:delete, create|create, delete) module\.store\.aws_db_instance\.primary\["1"\] db_name/),
      ]),
    );
  });

  test.for(OTHERS)(
    'The folder $name of $record keeps its stores and edits',
    { tags: 'release' },
    async ({ record, name }, { annotate }) => {
      const { files, edited, plan } = await upgrade(record, name);
      const changes = await plan(files);
      await annotate(summarise(changes));
      expectNothingLost(changes, edited);
    },
  );
}
