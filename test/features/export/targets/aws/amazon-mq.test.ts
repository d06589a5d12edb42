import { expect, test } from 'vitest';
import { exportsOf } from '../../edits/rounds.js';
import { built } from '../../built/index.js';
import { only, planned } from '../../planned.js';

const broker = (properties: string): string => `region r "us-east-1" { zones: 3 } message_queue q { in: r engine: rabbitmq ${properties} }`;

test.each([
  ['', { nodes: 3, instance: 'mq.m7g.large', storage: 15 }],
  ['replicas: 1', { nodes: 1, storage: 200, zones: ['us-east-1a'] }],
  ['replicas: 5 instance: "r5.2xlarge"', { nodes: 3, instance: 'mq.m7g.2xlarge' }],
  ['instance: "mq.m7g.4xlarge"', { instance: 'mq.m7g.4xlarge' }],
])('RabbitMQ is a broker of Amazon MQ: %s', async (properties, expected) => {
  expect(only(await planned(broker(properties))).managed).toMatchObject([expected]);
});

test('Lambda polls each queue of a function from the network of the broker', async () => {
  const { managed, access, hasNat } = only(
    await planned(`${broker('')} message_queue mails { in: q engine: rabbitmq } function f { in: r } q -> f  mails -> f`),
  );
  expect(managed[1]).toMatchObject({
    uses: [{ actions: ['mq:DescribeBroker'] }],
    sources: [{ queue: 'q.f' }, { key: 'q', queue: 'mails.f' }],
  });
  expect(access.filter(({ from }) => 'key' in from && from.key === 'q').map(({ port }) => port)).toEqual([5671, 443]);
  expect(hasNat).toBe(true);
});

test('A deployed broker keeps its subnets, and is protected and announced when an edit replaces it', async () => {
  const first = await exportsOf(broker(''));
  expect(first.terraform.kept!.retained).toContain('module.q.aws_mq_broker.this');
  expect(built(first.terraform).text('aws_mq_broker')).toContain('prevent_destroy = true');
  const { terraform } = await exportsOf(broker('').replace('zones: 3', 'zones: 2'), first);
  const code = ({ files }: typeof terraform): unknown => files.filter(({ path }) => path.endsWith('.tf'));
  expect(code(terraform)).toEqual(code(first.terraform));
  expect((await exportsOf(broker('replicas: 1'), first)).cdk.losses).toMatchObject([{ component: 'q' }]);
});
