import { describe, expect, test } from 'vitest';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { judgeDeployed } from '../../../../../src/api/export-judgement.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { gatewayRoutes } from '../../../../../src/catalogue/aws-plan/listener-rules.js';
import { design } from '../../design.js';
import { notesOf, only, planned } from '../../planned.js';

const API = 'users u { rate: 2/s } api_gateway gw function f function g';
const exported = async (text: string, tool: 'terraform' | 'cdk' = 'terraform') => exportArchitecture(await design(`${API} ${text}`), tool);
const printed = async (text: string, tool: 'terraform' | 'cdk') =>
  (await exported(text, tool)).files.flatMap((file) => (file.path.endsWith('.md') ? [] : file.text)).join('\n');
const judged = async (text: string) => {
  const architecture = await design(`${API} ${text}`);
  return judgeDeployed(architecture, plan(architecture));
};

test.each([
  ['', 'u -> gw ~> f', /^gw: .* wait for `f`/],
  ['app_server s', 'u -> gw ~> s', /^gw: .* wait for `s`/],
  ['load_balancer lb app_server s', 'u -> lb ~> s', /^lb: .* wait for `s`/],
  ['cdn c', 'u -> c ~> gw -> f', /^c: .* wait for `gw`/],
  ['load_balancer lb web_server s', 'u -> lb -> s ~> f', /^$/],
  ['', 'u -> gw -> f { response: 6MiB }', /^$/],
  ['', 'u -> gw -> f { response: 7MiB }', /^f: .* response of Lambda/],
  ['', 'u -> gw { request: 7MiB } gw -> f -> g', /^f: .* request to Lambda.*$/],
  ['app_server s', 'u -> gw -> s { response: 12MB }', /^gw: .* response of API Gateway/],
  ['', 'u -> gw -> f -> g { size: 2MB }', /^$/],
  ['', 'u -> gw -> f ~> g { size: 2MB }', /^g: .* asynchronous request/],
  ['message_queue q { engine: sqs }', 'u -> gw -> f -> q { size: 2MB }', /message of SQS/],
  ['message_queue q { engine: kinesis max_message_size: 4MiB }', 'u -> gw -> f -> q { size: 2MB }', /message of Kinesis/],
  ['message_queue q { engine: kafka max_message_size: 4MiB }', 'u -> gw -> f -> q { size: 2MB }', /^$/],
  ['message_queue q { engine: rabbitmq message_size: 5MiB }', 'u -> gw -> f -> q ~> g', /^g: .* Base64/],
  ['key_value_store t { engine: dynamodb }', 'u -> gw -> f -> t: write { size: 1MB }', /item of DynamoDB/],
  ['dataset d { record_size: 1KB } key_value_store t { engine: dynamodb holds: d }', 'u -> gw -> f -> t: write { size: 1MB }', /^$/],
])('broken calls: %s %s', async (components, steps, expected) => {
  const broken = (await exported(`${components} flow x { ${steps} }`)).warnings.filter(({ warning }) => warning === 'broken');
  expect(broken.map(({ component, message }) => `${component}: ${message}`).join('\n')).toMatch(expected);
});

test('a deployed gateway waits for an asynchronous call', async () => {
  const { consequences } = await judged('function slow { time: constant(2s) } flow x { u -> gw ~> slow } expect p50(x) < 1s');
  expect(consequences[0]?.message).toMatch(/holds as designed .* fails as deployed/);
});

test.each([
  ['u -> w { request: 100KB } w -> lb -> s', true],
  ['u -> w -> lb -> s { request: 100KB }', true],
  ['u -> w -> lb -> s { request: 8KiB, response: 1MB }', false],
])('the WAF allows large bodies: %s', async (steps, uploads) => {
  const of = await planned(`users u { rate: 1/s } waf w load_balancer lb app_server s flow x { ${steps} }`);
  expect(only(of).balancers[0]?.firewall).toMatchObject({ uploads });
});

test.each([
  ['~> g', 2],
  ['~> g { retries: 0 }', 0],
  ['~> g { retries: 1 }', 1],
  ['-> g { retries: 1 }', null],
])('the retries of Lambda: %s', async (call, asyncRetries) => {
  const { managed } = only(await planned(`${API} flow x { u -> gw -> f ${call} }`));
  expect(managed.find(({ origin }) => origin.key === 'g')).toMatchObject({ asyncRetries });
});

test.each([
  ['GET /orders/:id', 'GET /reports/{year}', ['GET /orders/{id}', 'GET /reports/{year}'], /^(?!.*pathParameters)/],
  ['GET /a/:id', 'PUT /a/:key', ['GET /a/{id}', 'PUT /a/{id}'], /`y` is `pathParameters.id`/],
  ['GET /a', 'GET /b/:id/:id/<int:n>', ['GET /a', 'GET /b/{id}/{p3}/{p4}'], /pathParameters.p3.*pathParameters.p4/],
])('path parameters: %s, %s', async (first, second, keys, note) => {
  const of = await planned(`${API} flow x { route: "${first}" u -> gw -> f } flow y { route: "${second}" u -> gw -> g }`);
  const gateway = only(of).managed.find((each) => each.is === 'gateway')!;
  expect(gateway.routes.flatMap((route) => gatewayRoutes(gateway, route).map(([, key]) => key))).toEqual(keys);
  expect(notesOf(of, 'gw')).toMatch(note);
});

describe('A Kinesis stream', () => {
  const stream = (reader: string, settings = ''): string =>
    `worker w message_queue k { engine: kinesis ${settings} } flow x { u -> gw -> f -> k ~> ${reader} }`;

  test.each([
    ['g', [false, true]],
    ['w', [true, true]],
  ])('is polled each second only by a function: %s', async (reader, passed) => {
    const { verdicts } = await judged(`${stream(reader)} expect lag_time(k) < 450ms expect lag_time(k) < 900ms`);
    expect(verdicts.map((each) => each.passed)).toEqual(passed);
  });

  test.each(['terraform', 'cdk'] as const)('lets containers keep leases in %s', async (tool) => {
    const polling = await printed(stream('w'), tool);
    for (const text of ['K_APPLICATION', '.w.k', '-CoordinatorState', 'cloudwatch:PutMetricData']) expect(polling).toContain(text);
    expect(polling).not.toContain('RegisterStreamConsumer');
    expect(await printed(stream('w', 'enhanced_fan_out: on'), tool)).toContain('RegisterStreamConsumer');
    expect(await printed(stream('g', 'enhanced_fan_out: on'), tool)).not.toMatch(/CoordinatorState|StreamConsumer/);
  });
});

test.each([
  ['eu-west-3', true],
  ['eu-west-1', false],
])('a VPC link avoids a zone in %s: %s', async (code, avoids) => {
  const text = `region r "${code}" { api_gateway door app_server s } flow x { u -> door -> s }`;
  expect((await printed(text, 'terraform')).includes('subnet.availability_zone_id == "euw3-az2" ? "" : subnet.id')).toBe(avoids);
  expect((await exported(text, 'cdk')).warnings.some(({ message }) => message.includes('zonesWithoutVpcLinks'))).toBe(avoids);
});
