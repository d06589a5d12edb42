// The design has changed since the export of a flat folder. Its stores are as safe as those of any other folder.
import { describe, expect, test } from 'vitest';
import { storedFolder } from '../features/export/migration/stored-folder.js';
import { filledIn } from './terraform/check.js';
import { evaluatedPlan } from './terraform/evaluated-plan.js';

/** The actions of a plan against the old state for some of its resources. */
function actionsOn({ old, files }: Awaited<ReturnType<typeof storedFolder>>, ...addresses: string[]): (string | undefined)[] {
  const [before, after] = [old, files].map((each) => filledIn([...each].map(([path, text]) => ({ path, text }))));
  const changes = evaluatedPlan(before!, after!).resource_changes;
  return addresses.map((address) => changes.find((each) => (each.previous_address ?? each.address) === address)?.change.actions[0]);
}

describe.each([
  ['0.1', 'terraform'],
  ['0.6', 'flat'],
] as const)('The flat folder of %s', (record, name) => {
  const withoutJobs = (text: string): string => text.replace(/^message_queue jobs.*|-> jobs: publish {2}jobs ~> letters/gm, '');

  test('keeps the store of a component that is renamed in the same export', async () => {
    const folder = await storedFolder(record, name);
    await folder.exportAgain((text) => text.replaceAll('titles', 'catalogue'), { acceptLoss: record === '0.1' ? ['catalogue'] : [] });
    expect(folder.root()).toContain('module "catalogue"');
    expect(actionsOn(folder, 'aws_db_instance.titles_primary', 'aws_secretsmanager_secret.titles')).toEqual(['update', 'update']);
  });

  test('asks before a queue leaves, retains it, and takes it back before an apply', async () => {
    const folder = await storedFolder(record, name);
    const queues = ['aws_sqs_queue.jobs', 'aws_sqs_queue.jobs_dead_letters'];
    expect((await folder.exportAgain(withoutJobs)).exported.losses).toMatchObject([{ component: 'jobs' }]);
    expect(folder.files).toEqual(folder.old);
    await folder.exportAgain(withoutJobs, { acceptLoss: ['jobs'] });
    expect(actionsOn(folder, ...queues)).toEqual(['forget', 'forget']);
    await folder.exportAgain();
    expect(actionsOn(folder, ...queues)).toEqual(['update', 'update']);
  });
});

test('A flat folder releases a database with all its resources', async () => {
  const folder = await storedFolder('0.6', 'flat');
  const { exported } = await folder.exportAgain((text) => text.replace('sql_database titles {', '$& existing: on '));
  expect(exported.losses).toEqual([]);
  const parts = ['aws_db_instance.titles_primary', 'aws_secretsmanager_secret.titles', 'aws_security_group.titles'];
  expect(actionsOn(folder, ...parts, 'aws_db_subnet_group.main')).toEqual(['forget', 'forget', 'forget', 'update']);
});
