import { expect, test } from 'vitest';
import { fixedItems } from '../../../../../src/catalogue/aws-plan/fixed-items.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { design } from '../../design.js';
import { solved } from '../../../../catalogue/kinds/design.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { built } from '../../built/index.js';

const API = 'users u { rate: 5/s } api_gateway g function f  u -> g -> f';

test.each([
  ['object_storage x', 'none'],
  ['message_queue x { engine: sqs }', 'none'],
  ['external_service x', 'none'],
  ['function x', 'none'],
  ['sql_database x', 'optional'],
  ['file_storage x', 'optional'],
  ['search_engine x { engine: solr }', 'optional'],
])('A function that calls `%s` has the VPC `%s`', async (callee, vpc) => {
  const planned = plan(await design(`${API}\n${callee}\nf -> x`));
  expect(planned.regions[0]?.vpc).toBe(vpc);
  expect(fixedItems(planned).some(({ sku, quantity }) => sku === 'nat.hour' && quantity > 0)).toBe(vpc !== 'none');
});

test.each([
  ['', false],
  ['f -> d', true],
])('Only a function in the VPC pays for traffic through NAT gateways: %j', async (call, pays) => {
  const { bill } = await solved(
    `region r "us-east-1" { function f  sql_database d } users u { rate: 5/s  payload: 9KiB } external_service x  u -> f -> x  ${call}`,
  );
  expect(bill?.some(({ what }) => what.includes('NAT'))).toBe(pays);
});

test('A store that no function calls has a VPC without NAT gateways', async () => {
  expect(plan(await design(`${API}\nsql_database x`)).regions).toMatchObject([{ vpc: 'optional', hasNat: false, access: [] }]);
});

test('An export into a given network requires the VPC, and builds no part of its own', async () => {
  const architecture = await design('users u { rate: 5/s } load_balancer b app_server a  u -> b -> a');
  const exported = exportArchitecture(architecture, 'terraform', null, { terraform: { vpc: 'existing' } });
  expect(built(exported).text()).not.toMatch(/(?<!data\.)aws_(?:vpc\b|subnet|route|nat|internet)/);
  expect(exported.files.find(({ path }) => path === 'terraform.tfvars.example')?.text).toContain('public_subnet_ids');
});

test('A system and its owner are tags, unless the component has its own', async () => {
  const text = 'system pay { owner: "payments"  app_server a  app_server b { owner: "risk" tags: { System: "ledger" } } }';
  const { services } = plan(await design(text)).regions[0]!;
  expect(services.map(({ origin }) => origin.tags.slice(1).map(({ key, value }) => `${key}=${value}`))).toEqual([
    ['Owner=payments', 'System=pay'],
    ['Owner=risk', 'System=ledger'],
  ]);
});
