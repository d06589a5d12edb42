import { describe, expect, test } from 'vitest';
import { gapsOf } from '../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import type { Plan } from '../../../../src/catalogue/aws-resources/plan.js';
import { scalingPolicies } from '../../../../src/catalogue/aws-resources/scaling-policies.js';
import { solved, value } from '../../../catalogue/kinds/design.js';
import { design } from '../design.js';
import { exportsOf } from '../edits/rounds.js';
import { notesOf, only, planned } from '../planned.js';
import { exportArchitecture } from '../../../../src/features/export/index.js';

const orders = (steps: string, queue = ''): string => `region r "us-east-1" {} users u { rate: 10/s } load_balancer lb { in: r }
  app_server api { in: r } message_queue q { in: r engine: sqs ${queue} }
  worker a { in: r } worker b { in: r scaling: { min: 1, max: 4, lag: 10 } } function f { in: r }
  flow x { u -> lb -> api ~> q  ${steps} }`;
const BOTH = 'q ~> a  q ~> b';
const usesIn = (of: Plan): string[] => only(of).services.flatMap(({ origin, uses }) => uses.map(({ key }) => `${origin.key}: ${key}`));
const after = async (before: string, text: string): Promise<Plan> => plan(await design(text), (await exportsOf(before)).terraform.kept!);

describe('Consumers that each get every message', () => {
  test('have a queue each, with its alarms and its scaling, behind one topic', async () => {
    const architecture = await design(orders(`${BOTH}  q ~> f`));
    const of = plan(architecture);
    const region = only(of);
    expect(usesIn(of)).toEqual(['api: q_topic', 'a: q', 'b: q_b']);
    expect(region.managed.slice(-2)).toMatchObject([{ queues: ['q', 'q_b', 'q_f'] }, { sources: [{ key: 'q_f' }] }]);
    expect(region.alarms.filter(({ watches }) => watches === 'q_b').map(({ part }) => part)).toEqual([null, 'dead_letters']);
    expect(scalingPolicies(region, region.services[2]!).backlog?.queues).toEqual(['q_b']);
    expect(gapsOf(architecture, of)).toEqual([]);
  });

  test('have their own topic in a standby region', async () => {
    const { regions } = await planned(
      `${orders(BOTH)} region s "eu-west-1" {} disaster_recovery d { strategy: warm_standby primary: r secondary: s }`,
    );
    expect(regions[1]!.managed.find(({ is }) => is === 'topic')).toMatchObject({ queues: ['q_s', 'q_b_s'] });
  });

  // 26.28 million messages of 1 KiB in a month, at the prices of SQS and SNS in us-east-1.
  test.each([
    ['', 26.28 * (2 * 3 * 0.4 + 0.5)],
    ['ordered: on', 26.28 * (2 * 3 * 0.5 + 0.3 + 2 * 0.01) + (26.28e6 / 2 ** 20) * (0.017 + 2 * 0.001)],
  ])('pay for the topic and for each queue: %s', async (queue, usd) => {
    expect(value(await solved(orders(BOTH, queue)), 'components.q.cost')).toBeCloseTo(usd, 1);
  });

  test('cannot get messages above the limit of SNS', async () => {
    const { warnings } = exportArchitecture(await design(orders(BOTH, 'message_size: 300KiB')), 'terraform');
    expect(warnings.filter(({ warning }) => warning === 'broken')).toHaveLength(1);
  });
});

test('Consumers of different flows would share the queue, which is refused', async () => {
  const of = await planned(`${orders('q ~> a')} flow y { u -> lb -> api ~> q ~> b }`);
  expect(usesIn(of)).toEqual(['api: q', 'a: q', 'b: q']);
  expect(notesOf(of, 'q')).toContain('share one queue');
});

describe('A deployed queue', () => {
  test('stays with its consumer and its publishers when another consumer is added', async () => {
    const of = await after(orders('q ~> b'), orders(BOTH));
    expect(usesIn(of)).toEqual(['api: q', 'api: q_topic', 'a: q_a', 'b: q']);
    expect(of.notes.find(({ warning }) => warning === 'action')?.message).toContain('Q_TOPIC_ARN');
  });

  test('needs consent for the topic, to which its publishers must move', async () => {
    const { terraform } = await exportsOf(orders(BOTH), await exportsOf(orders('q ~> b')));
    expect(terraform.refusals).toMatchObject([{ type: 'change', component: 'q' }]);
  });

  test('gets no more messages when its consumer leaves', async () => {
    const of = await after(orders(BOTH), orders('q ~> b'));
    expect(only(of).managed.slice(0, 3)).toMatchObject([{ is: 'queue' }, { is: 'queue' }, { queues: ['q_b'] }]);
  });

  test('of a further consumer is announced as a loss when that one leaves', async () => {
    const { terraform } = await exportsOf(orders('q ~> a'), await exportsOf(orders(BOTH)));
    expect(terraform.losses).toMatchObject([{ component: 'q@b' }]);
  });
});

test.each([
  ['the same work are no obstacle', '50% { q ~> a } else { q ~> b }', []],
  ['other callees are an obstacle', '50% { q ~> a -> f } else { q ~> b }', ['broken']],
  ['other flows are an obstacle', 'q ~> a } flow y { u -> lb -> api ~> q ~> b', ['broken']],
])('Competing consumers with %s', async (_, steps, expected) => {
  const { warnings } = exportArchitecture(await design(orders(steps)), 'terraform');
  expect(warnings.filter(({ cause }) => cause?.type === 'shared queue').map(({ warning }) => warning)).toEqual(expected);
});
