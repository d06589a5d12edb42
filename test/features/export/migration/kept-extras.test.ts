import { describe, expect, test } from 'vitest';
import { exportArchitecture, MANIFEST, type Exported } from '../../../../src/features/export/index.js';
import { storedFiles } from '../../../compatibility/stored.js';
import { builtText } from '../built/index.js';
import { design } from '../design.js';

const textOf = ({ files }: Exported): string => files.map(({ text }) => text).join('\n');
const manifestOf = (kept: unknown): string => JSON.stringify({ version: 1, kept, files: [] });

// Version 0.1 gave every public load balancer a firewall. Later folders have only the one that their design asks for.
describe.each(['0.1', '0.1-e3e60a75'])('A folder of %s', (release) => {
  const read = (name: string): string => storedFiles('terraform', release)[name];
  const resources = (text: string): string[] => text.match(/^resource "aws_wafv2.*|AWSManagedRules\w+"/gm) ?? [];

  test.each([
    ['as it was', (text: string): string => text],
    ['without its rate limit', (text: string): string => text.replace(/rate_limit: .*/, '')],
  ])('keeps its firewall in this and the next export of the design %s', async (_, edit) => {
    const architecture = await design(edit(read('site.arch')));
    const before = resources(read('terraform/edge.tf'));
    expect(before).toContain('resource "aws_wafv2_web_acl_association" "entry" {');
    const first = exportArchitecture(architecture, 'terraform', read(`terraform/${MANIFEST}`));
    const second = exportArchitecture(architecture, 'terraform', manifestOf(first.kept));
    for (const exported of [first, second]) {
      expect(resources(textOf(exported))).toEqual(before);
      expect(exported.notes.join()).toContain('delete `entry=firewall` from .spandrel.json');
    }
    expect(textOf(exportArchitecture(architecture, 'terraform', manifestOf({ ...first.kept, extras: [] })))).not.toContain(
      'AWSManagedRules',
    );
  });
});

const SITE = 'users u { rate: 5/s } cdn c object_storage s  u -> c -> s';
const SERVICE = 'users u { rate: 5/s } app_server a';

describe.each([
  ['the firewall of a load balancer', `${SERVICE} load_balancer b  u -> b -> a`, /aws_wafv2_web_acl"/, /new Firewall\(/],
  ['the firewall of a CDN', SITE, /web_acl_id/, /new EdgeStack\(/],
  ['NAT gateways without containers and functions', SITE, /aws_nat_gateway/, /new Network\((?![^;]*withoutNat)/],
  ['dedicated master nodes', 'search_engine e { engine: opensearch }', /dedicated_master_count/, /masters: 3/],
  ['threat protection', `${SERVICE} identity_provider i  u -> a -> i`, /"PLUS"/, /threatProtection: true/],
])('An export has %s', (_, text, terraform, cdk) => {
  test.each([
    ['terraform', terraform],
    ['cdk', cdk],
  ] as const)('only in a folder of version 0.1: %s', async (tool, resource) => {
    const architecture = await design(text);
    const fresh = exportArchitecture(architecture, tool);
    expect(builtText(fresh)).not.toMatch(resource);
    expect(builtText(exportArchitecture(architecture, tool, manifestOf(fresh.kept)))).toBe(builtText(fresh));
    expect(builtText(exportArchitecture(architecture, tool, manifestOf({ ...fresh.kept, extras: undefined })))).toMatch(resource);
  });
});

test('A component that is new in a folder of version 0.1 gets no firewall', async () => {
  const { kept } = exportArchitecture(await design(SERVICE), 'terraform');
  const edited = await design(`${SERVICE} load_balancer b  u -> b -> a`);
  expect(builtText(exportArchitecture(edited, 'terraform', manifestOf({ ...kept, extras: undefined })))).not.toContain('aws_wafv2');
});

test('A rate limit gives a web ACL with one rule, and a `waf` adds the managed rules', async () => {
  const text = (front: string): string => `${SERVICE} load_balancer b { rate_limit: 50/s } ${front} -> b -> a`;
  const limited = builtText(exportArchitecture(await design(text('u')), 'terraform'));
  expect(limited).toContain('rate_based_statement');
  expect(limited).not.toContain('managed_rule_group_statement');
  expect(builtText(exportArchitecture(await design(text('waf w  u -> w')), 'terraform'))).toContain('managed_rule_group_statement');
});

test('The CDK stack of a static site declares no unused security groups', async () => {
  const { files } = exportArchitecture(await design(SITE), 'cdk');
  expect(files.find((file) => file.path === 'lib/app-stack.ts')?.text).not.toContain('groups');
});
