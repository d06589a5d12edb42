/** A single run has a command and no schedule, and the task of a regular run gets its variables. */
import { expect, test } from 'vitest';
import { draftOf } from '../../src/features/export/index.js';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';
import { checkTypes, synthesise, writeProject } from './cdk/check.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const architecture = await design(`schedule backfill { count: 2M  concurrency: 1 }  schedule nightly { every: 1d  count: 30  jitter: 1h }
  schedule rebuild { once: on }  schedule seed { once: on }  schedule warm { once: on }
  worker data_job {}  worker indexer { instance: "c7g.large" }  function fill {}  message_queue jobs { engine: sqs  ordered: on }
  flow a { backfill -> data_job }  flow b { nightly -> data_job }  flow c { rebuild -> indexer }
  flow d { seed -> jobs ~> fill }  flow e { warm -> fill }`);

const environment = [
  { name: 'RUN_COUNT', value: '30' },
  { name: 'RUN_CONCURRENCY', value: '30' },
  { name: 'RUN_SPREAD_SECONDS', value: '3600' },
];
const OVERRIDES = JSON.stringify(JSON.stringify({ containerOverrides: [{ environment, name: 'data-job' }] }));
const COMMANDS = ['aws ecs run-task', 'aws ecs run-task', 'aws lambda invoke', 'aws sqs send-message'];
const commandsIn = (text: string): string[] => [...(text.match(/aws (?:ecs|lambda|sqs) [\w-]+/g) ?? [])].sort();

if (has(TERRAFORM))
  test('Terraform plans the runs', async () => {
    const { files } = draftOf(architecture, 'terraform', null, { terraform: { expose: ['tags'] } }).exported;
    const resources = await terraformResources(files);
    expect(JSON.stringify(resources)).toContain(OVERRIDES);
    expect(resources.filter(({ type }) => type === 'aws_scheduler_schedule')).toHaveLength(1);
    expect(commandsIn(files.find(({ path }) => path === 'outputs.tf')!.text)).toEqual(COMMANDS);
  });

test('the CDK synthesises the runs', { tags: 'release' }, async () => {
  const { exported, plan } = draftOf(architecture, 'cdk', null, {});
  const project = writeProject('single-runs', exported.files, plan!);
  if (isExhaustive) expect((await checkTypes([project])).stdout).toBe('');
  const [result] = await synthesise([project]);
  expect(result).toMatchObject({ error: null, said: '' });
  const text = JSON.stringify(result!.templates);
  expect(text).toContain(OVERRIDES);
  expect(text.match(/AWS::Scheduler::Schedule/g)).toHaveLength(1);
  expect(commandsIn(text)).toEqual(COMMANDS);
});
