// The events and the code that an unchanged handler needs.
import { describe, expect, test } from 'vitest';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { gapsOf } from '../../../../../src/catalogue/aws-plan/tracing/gaps.js';
import type { ManagedPlan } from '../../../../../src/catalogue/aws-resources/managed-services.js';
import type { Plan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { RECORD_PATHS, RECORD_TEMPLATE } from '../../../../../src/catalogue/aws-plan/bucket-records.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { fieldsOf, isOwnResult } from '../../../../../src/features/export/programs/stand-in/program/consumer.js';
import { design } from '../../design.js';
import { notesOf, only, planned } from '../../planned.js';

function first<Is extends ManagedPlan['is']>(of: Plan, is: Is): Extract<ManagedPlan, { is: Is }> {
  return only(of).managed.find((each) => each.is === is) as Extract<ManagedPlan, { is: Is }>;
}

async function exported(text: string, target: 'terraform' | 'cdk'): Promise<string> {
  const { files } = exportArchitecture(await design(text), target);
  return files.flatMap((file) => (/^modules\/|constructs\/|\.md$/.test(file.path) ? [] : file.text)).join('\n');
}

const warningsOf = ({ notes }: Plan): string[] => notes.flatMap(({ warning }) => warning ?? []);

describe('The functions of a gateway', () => {
  const api = (properties: string): string => `users u { rate: 1/s } api_gateway gw { ${properties} } function f flow x { u -> gw -> f }`;

  test.each([
    ['', '2.0'],
    ['api_type: rest', '1.0'],
    ['payload_format: v1', '1.0'],
    ['api_type: rest  payload_format: v2', '2.0'],
  ])('with "%s" get the format %s', async (properties, format) => {
    expect(first(await planned(api(properties)), 'gateway').payloadFormat).toBe(format);
  });

  test('have the format in both targets', async () => {
    expect(await exported(api('api_type: rest'), 'terraform')).toMatch(/payload_format += "1.0"/);
    expect(await exported(api('api_type: rest'), 'cdk')).toContain("payloadFormat: '1.0'");
  });
});

describe('The events of a bucket', () => {
  const uploads = (options: string, rest = ''): string => `users u { rate: 1/s } object_storage media function f function signer
    flow x { u -> media: write { signed_by: signer }  media ~> f { ${options} } ${rest} }`;
  const BACK = 'f -> media: write';

  test.each([
    ['', '', [], []],
    ['key_prefix: "up/"', '', [{ prefix: 'up/' }], []],
    ['key_suffix: [".jpg", ".png"]', BACK, [{ suffix: '.jpg' }, { suffix: '.png' }], []],
    ['key_prefix: "a*/", key_suffix: ".pdf"', BACK, [{ wildcard: String.raw`a\*/*.pdf` }], []],
    ['', BACK, [], ['broken']],
    ['key_prefix: ""', BACK, [], ['action']],
  ])('with "%s" and "%s" select their objects', async (options, rest, keys, warnings) => {
    const built = await planned(uploads(options, rest));
    expect([first(built, 'bucket').events?.map((each) => each.keys), warningsOf(built)]).toEqual([[keys], warnings]);
  });

  test.each([
    ['', true],
    ['envelope: on', false],
    ['envelope: off', true],
  ])('with "%s" are records: %s', async (options, sendsRecords) => {
    expect(first(await planned(uploads(options)), 'bucket').events?.[0]?.sendsRecords).toBe(sendsRecords);
  });

  test('become the notification of S3', () => {
    const object = { key: 'u/a.pdf', size: 5, etag: 'e', 'version-id': 'v', sequencer: 's' };
    const detail = { bucket: { name: 'b' }, object, 'request-id': 'r', requester: '1', 'source-ip-address': '192.0.2.1' };
    const event = { account: '1', region: 'eu-west-1', time: '2026-01-01T00:00:00Z', detail };
    const valueOf = (name: string): unknown =>
      RECORD_PATHS[name]!.split('.').reduce<unknown>((value, step) => Reflect.get(Object(value), step), { $: event });
    const text = RECORD_TEMPLATE.replaceAll(/":<(\w+)>/g, (_, name: string) => `":${JSON.stringify(valueOf(name))}`).replaceAll(
      /<(\w+)>/g,
      (_, name: string) => String(valueOf(name)),
    );
    expect(text).not.toContain('undefined');
    expect(JSON.parse(text)).toMatchObject({
      Records: [{ eventSource: 'aws:s3', s3: { bucket: { name: 'b', arn: 'arn:aws:s3:::b' }, object: { key: 'u/a.pdf', size: 5 } } }],
    });
  });

  test('start no stand-in for its own results', () => {
    const events = ['stand_in.1', 'incoming/stand_in.1'].map((key) => ({ Records: [{ s3: { object: { key } } }] }));
    expect(events.map(isOwnResult)).toEqual([true, false]);
  });
});

describe('The envelope of SNS', () => {
  const orders = (calls: string): string =>
    `schedule s { every: 1h } function p function a function b message_queue q { engine: sqs } flow x { s -> p ~> q  ${calls} }`;

  test.each([
    ['q ~> a { envelope: on }', ['q']],
    ['q ~> a  q ~> b { envelope: on }', ['q_b']],
    ['q ~> a  q ~> b', undefined],
  ])('reaches its readers with %s', async (calls, queues) => {
    const architecture = await design(orders(calls));
    expect([first(plan(architecture), 'topic').enveloped, gapsOf(architecture, plan(architecture))]).toEqual([queues, []]);
  });

  test.each([
    ['', ['action']],
    ['{ envelope: off }', []],
  ])('is asked for with "%s" when a publisher names the topic', async (options, warnings) => {
    const built = await planned(orders(`q ~> a ${options}`).replace('function p', 'function p { env: { TOPIC: q.topic_arn } }'));
    expect([first(built, 'topic').queues, warningsOf(built)]).toEqual([['q'], warnings]);
  });

  test('is opened by a stand-in', () => {
    expect(fieldsOf(JSON.stringify({ Type: 'Notification', Message: '{"sent":1}' }))).toEqual({ sent: 1 });
  });
});

describe('A function', () => {
  const ARN = 'arn:aws:lambda:us-east-1:123456789012:layer:tools:7';
  const ZIP = 'runtime: "python3.13"  handler: "app.handler"';
  const lambda = (properties: string): string => `region r "us-east-1" { function f { ${properties} } }`;
  const TOOLS = { account: '123456789012', version: 'tools:7' };

  test.each([
    [`${ZIP}  layers: ["${ARN}"]`, [TOOLS], []],
    [`${ZIP}  layers: ["${ARN.replace('us-east-1', '*')}"]`, [TOOLS], []],
    [`${ZIP}  layers: ["${ARN.replace('us-east-1', 'eu-west-1')}"]`, [TOOLS], ['action']],
    [`${ZIP}  layers: ["shared:2"]`, [{ account: null, version: 'shared:2' }], ['step']],
    [`${ZIP}  layers: ["shared"]`, undefined, ['broken']],
    [`layers: ["${ARN}"]`, undefined, ['action']],
  ])('has its layers with %s', async (properties, layers, warnings) => {
    const built = await planned(lambda(properties));
    expect([first(built, 'function').layers, warningsOf(built)]).toEqual([layers, warnings]);
  });

  test('with an archive is told that it gets only the ARN of a secret', async () => {
    const built = await planned(lambda(`${ZIP}  secrets: ["KEY"]`));
    expect([warningsOf(built), notesOf(built, 'f')]).toEqual([['action'], expect.stringContaining('`KEY_ARN`')]);
  });

  test('has its layers and its processor in both targets', async () => {
    const text = lambda(`${ZIP}  layers: ["${ARN}"]  cpu_architecture: arm64`);
    const [terraform, cdk] = [await exported(text, 'terraform'), await exported(text, 'cdk')];
    expect(terraform).toContain(`"${ARN}"`);
    expect(terraform).toMatch(/cpu_architecture += "ARM64"/);
    expect(cdk).toContain("{ account: '123456789012', version: 'tools:7' }");
    expect(cdk).toContain('cpuArchitecture: ecs.CpuArchitecture.ARM64');
  });
});
