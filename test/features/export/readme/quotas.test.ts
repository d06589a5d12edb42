import { describe, expect, test } from 'vitest';
import type { Party, RegionPlan } from '../../../../src/catalogue/aws-resources/plan.js';
import { exportArchitecture } from '../../../../src/features/export/index.js';
import { quotaNotes } from '../../../../src/catalogue/aws-plan/resource-quotas.js';
import { groupsOf } from '../../../../src/catalogue/aws-plan/security-group-members.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { built } from '../built/index.js';
import { design } from '../design.js';

const times = (count: number, line: (name: string) => string): string =>
  Array.from({ length: count }, (_, index) => line(`n${index}`)).join('\n');

/** The pairs of services, load balancers and databases that the security groups connect. */
function connections(region: RegionPlan): string[] {
  const keys = [...region.services, ...region.balancers, ...region.databases].map(({ origin }) => origin.key);
  const inGroup = (party: Party): string[] =>
    keys.filter((key) => party.party === 'component' && groupsOf(region, key).includes(party.key));
  return [
    ...new Set(region.access.flatMap(({ from, to }) => inGroup(from).flatMap((one) => inGroup(to).map((other) => `${one} -> ${other}`)))),
  ].sort();
}

describe('A crowded security group', () => {
  test.each([
    [50, 'sql_database s {}', '$ -> s', 0],
    [51, 'sql_database s {}', '$ -> s', 1],
    [90, 'sql_database s {}', '$ -> s', 1],
    [90, 'load_balancer s {}', 's -> $', 1],
  ])('with %i services and %s allows the same connections within its quota', async (count, hub, call, groups) => {
    const calls = times(count, (name) => call.replace('$', name));
    const planned = plan(await design(`${hub} web_server other {} ${times(count, (name) => `web_server ${name} {}`)}\n${calls}`));
    expect(connections(planned.regions[0]!)).toEqual(calls.split('\n').sort());
    expect(planned.regions[0]!.sharedGroups ?? []).toHaveLength(groups);
    expect(quotaNotes(planned, 'terraform')).toEqual([]);
  });

  test.each([
    ['terraform', /security_groups += \[\s*module\.n60\.\S+\.id,\s+aws_security_group\.s_callers\.id/],
    ['cdk', /securityGroups: \[groups\.n60, groups\.sCallers\]/],
  ] as const)('gives its callers the shared group (%s)', async (tool, attachment) => {
    const { files } = exportArchitecture(await design(`sql_database s {} ${times(61, (name) => `worker ${name} {} ${name} -> s`)}`), tool);
    expect(tool === 'terraform' ? built({ files }).text('module.n60.aws_ecs_service') : files.map(({ text }) => text).join('')).toMatch(
      attachment,
    );
  });
});

test.each([
  [
    `worker s {} ${times(60, (name) => `cache ${name} {} s -> ${name}`)}`,
    's: It needs 61 of the quota “VPC: Inbound or outbound rules per security group”, whose default is 60.',
  ],
  [
    `web_server s {} ${times(6, (name) => `load_balancer ${name} {} ${name} -> s`)}`,
    's: It needs 6 of the quota “ECS: Target groups per service”, which is fixed at 5.',
  ],
  [
    `load_balancer s {} ${times(101, (name) => `web_server ${name} {} s -> ${name}`)}`,
    's: It needs 101 of the quota “ELB: Target Groups per Application',
  ],
  [times(21, (name) => `worker ${name} { instance: "m7g.large" }`), 'n20: It needs 21 of the quota “ECS: Capacity providers per cluster”'],
  [`function s {} ${times(38, (name) => `cache ${name} {} s -> ${name}`)}`, 's: It needs about 4180 of the quota “Lambda: Bytes'],
  [`worker s {} ${times(60, (name) => `key_value_store ${name} { engine: dynamodb } s -> ${name}`)}`, 'of the quota “IAM: Characters'],
  ['message_queue s { replicas: 36 }', 's: It needs 36 of the quota “MSK: Brokers per cluster”'],
  ['cache s { shards: 46 replicas: 2 }', 's: It needs 92 of the quota “ElastiCache: Nodes per cluster'],
])('an exceeded quota has a warning (%#)', async (text, expected) => {
  const warnings = quotaNotes(plan(await design(text)), 'terraform').map(({ component, message }) => `${component}: ${message}`);
  expect(warnings).toEqual([expect.stringContaining(expected)]);
});

test('the README lists the quotas to raise', async () => {
  const { files } = exportArchitecture(await design('message_queue s { replicas: 36 }'), 'terraform');
  expect(files.at(-1)?.text).toContain('MSK: Brokers per cluster | 36 |');
});
