/** Edits of resources without data. `test/export-tools/edits/stateless.ts` plans the same design with the real provider. */
import { describe, expect, test } from 'vitest';
import { exportArchitecture, type Exported } from '../../../../src/features/export/index.js';
import { built, builtText } from '../built/index.js';
import { design } from '../design.js';
import { exportsOf, TOOLS } from './rounds.js';
import { STATELESS, STATELESS_EDITS } from './stateless.js';
import { manifestOf } from '../manifest.js';

const first = await exportsOf(STATELESS);
const matches = ({ files }: Exported, pattern: RegExp): string[] => builtText({ files }).replace(/\s+/g, ' ').match(pattern) ?? [];

test('a second export of the same design has the same files', async () => {
  const second = await exportsOf(STATELESS, first);
  for (const tool of TOOLS) expect(second[tool].files).toEqual(first[tool].files);
});

describe('a route and an event source before the existing ones', async () => {
  const second = await exportsOf(STATELESS_EDITS.get('route and source added')!, first);

  test.each(TOOLS)('leave the priorities of the listener rules as they are (%s)', (tool) => {
    const rules = /priority(?: =|:) \d+\b[^/]*\/\w+\/\*/g;
    expect(matches(first[tool], rules)).toHaveLength(2);
    expect(matches(second[tool], rules)).toHaveLength(3);
    expect(matches(second[tool], rules)).toEqual(expect.arrayContaining(matches(first[tool], rules)));
  });

  test('leave the construct IDs of the event sources as they are', () => {
    const sources = /id: 'Source\d', arn: props\.data\.managed\.\w+/g;
    const [clicks] = matches(first.cdk, sources);
    expect(matches(second.cdk, sources)).toEqual(["id: 'Source1', arn: props.data.managed.uploads", clicks]);
  });
});

/** With `simple` routing, the name has a record for only one of its two targets. */
const NO_RECORD: [string, string] = ['names', 'No record points to `spare`'];
const DELEGATION: [string, string] = ['names', 'at your registrar'];

test.each<[string, [component: string, text: string][]]>([
  ['edit 11', [['front', 'has one target'], DELEGATION, NO_RECORD, ['front', 'replaces the load balancer']]],
  [
    'edit 4',
    [
      ['gate', 'IAM authorization'],
      DELEGATION,
      ['inner', 'replaces the load balancer'],
      ['gate', 'permission of the gateway'],
      ['names', 'different routing policies'],
    ],
  ],
  ['edit 6', [DELEGATION, NO_RECORD, ['web', 'replace the ECS service'], ['api', 'replace the ECS service']]],
  [
    'edit 1',
    [['front', 'only clients in the network'], DELEGATION, NO_RECORD, ['front', 'replaces the load balancer'], ['inner', 'loses a zone']],
  ],
  ['region with a zone more', [DELEGATION, NO_RECORD]],
  ['tags', [DELEGATION, NO_RECORD]],
])('%s has a warning for each setting that one deployment cannot change', async (name, expected) => {
  const { warnings } = exportArchitecture(await design(STATELESS_EDITS.get(name)!), 'terraform', manifestOf(first.terraform));
  // The servers of the design share one health path, before and after each edit.
  const ofEdit = warnings.filter(({ cause }) => cause?.type !== 'health path');
  expect(ofEdit).toMatchObject(expected.map(([component, text]) => ({ component, message: expect.stringContaining(text) })));
});

test.each(TOOLS)('another protocol on the port of a listener has a warning only for CloudFormation (%s)', async (tool) => {
  const balancer = (tls: string) => design(`load_balancer l { layer: l4 tls: ${tls} } web_server w {} l -> w`);
  const { warnings } = exportArchitecture(
    await balancer('passthrough'),
    tool,
    manifestOf(exportArchitecture(await balancer('terminate'), tool)),
  );
  expect(warnings).toMatchObject(tool === 'cdk' ? [{ message: expect.stringContaining('on the same port') }] : []);
});

test('a removed load balancer has a warning on its deletion protection', async () => {
  const before = exportArchitecture(await design('load_balancer l {} web_server w {} l -> w'), 'cdk');
  const { warnings } = exportArchitecture(await design('web_server w {}'), 'cdk', manifestOf(before));
  expect(warnings).toMatchObject([{ component: 'l', message: expect.stringContaining('deletion protection') }]);
});

test.each([
  ['aws_sqs_queue', 'message_queue q { engine: sqs }', 'message_queue q_dead_letters { engine: sqs }'],
  ['aws_s3_bucket', 'cdn c { origin: b } object_storage b {}', 'object_storage c_logs {}'],
])('a component with the name of an existing %s leaves it at its address', async (type, text, added) => {
  const both = await design(`${text} ${added}`);
  const before = exportArchitecture(await design(text), 'terraform');
  const after = built(exportArchitecture(both, 'terraform', manifestOf(before)));
  for (const address of built(before).addresses(type)) expect(after.text(address)).toBe(built(before).text(address));
  const fresh = built(exportArchitecture(both, 'terraform')).values(type);
  expect(new Set(fresh.map((each) => each.name ?? each.bucket_prefix)).size).toBe(after.addresses(type).length);
});
