import { expect, test } from 'vitest';
import { exportArchitecture, type ExportTarget } from '../../../../src/features/export/index.js';
import { design } from '../design.js';

const TARGETS: readonly ExportTarget[] = ['terraform', 'cdk', 'kubernetes', 'compose'];
const AWS: readonly ExportTarget[] = ['terraform', 'cdk'];

/** `order` and `cancel` are the steps after the publication of each flow. */
function shop(engine: string, consumer: string, order: string, cancel: string): string {
  return `region home "us-east-1"  users buyers { rate: 5/s }  load_balancer entry { in: home }  app_server shop { in: home }
    message_queue bus { in: home  engine: ${engine} }
    ${['receipt', 'shipping', 'refund'].map((name) => `${consumer} ${name} { in: home }`).join('\n')}
    flow order { share: 99%  buyers -> entry -> shop -> bus: publish\n${order} }
    flow cancel { share: 1%  buyers -> entry -> shop -> bus: publish\n${cancel} }`;
}

async function listRefusing(text: string): Promise<ExportTarget[]> {
  const architecture = await design(text);
  return TARGETS.filter((target) => exportArchitecture(architecture, target).refusals.some(({ type }) => type === 'misrouting'));
}

const BOTH = 'bus ~> receipt\nbus ~> shipping';

test.each([
  ['a subscriber of only some events', 'sqs', 'function', BOTH, 'bus ~> refund', TARGETS],
  ['a subscriber of a share of the events', 'sqs', 'worker', 'bus ~> receipt\n10% { bus ~> shipping }', BOTH, TARGETS],
  ['an event that no subscriber gets', 'sqs', 'worker', BOTH, '', TARGETS],
  ['subscribers of all events', 'sqs', 'function', BOTH, BOTH, []],
  ['competing consumers with different work on SQS', 'sqs', 'worker', 'bus ~> receipt', 'bus ~> refund', TARGETS],
  ['competing consumers with different work on RabbitMQ', 'rabbitmq', 'worker', 'bus ~> receipt', 'bus ~> refund', TARGETS],
  ['competing consumers with the same work', 'sqs', 'worker', '50% { bus ~> receipt } else { bus ~> refund }', '', []],
  [
    'a topic for consumers that divide the messages',
    'sqs',
    'worker',
    '50% { bus ~> receipt { envelope: on } } else { bus ~> refund }',
    '',
    AWS,
  ],
  ['the only consumer, which one flow leaves out', 'sqs', 'worker', 'bus ~> receipt', '', []],
  ['a consumer that publishes to its queue', 'sqs', 'worker', 'bus ~> receipt -> bus: publish', '', TARGETS],
  ['a consumer that is meant to get its own messages', 'sqs', 'worker', 'bus ~> receipt -> bus: publish ~> receipt', '', []],
  ['functions that Lambda gives every record of a stream', 'kinesis', 'function', 'bus ~> receipt', 'bus ~> refund', AWS],
  ['programs that select their records from a log', 'kafka', 'worker', 'bus ~> receipt', 'bus ~> refund', []],
])('The targets that refuse %s', async (_, engine, consumer, order, cancel, expected) => {
  expect(await listRefusing(shop(engine, consumer, order, cancel))).toEqual(expected);
});

test('The refusal names the consumers, the flows and the step, and no option accepts it', async () => {
  const architecture = await design(shop('sqs', 'function', `${BOTH}\nbus ~> refund`, BOTH));
  const { refusals } = exportArchitecture(architecture, 'terraform', null, { acceptMissing: ['bus'], acceptChange: ['bus'] });
  const problem = '`refund` would get every message, also those of `cancel` that the design does not send there.';
  expect(refusals).toEqual([{ type: 'misrouting', component: 'bus', message: `${problem} Add a queue for each type of message.` }]);
});

test.each([
  ['', AWS],
  ['{ key_prefix: "uploads/" }', []],
])('The targets that refuse bucket events that start their own writer, with the options "%s"', async (options, expected) => {
  const text = `users u { rate: 1/s }  load_balancer entry  app_server api  object_storage media  function resize
    flow upload { u -> entry -> api -> media: write\nmedia ~> resize ${options} -> media: write }`;
  expect(await listRefusing(text)).toEqual(expected);
});

test.each([
  [
    'two flows with one route',
    '',
    'flow a { route: "GET /x"  u -> entry -> api } flow b { route: "GET /x"  u -> entry -> admin }',
    TARGETS,
  ],
  ['two flows through layer 4', 'layer: l4', 'flow a { u -> entry -> api } flow b { u -> entry -> admin }', TARGETS],
  ['one flow that calls both targets', '', 'flow a { route: "GET /x"  u -> entry -> api\nentry -> admin }', []],
])('The targets that refuse the requests of %s', async (_, entry, flows, expected) => {
  const text = `users u { rate: 1/s }  load_balancer entry { ${entry} }  app_server api  app_server admin  ${flows}`;
  expect(await listRefusing(text)).toEqual(expected);
});
