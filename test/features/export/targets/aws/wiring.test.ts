/** Connections that must work after the first deployment. */
import { describe, expect, test } from 'vitest';
import { gapsOf } from '../../../../../src/catalogue/aws-plan/tracing/gaps.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { ManagedPlan } from '../../../../../src/catalogue/aws-resources/managed-services.js';
import type { Plan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { storesIn } from '../../../../../src/features/export/edits/stores.js';
import { preflightRoutes } from '../../../../../src/catalogue/aws-plan/listener-rules.js';
import { design } from '../../design.js';
import { only, planned } from '../../planned.js';

function first<Is extends ManagedPlan['is']>(of: Plan, is: Is): Extract<ManagedPlan, { is: Is }> {
  return only(of).managed.find((each) => each.is === is) as Extract<ManagedPlan, { is: Is }>;
}

const again = async (text: string, last: Plan): Promise<Plan> => plan(await design(text), { ...last.kept, stores: storesIn(last, 'cdk') });

const stepsOf = ({ notes }: Plan): string[] => notes.flatMap(({ component, warning }) => (warning === 'step' ? component : []));

test('OpenSearch needs no mapped roles', async () => {
  const text = 'app_server api {} search_engine docs { engine: opensearch } api -> docs';
  const plans = [await planned(text), await again(text, await planned(text))];
  expect(plans.map((each) => first(each, 'search').mapsRoles)).toEqual([false, false]);
  expect(plans.map(stepsOf)).toEqual([[], []]);
});

describe('A load balancer behind CloudFront', () => {
  const SITE = 'users u { rate: 1/s } cdn edge { origin: entry } load_balancer entry {} web_server web {} u -> edge -> entry -> web';
  const NAMED = `dns names "news.org" { targets: [edge] } ${SITE}`;

  test('has one name in its record, its certificate and the origin', async () => {
    const site = await again(NAMED, await planned(NAMED));
    const subdomain = 'entry-origin';
    expect(stepsOf(site)).toEqual(['names']);
    expect(site.domains[0]!.records).toMatchObject([{ on: 'cdn' }, { to: 'entry', subdomain }]);
    expect(only(site).balancers[0]!.certificate).toEqual({ from: 'domains', domains: ['names'], subdomain });
    expect(first(site, 'cdn').origins[0]!.name).toEqual({ from: 'domain', domain: 'names', subdomain });
  });

  test('needs a step without a domain', async () => {
    expect(stepsOf(await planned(SITE))).toEqual(['entry']);
  });
});

describe('Preflights', () => {
  const api = (properties: string): string =>
    `users u { rate: 1/s } api_gateway gw { ${properties} } function a {} function b {} flow x { u -> gw -> a } flow y { u -> gw -> b }`;

  test.each(['', 'authentication: oidc'])('have a route beside each one that takes all methods, with "%s"', async (properties) => {
    const routes = preflightRoutes(first(await planned(api(properties)), 'gateway'));
    expect(routes).toEqual(['OPTIONS /', 'OPTIONS /{proxy+}', 'OPTIONS /b/{proxy+}']);
  });

  test.each(['public: off', 'authentication: session', 'authentication: oidc public: off'])('have none with "%s"', async (properties) => {
    expect(preflightRoutes(first(await planned(api(properties)), 'gateway'))).toEqual([]);
  });
});

describe('A bucket', () => {
  const uploads = (rest: string, queue = ''): string => `users u { rate: 1/s } object_storage media {} function f {} worker w {}
    message_queue q { engine: sqs ${queue} } function signer {}
    flow x { u -> media: ${rest.replace(/^\w+/, '$& { signed_by: signer }')} }`;

  test.each([
    ['write  media ~> f', '', { target: 'f', action: 'lambda:InvokeFunction', keys: [] }],
    ['write  media ~> q ~> w', 'ordered: on', { target: 'q', messageGroup: 'media' }],
    ['write  media ~> q  q ~> w  q ~> f', '', { target: 'q_topic', action: 'sns:Publish' }],
    ['write  media ~> q { key_prefix: "in/" } ~> w -> media: write', '', { keys: [{ prefix: 'in/' }] }],
    ['write  media ~> f -> media: read', '', { keys: [] }],
  ])('passes on %s', async (rest, queue, event) => {
    const architecture = await design(uploads(rest, queue));
    expect(first(plan(architecture), 'bucket').events).toMatchObject([event]);
    expect(gapsOf(architecture, plan(architecture))).toEqual([]);
  });

  test.each(['read  media ~> f', 'write  media -> f', 'write  media ~> w'])('breaks the flow with %s', async (rest) => {
    const architecture = await design(uploads(rest));
    expect(gapsOf(architecture, plan(architecture))).toMatchObject([{ component: 'media' }]);
  });
});

test.each([
  ['app_server old { existing: on } sql_database db {} old -> db', 'db'],
  ['message_queue q { engine: kafka existing: on } function f {} q -> f', 'f'],
])('%s needs a step', async (text, component) => {
  expect(stepsOf(await planned(text))).toEqual([component]);
});
